#include "shared/contract/security_key_routes.h"

#include "server/identity/login/login_page.h"
#include "server/identity/login/password_proof.h"
#include "server/identity/routes.h"
#include "server/identity/second_factor/security_key_page.h"
#include "server/identity/second_factor/security_keys.h"
#include "server/platform/rest/routes.h"
#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/browser_routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

QByteArray keyBytes(const std::optional<core::SecretBytes> &read)
{
    return read ? core::viewOf(*read).toByteArray() : QByteArray();
}

/// Returns a JSON response with a single secret string.
Response secretTextResponse(QStringView name, const core::SecretBytes &text)
{
    codec::JsonWriter json;
    json.beginObject().key(name).utf8(text.view()).endObject();
    Response response = Response::json(json.take());
    response.secretBody = true;
    return response;
}

} // namespace

void addSecurityKeyRoutes(Routes &routes, const services::SecurityKeys &keys)
{
    const Route anyone{.auth = AuthClass::Public, .bodyLimit = smallBodyLimit};

    routes.get(paths::securityKeyPage,
               {.auth = AuthClass::Public,
                .errorFormat = loginErrorPage,
                .bodyLimit = smallBodyLimit,
                .anyQuery = true},
               [&](const Request &) {
                   if (!keys.isOn())
                       return loginPage(
                           {.title = u"Security keys are not available on this server"_s,
                            .text = u"An administrator must set SB_PUBLIC_URL first."_s});
                   return securityKeyPage(keys.challenge());
               });

    routes.post(paths::securityKeys,
                {.auth = AuthClass::Session,
                 .workerPool = WorkerPool::Password,
                 .bodyLimit = smallBodyLimit},
                [&](const Request &request) {
                    const PasswordProof proof = passwordProofFrom(request, CodeIs::Optional);
                    return secretTextResponse(
                        u"url", orRefuse(keys.begin(request.call, proof.password, proof.code)));
                });

    // No login is needed, because the challenge from the call above identifies the person.
    routes.post(paths::securityKeyConfirm, anyone, [&](const Request &request) {
        const auto body = orRefuse(request.jsonObject());
        codec::ObjectReader reader(body.root());
        const auto clientData = reader.base64(u"client_data");
        const auto authenticatorData = reader.base64(u"authenticator_data");
        for (const QStringView name : {u"client_data", u"authenticator_data"})
            reader.require(name);
        orRefuse(reader.finish());
        orRefuse(keys.add(request.call, keyBytes(clientData), keyBytes(authenticatorData)));
        return Response::noContent();
    });

    routes.get(paths::securityKeyChallenge, anyone, [&](const Request &) {
        codec::JsonWriter json;
        json.beginObject().field(u"challenge", QString::fromLatin1(keys.challenge())).endObject();
        return Response::json(json.take());
    });

    routes.post(paths::securityKeyCode, anyone, [&](const Request &request) {
        const auto body = orRefuse(request.jsonObject());
        codec::ObjectReader reader(body.root());
        const auto keyId = reader.base64(u"key_id");
        const auto clientData = reader.base64(u"client_data");
        const auto authenticatorData = reader.base64(u"authenticator_data");
        const auto signature = reader.base64(u"signature");
        for (const QStringView name :
             {u"key_id", u"client_data", u"authenticator_data", u"signature"})
            reader.require(name);
        orRefuse(reader.finish());
        return secretTextResponse(
            u"code", orRefuse(keys.codeFor(request.call, keyBytes(keyId),
                                           {.clientData = keyBytes(clientData),
                                            .authenticatorData = keyBytes(authenticatorData),
                                            .signature = keyBytes(signature)})));
    });
}

} // namespace sb::handlers
