#include "server/identity/oidc/id_token_rules.h"

#include "server/platform/common/email_rules.h"
#include "server/platform/common/name_rules.h"
#include "shared/core/wording.h"

#include <QJsonArray>

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// The maximum that OpenID Connect Core 1.0 allows.
constexpr qsizetype maxSubjectLength = 255;
/// The longest logout token lifetime that OpenID Connect Back-Channel Logout 1.0 recommends.
constexpr std::int64_t logoutSeconds = 120;

core::Failure claimFault(const QString &message)
{
    return failure(ErrorCode::InvalidValue, message);
}

Result<void> checkAudience(const QJsonObject &claims, const QString &clientId)
{
    const QStringList audiences = textsOfClaim(claims.value("aud"_L1));
    if (!audiences.contains(clientId))
        return claimFault(u"The token is for client %1, not %2. Check SB_OIDC_CLIENT_ID."_s.arg(
            core::quoted(audiences.join(u' ')), core::quoted(clientId)));
    const QJsonValue party = claims.value("azp"_L1);
    if (audiences.size() > 1 && party.isUndefined())
        return claimFault(u"The token has several audiences but no authorized party (azp)."_s);
    if (!party.isUndefined() && party.toString() != clientId)
        return claimFault(u"The token was issued to client %1, not %2."_s.arg(
            core::quoted(party.toString()), core::quoted(clientId)));
    return {};
}

/// Returns nullopt unless the claim is a number.
std::optional<std::int64_t> timeIn(const QJsonObject &claims, QLatin1StringView name)
{
    const QJsonValue value = claims.value(name);
    constexpr double latest = 1e15;
    if (!value.isDouble() || value.toDouble() < 0 || value.toDouble() > latest)
        return std::nullopt;
    return static_cast<std::int64_t>(value.toDouble());
}

/// Checks the issuer, audience and times, which all of the provider's tokens have.
Result<void> checkIssued(const QJsonObject &claims, const ExpectedIdToken &expected)
{
    const QString issuer = claims.value("iss"_L1).toString();
    if (issuer != expected.issuer)
        return claimFault(
            u"The token's issuer %1 does not match SB_OIDC_ISSUER."_s.arg(core::quoted(issuer)));
    if (const auto fit = checkAudience(claims, expected.clientId); !fit)
        return fit;
    return checkTokenTimes(claims, expected.now);
}

/// Returns the provider-assigned ID in the claim `name`, or an empty string if it isn't usable.
QString idIn(const QJsonObject &claims, const QString &name)
{
    const QString id = claims.value(name).toString();
    return isSubject(id) ? id : QString();
}

QString firstName(const QJsonObject &claims)
{
    const QString parts =
        claims.value("given_name"_L1).toString() + u' ' + claims.value("family_name"_L1).toString();
    for (const QString &name : {claims.value("name"_L1).toString(), parts,
                                claims.value("preferred_username"_L1).toString()}) {
        if (const auto fit = checkName(name, {}))
            return *fit;
    }
    return {};
}

/// Some providers send the string "true" instead of a boolean.
bool isTrue(const QJsonValue &claim)
{
    return claim.toBool() || claim.toString() == "true"_L1;
}

/// Returns the person's groups, or nullopt if they are unknown. Providers omit the claim for people
/// who have no groups. For people with too many groups, they either say where to fetch them (OpenID
/// Connect Core 1.0, 5.6.2) or only that there are some (Microsoft Entra ID).
std::optional<QStringList> groupsIn(const QJsonObject &claims, const QString &name)
{
    if (claims.value("_claim_names"_L1).toObject().contains(name) ||
        (name == "groups"_L1 && isTrue(claims.value("hasgroups"_L1))))
        return std::nullopt;
    return textsOfClaim(claims.value(name));
}

/// Returns an empty string if the claim isn't a valid email address.
QString addressIn(const QJsonObject &claims, QLatin1StringView name)
{
    return checkExistingEmail(claims.value(name).toString(), {}).value_or(QString());
}

} // namespace

