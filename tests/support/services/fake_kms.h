// An in-memory KMS for tests. It encrypts with XOR and a fixed pad, and can simulate an outage.
#pragma once

#include "server/platform/crypto/kms.h"

#include <atomic>

namespace sb::test {

class FakeKms final : public crypto::Kms
{
public:
    std::atomic<bool> available = true;
    /// Result of decryptDataKey: the right key, an error, or another key.
    enum class Opens { Right, Nothing, Wrong };
    std::atomic<Opens> opens = Opens::Right;
    std::atomic<int> calls = 0;

    [[nodiscard]] core::Result<crypto::DataKey> generateDataKey() override;
    [[nodiscard]] core::Result<core::SecretBytes> decryptDataKey(const QByteArray &wrapped,
                                                                 const QString &keyId) override;

    [[nodiscard]] QString currentKeyId() const override { return QStringLiteral("fake:1"); }
};

} // namespace sb::test
