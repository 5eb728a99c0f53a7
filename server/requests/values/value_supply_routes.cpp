#include "server/platform/rest/routes.h"
#include "server/requests/routes.h"
#include "server/requests/values/value_supply.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::ObjectReader;

namespace {

core::SecretBytes linkTokenFrom(ObjectReader &reader)
{
    auto token = reader.secret(u"token");
    if (!token)
        reader.fault(u"/token"_s, u"is required"_s);
    return token ? std::move(*token) : core::SecretBytes();
}

/// Reads the entered value and finishes `reader`, which aborts the call if any member of the body
/// is invalid.
services::SuppliedValue enteredValueFrom(ObjectReader &reader)
{
    auto text = reader.secret(u"value");
    auto bytes = reader.base64(u"value_b64");
    const bool refusesProblems = reader.boolean(u"check_values").value_or(false);
    orRefuse(reader.finish());
    if (text.has_value() == bytes.has_value())
        http::refuse(core::ErrorCode::InvalidValue, u"Send either “value” or “value_b64”."_s,
                     u"/value"_s);
    return {.value = std::move(text ? text.value() : bytes.value()),
            .pointer = text ? u"/value"_s : u"/value_b64"_s,
            .refusesProblems = refusesProblems};
}

} // namespace

void addValueSupplyRoutes(Routes &routes, const services::ValueSupply &supply)
{
    // These two routes require no permission, because the request determines who may enter a value.
    routes.get(paths::wantedValues, [&](const Request &request) {
        return respondWith(orRefuse(supply.listWanted(request.call)));
    });

    routes.post(paths::requestValues, {.idempotency = Idempotency::Replay},
                [&](const Request &request) {
                    const QUuid id = idOf(request);
                    const auto body = orRefuse(request.jsonObject());
                    ObjectReader reader(body.root());
                    const QString keyName = reader.requiredText(u"key_name");
                    orRefuse(supply.enter(request.call, id, keyName, enteredValueFrom(reader)));
                    return Response::noContent();
                });

    routes.post(paths::requestLinks,
                {.permission = permissions::secretRequest, .idempotency = Idempotency::Secret},
                [&](const Request &request) {
                    const QUuid id = idOf(request);
                    const auto wanted = newObjectFrom<api::ValueLink>(request);
                    const auto made = orRefuse(supply.createLink(request.call, id, wanted.keyName));
                    return respondWithSecret(made.link, made.url);
                });

    // A link's token is sent in the body, which is never logged.
    routes.post(paths::linkOpen, {.auth = AuthClass::Public, .bodyLimit = smallBodyLimit},
                [&](const Request &request) {
                    const auto body = orRefuse(request.jsonObject());
                    ObjectReader reader(body.root());
                    const auto token = linkTokenFrom(reader);
                    orRefuse(reader.finish());
                    return respondWith(orRefuse(supply.openLink(request.call, token)));
                });

    routes.post(paths::linkEnter, {.auth = AuthClass::Public, .bodyLimit = smallBodyLimit},
                [&](const Request &request) {
                    const auto body = orRefuse(request.jsonObject());
                    ObjectReader reader(body.root());
                    const auto token = linkTokenFrom(reader);
                    orRefuse(supply.enterByLink(request.call, token, enteredValueFrom(reader)));
                    return Response::noContent();
                });
}

} // namespace sb::handlers
