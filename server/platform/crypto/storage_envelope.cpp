#include "server/platform/crypto/storage_envelope.h"

#include "shared/crypto/aes_gcm.h"

#include <array>

#include <QtEndian>

namespace sb::crypto {

using namespace Qt::StringLiterals;

namespace {

void append(QByteArray &data, const QByteArray &part)
{
    std::array<char, 4> length{};
    qToBigEndian(static_cast<quint32>(part.size()), length.data());
    data.append(length.data(), length.size());
    data.append(part);
}

QByteArray associatedDataOf(const WrapBinding &binding)
{
    QByteArray data(1, '\x01');
    append(data, binding.wrapId.toByteArray(QUuid::WithoutBraces));
    append(data, binding.requestId.toByteArray(QUuid::WithoutBraces));
    append(data, binding.keyName.toUtf8());
    return data;
}

QByteArray associatedDataOf(const EndpointTokenBinding &binding)
{
    QByteArray data(1, '\x02');
    append(data, "argocd_endpoint.token");
    append(data, binding.endpointId.toByteArray(QUuid::WithoutBraces));
    append(data, binding.baseUrl.toUtf8());
    append(data, binding.tlsServerName.toUtf8());
    append(data, binding.tlsCaPem.toUtf8());
    return data;
}

QByteArray associatedDataOf(const FingerprintKeyBinding & /*binding*/)
{
    QByteArray data(1, '\x03');
    append(data, "fingerprint_key");
    return data;
}

QByteArray associatedDataOf(const TotpSecretBinding &binding)
{
    QByteArray data(1, '\x04');
    append(data, "totp_secret");
    append(data, binding.userId.toByteArray(QUuid::WithoutBraces));
    return data;
}

core::Failure unopenable(const QString &what)
{
    return core::failure(core::Error{
        .code = core::ErrorCode::Unavailable,
        .message = u"The stored value cannot be decrypted right now. Try again later."_s,
        .internal = what,
        .retryAfterSeconds = 30});
}

core::Result<StoredEnvelope> sealWith(const DataKey &key, const QByteArray &associatedData,
                                      std::span<const unsigned char> value)
{
    StoredEnvelope envelope{
        .nonce = randomNonce(), .wrappedKey = key.wrapped, .kmsKeyId = key.keyId};
    auto ciphertext = aesGcmSeal(key.plaintext.span(), envelope.nonce, associatedData, value);
    if (!ciphertext)
        return core::failure(
            core::Error{.code = core::ErrorCode::Internal,
                        .message = u"Could not store the value."_s,
                        .internal = u"the KMS created a data key of the wrong size"_s});
    envelope.ciphertext = std::move(*ciphertext);
    return envelope;
}

core::Result<StoredEnvelope> seal(Kms &kms, const QByteArray &associatedData,
                                  std::span<const unsigned char> value)
{
    const auto key = kms.generateDataKey();
    if (!key)
        return core::failure(key);
    return sealWith(*key, associatedData, value);
}

core::Result<core::SecretBytes> dataKeyOf(Kms &kms, const StoredEnvelope &envelope)
{
    auto key = kms.decryptDataKey(envelope.wrappedKey, envelope.kmsKeyId);
    // This usually means that the KMS has lost the key or has a different one. An operator can fix
    // that, so we report a temporary error.
    if (!key && key.error().code != core::ErrorCode::Unavailable)
        return unopenable(u"the data key belongs to another KMS"_s);
    return key;
}

core::Result<core::SecretBytes> openWith(Kms &kms, const core::SecretBytes &key,
                                         const QByteArray &associatedData,
                                         const StoredEnvelope &envelope)
{
    auto value = aesGcmOpen(key.span(), envelope.nonce, associatedData, envelope.ciphertext);
    if (value)
        return value;
    if (!tryKms(kms))
        return unopenable(u"the KMS returns the wrong keys when decrypting data keys"_s);
    return core::failure(
        core::Error{.code = core::ErrorCode::Internal,
                    .message = u"The stored value cannot be decrypted."_s,
                    .internal = u"the ciphertext or its associated data has changed"_s});
}

core::Result<core::SecretBytes> open(Kms &kms, const QByteArray &associatedData,
                                     const StoredEnvelope &envelope)
{
    const auto key = dataKeyOf(kms, envelope);
    if (!key)
        return core::failure(key);
    return openWith(kms, *key, associatedData, envelope);
}

} // namespace

core::Result<StoredEnvelope> WrapSealer::seal(const WrapBinding &binding,
                                              std::span<const unsigned char> value)
{
    if (!m_key) {
        auto key = m_kms.generateDataKey();
        if (!key)
            return core::failure(key);
        m_key = std::move(*key);
    }
    return sealWith(*m_key, associatedDataOf(binding), value);
}

core::Result<core::SecretBytes> WrapOpener::open(const WrapBinding &binding,
                                                 const StoredEnvelope &envelope)
{
    const std::pair name(envelope.kmsKeyId, envelope.wrappedKey);
    auto known = m_keys.find(name);
    if (known == m_keys.end()) {
        auto key = dataKeyOf(m_kms, envelope);
        if (!key)
            return core::failure(key);
        known = m_keys.emplace(name, std::move(*key)).first;
    }
    return openWith(m_kms, known->second, associatedDataOf(binding), envelope);
}

core::Result<StoredEnvelope> sealForStorage(Kms &kms, const WrapBinding &binding,
                                            std::span<const unsigned char> value)
{
    return seal(kms, associatedDataOf(binding), value);
}

core::Result<core::SecretBytes> openFromStorage(Kms &kms, const WrapBinding &binding,
                                                const StoredEnvelope &envelope)
{
    return open(kms, associatedDataOf(binding), envelope);
}

core::Result<StoredEnvelope> sealForStorage(Kms &kms, const EndpointTokenBinding &binding,
                                            std::span<const unsigned char> token)
{
    return seal(kms, associatedDataOf(binding), token);
}

core::Result<core::SecretBytes> openFromStorage(Kms &kms, const EndpointTokenBinding &binding,
                                                const StoredEnvelope &envelope)
{
    return open(kms, associatedDataOf(binding), envelope);
}

core::Result<StoredEnvelope> sealForStorage(Kms &kms, const FingerprintKeyBinding &binding,
                                            std::span<const unsigned char> key)
{
    return seal(kms, associatedDataOf(binding), key);
}

core::Result<core::SecretBytes> openFromStorage(Kms &kms, const FingerprintKeyBinding &binding,
                                                const StoredEnvelope &envelope)
{
    return open(kms, associatedDataOf(binding), envelope);
}

core::Result<StoredEnvelope> sealForStorage(Kms &kms, const TotpSecretBinding &binding,
                                            std::span<const unsigned char> secret)
{
    return seal(kms, associatedDataOf(binding), secret);
}

core::Result<core::SecretBytes> openFromStorage(Kms &kms, const TotpSecretBinding &binding,
                                                const StoredEnvelope &envelope)
{
    return open(kms, associatedDataOf(binding), envelope);
}

} // namespace sb::crypto
