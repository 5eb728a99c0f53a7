// Transfer of secret values between server and agent (docs/agent-protocol.md).
#include "server/agents/agent_calls.h"
#include "server/agents/claim_header.h"
#include "server/execution/routes.h"
#include "server/execution/wrap_exchange.h"
#include "server/platform/rest/body_schema.h"
#include "server/platform/rest/routes.h"
#include "shared/codec/json_writer.h"
#include "shared/crypto/aes_gcm.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
using codec::ObjectReader;
using codec::Strictness;

namespace {

QByteArray bytesOf(const std::optional<core::SecretBytes> &bytes)
{
    return bytes ? viewOf(*bytes).toByteArray() : QByteArray();
}

Response secretJson(JsonWriter &json, int status)
{
    Response response = Response::json(json.take(), status);
    response.secretBody = true;
    return response;
}

/// Checks all parts of the envelope and reports all errors at once.
crypto::DekEnvelope envelopeFrom(const codec::JsonNode &node)
{
    ObjectReader reader(node, Strictness::Lenient);
    const QString algorithm = reader.requiredText(u"algorithm");
    const auto ciphertext = reader.base64(u"ciphertext");
    const auto nonce = reader.base64(u"nonce");
    const auto dekCiphertext = reader.base64(u"dek_ciphertext");
    const auto keyId = reader.text(u"dek_kms_key_id");
    if (algorithm != crypto::dekAlgorithm)
        reader.fault(reader.pointerTo(u"algorithm"), u"must be aes-256-gcm"_s);
    if (!ciphertext || ciphertext->size() < crypto::aesGcmTagBytes)
        reader.fault(reader.pointerTo(u"ciphertext"), u"is missing or too short"_s);
    if (!nonce || nonce->size() != crypto::aesGcmNonceBytes)
        reader.fault(reader.pointerTo(u"nonce"), u"must be 12 bytes"_s);
    if (!dekCiphertext || dekCiphertext->isEmpty())
        reader.fault(reader.pointerTo(u"dek_ciphertext"), u"is required"_s);
    orRefuse(reader.finish());
    return {.ciphertext = bytesOf(ciphertext),
            .nonce = bytesOf(nonce),
            .dekCiphertext = bytesOf(dekCiphertext),
            .dekKmsKeyId = keyId.value_or(QString())};
}

services::PostedWrap postedFrom(const Request &request)
{
    const auto body = orRefuse(codec::JsonDocument::parseObject(request.body));
    ObjectReader reader(body.root(), Strictness::Lenient);
    services::PostedWrap posted;
    posted.requestId = reader.requiredUuid(u"request_id");
    posted.keyName = reader.requiredText(u"key_name");
    posted.value = reader.base64(u"value");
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

void writeSealed(JsonWriter &json, const crypto::SealedEnvelope &sealed)
{
    json.key(u"sealed")
        .beginObject()
        .field(u"algorithm", crypto::sealedAlgorithm)
        .base64(u"ciphertext", sealed.ciphertext)
        .base64(u"nonce", sealed.nonce)
        .base64(u"ephemeral_public_key", sealed.ephemeralPublicKey)
        .endObject();
}

} // namespace

void addAgentWrapRoutes(Routes &routes, const services::WrapExchange &exchange)
{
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
        const auto fetched = orRefuse(exchange.fetch(request.call, wrapId, claimId));
        JsonWriter json;
        json.beginObject()
            .field(u"wrap_id", fetched.wrapId)
            .field(u"request_id", fetched.requestId)
            .field(u"key_name", fetched.keyName);
        if (fetched.sealed)
            writeSealed(json, *fetched.sealed);
        else
            json.base64(u"value", viewOf(fetched.value.value()));
        json.field(u"byte_length", fetched.byteLength)
            .field(u"content_hash", QString::fromLatin1(fetched.contentHash))
            .field(u"algorithm", u"AES-256-GCM"_s)
            .endObject();
        return secretJson(json, 200);
    });
}

} // namespace sb::handlers
