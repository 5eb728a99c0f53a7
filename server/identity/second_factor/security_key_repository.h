// Queries for the `security_keys` table.
#pragma once

#include "server/platform/database/transaction.h"

#include <cstdint>
#include <optional>

#include <QByteArray>
#include <QUuid>

namespace sb::storage {

struct StoredSecurityKey
{
    QUuid userId = {};
    QByteArray publicKey = {};
};

namespace security_keys {

/// Adds a key to the second factor with this secret, and returns the user. Returns nullopt if
/// the second factor was disabled, or the challenge or the key was used before.
[[nodiscard]] std::optional<QUuid> insert(Transaction &tx, const QUuid &totpSecretId,
                                          const QByteArray &id, const QByteArray &publicKey,
                                          const QByteArray &challenge);
/// Returns nullopt if no enabled user has such a key.
[[nodiscard]] std::optional<StoredSecurityKey> find(Transaction &tx, const QByteArray &id);
/// Marks the challenge as used. Returns false if the key has signed this challenge before, or if
/// the key has been removed. Also returns false if the key has a signature counter that hasn't
/// increased, which means that the key has been cloned.
[[nodiscard]] bool useChallenge(Transaction &tx, const QByteArray &id, const QByteArray &challenge,
                                std::int64_t signatureCount);

} // namespace security_keys

} // namespace sb::storage
