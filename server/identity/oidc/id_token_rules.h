// Validates the claims that an identity provider has signed (OpenID Connect Core 1.0, 3.1.3.7), and
// extracts the person that they describe.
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

/// Returns the values of a claim that is either a single string or a list of strings.
[[nodiscard]] QStringList textsOfClaim(const QJsonValue &claim);

/// Fails with InvalidValue, and a message for an administrator, unless the token is valid at `now`.
[[nodiscard]] core::Result<void> checkTokenTimes(const QJsonObject &claims, std::int64_t now);

/// Fails with InvalidValue, and a message for an administrator, unless the token was issued for
/// this client and this login, and is valid now.
[[nodiscard]] core::Result<void> checkIdToken(const QJsonObject &claims,
                                              const ExpectedIdToken &expected);

/// Returns whether `text` is a valid subject, which is the provider's ID for a person.
[[nodiscard]] bool isSubject(const QString &text);

/// Identifies who is being logged out. Either member may be empty, but not both.
struct LoggedOut
{
    QString subject = {};
    /// The provider's ID for the session that is ending.
    QString session = {};
};

/// Validates a logout token and returns who is being logged out (OpenID Connect Back-Channel Logout
/// 1.0, 2.6). `expected.nonce` is not used. Fails with InvalidValue and a message for an
/// administrator.
[[nodiscard]] core::Result<LoggedOut> loggedOutBy(const QJsonObject &claims,
                                                  const ExpectedIdToken &expected);

/// What an administrator has to do if a person's groups don't fit in the token.
inline constexpr QStringView tooManyGroupsFix =
    u"configure the provider to send only the groups that are assigned to this application (in "
    u"Entra ID, select “Groups assigned to the application”)";

/// A person as the identity provider describes them. Only issuer and subject identify the person.
struct ExternalPerson
{
    QString issuer = {};
    QString subject = {};
    /// Normalized. Empty if the provider didn't send a valid address.
    QString email = {};
    bool isEmailVerified = false;
    /// The normalized username, if it is an email address. Used to create an account for a person
    /// who has no `email`.
    QString addressAsName = {};
    /// Empty if the provider didn't send a valid name.
    QString displayName = {};
    /// When the person last logged in at the provider, if the provider reports it.
    std::optional<core::Timestamp> provenAt = {};
    /// The person's groups, or nullopt if there are too many to fit in the token.
    std::optional<QStringList> groups = {};
    /// Whether the token had a groups claim at all. If not, either the person has no groups or the
    /// provider only reports them through SCIM.
    bool hasGroupsClaim = false;
    /// The provider's ID of the person in SCIM. May be empty.
    QString externalId = {};
    /// The provider's ID of its own session. May be empty.
    QString session = {};
};

/// Returns when the person last logged in at the provider (the `auth_time` claim). Returns nullopt
/// if the claim is missing or later than `now`. The latter happens with providers that count in
/// milliseconds. Only pass claims that the provider has signed, because the result serves as proof
/// of identity.
[[nodiscard]] std::optional<core::Timestamp> loginTimeIn(const QJsonObject &claims,
                                                         std::int64_t now);

/// Returns whether the login is older than `maxAgeSeconds`, meaning that the provider let someone
/// through who should have had to log in again. Not all providers honor `max_age` (OpenID Connect
/// Core 1.0, 3.1.3.7).
[[nodiscard]] bool isOldLogin(const core::Timestamp &provenAt, int maxAgeSeconds, std::int64_t now);

/// Extracts the person from the claims, except for `provenAt` (see `loginTimeIn`). The other
/// arguments are the names of the claims that contain the groups and the SCIM ID.
[[nodiscard]] ExternalPerson personIn(const QJsonObject &claims, const QString &groupsClaim,
                                      const QString &externalIdClaim = QStringLiteral("sub"));

} // namespace sb::domain
