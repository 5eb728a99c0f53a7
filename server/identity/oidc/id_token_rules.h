// Checks of the claims that an identity provider has signed (OpenID Connect Core 1.0,
// 3.1.3.7), and the person that they describe.
#pragma once

#include "shared/core/result.h"
#include "shared/core/timestamp.h"

#include <cstdint>
#include <optional>

#include <QJsonObject>
#include <QString>
#include <QStringList>

namespace sb::domain {

struct ExpectedIdToken
{
    QString issuer = {};
    QString clientId = {};
    QString nonce = {};
    /// Seconds since 1970.
    std::int64_t now = 0;
};

/// Allowed difference between the clocks of the provider and this server.
inline constexpr std::int64_t clockLeewaySeconds = 60;

/// Returns the texts of a claim that is one text or a list.
[[nodiscard]] QStringList textsOfClaim(const QJsonValue &claim);

/// Fails with InvalidValue, and a message for an administrator, unless the token is valid at `now`.
[[nodiscard]] core::Result<void> checkTokenTimes(const QJsonObject &claims, std::int64_t now);

/// Fails with InvalidValue, and a message for an administrator, unless the token was issued for
/// this client and this login, and is valid now.
[[nodiscard]] core::Result<void> checkIdToken(const QJsonObject &claims,
                                              const ExpectedIdToken &expected);

/// Returns whether a text can be the provider's ID of a person.
[[nodiscard]] bool isSubject(const QString &text);

/// Whom a logout concerns. One of both can be empty.
struct LoggedOut
{
    QString subject = {};
    /// The provider's ID of the session that ends.
    QString session = {};
};

/// Returns whom a logout token names (OpenID Connect Back-Channel Logout 1.0, 2.6).
/// `expected.nonce` is not used. Fails with InvalidValue and a message for an administrator.
[[nodiscard]] core::Result<LoggedOut> loggedOutBy(const QJsonObject &claims,
                                                  const ExpectedIdToken &expected);

/// A person as the identity provider describes them. Only issuer and subject identify the person.
struct ExternalPerson
{
    QString issuer = {};
    QString subject = {};
    /// Normalised. Empty if the provider sent none that is valid.
    QString email = {};
    bool isEmailVerified = false;
    /// The user name if it is an address, for a new account of a person without an e-mail address.
    /// Normalised.
    QString addressAsName = {};
    /// Empty if the provider sent none that is valid.
    QString displayName = {};
    /// When the person last logged in at the provider, if it tells.
    std::optional<core::Timestamp> provenAt = {};
    /// nullopt if they are unknown, which does not mean that there are none.
    std::optional<QStringList> groups = {};
    /// Without the claim, the person has no groups, or the provider tells them only over SCIM.
    bool hasGroupsClaim = false;
    /// The provider's ID of the person in SCIM. May be empty.
    QString externalId = {};
    /// The provider's ID of its own session. May be empty.
    QString session = {};
};

/// Returns when the person last logged in at the provider (claim `auth_time`). Returns nullopt if
/// the provider does not tell, or names a time after `now`: some count in milliseconds. Only for
/// claims that the provider has signed, because this proves an identity.
[[nodiscard]] std::optional<core::Timestamp> loginTimeIn(const QJsonObject &claims,
                                                         std::int64_t now);

/// Whether the provider has let a person pass who had to log in again. Not all providers heed the
/// age (OpenID Connect Core 1.0, 3.1.3.7).
[[nodiscard]] bool isOldLogin(const core::Timestamp &provenAt, int maxAgeSeconds, std::int64_t now);

/// Leaves out when the person logged in (see `loginTimeIn`). The arguments name the claims with the
/// groups and with the ID in SCIM.
[[nodiscard]] ExternalPerson personIn(const QJsonObject &claims, const QString &groupsClaim,
                                      const QString &externalIdClaim = QStringLiteral("sub"));

} // namespace sb::domain
