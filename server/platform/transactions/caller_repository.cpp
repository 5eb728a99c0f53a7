#include "server/platform/transactions/caller_repository.h"

#include "server/platform/common/scope_match.h"

#include <algorithm>
#include <utility>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// Selects one row per grant, because aggregating the grants into JSON would cost PostgreSQL as
/// much as the rest of the query.
const QString selectPerson = uR"(
    SELECT u.id, u.email, u.display_name, u.kind, u.password_needs_change, g.id AS grant_id, g.granted_at, g.scope, g.ends_at,
           r.id AS role_id, r.name AS role_name, r.permissions)"_s;

const QString joinGrants = uR"(
    LEFT JOIN held_roles g ON g.user_id = u.id
    LEFT JOIN roles r ON r.id = g.role_id)"_s;

/// Runs the query, and repeats it once if it finds nothing. A statement that had to wait for a
/// migration uses a snapshot from before the migration, in which rewritten tables appear empty.
std::vector<Row> lookUp(Transaction &tx, const QString &sql, std::initializer_list<SqlValue> values)
{
    auto rows = tx.query(sql, values);
    return rows.empty() ? tx.query(sql, values) : rows;
}

domain::Grant grantFrom(const Row &row)
{
    return {.id = row.uuid("grant_id"_L1),
            .roleId = row.uuid("role_id"_L1),
            .roleName = row.text("role_name"_L1),
            .permissions = row.textList("permissions"_L1),
            .scope = domain::scopeFromStored(row.jsonObject("scope"_L1)),
            .endsAt = row.optionalTime("ends_at"_L1)};
}

/// Builds the caller from the rows of `selectPerson`, with the grants ordered by when they were
/// granted.
domain::Caller personFrom(std::vector<Row> rows)
{
    const Row &first = rows.front();
    const auto kind = api::fromName<api::UserKind>(first.text("kind"_L1)).value();
    domain::Caller identity{.kind = kind == api::UserKind::Person ? domain::IdentityKind::Person
                                                                  : domain::IdentityKind::Service,
                            .id = first.uuid("id"_L1),
                            .email = first.text("email"_L1),
                            .name = first.text("display_name"_L1),
                            .mustChangePassword = first.flag("password_needs_change"_L1)};
    if (first.isNull("grant_id"_L1))
        return identity;
    std::sort(rows.begin(), rows.end(), [](const Row &one, const Row &other) {
        return std::pair(one.time("granted_at"_L1), one.text("grant_id"_L1)) <
               std::pair(other.time("granted_at"_L1), other.text("grant_id"_L1));
    });
    for (const Row &row : rows)
        identity.grants.push_back(grantFrom(row));
    return identity;
}

const QString fromLiveTokens =
    uR"(, t.id AS token_id, t.name AS token_name, t.permissions AS token_permissions,
           coalesce(t.last_used_at < now() - interval '1 minute', true) AS use_is_due,
           CASE WHEN u.kind <> 'person' OR u.last_login_at > now() - interval '7 days' THEN false
                ELSE EXISTS (SELECT FROM user_identities i WHERE i.user_id = u.id)
                     AND NOT EXISTS (SELECT FROM scim_managed_users m WHERE m.user_id = u.id) END AS may_have_left
    FROM api_tokens t JOIN users u ON u.id = t.user_id)"_s +
    joinGrants + u" WHERE t.revoked_at IS NULL AND t.expires_at > now() AND u.enabled"_s;

std::optional<QSet<QString>> tokenPermissionsFrom(const Row &row)
{
    if (row.isNull("token_permissions"_L1))
        return std::nullopt;
    const QStringList permissions = row.textList("token_permissions"_L1);
    return QSet<QString>(permissions.begin(), permissions.end());
}

domain::Caller tokenIdentityFrom(const std::vector<Row> &rows)
{
    domain::Caller identity = personFrom(rows);
    const Row &row = rows.front();
    identity.tokenId = row.uuid("token_id"_L1);
    identity.tokenName = row.text("token_name"_L1);
    identity.tokenPermissions = tokenPermissionsFrom(row);
    identity.mayHaveLeft = row.flag("may_have_left"_L1);
    return identity;
}

} // namespace

