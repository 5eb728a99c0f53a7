// Routes that give the requester the values that a read returned.
#include "server/platform/rest/claimed_identity.h"
#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"
#include "server/requests/request_response.h"
#include "server/requests/routes.h"
#include "server/requests/values/database_user_removal.h"
#include "server/requests/values/timed_access.h"
#include "server/requests/values/wrap_reveal.h"
#include "shared/api/listed_wrap.h"
#include "shared/api/request_text.h"
#include "shared/model/permission.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

void checkUserId(const Request &request)
{
    const QString &name = names::userId;
    orRefuse(checkClaimedIdentity(request.call.actor, request.queryText(name), name));
}

QByteArray idempotencyKeyOf(const Request &request)
{
    return request.header("idempotency-key").value_or(QByteArray());
}

Response respondWithWraps(const std::vector<domain::SecretWrap> &wraps, bool withRequestIds)
{
    std::vector<api::ListedWrap> listed;
    for (const domain::SecretWrap &wrap : wraps) {
        const api::WrapInfo info{.id = wrap.id,
                                 .keyName = wrap.keyName,
                                 .consumed = wrap.consumedAt.has_value(),
                                 .expiresAt =
                                     wrap.wasDeletedEarly() ? *wrap.shreddedAt : wrap.expiresAt};
        listed.push_back({info, withRequestIds ? std::optional(wrap.requestId) : std::nullopt});
    }
    return respondWith(listed);
}

void writeRevealed(codec::JsonWriter &json, const services::RevealedWrap &revealed)
{
    const QByteArrayView value(reinterpret_cast<const char *>(revealed.value.data()),
                               static_cast<qsizetype>(revealed.value.size()));
    json.beginObject()
        .field(u"wrap_id", revealed.wrapId)
        .field(u"request_id", revealed.requestId)
        .fieldIfPresent(u"key_name", revealed.keyName)
        .base64(u"value", value)
        .fieldIfPresent(u"type", revealed.type ? api::toName(*revealed.type) : QString())
        .field(u"byte_length", static_cast<std::int64_t>(revealed.value.size()))
        .field(u"content_hash", QString::fromLatin1(revealed.contentHash))
        .field(u"algorithm", u"AES-256-GCM")
        .endObject();
}

Response respondWithValue(const services::RevealedWrap &revealed)
{
    codec::JsonWriter json;
    writeRevealed(json, revealed);
    Response response = Response::json(json.take());
    response.resourceId = core::toText(revealed.wrapId);
    response.secretBody = true;
    return response;
}

Response respondWithValues(const services::RevealedPage &page)
{
    codec::JsonWriter json;
    json.beginObject().key(u"values").beginArray();
    for (const services::RevealedWrap &revealed : page.values)
        writeRevealed(json, revealed);
    json.endArray();
    api::writeSelections(json, u"remaining", page.remaining);
    json.endObject();
    Response response = Response::json(json.take());
    response.secretBody = true;
    return response;
}

} // namespace

void addRevealRoutes(Routes &routes, const services::WrapReveal &reveal)
{
    routes.get(
        paths::requestWraps, {.query = {names::userId, api::withSetParameter}, .takesUserId = true},
        [&](const Request &request) {
            const QUuid id = idOf(request);
            checkUserId(request);
            const bool withSet = orRefuse(flagQuery(request, api::withSetParameter));
            return respondWithWraps(orRefuse(reveal.list(request.call, id, withSet)), withSet);
        });

    // GET consumes the wrap. HEAD only checks that it could be revealed.
    routes.get(paths::requestWrap, {.query = {names::userId}, .takesUserId = true},
               [&](const Request &request) -> Response {
                   const QUuid id = idOf(request);
                   const QUuid wrapId = orRefuse(request.pathUuid(u"wrap_id"));
                   checkUserId(request);
                   if (request.method != http::Method::Head)
                       return respondWithValue(orRefuse(reveal.reveal(request.call, id, wrapId)));
                   orRefuse(reveal.probe(request.call, id, wrapId));
                   return {};
               });

    routes.post(paths::requestWrapConsume,
                {.query = {names::sealed}, .idempotency = Idempotency::Handler},
                [&](const Request &request) {
                    const QUuid id = idOf(request);
                    const QUuid wrapId = orRefuse(request.pathUuid(u"wrap_id"));
                    checkUserId(request);
                    const QByteArray key = idempotencyKeyOf(request);
                    const bool isSealed = orRefuse(flagQuery(request, names::sealed));
                    return respondWithValue(
                        orRefuse(reveal.reveal(request.call, id, wrapId, key, isSealed)));
                });

    routes.post(paths::reveals, {.idempotency = Idempotency::Handler}, [&](const Request &request) {
        const auto body = orRefuse(request.jsonObject());
        codec::ObjectReader reader(body.root());
        const auto selections = api::readSelections(reader, u"requests");
        orRefuse(reader.finish());
        return respondWithValues(
            orRefuse(reveal.revealPage(request.call, selections, idempotencyKeyOf(request))));
    });
}

void addTimedAccessRoutes(Routes &routes, const services::TimedAccess &access,
                          const services::RequestQuery &query, const QString &pagesUrl)
{
    routes.post(paths::requestRevealAgain, replayedIfVisible(query), [&](const Request &request) {
        const QUuid id = idOf(request);
        QStringList keys;
        readOptionalBody(request, codec::Strictness::Strict, [&](codec::ObjectReader &reader) {
            api::readValue(reader, u"target_keys"_s, keys);
        });
        return respondWithoutApprovals(pagesUrl,
                                       orRefuse(access.revealAgain(request.call, id, keys)), 201);
    });

    routes.post(paths::requestEndAccess, replayedIfVisible(query), [&](const Request &request) {
        return respondWithoutApprovals(pagesUrl, orRefuse(access.end(request.call, idOf(request))));
    });
}

void addDatabaseUserRoutes(Routes &routes, const services::UnitOfWork &unitOfWork,
                           const services::RequestQuery &query, const QString &pagesUrl)
{
    Route forStoreManagers = replayedIfVisible(query);
    forStoreManagers.permission = model::permissions::agentMint;
    forStoreManagers.needsFreshLogin = true;
    routes.post(paths::requestConfirmRemoval, forStoreManagers, [&](const Request &request) {
        const QUuid id = idOf(request);
        const auto body = orRefuse(request.jsonObject());
        codec::ObjectReader reader(body.root());
        services::RemovalConfirmation confirmation{.reason = reader.requiredText(u"reason")};
        api::readValue(reader, u"usernames"_s, confirmation.usernames);
        orRefuse(reader.finish());
        return respondWithoutApprovals(
            pagesUrl,
            orRefuse(services::confirmRemoval(unitOfWork, query, request.call, id, confirmation)));
    });
}

} // namespace sb::handlers
