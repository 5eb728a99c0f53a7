// Table idempotency_keys: responses stored for repeated calls.
#pragma once

#include "server/platform/database/transaction.h"

#include <optional>

#include <QByteArray>
#include <QString>

namespace sb::storage {

struct IdempotencyKey
{
    /// The actor as it appears in the audit trail, for example `user:<id>`.
    QString identity = {};
    QString method = {};
    QString path = {};
    QString key = {};
};

struct KeptResponse
{
    /// Keyed fingerprint of the request's body.
    QByteArray fingerprint = {};
    int status = 0;
    /// nullopt if the response carried a secret.
    std::optional<QString> body = {};
    QString resourceId = {};
    /// ETag header as it was sent. Empty if there was none.
    QString entityTag = {};
};

struct LockedKey
{
    /// True if another call has held the lock for too long. The transaction is then unusable.
    bool isTimeout = false;
    /// The response to an earlier call with the key.
    std::optional<KeptResponse> response = {};
};

namespace idempotency_keys {

/// Blocks other calls with the same key until the transaction ends.
[[nodiscard]] LockedKey lock(Transaction &tx, const IdempotencyKey &key, int waitMilliseconds);
void keep(Transaction &tx, const IdempotencyKey &key, const KeptResponse &response, int seconds);

} // namespace idempotency_keys

} // namespace sb::storage
