// KMS backend for HSMs with a PKCS#11 module. An AES-256 key that never leaves the token wraps the
// data keys.
#pragma once

#include "server/config/kms_settings.h"
#include "server/kms/bounded_calls.h"
#include "server/platform/crypto/kms.h"
#include "shared/crypto/random_source.h"

#include <chrono>
#include <memory>
#include <mutex>
#include <utility>

namespace sb::kms {

class Pkcs11Token;

class Pkcs11Kms final : public crypto::Kms
{
public:
    /// The token is opened on the first call, and reopened after an error. Some modules only find a
    /// reconnected token after they have been restarted.
    /// A call that hangs in the module fails after the deadline in `times`. `random` must outlive
    /// this object.
    Pkcs11Kms(config::Pkcs11Settings settings, crypto::RandomSource &random, CallTimes times = {});
    ~Pkcs11Kms() override;

    /// Fails with Forbidden if the token rejects the PIN. A rejected PIN is not tried again,
    /// because tokens lock after a few wrong attempts.
    /// Fails with Unavailable if the token doesn't respond within `timeout`, which is long because
    /// the first use of an HSM may take far longer than later calls. Other errors are ignored here,
    /// and later calls report them.
    [[nodiscard]] core::Result<void>
    checkPin(std::chrono::milliseconds timeout = std::chrono::minutes(1));

    /// The wrapped form is the IV (12 bytes), the ciphertext and the tag (16 bytes).
    [[nodiscard]] core::Result<crypto::DataKey> generateDataKey() override;
    /// Uses the key with the label in `keyId`. It must be in the configured token.
    [[nodiscard]] core::Result<core::SecretBytes> decryptDataKey(const QByteArray &wrapped,
                                                                 const QString &keyId) override;
    /// Returns `pkcs11:TOKEN/KEY`, with the labels of the token and the key.
    [[nodiscard]] QString currentKeyId() const override;

private:
    class TokenKeeper;

    /// Runs `use` on the token within the deadline. `use` must own its data, because it may
    /// continue after a timeout.
    template <typename Use>
    [[nodiscard]] auto withToken(const QString &keyLabel, Use use)
        -> decltype(use(std::declval<Pkcs11Token &>()));

    QString m_idPrefix;
    QString m_keyLabel;
    crypto::RandomSource &m_random;
    std::mutex m_mutex;
    /// Shared with running calls. If a call hangs, later calls get a new keeper.
    std::shared_ptr<TokenKeeper> m_keeper;
    BoundedCalls m_calls;
};

} // namespace sb::kms
