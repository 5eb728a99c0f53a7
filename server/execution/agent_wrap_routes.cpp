// Transfer of secret values between server and agent (docs/agent-protocol.md).
#include "server/agents/agent_calls.h"
#include "server/agents/claim_header.h"
#include "server/execution/agent_value_json.h"
#include "server/execution/routes.h"
#include "server/execution/wrap_exchange.h"
#include "server/platform/rest/body_schema.h"
#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"
#include "shared/codec/json_writer.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
using codec::ObjectReader;
using codec::Strictness;

namespace {

/// Checks all parts of the envelope and reports all errors at once.
crypto::DekEnvelope envelopeFrom(const codec::JsonNode &node)
{
    ObjectReader reader(node, Strictness::Lenient);
    const QString algorithm = reader.requiredText(u"algorithm");
    if (algorithm != crypto::dekAlgorithm)
        reader.fault(reader.pointerTo(u"algorithm"), u"must be aes-256-gcm"_s);
    crypto::DekEnvelope envelope = ciphertextFrom(reader);
    const auto dekCiphertext = reader.base64(u"dek_ciphertext");
    envelope.dekKmsKeyId = reader.text(u"dek_kms_key_id").value_or(QString());
    if (dekCiphertext && !dekCiphertext->isEmpty())
        envelope.dekCiphertext = viewOf(*dekCiphertext).toByteArray();
    else
        reader.fault(reader.pointerTo(u"dek_ciphertext"), u"is required"_s);
    orRefuse(reader.finish());
    return envelope;
}

services::PostedWrap postedFrom(const Request &request)
{
    const auto body = orRefuse(codec::JsonDocument::parseObject(request.body));
    ObjectReader reader(body.root(), Strictness::Lenient);
    services::PostedWrap posted;
    posted.requestId = reader.requiredUuid(u"request_id");
    posted.keyName = reader.requiredText(u"key_name");
    posted.value = reader.base64(u"value");
    posted.type = valueTypeFrom(reader);
    const auto envelope = reader.object(u"envelope");
    orRefuse(reader.finish());
    if (posted.value.has_value() == envelope.has_value())
        http::refuse(core::ErrorCode::InvalidField,
                     u"A wrap must have either value or envelope, but not both."_s,
                     envelope ? u"/value"_s : u"/envelope"_s);
    if (envelope)
        posted.envelope = envelopeFrom(*envelope);
    orRefuse(checkBodySchema(request, body));
    return posted;
}

void addJobValueRoutes(Routes &routes, const services::WrapExchange &exchange)
{
    // As for a single wrap, HEAD consumes nothing.
    Route withOffset = agentWork;
    withOffset.query = {names::offset};
    routes.get(paths::agentJobValues, withOffset, [&](const Request &request) -> Response {
        const int offset = orRefuse(wholeNumberQuery(request, names::offset)).value_or(0);
        const services::ClaimOfJob claim = claimOfJobIn(request);
        if (request.method == http::Method::Head) {
            orRefuse(exchange.probeAll(request.call, claim));
            return {};
        }
        return respondWithValues(orRefuse(exchange.fetchAll(request.call, claim, offset)));
    });

    routes.post(paths::agentJobValues, agentWork, [&](const Request &request) {
        const auto body = orRefuse(request.jsonObject());
        ObjectReader reader(body.root(), Strictness::Lenient);
        reader.require(u"values");
        const auto values = valuesOfReadFrom(reader);
        orRefuse(reader.finish());
        orRefuse(exchange.postAll(request.call, claimOfJobIn(request), values));
        return Response::noContent();
    });
}

} // namespace

void addAgentWrapRoutes(Routes &routes, const services::WrapExchange &exchange)
{
    addJobValueRoutes(routes, exchange);

    routes.post(paths::agentDek, agentWork, [&](const Request &request) {
        const auto key = orRefuse(exchange.issueDek(request.call));
        JsonWriter json;
        json.beginObject()
            .field(u"algorithm", crypto::dekAlgorithm)
            .base64(u"plaintext", viewOf(key.plaintext))
            .base64(u"ciphertext", key.wrapped)
            .fieldIfPresent(u"kms_key_id", key.keyId)
            .endObject();
        return secretJson(json, 201);
    });

    routes.post(paths::agentWraps, agentWork, [&](const Request &request) {
        services::PostedWrap posted = postedFrom(request);
        posted.claimId = orRefuse(claimIdOf(request));
        const auto stored = orRefuse(exchange.post(request.call, posted));
        JsonWriter json;
        json.beginObject()
            .field(u"wrap_id", stored.wrapId)
            .field(u"request_id", stored.requestId)
            .field(u"key_name", stored.keyName)
            .field(u"byte_length", stored.byteLength)
            .field(u"content_hash", QString::fromLatin1(stored.contentHash))
            .field(u"expires_at", stored.expiresAt, codec::TimeFormat::Tn)
            .endObject();
        return Response::json(json.take(), 201);
    });

    // GET consumes the wrap. HEAD only checks that it could be fetched.
    routes.get(paths::agentWrap, agentWork, [&](const Request &request) -> Response {
        const QUuid wrapId = orRefuse(request.pathUuid(u"wrap_id"));
        const auto claimId = orRefuse(claimIdOf(request));
        if (request.method == http::Method::Head) {
            orRefuse(exchange.probe(request.call, wrapId, claimId));
            return {};
        }
        JsonWriter json;
        writeFetched(json, orRefuse(exchange.fetch(request.call, wrapId, claimId)));
        return secretJson(json, 200);
    });
}

} // namespace sb::handlers
