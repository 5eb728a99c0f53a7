#include "shared/lock/order_keys.h"

#include "shared/core/wording.h"
#include "shared/crypto/hkdf.h"
#include "shared/crypto/sha256.h"
#include "shared/crypto/x25519.h"

#include <optional>

namespace sb::lock {

using namespace Qt::StringLiterals;
using core::Result;
using core::SecretBytes;

namespace {

constexpr std::string_view receiptText = "executed";

QByteArray sealWith(const SecretBytes &key, const QByteArray &nonce, const QByteArray &purpose,
                    const SecretBytes &text)
{
    return nonce + crypto::aesGcmSeal(key.span(), nonce, purpose, text.span()).value();
}

std::optional<SecretBytes> openWith(const SecretBytes &key, const QByteArray &purpose,
                                    QByteArrayView sealed)
{
    if (sealed.size() < crypto::aesGcmNonceBytes)
        return std::nullopt;
    auto text = crypto::aesGcmOpen(key.span(), sealed.first(crypto::aesGcmNonceBytes), purpose,
                                   sealed.sliced(crypto::aesGcmNonceBytes));
    return text ? std::optional(std::move(*text)) : std::nullopt;
}

QByteArray purposeOfValue(const QString &keyName)
{
    return "value " + keyName.toUtf8();
}

} // namespace

Result<OrderKeys> keysOf(const Order &order, const SecretBytes &privateKey,
                         QByteArrayView publicKey)
{
    constexpr std::size_t keyBytes = crypto::aesGcmKeyBytes;
    const auto shared = crypto::x25519(privateKey, publicKey);
    if (!shared)
        return core::failure(core::ErrorCode::InvalidValue,
                             u"The order's keys are unsafe because they would produce a publicly "
                             u"known shared secret."_s);
    const SecretBytes both = crypto::hkdfSha256(shared->span(), crypto::sha256(toText(order)),
                                                "secret-broker order 1", 2 * keyBytes);
    return OrderKeys{.up = SecretBytes::copyOf(both.span().first(keyBytes)),
                     .down = SecretBytes::copyOf(both.span().last(keyBytes))};
}

QByteArray sealValue(const SecretBytes &key, const QString &keyName, const SecretBytes &value,
                     const QByteArray &nonce)
{
    return sealWith(key, nonce, purposeOfValue(keyName), value);
}

Result<SecretBytes> openValue(const SecretBytes &key, const QString &keyName, QByteArrayView sealed)
{
    auto value = openWith(key, purposeOfValue(keyName), sealed);
    if (!value)
        return core::failure(
            core::ErrorCode::InvalidValue,
            u"The server sent a value for %1 that was not sealed for this order and key."_s.arg(
                core::quoted(keyName)));
    return std::move(*value);
}

QByteArray makeReceipt(const SecretBytes &down)
{
    return sealWith(down, crypto::randomNonce(), "receipt"_ba, SecretBytes::copyOf(receiptText));
}

bool isReceipt(const SecretBytes &down, QByteArrayView receipt)
{
    const auto text = openWith(down, "receipt"_ba, receipt);
    return text && text->view() == receiptText;
}

} // namespace sb::lock
