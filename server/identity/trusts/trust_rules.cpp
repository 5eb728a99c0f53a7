#include "server/identity/trusts/trust_rules.h"

#include "server/identity/oidc/id_token_rules.h"
#include "server/platform/common/name_rules.h"
#include "server/platform/common/permission_rules.h"
#include "shared/core/json_pointer.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QHostAddress>
#include <QJsonArray>
#include <QJsonDocument>
#include <QUrl>

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

constexpr qsizetype maxTrustClaims = 20;
constexpr qsizetype maxClaimValues = 50;
constexpr qsizetype maxClaimLength = 500;

bool isClaimText(const QString &text)
{
    return !text.trimmed().isEmpty() && text.size() <= maxClaimLength &&
           !containsControlCharacter(text);
}

Result<void> checkTrustIssuer(const api::Trust &trust)
{
    const QString pointer = u"/issuer"_s;
    if (!isClaimText(trust.issuer) || trust.issuer != trust.issuer.trimmed())
        return failure(ErrorCode::InvalidValue,
                       u"must match the tokens' “iss” claim and be at most 500 characters"_s,
                       pointer);
    // If the trust has its own keys, the server never calls the issuer, so the issuer doesn't have
    // to be a URL.
    if (!trust.keys.isEmpty())
        return {};
    const QUrl url(trust.issuer, QUrl::StrictMode);
    const bool isLocal = url.host() == "localhost"_L1 || QHostAddress(url.host()).isLoopback();
    const bool isSafe = trust.issuer.startsWith("https://"_L1) ||
                        (trust.issuer.startsWith("http://"_L1) && isLocal);
    if (!url.isValid() || !isSafe || url.host().isEmpty() || !url.userInfo().isEmpty() ||
        url.hasQuery() || url.hasFragment())
        return failure(ErrorCode::InvalidValue,
                       u"must be an https URL, such as https://gitlab.com, unless the trust "
                       u"includes the issuer's keys"_s,
                       pointer);
    return {};
}

Result<void> checkTrustClaim(const QString &name, const QJsonArray &values)
{
    if (!isClaimText(name))
        return failure(ErrorCode::InvalidValue,
                       u"contains a name that is empty or not plain text"_s, u"/claims"_s);
    const auto refuse = [&](const QString &why) {
        return failure(ErrorCode::InvalidValue, why, core::jsonPointer(u"/claims"_s, name));
    };
    if (name == "aud"_L1 || name == "iss"_L1)
        return refuse(u"cannot be set. The audience is always SB_PUBLIC_URL, and the issuer comes "
                      u"from the trust"_s);
    if (values.isEmpty() || values.size() > maxClaimValues)
        return refuse(u"must be a list of 1 to %1 strings"_s.arg(maxClaimValues));
    for (const QJsonValue &each : values) {
        const QString value = each.toString();
        if (!isClaimText(value))
            return refuse(u"must contain strings of 1 to %1 characters"_s.arg(maxClaimLength));
        if (value.chopped(1).contains(u'*'))
            return refuse(u"can only have * at the end of a value"_s);
    }
    return {};
}

Result<void> checkTrustClaims(const QJsonObject &claims)
{
    const QStringList &ofWorkloads = api::claimsOfPipelines();
    if (claims.size() > maxTrustClaims)
        return failure(ErrorCode::InvalidValue,
                       u"must have at most %1 entries"_s.arg(maxTrustClaims), u"/claims"_s);
    bool namesWorkload = false;
    for (const QString &name : claims.keys()) {
        if (auto valid = checkTrustClaim(name, claims.value(name).toArray()); !valid)
            return valid;
        const bool isExact = textsOfClaim(claims.value(name)).filter(u"*"_s).isEmpty();
        namesWorkload = namesWorkload || (isExact && ofWorkloads.contains(name));
    }
    if (namesWorkload)
        return {};
    return failure(ErrorCode::InvalidValue,
                   u"Anyone can get a token from a public issuer. Use the %1 claim to identify "
                   u"your pipeline, without wildcards (*)."_s.arg(core::alternatives(ofWorkloads)),
                   u"/claims"_s);
}

Result<void> checkTrustKeys(const QJsonObject &set)
{
    if (set.isEmpty())
        return {};
    const QJsonArray keys = set.value("keys"_L1).toArray();
    const auto isPublic = [](const QJsonValue &each) {
        static const QStringList types{u"RSA"_s, u"EC"_s, u"OKP"_s};
        const QJsonObject key = each.toObject();
        return types.contains(key.value("kty"_L1).toString()) && !key.contains("d"_L1);
    };
    // PostgreSQL can't store NUL characters.
    const bool hasNul = QJsonDocument(set).toJson().contains("\\u0000");
    if (keys.isEmpty() || hasNul || !std::all_of(keys.begin(), keys.end(), isPublic))
        return failure(ErrorCode::InvalidValue,
                       u"must be a key set containing only RSA, EC or OKP public keys"_s,
                       u"/keys"_s);
    return {};
}

Result<void> checkTrustPermissions(const QStringList &permissions)
{
    const QString pointer = u"/permissions"_s;
    if (permissionsOfTrust(permissions) != permissions)
        return failure(ErrorCode::InvalidValue,
                       u"cannot include agent.mint, because an agent would outlive the trust"_s,
                       pointer);
    return checkPermissionList(permissions, pointer);
}

