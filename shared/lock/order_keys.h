// Seals values between a requester and the agent. The keys are derived from the order, so signing
// the order also binds them.
#pragma once

#include "shared/core/secret_bytes.h"
#include "shared/crypto/aes_gcm.h"
#include "shared/lock/order.h"

namespace sb::lock {

/// A sealed value is this much longer than the value.
inline constexpr std::size_t sealBytes = crypto::aesGcmNonceBytes + crypto::aesGcmTagBytes;

struct OrderKeys
{
    /// Seals new values on their way to the agent.
    core::SecretBytes up = {};
    /// Seals read values and the receipt on their way back.
    core::SecretBytes down = {};
};

/// Derives the order's keys. The requester passes the private key for `once` and the agent's public
/// key. The agent passes its own private key and `once`. Fails with InvalidValue for a low-order
/// public key.
[[nodiscard]] core::Result<OrderKeys>
keysOf(const Order &order, const core::SecretBytes &privateKey, QByteArrayView publicKey);

[[nodiscard]] QByteArray sealValue(const core::SecretBytes &key, const QString &keyName,
                                   const core::SecretBytes &value,
                                   const QByteArray &nonce = crypto::randomNonce());
/// Returns InvalidValue unless the value was sealed with this key for this name.
[[nodiscard]] core::Result<core::SecretBytes>
openValue(const core::SecretBytes &key, const QString &keyName, QByteArrayView sealed);

/// The agent's proof that it has executed a patch.
[[nodiscard]] QByteArray makeReceipt(const core::SecretBytes &down);
[[nodiscard]] bool isReceipt(const core::SecretBytes &down, QByteArrayView receipt);

} // namespace sb::lock
