// Combines a KMS with a previous master key (SB_WRAP_MASTER_KEY_PREVIOUS) that is only used for
// decryption.
#pragma once

#include "server/platform/crypto/kms.h"

#include <memory>

namespace sb::kms {

class PreviousKeyKms final : public crypto::Kms
{
public:
    PreviousKeyKms(std::unique_ptr<crypto::Kms> current, std::unique_ptr<crypto::Kms> previous)
        : m_current(std::move(current)), m_previous(std::move(previous))
    {}

    [[nodiscard]] core::Result<crypto::DataKey> generateDataKey() override
    {
        return m_current->generateDataKey();
    }

    [[nodiscard]] core::Result<core::SecretBytes> decryptDataKey(const QByteArray &wrapped,
                                                                 const QString &keyId) override
    {
        crypto::Kms &owner = keyId == m_previous->currentKeyId() ? *m_previous : *m_current;
        return owner.decryptDataKey(wrapped, keyId);
    }

    [[nodiscard]] QString currentKeyId() const override { return m_current->currentKeyId(); }

    [[nodiscard]] QByteArray generationMark(const QByteArray &wrapped) const override
    {
        return m_current->generationMark(wrapped);
    }

    [[nodiscard]] std::optional<core::Timestamp> accessEnd() const override
    {
        return m_current->accessEnd();
    }

    [[nodiscard]] crypto::Kms &current() { return *m_current; }

private:
    std::unique_ptr<crypto::Kms> m_current;
    std::unique_ptr<crypto::Kms> m_previous;
};

} // namespace sb::kms
