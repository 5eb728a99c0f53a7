// Queries for the `totp_secrets` and `recovery_codes` tables, which store the second factor of
// people who log in with a password.
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/api/second_factor.h"

#include <optional>
#include <vector>

#include <QByteArray>
#include <QString>
#include <QUuid>

namespace sb::storage {

/// The encrypted secret of an authenticator app.
struct SealedTotpSecret
{
    /// Changes whenever the user gets a new secret.
    QUuid id = {};
    QUuid userId = {};
    QByteArray ciphertext = {};
    QByteArray nonce = {};
    QByteArray wrappedKey = {};
    QString kmsKeyId = {};
    bool isConfirmed = false;
};

/// Where a recovery code came from.
enum class CodeSource { List, SecurityKey };

namespace second_factors {

/// Returns the status of the user's second factor, without any secrets. `isRequired` is left false.
[[nodiscard]] api::SecondFactor find(Transaction &tx, const QUuid &userId);
[[nodiscard]] std::optional<SealedTotpSecret> findSecret(Transaction &tx, const QUuid &userId);
/// Stores an unconfirmed secret, replacing any earlier unconfirmed one. Returns false if the user
/// already has a confirmed secret.
[[nodiscard]] bool insertSecret(Transaction &tx, const SealedTotpSecret &secret);
/// Enables the second factor of the user, and counts the code of that time step as used.
/// Returns false if the secret was confirmed or replaced meanwhile.
[[nodiscard]] bool confirmSecret(Transaction &tx, const SealedTotpSecret &secret, std::int64_t step,
                                 const std::vector<QByteArray> &recoveryHashes);
/// Returns false if the code of that time step was used before, or the secret was replaced.
[[nodiscard]] bool useStep(Transaction &tx, const QUuid &secretId, std::int64_t step);
/// Returns nullopt if the user has no such recovery code.
[[nodiscard]] std::optional<CodeSource> findRecoveryCode(Transaction &tx, const QUuid &userId,
                                                         const QByteArray &hash);
/// Stores a code that was obtained with a security key. It works like a recovery code, but expires
/// after `lifetimeSeconds`.
void insertKeyCode(Transaction &tx, const QUuid &userId, const QByteArray &hash,
                   int lifetimeSeconds);
/// Uses up a recovery code. Returns false if the user has no such code.
[[nodiscard]] bool useRecoveryCode(Transaction &tx, const QUuid &userId, const QByteArray &hash);
/// Returns false if the user has no second factor.
[[nodiscard]] bool remove(Transaction &tx, const QUuid &userId);

} // namespace second_factors

} // namespace sb::storage
