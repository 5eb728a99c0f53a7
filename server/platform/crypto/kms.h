// Interface of the key management service (KMS), which creates, wraps and unwraps data keys. A KMS
// may be remote, so calls can block and fail.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"
#include "shared/core/timestamp.h"

#include <optional>

#include <QByteArray>
#include <QString>

namespace sb::crypto {

constexpr std::size_t dataKeyBytes = 32;

struct DataKey
{
    /// `dataKeyBytes` long.
    core::SecretBytes plaintext = {};
    /// The wrapped key in the KMS's own format.
    QByteArray wrapped = {};
    QString keyId = {};
};

class Kms
{
public:
    Kms() = default;
    Kms(const Kms &) = delete;
    Kms &operator=(const Kms &) = delete;
    virtual ~Kms() = default;

    /// Fails with Unavailable when the KMS does not respond. Thread-safe.
    [[nodiscard]] virtual core::Result<DataKey> generateDataKey() = 0;
    /// Fails with InvalidValue when this KMS did not wrap the bytes with `keyId`. Fails with
    /// Unavailable when the KMS does not respond. Thread-safe.
    [[nodiscard]] virtual core::Result<core::SecretBytes> decryptDataKey(const QByteArray &wrapped,
                                                                         const QString &keyId) = 0;
    [[nodiscard]] virtual QString currentKeyId() const = 0;

    /// Returns the prefix shared by all data keys that were wrapped with the same version of the
    /// same key. Empty if the key id already identifies the version. Used to find data keys that
    /// need rewrapping.
    [[nodiscard]] virtual QByteArray generationMark(const QByteArray & /*wrapped*/) const
    {
        return {};
    }

    /// Returns when the server's KMS access ends unless an operator renews it. Unset if no end is
    /// known.
    [[nodiscard]] virtual std::optional<core::Timestamp> accessEnd() const { return {}; }
};

/// Wraps and unwraps a data key. Fails if the result is a different key.
[[nodiscard]] core::Result<void> tryKms(Kms &kms);

} // namespace sb::crypto
