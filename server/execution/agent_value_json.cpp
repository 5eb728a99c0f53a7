#include "server/execution/agent_value_json.h"

#include "server/agents/claim_header.h"
#include "server/platform/rest/routes.h"
#include "shared/api/value_json.h"
#include "shared/contract/limits.h"
#include "shared/crypto/aes_gcm.h"
#include "shared/crypto/x25519.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
using codec::ObjectReader;

namespace {

QByteArray bytesOf(const std::optional<core::SecretBytes> &bytes)
{
    return bytes ? viewOf(*bytes).toByteArray() : QByteArray();
}

void writeSealed(JsonWriter &json, QStringView member, const crypto::SealedEnvelope &sealed)
{
    json.key(member)
        .beginObject()
        .field(u"algorithm", crypto::sealedAlgorithm)
        .base64(u"ciphertext", sealed.ciphertext)
        .base64(u"nonce", sealed.nonce)
        .base64(u"ephemeral_public_key", sealed.ephemeralPublicKey)
        .endObject();
}

} // namespace

services::ClaimOfJob claimOfJobIn(const Request &request)
{
    return {.jobId = orRefuse(request.pathUuid(u"job_id")),
            .claimId = orRefuse(requiredClaimIdOf(request))};
}

crypto::DekEnvelope ciphertextFrom(ObjectReader &reader)
{
    const crypto::DekEnvelope envelope{.ciphertext = bytesOf(reader.base64(u"ciphertext")),
                                       .nonce = bytesOf(reader.base64(u"nonce"))};
    if (envelope.ciphertext.size() < crypto::aesGcmTagBytes)
        reader.fault(reader.pointerTo(u"ciphertext"), u"is missing or too short"_s);
    if (envelope.nonce.size() != crypto::aesGcmNonceBytes)
        reader.fault(reader.pointerTo(u"nonce"), u"must be 12 bytes"_s);
    return envelope;
}

std::optional<api::ValueType> valueTypeFrom(ObjectReader &reader)
{
    const auto name = reader.text(u"type");
    const auto type = name ? api::fromName<api::ValueType>(*name) : std::nullopt;
    if (name && !type)
        reader.fault(reader.pointerTo(u"type"),
                     u"must be one of: "_s + api::allNames<api::ValueType>().join(u", "_s));
    return type;
}

std::vector<services::ValueOfRead> valuesOfReadFrom(ObjectReader &reader)
{
    const auto list = reader.array(u"values");
    if (!list)
        return {};
    const std::vector<codec::JsonNode> elements = list->elements();
    if (elements.size() > contract::maxKeysOfRead) {
        reader.fault(list->pointer(), u"must have at most 1,000 values"_s);
        return {};
    }
    std::vector<services::ValueOfRead> values;
    for (const codec::JsonNode &element : elements) {
        if (!element.isObject()) {
            reader.fault(element.pointer(), u"must be an object"_s);
            continue;
        }
        ObjectReader members(element, codec::Strictness::Lenient);
        values.push_back({.keyName = members.requiredText(u"key_name"),
                          .envelope = ciphertextFrom(members),
                          .type = valueTypeFrom(members)});
        api::passOn(reader, members.finish());
    }
    return values;
}

QByteArray publicKeyOfClaimFrom(ObjectReader &reader)
{
    const auto key = reader.base64(u"public_key");
    if (key && key->size() != crypto::x25519KeyBytes)
        reader.fault(reader.pointerTo(u"public_key"), u"must be 32 bytes"_s);
    return bytesOf(key);
}

void writeDataKey(JsonWriter &json, const services::WrapExchange &exchange, const api::Job &job,
                  const QByteArray &publicKey)
{
    if (job.type == api::JobType::Read && !publicKey.isEmpty())
        writeSealed(json, u"data_key",
                    orRefuse(exchange.sealedDataKey(job.claimId.value(), publicKey)));
}

void writeFetched(JsonWriter &json, const services::FetchedWrap &fetched)
{
    json.beginObject()
        .field(u"wrap_id", fetched.wrapId)
        .field(u"request_id", fetched.requestId)
        .field(u"key_name", fetched.keyName);
    if (fetched.sealed)
        writeSealed(json, u"sealed", *fetched.sealed);
    else
        json.base64(u"value", viewOf(fetched.value.value()));
    json.field(u"byte_length", fetched.byteLength)
        .field(u"content_hash", QString::fromLatin1(fetched.contentHash))
        .field(u"algorithm", u"AES-256-GCM"_s)
        .endObject();
}

Response secretJson(JsonWriter &json, int status)
{
    Response response = Response::json(json.take(), status);
    response.secretBody = true;
    return response;
}

Response respondWithValues(const std::vector<services::FetchedWrap> &values)
{
    JsonWriter json;
    json.beginObject().key(u"values").beginArray();
    for (const services::FetchedWrap &value : values)
        writeFetched(json, value);
    json.endArray().endObject();
    return secretJson(json, 200);
}

} // namespace sb::handlers