std::optional<LoginRights> loginRightsFrom(const std::vector<Row> &rows)
{
    if (rows.empty())
        return std::nullopt;
    LoginRights rights{.tokenPermissions = tokenPermissionsFrom(rows.front())};
    for (const Row &row : rows) {
        if (!row.isNull("grant_id"_L1))
            rights.grants.push_back(grantFrom(row));
    }
    return rights;
}

std::optional<domain::Caller> callers::findBySession(Transaction &tx, const QUuid &sessionId,
                                                     const QUuid &userId)
{
    static const QString findSession = selectPerson + uR"(, s.expires_at, s.proven_at,
               s.method IS DISTINCT FROM 'identity_provider' AS by_password,
               s.method IS DISTINCT FROM 'identity_provider' AND NOT u.second_factor AS lacks_second_factor
        FROM sessions s JOIN users u ON u.id = s.user_id)"_s +
                                       joinGrants + uR"(
        WHERE s.id = ? AND u.id = ? AND s.revoked_at IS NULL AND s.expires_at > now()
          AND u.enabled AND u.kind = 'person')"_s;

    const auto rows = lookUp(tx, findSession, {sessionId, userId});
    if (rows.empty())
        return std::nullopt;
    domain::Caller identity = personFrom(rows);
    identity.sessionId = sessionId;
    identity.sessionExpiresAt = rows.front().time("expires_at"_L1);
    identity.provenAt = rows.front().optionalTime("proven_at"_L1);
    identity.hasPasswordLogin = rows.front().flag("by_password"_L1);
    identity.mustSetUpSecondFactor = rows.front().flag("lacks_second_factor"_L1);
    return identity;
}

std::optional<domain::Caller> callers::findByUserId(Transaction &tx, const QUuid &userId)
{
    static const QString findPerson = selectPerson + u" FROM users u"_s + joinGrants +
                                      u" WHERE u.id = ? AND u.enabled AND u.kind = 'person'"_s;

    const auto rows = lookUp(tx, findPerson, {userId});
    return rows.empty() ? std::nullopt : std::optional(personFrom(rows));
}

std::optional<domain::Caller> callers::findAccount(Transaction &tx, const QUuid &userId)
{
    static const QString findGrants =
        selectPerson + u" FROM users u"_s + joinGrants + u" WHERE u.id = ?"_s;

    const auto rows = lookUp(tx, findGrants, {userId});
    return rows.empty() ? std::nullopt : std::optional(personFrom(rows));
}

std::optional<TokenIdentity> callers::findByToken(Transaction &tx, const QByteArray &tokenHash)
{
    static const QString findToken = selectPerson + fromLiveTokens + u" AND t.token_hash = ?"_s;

    const auto rows = lookUp(tx, findToken, {tokenHash});
    if (rows.empty())
        return std::nullopt;
    return TokenIdentity{.identity = tokenIdentityFrom(rows),
                         .useIsDue = rows.front().flag("use_is_due"_L1)};
}

std::optional<domain::Caller> callers::findByTokenId(Transaction &tx, const QUuid &tokenId)
{
    static const QString findTokenById = selectPerson + fromLiveTokens + u" AND t.id = ?"_s;

    const auto rows = lookUp(tx, findTokenById, {tokenId});
    return rows.empty() ? std::nullopt : std::optional(tokenIdentityFrom(rows));
}

std::optional<AgentCredential> callers::findAgent(Transaction &tx, const QUuid &agentId)
{
    static const QString findLiveAgent = uR"(
        SELECT id, name, scope::text AS scope, secret_hash,
               CASE WHEN previous_secret_until > now() THEN old_secret_hash END AS previous_secret_hash
        FROM agents
        WHERE id = ? AND status <> 'revoked')"_s;

    const auto row = tx.queryRow(findLiveAgent, {agentId});
    if (!row)
        return std::nullopt;
    return AgentCredential{.identity = {.kind = domain::IdentityKind::Agent,
                                        .id = row->uuid("id"_L1),
                                        .name = row->text("name"_L1),
                                        .agentScopeJson = row->text("scope"_L1)},
                           .secretHash = row->bytes("secret_hash"_L1),
                           .previousSecretHash = row->bytes("previous_secret_hash"_L1)};
}

} // namespace sb::storage