/// Returns a claim's values as strings. Issuers may write the same claim as a string, a number, a
/// boolean or a list.
QStringList valuesOfClaim(const QJsonValue &claim)
{
    if (claim.isBool())
        return {claim.toBool() ? u"true"_s : u"false"_s};
    // toInteger() keeps all digits of an integer, and returns the default for any other number.
    if (claim.isDouble())
        return claim.toInteger(-1) < 0 ? QStringList()
                                       : QStringList{QString::number(claim.toInteger())};
    QStringList texts = textsOfClaim(claim);
    texts.removeAll(QString());
    return texts;
}

bool isAllowedValue(const QString &value, const QStringList &allowed)
{
    return std::ranges::any_of(allowed, [&](const QString &one) {
        return one.endsWith(u'*') ? value.startsWith(one.chopped(1)) : value == one;
    });
}

TrustRefusal differingClaim(const QString &name, const QStringList &had, const QStringList &allowed)
{
    const auto quotedAll = [](const QStringList &texts) {
        constexpr qsizetype maxNamed = 5;
        QStringList named;
        for (const QString &text : texts.mid(0, maxNamed))
            named.append(core::quoted(text));
        return texts.size() > maxNamed ? named << u"others"_s : named;
    };
    const QString found = had.isEmpty() ? u"missing"_s : core::enumeration(quotedAll(had));
    return {.claim = name,
            .reason = u"The token's %1 claim is %2, but must be %3."_s.arg(
                core::quoted(name), found, core::alternatives(quotedAll(allowed))),
            .passed = 1};
}

/// Returns whether anyone can trigger this event in a public GitHub repository. Such runs still
/// have the default branch as their `ref`, so restricting a trust to that branch doesn't keep them
/// out.
bool isEventOfOutsiders(const QString &event)
{
    static const QStringList events{
        u"pull_request_target"_s, u"workflow_run"_s,       u"issue_comment"_s, u"issues"_s,
        u"discussion"_s,          u"discussion_comment"_s, u"fork"_s,          u"watch"_s};
    return events.contains(event);
}

std::optional<TrustRefusal> refusalOfEvent(const api::Trust &trust, const QJsonObject &token)
{
    const QString event = token.value(api::eventClaim).toString();
    // Wildcards don't count here, because someone who writes `pull_request*` may not be thinking of
    // `pull_request_target`.
    const bool isNamed = textsOfClaim(trust.claims.value(api::eventClaim)).contains(event);
    if (isNamed || !isEventOfOutsiders(event))
        return std::nullopt;
    return TrustRefusal{.claim = api::eventClaim,
                        .reason = u"This run was started by the %1 event, which outsiders can "
                                  u"trigger. To allow it, add a trust with the claim %2=%3."_s.arg(
                                      core::quoted(event), api::eventClaim, event),
                        .passed = 1};
}

/// Normalizes a URL for comparison. Anything that isn't a URL is returned unchanged.
QString tidyAddress(const QString &text)
{
    constexpr int httpPort = 80;
    constexpr int httpsPort = 443;
    QUrl url(text, QUrl::StrictMode);
    if (!url.isValid() || url.host().isEmpty())
        return text;
    if (url.port() == (url.scheme() == "http"_L1 ? httpPort : httpsPort))
        url.setPort(-1);
    QString tidy = url.toString(QUrl::FullyEncoded);
    while (tidy.endsWith(u'/'))
        tidy.chop(1);
    return tidy;
}

} // namespace

bool isSameAddress(const QString &one, const QString &other)
{
    return tidyAddress(one) == tidyAddress(other);
}

Result<api::Trust> checkTrust(api::Trust trust)
{
    const auto name = checkName(trust.name, u"/name"_s);
    if (!name)
        return failure(name);
    trust.name = *name;
    for (const Result<void> &part :
         {checkTrustIssuer(trust), checkTrustClaims(trust.claims), checkTrustKeys(trust.keys),
          checkTrustPermissions(trust.permissions.value_or(QStringList()))}) {
        if (!part)
            return failure(part);
    }
    return trust;
}

QStringList permissionsOfTrust(QStringList permissions)
{
    permissions.removeAll(model::permissions::agentMint);
    return permissions;
}

std::optional<TrustRefusal> refusalBy(const api::Trust &trust, const QJsonObject &token,
                                      const QString &audience, std::int64_t now)
{
    if (const QString issuer = token.value("iss"_L1).toString(); issuer != trust.issuer)
        return differingClaim(u"iss"_s, {issuer}, {trust.issuer});
    const QStringList audiences = textsOfClaim(token.value("aud"_L1));
    const auto isThisServer = [&](const QString &one) { return isSameAddress(one, audience); };
    if (audience.isEmpty() || std::ranges::none_of(audiences, isThisServer))
        return differingClaim(u"aud"_s, audiences, {audience});
    if (const auto valid = checkTokenTimes(token, now); !valid)
        return TrustRefusal{.reason = valid.error().message, .passed = 1};
    std::optional<TrustRefusal> first;
    int fitting = 0;
    for (const QString &name : trust.claims.keys()) {
        const QStringList allowed = textsOfClaim(trust.claims.value(name));
        const QStringList had = valuesOfClaim(token.value(name));
        if (std::ranges::any_of(had,
                                [&](const QString &one) { return isAllowedValue(one, allowed); }))
            ++fitting;
        else if (!first)
            first = differingClaim(name, had, allowed);
    }
    if (!first)
        first = refusalOfEvent(trust, token);
    if (first)
        first->passed += fitting;
    return first;
}

} // namespace sb::domain
