// Trusts, which let pipelines log in as a service account without a stored token.
#pragma once

#include "shared/api/user.h"
#include "shared/core/result.h"

namespace sb::api {

struct Trust
{
    QUuid id = {};
    QUuid userId = {};
    QString name = {};
    /// Must exactly match the `iss` claim of the pipeline's tokens.
    QString issuer = {};
    /// Maps each claim that a token must have to the list of its allowed values.
    QJsonObject claims = {};
    /// The issuer's public keys as a key set (RFC 7517). If empty, the server fetches them.
    QJsonObject keys = {};
    /// Limits what logins through this trust may do. A trust that is created without a list gets
    /// its account's permissions.
    std::optional<QStringList> permissions = {};
    /// Always set by the server: every trust rejects runs from GitHub events that outsiders can
    /// trigger, unless it names the event (see `domain::refusalBy`).
    bool refusesOutsiders = false;
    core::Timestamp createdAt = {};
    std::optional<core::Timestamp> lastUsedAt = {};
    QJsonObject source = {};

    bool operator==(const Trust &) const = default;

    static constexpr auto fields()
    {
        return FieldList{
            field("id", &Trust::id).readable(),
            field("user_id", &Trust::userId),
            field("name", &Trust::name).readable().requiredToCreate().ofLength(1, 200),
            field("issuer", &Trust::issuer).readable().requiredToCreate().ofLength(1, 500),
            field("claims", &Trust::claims).readable().requiredToCreate(),
            field("keys", &Trust::keys).readableIfSet().creatable(),
            field("permissions", &Trust::permissions).readableIfSet().creatable(),
            field("refuses_outsiders", &Trust::refusesOutsiders).readableIfSet(),
            field("created_at", &Trust::createdAt).readable(),
            field("last_used_at", &Trust::lastUsedAt).readableIfSet()};
    }
};

/// The response to revoking all of a user's API tokens. The user's trusts are deleted too, because
/// they could issue new tokens.
struct RevokedAccess : RevokedTokens
{
    int trusts = 0;

    static constexpr auto fields()
    {
        return RevokedTokens::fields().with(
            field("trusts_deleted", &RevokedAccess::trusts).readable());
    }
};

/// The claim in which GitHub names the event that triggered a run.
inline constexpr QLatin1StringView eventClaim{"event_name"};

/// Returns the claims that identify a pipeline or its owner. A trust must require at least one of
/// them.
[[nodiscard]] const QStringList &claimsOfPipelines();

/// Parses pairs such as `ref=refs/heads/main` into claims. A repeated name gets several values.
/// Fails with a user-facing message if a pair has no name.
[[nodiscard]] core::Result<QJsonObject> claimsFrom(const QStringList &pairs);
/// Returns e.g. `ref=main or next, repository_id=7`.
[[nodiscard]] QString claimsText(const QJsonObject &claims);
/// Parses a key set from the contents of a JSON file. Fails with a user-facing message if the file
/// doesn't contain one.
[[nodiscard]] core::Result<QJsonObject> keySetFrom(const QByteArray &json);

} // namespace sb::api
