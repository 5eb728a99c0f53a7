#include "server/identity/login/password_proof.h"
#include "server/identity/routes.h"
#include "server/identity/second_factor/second_factor_admin.h"
#include "server/platform/rest/routes.h"
#include "shared/qr/qr_code.h"

namespace sb::handlers {

namespace {

/// Writes the QR code as an array of rows. The array is empty if the text is too long for a QR
/// code.
void writeQrCode(codec::JsonWriter &json, const core::SecretBytes &text)
{
    const auto code = qr::qrCodeOf(core::viewOf(text).toByteArray()).value_or(qr::QrCode());
    json.beginArray();
    for (int row = 0; row < code.size; ++row) {
        std::string modules;
        for (int column = 0; column < code.size; ++column)
            modules += code.isDark(row, column) ? '1' : '0';
        json.utf8(modules);
    }
    json.endArray();
}

void addSetup(Routes &routes, const services::SecondFactorAdmin &factors)
{
    routes.post(paths::secondFactor,
                {.auth = AuthClass::Session,
                 .workerPool = WorkerPool::Password,
                 .bodyLimit = smallBodyLimit,
                 .duringSecondFactorSetup = true},
                [&](const Request &request) {
                    const auto body = orRefuse(request.jsonObject());
                    codec::ObjectReader reader(body.root());
                    const auto password = reader.secret(u"password");
                    reader.require(u"password");
                    orRefuse(reader.finish());
                    const auto made = orRefuse(factors.begin(request.call, *password));
                    codec::JsonWriter json;
                    json.beginObject()
                        .key(u"secret")
                        .utf8(made.secret.view())
                        .key(u"url")
                        .utf8(made.url.view())
                        .key(u"qr_code");
                    writeQrCode(json, made.url);
                    json.endObject();
                    Response response = Response::json(json.take());
                    response.secretBody = true;
                    return response;
                });

    routes.post(
        paths::secondFactorConfirm,
        {.auth = AuthClass::Session, .bodyLimit = smallBodyLimit, .duringSecondFactorSetup = true},
        [&](const Request &request) {
            const auto body = orRefuse(request.jsonObject());
            codec::ObjectReader reader(body.root());
            const auto code = reader.secret(u"code");
            reader.require(u"code");
            orRefuse(reader.finish());
            const auto codes = orRefuse(factors.confirm(request.call, *code));
            codec::JsonWriter json;
            json.beginObject().key(u"recovery_codes").beginArray();
            for (const core::SecretBytes &each : codes)
                json.utf8(each.view());
            json.endArray().endObject();
            Response response = Response::json(json.take());
            response.secretBody = true;
            return response;
        });
}

} // namespace

void addSecondFactorRoutes(Routes &routes, const services::SecondFactorAdmin &factors)
{
    routes.get(
        paths::secondFactor, {.auth = AuthClass::Session, .duringSecondFactorSetup = true},
        [&](const Request &request) { return respondWith(orRefuse(factors.get(request.call))); });

    addSetup(routes, factors);

    routes.post(paths::secondFactorDisable,
                {.auth = AuthClass::Session,
                 .workerPool = WorkerPool::Password,
                 .bodyLimit = smallBodyLimit,
                 .duringSecondFactorSetup = true},
                [&](const Request &request) {
                    const PasswordProof proof = passwordProofFrom(request, CodeIs::Required);
                    orRefuse(factors.disable(request.call, proof.password, proof.code));
                    return Response::noContent();
                });

    // Resetting a second factor helps someone log in as the user, so this has the same requirements
    // as setting their password.
    routes.remove(paths::userSecondFactor,
                  {.auth = AuthClass::Session, .permission = permissions::userEdit},
                  [&](const Request &request) {
                      orRefuse(factors.reset(request.call, idOf(request)));
                      return Response::noContent();
                  });
}

} // namespace sb::handlers
