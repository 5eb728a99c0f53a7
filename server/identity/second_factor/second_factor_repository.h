// Tables totp_secrets and recovery_codes: the second factor of people who log in with a password.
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
    /// Each new secret of a user has another id.
    QUuid id = {};
    QUuid userId = {};
    QByteArray ciphertext = {};
    QByteArray nonce = {};
    QByteArray wrappedKey = {};
    QString kmsKeyId = {};
    bool isConfirmed = false;
};

/// Where a person has a recovery code from.
enum class CodeSource { List, SecurityKey };

namespace second_factors {

/// Returns what people may know. `isRequired` stays false.
[[nodiscard]] api::SecondFactor find(Transaction &tx, const QUuid &userId);
[[nodiscard]] std::optional<SealedTotpSecret> findSecret(Transaction &tx, const QUuid &userId);
/// Stores a secret that must be confirmed. Replaces one that was not. Returns false if the user
/// has a confirmed one.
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
/// Stores the code that a security key gives. It works like a recovery code for
/// `lifetimeSeconds`.
void insertKeyCode(Transaction &tx, const QUuid &userId, const QByteArray &hash,
                   int lifetimeSeconds);
/// Returns false if the user has no such recovery code. Each one works once.
[[nodiscard]] bool useRecoveryCode(Transaction &tx, const QUuid &userId, const QByteArray &hash);
/// Returns false if the user has no second factor.
[[nodiscard]] bool remove(Transaction &tx, const QUuid &userId);

} // namespace second_factors

} // namespace sb::storage
