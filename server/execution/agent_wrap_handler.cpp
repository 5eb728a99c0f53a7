#include "server/execution/agent_wrap_handler.h"

#include "server/execution/claim_header.h"
#include "server/platform/http/refusal.h"
#include "server/platform/rest/body_schema.h"
#include "shared/codec/json_writer.h"
#include "shared/crypto/aes_gcm.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
using codec::ObjectReader;
using codec::Strictness;
using http::orRefuse;
using http::Request;
using http::Response;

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
        reader.fault(reader.pointerTo(u"nonce"), u"must have 12 bytes"_s);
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
                     u"A wrap needs either value or envelope, and not both."_s,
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

Response AgentWrapHandler::issueDek(const Request &request) const
{
    const auto key = orRefuse(m_exchange.issueDek(request.call));
    JsonWriter json;
    json.beginObject()
        .field(u"algorithm", crypto::dekAlgorithm)
        .base64(u"plaintext", viewOf(key.plaintext))
        .base64(u"ciphertext", key.wrapped)
        .fieldIfPresent(u"kms_key_id", key.keyId)
        .endObject();
    return secretJson(json, 201);
}

Response AgentWrapHandler::post(const Request &request) const
{
    services::PostedWrap posted = postedFrom(request);
    posted.claimId = orRefuse(claimIdOf(request));
    const auto stored = orRefuse(m_exchange.post(request.call, posted));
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
}

Response AgentWrapHandler::fetch(const Request &request) const
{
    const QUuid wrapId = orRefuse(request.pathUuid(u"wrap_id"));
    const auto claimId = orRefuse(claimIdOf(request));
    if (request.method == http::Method::Head) {
        orRefuse(m_exchange.probe(request.call, wrapId, claimId));
        return {};
    }
    const auto fetched = orRefuse(m_exchange.fetch(request.call, wrapId, claimId));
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
}

} // namespace sb::handlers
