// An encrypted value on its way between requester and agent (table secret_wraps).
#pragma once

#include "shared/api/value_type.h"
#include "shared/core/timestamp.h"

#include <optional>

#include <QByteArray>
#include <QString>
#include <QUuid>

namespace sb::domain {

struct SecretWrap
{
    QUuid id = {};
    QUuid requestId = {};
    QString keyName = {};
    /// Ciphertext with its tag, the nonce and the wrapped data key. Empty after the value was
    /// destroyed.
    QByteArray encryptedValue = {};
    QByteArray nonce = {};
    QByteArray dataKeyCiphertext = {};
    QString kmsKeyId = {};
    int byteLength = 0;
    /// The value is not text. Set only for the key `value` of a new wrap.
    bool isBinary = false;
    /// For a value of a read: its type, if the agent reported one. A change keeps the types of its
    /// values in AccessRequest::valueTypes.
    std::optional<api::ValueType> type = {};
    /// The encrypted result of the value checks. Empty if the value wasn't checked.
    QByteArray checkResult = {};
    /// The encrypted copy of a plain key's new value. Empty if the value is hidden.
    QByteArray plainValue = {};
    core::Timestamp expiresAt = {};
    /// True if the wrap had expired when the row was read, according to the database's clock.
    bool expired = false;
    std::optional<core::Timestamp> consumedAt = {};
    std::optional<QUuid> consumedByAgent = {};
    std::optional<QUuid> consumedByClaim = {};
    std::optional<QUuid> consumedByUser = {};
    /// Digest of the call that revealed the value. That call may be retried until `expiresAt`.
    /// Empty if no retry is allowed.
    QByteArray revealMark = {};
    std::optional<core::Timestamp> shreddedAt = {};
    std::optional<core::Timestamp> supersededAt = {};
    core::Timestamp createdAt = {};

    bool operator==(const SecretWrap &) const = default;

    /// True if the value was deleted before it was used or had expired.
    [[nodiscard]] bool wasDeletedEarly() const
    {
        return !consumedAt && shreddedAt && *shreddedAt < expiresAt;
    }
};

/// Progress of a request's values.
struct ValueTraces
{
    /// An agent has fetched a value of a patch, or the requester has revealed a value of a read.
    bool areUsed = false;
    /// At least one value is still stored.
    bool areKept = false;
};

} // namespace sb::domain
