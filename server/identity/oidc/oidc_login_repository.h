// Queries for the `provider_logins` and `login_codes` tables, which track identity provider logins
// that are in progress. Both store only hashes of the values that clients present.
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
    /// Set if the identity still has to be linked to the account, once the person has entered its
    /// password.
    std::optional<QString> issuer = {};
    std::optional<QString> subject = {};
    /// When the person last logged in at the provider, if the provider reports it.
    std::optional<core::Timestamp> provenAt = {};
    /// The person's groups, or nullopt if there are too many to fit in the token.
    std::optional<QStringList> groups = {};
    bool hasGroupsClaim = false;
    /// The person's ID in SCIM.
    QString externalId = {};
    /// The provider's ID of its own session. May be empty.
    QString providerSession = {};
    /// The provider's refresh token, encrypted. Empty if there is none.
    QByteArray refreshToken = {};
};

/// A login that was sent to the identity provider and is waiting for its response.
struct BegunLogin
{
    domain::AskingProgram program = {};
    /// SHA-256 of the secret in the browser's cookie.
    QByteArray browserHash = {};
};

namespace oidc_logins {

void begin(Transaction &tx, const QByteArray &stateHash, const BegunLogin &login,
           int lifetimeSeconds);
/// Deletes and returns the login, so that each state can only be used once. Returns nullopt if the
/// state is unknown or expired.
[[nodiscard]] std::optional<BegunLogin> take(Transaction &tx, const QByteArray &stateHash);

void insertCode(Transaction &tx, const QByteArray &codeHash, const LoginCode &code,
                int lifetimeSeconds);
[[nodiscard]] std::optional<LoginCode> findCode(Transaction &tx, const QByteArray &codeHash);
/// Returns false if another call has used the code, or if it has expired.
[[nodiscard]] bool useCode(Transaction &tx, const QByteArray &codeHash);

} // namespace oidc_logins

} // namespace sb::storage
