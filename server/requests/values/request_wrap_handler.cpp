#include "server/requests/values/request_wrap_handler.h"

#include "server/platform/rest/claimed_identity.h"
#include "server/platform/rest/object_response.h"
#include "shared/contract/routes.h"

namespace sb::handlers {

using http::orRefuse;
using http::Request;
using http::Response;

namespace {

void checkUserId(const Request &request)
{
    const QString &name = contract::query_names::userId;
    orRefuse(checkClaimedIdentity(request.call.actor, request.queryText(name), name));
}

/// The response contains a secret value.
Response answerWithValue(const services::RevealedWrap &revealed)
{
    const QByteArrayView value(reinterpret_cast<const char *>(revealed.value.data()),
                               static_cast<qsizetype>(revealed.value.size()));
    codec::JsonWriter json;
    json.beginObject()
        .field(u"wrap_id", revealed.wrapId)
        .field(u"request_id", revealed.requestId)
        .fieldIfPresent(u"key_name", revealed.keyName)
        .base64(u"value", value)
        .field(u"byte_length", static_cast<std::int64_t>(revealed.value.size()))
        .field(u"content_hash", QString::fromLatin1(revealed.contentHash))
        .field(u"algorithm", u"AES-256-GCM")
        .endObject();
    Response response = Response::json(json.take());
    response.resourceId = core::toText(revealed.wrapId);
    response.secretBody = true;
    return response;
}

} // namespace

Response RequestWrapHandler::list(const Request &request) const
{
    const QUuid id = idOf(request);
    checkUserId(request);
    std::vector<api::WrapInfo> wraps;
    for (const domain::SecretWrap &wrap : orRefuse(m_reveal.list(request.call, id)))
        wraps.push_back({.id = wrap.id,
                         .keyName = wrap.keyName,
                         .consumed = wrap.consumedAt.has_value(),
                         .expiresAt = wrap.expiresAt});
    return respondWith(wraps);
}

Response RequestWrapHandler::get(const Request &request) const
{
    const QUuid id = idOf(request);
    const QUuid wrapId = orRefuse(request.pathUuid(u"wrap_id"));
    checkUserId(request);
    if (request.method != http::Method::Head)
        return answerWithValue(orRefuse(m_reveal.reveal(request.call, id, wrapId)));
    orRefuse(m_reveal.probe(request.call, id, wrapId));
    return {};
}

Response RequestWrapHandler::consume(const Request &request) const
{
    const QUuid id = idOf(request);
    const QUuid wrapId = orRefuse(request.pathUuid(u"wrap_id"));
    checkUserId(request);
    const QByteArray key = request.header("idempotency-key").value_or(QByteArray());
    return answerWithValue(orRefuse(m_reveal.reveal(request.call, id, wrapId, key)));
}

} // namespace sb::handlers
