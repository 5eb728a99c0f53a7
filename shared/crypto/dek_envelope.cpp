#include "shared/crypto/dek_envelope.h"

#include "shared/crypto/aes_gcm.h"

namespace sb::crypto {

core::Result<DekEnvelope> sealDekEnvelope(const core::SecretBytes &dek,
                                          const core::SecretBytes &value, const QString &keyName)
{
    return sealDekEnvelopeWith(dek, value, randomNonce(), keyName);
}

core::Result<DekEnvelope> sealDekEnvelopeWith(const core::SecretBytes &dek,
                                              const core::SecretBytes &value,
                                              const QByteArray &nonce, const QString &keyName)
{
    auto ciphertext = aesGcmSeal(dek.span(), nonce, keyName.toUtf8(), value.span());
    if (!ciphertext)
        return core::failure(ciphertext);
    return DekEnvelope{.ciphertext = std::move(*ciphertext), .nonce = nonce};
}

core::Result<core::SecretBytes> openDekEnvelope(const core::SecretBytes &dek,
                                                const DekEnvelope &envelope, const QString &keyName)
{
    return aesGcmOpen(dek.span(), envelope.nonce, keyName.toUtf8(), envelope.ciphertext);
}

} // namespace sb::crypto
