#include "server/kms/aws_kms.h"

#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"
#include "shared/core/base64_text.h"

#include <QRegularExpression>

namespace sb::kms {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using core::SecretBytes;
using crypto::DataKey;
using outbound::HttpsResponse;

namespace {

const QString awsIdPrefix = u"aws-kms:"_s;

struct AwsKey
{
    QString region = {};
    QString key = {};
};

/// Key ids come from the database or from agents. The check is strict because the region becomes
/// part of a host name.
std::optional<AwsKey> awsKeyOf(const QString &keyId)
{
    static const QRegularExpression form(
        u"\\Aaws-kms:([a-z0-9-]{1,32}):([A-Za-z0-9:/_-]{1,2048})\\z"_s);
    const auto match = form.match(keyId);
    if (!match.hasMatch())
        return std::nullopt;
    return AwsKey{.region = match.captured(1), .key = match.captured(2)};
}

} // namespace

AwsKms::AwsKms(config::AwsKmsSettings settings, CallTimes times, aws::JsonClient::Now now)
    : m_region(settings.region), m_keyId(settings.keyId),
      m_aws({.name = u"kms"_s, .target = "TrentService"},
            {.region = settings.region,
             .endpoint = settings.endpoint,
             .caPem = settings.caPem,
             .caSetting = u"SB_KMS_AWS_CA_FILE"_s,
             .credentials = std::move(settings.credentials)},
            std::move(now)),
      m_channel(times, [](const HttpsResponse &response) -> QString {
          return u"AWS KMS error: "_s + aws::errorTextOf(response);
      })
{}

QString AwsKms::currentKeyId() const
{
    return awsIdPrefix + m_region + u':' + m_keyId;
}

Result<HttpsResponse> AwsKms::call(const QByteArray &operation, const QString &region,
                                   const QByteArray &body)
{
    return m_channel.call([&](std::chrono::milliseconds timeout) {
        return m_aws.send(
            {.operation = operation, .body = body, .region = region, .timeout = timeout});
    });
}

Result<DataKey> AwsKms::generateDataKey()
{
    codec::JsonWriter body;
    body.beginObject().field(u"KeyId", m_keyId).field(u"KeySpec", u"AES_256").endObject();
    auto response = call("GenerateDataKey", m_region, body.take());
    if (!response)
        return failure(response);
    if (response->status != 200)
        return unavailable(u"AWS KMS could not generate a data key: "_s +
                           aws::errorTextOf(*response));
    const auto json = codec::JsonDocument::parseObject(response->body);
    core::wipe(response->body);
    if (!json)
        return unavailable(u"AWS KMS returned an invalid response"_s);
    codec::ObjectReader reader(json->root(), codec::Strictness::Lenient);
    auto plaintext = reader.base64(u"Plaintext");
    const auto wrapped = reader.base64(u"CiphertextBlob");
    const QString keyId = awsIdPrefix + m_region + u':' + reader.text(u"KeyId").value_or(QString());
    if (!plaintext || plaintext->size() != crypto::dataKeyBytes || !wrapped || wrapped->isEmpty() ||
        !awsKeyOf(keyId))
        return unavailable(u"AWS KMS returned an invalid data key"_s);
    return DataKey{.plaintext = std::move(*plaintext),
                   .wrapped =
                       QByteArray(wrapped->view().data(), static_cast<qsizetype>(wrapped->size())),
                   .keyId = keyId};
}

Result<SecretBytes> AwsKms::decryptDataKey(const QByteArray &wrapped, const QString &keyId)
{
    const auto place = awsKeyOf(keyId);
    if (!place || wrapped.isEmpty())
        return notOurs();
    codec::JsonWriter body;
    body.beginObject()
        .field(u"CiphertextBlob", QString::fromLatin1(core::toBase64(wrapped)))
        .field(u"KeyId", place->key)
        .endObject();
    auto response = call("Decrypt", place->region, body.take());
    if (!response)
        return failure(response);
    if (response->status != 200) {
        const QString fault = aws::errorTextOf(*response);
        // NotFoundException means that the key has been permanently deleted.
        if (fault == "InvalidCiphertextException"_L1 || fault == "IncorrectKeyException"_L1 ||
            fault == "NotFoundException"_L1)
            return notOurs();
        return unavailable(u"AWS KMS could not decrypt the data key: "_s + fault);
    }
    const auto json = codec::JsonDocument::parseObject(response->body);
    core::wipe(response->body);
    if (!json)
        return unavailable(u"AWS KMS returned an invalid response"_s);
    codec::ObjectReader reader(json->root(), codec::Strictness::Lenient);
    auto plaintext = reader.base64(u"Plaintext");
    if (!plaintext || plaintext->size() != crypto::dataKeyBytes)
        return unavailable(u"AWS KMS returned an invalid data key"_s);
    return std::move(*plaintext);
}

} // namespace sb::kms
