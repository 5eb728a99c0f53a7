#include "server/notifications/webhook_signature.h"

#include "shared/crypto/hkdf.h"
#include "shared/crypto/sha256.h"

namespace sb::notify {

core::SecretBytes receiverSecret(const core::SecretBytes &serverSecret, const QString &url)
{
    constexpr std::size_t size = 32;
    return crypto::hkdfSha256(serverSecret.span(), {}, "secret-broker/webhook/" + url.toUtf8(),
                              size);
}

QByteArray webhookSignature(const core::SecretBytes &secret, const QByteArray &id,
                            const QByteArray &timestamp, const QByteArray &body)
{
    const QByteArray signedText = id + '.' + timestamp + '.' + body;
    return "v1," + crypto::hmacSha256(secret.span(), signedText).toBase64();
}

} // namespace sb::notify
