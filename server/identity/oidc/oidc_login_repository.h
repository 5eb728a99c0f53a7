// Tables provider_logins and login_codes: logins with an identity provider while they are in
// progress. Both hold only hashes of the values that clients present.
#pragma once

#include "server/identity/oidc/oidc_rules.h"
#include "server/platform/database/transaction.h"

#include <optional>

#include <QByteArray>
#include <QString>
#include <QUuid>

namespace sb::storage {

struct LoginCode
{
    QString challenge = {};
    QUuid userId = {};
    /// Set if the identity must be linked to the account after a proof of its password.
    std::optional<QString> issuer = {};
    std::optional<QString> subject = {};
    /// When the person last logged in at the provider, if it tells.
    std::optional<core::Timestamp> provenAt = {};
    /// The person's groups, if they are known.
    std::optional<QStringList> groups = {};
    bool hasGroupsClaim = false;
    /// The person's ID in SCIM.
    QString externalId = {};
    /// The provider's ID of its own session. May be empty.
    QString providerSession = {};
    /// The provider's refresh token, encrypted. Empty if there is none.
    QByteArray refreshToken = {};
};

/// A login that the identity provider has answered.
struct BegunLogin
{
    domain::AskingProgram program = {};
    /// SHA-256 of the secret in the browser's cookie.
    QByteArray browserHash = {};
};

namespace oidc_logins {

void begin(Transaction &tx, const QByteArray &stateHash, const BegunLogin &login,
           int lifetimeSeconds);
/// Returns the login and forgets it, so that each state works once. Returns nullopt for an
/// unknown or expired state.
[[nodiscard]] std::optional<BegunLogin> take(Transaction &tx, const QByteArray &stateHash);

void insertCode(Transaction &tx, const QByteArray &codeHash, const LoginCode &code,
                int lifetimeSeconds);
[[nodiscard]] std::optional<LoginCode> findCode(Transaction &tx, const QByteArray &codeHash);
/// Returns false if another call has used the code, or if it has expired.
[[nodiscard]] bool useCode(Transaction &tx, const QByteArray &codeHash);

} // namespace oidc_logins

} // namespace sb::storage
