// A KMS that needs no key service (`SB_KMS_BACKEND=local`). Its master key comes from the settings.
#pragma once

#include "server/platform/crypto/kms.h"
#include "shared/crypto/random_source.h"

#include <memory>

namespace sb::crypto {

class LocalKms final : public Kms
{
public:
    /// Fails with InvalidValue unless `masterKey` has 32 bytes. `random` must outlive the KMS.
    [[nodiscard]] static core::Result<std::unique_ptr<LocalKms>> make(core::SecretBytes masterKey,
                                                                      RandomSource &random);

    [[nodiscard]] core::Result<DataKey> generateDataKey() override;
    [[nodiscard]] core::Result<core::SecretBytes> decryptDataKey(const QByteArray &wrapped,
                                                                 const QString &keyId) override;

    /// Returns `local:` and the SHA-256 of the master key in base64url without padding.
    [[nodiscard]] QString currentKeyId() const override { return m_keyId; }

private:
    LocalKms(core::SecretBytes masterKey, RandomSource &random);

    core::SecretBytes m_masterKey;
    RandomSource &m_random;
    QString m_keyId;
};

} // namespace sb::crypto