QStringList textsOfClaim(const QJsonValue &claim)
{
    if (claim.isString())
        return {claim.toString()};
    QStringList all;
    for (const QJsonValue each : claim.toArray())
        all.append(each.toString());
    return all;
}

Result<void> checkTokenTimes(const QJsonObject &claims, std::int64_t now)
{
    const auto expires = timeIn(claims, "exp"_L1);
    const auto issued = timeIn(claims, "iat"_L1);
    if (!expires || !issued)
        return claimFault(u"The token's exp or iat claim is missing or invalid."_s);
    if (now > *expires + clockLeewaySeconds)
        return claimFault(
            u"The token expired %1 s ago. Check the clocks on this server and the provider."_s.arg(
                now - *expires));
    const std::int64_t from = std::max(*issued, timeIn(claims, "nbf"_L1).value_or(std::int64_t(0)));
    if (from > now + clockLeewaySeconds)
        return claimFault(u"The token is not valid for another %1 s. Check the clocks on this "
                          u"server and the provider."_s.arg(from - now));
    return {};
}

Result<void> checkIdToken(const QJsonObject &claims, const ExpectedIdToken &expected)
{
    if (const auto fit = checkIssued(claims, expected); !fit)
        return fit;
    if (idIn(claims, u"sub"_s).isEmpty())
        return claimFault(u"The token's subject (sub) is missing or invalid."_s);
    if (claims.value("nonce"_L1).toString() != expected.nonce)
        return claimFault(u"The token belongs to a different login: its nonce does not match."_s);
    return {};
}

bool isSubject(const QString &text)
{
    return !text.trimmed().isEmpty() && text.size() <= maxSubjectLength;
}

Result<LoggedOut> loggedOutBy(const QJsonObject &claims, const ExpectedIdToken &expected)
{
    // A logout token differs from an ID token by having `events` and no `nonce`.
    const QJsonObject events = claims.value("events"_L1).toObject();
    if (!events.value("http://schemas.openid.net/event/backchannel-logout"_L1).isObject() ||
        claims.contains("nonce"_L1))
        return claimFault(u"The token is not a logout token."_s);
    QJsonObject whole = claims;
    // Providers that implement a draft of the standard omit `exp`, so derive it from `iat`.
    if (const auto issued = timeIn(claims, "iat"_L1); issued && !claims.contains("exp"_L1))
        whole.insert(u"exp"_s, static_cast<qint64>(*issued + logoutSeconds));
    if (const auto fit = checkIssued(whole, expected); !fit)
        return failure(fit);
    LoggedOut out{.subject = idIn(claims, u"sub"_s), .session = idIn(claims, u"sid"_s)};
    if (out.subject.isEmpty() && out.session.isEmpty())
        return claimFault(u"The token has neither a subject (sub) nor a session ID (sid)."_s);
    return out;
}

std::optional<core::Timestamp> loginTimeIn(const QJsonObject &claims, std::int64_t now)
{
    const auto seconds = timeIn(claims, "auth_time"_L1);
    if (!seconds || *seconds > now + clockLeewaySeconds)
        return std::nullopt;
    return core::Timestamp::fromSeconds(*seconds);
}

bool isOldLogin(const core::Timestamp &provenAt, int maxAgeSeconds, std::int64_t now)
{
    return now - provenAt.seconds() > std::max<std::int64_t>(maxAgeSeconds, clockLeewaySeconds);
}

ExternalPerson personIn(const QJsonObject &claims, const QString &groupsClaim,
                        const QString &externalIdClaim)
{
    return {.issuer = claims.value("iss"_L1).toString(),
            .subject = claims.value("sub"_L1).toString(),
            .email = addressIn(claims, "email"_L1),
            .isEmailVerified = isTrue(claims.value("email_verified"_L1)),
            .addressAsName = addressIn(claims, "preferred_username"_L1),
            .displayName = firstName(claims),
            .groups = groupsIn(claims, groupsClaim),
            .hasGroupsClaim =
                claims.value(groupsClaim).isArray() || claims.value(groupsClaim).isString(),
            .externalId = idIn(claims, externalIdClaim),
            .session = idIn(claims, u"sid"_s)};
}

} // namespace sb::domain
