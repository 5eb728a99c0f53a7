#include "server/maintenance/lost_revocation_repository.h"

#include "server/platform/database/connection.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

std::vector<LostRevocation> lost_revocations::take(Transaction &tx, Connection &connection)
{
    static const QString findTable = u"SELECT WHERE to_regclass('lost_revocations') IS NOT NULL"_s;
    // `what` is the number of a Revoked. An event that revoked all of a user's tokens or trusts
    // only has their count, but it covers every one that is in the backup.
    static const QString listRevoked = uR"(
        SELECT revoked.*, owner.email AS user_email FROM (
        SELECT 0 AS what, u.id, u.email AS name, NULL::uuid AS user_id, last.metadata ->> 'cause' IS NOT DISTINCT FROM 'SCIM' AS is_by_scim
        FROM users u JOIN (SELECT DISTINCT ON (resource) * FROM lost_revocations WHERE action IN ('user.disable', 'user.enable')
                           ORDER BY resource, occurred_at DESC) AS last ON last.resource = 'user:' || u.id
        WHERE u.enabled AND last.action = 'user.disable'
        UNION ALL
        SELECT 1, id, email, NULL, false FROM users
        WHERE password_hash IS NOT NULL AND 'user:' || id IN (
            SELECT resource FROM lost_revocations
            WHERE action IN ('auth.password', 'user.set_password', 'user.clear_password')
               -- Linking an identity and handing an account to another person remove the password together with the second factor.
               OR action IN ('user.link', 'user.update') AND jsonb_exists(metadata, 'second_factor_removed'))
        UNION ALL
        SELECT 2, id, name, user_id, false FROM api_tokens
        WHERE revoked_at IS NULL AND expires_at > now() AND trust_id IS NULL
          AND ('token:' || id IN (SELECT resource FROM lost_revocations WHERE action = 'token.revoke')
               OR 'user:' || user_id IN (SELECT resource FROM lost_revocations WHERE metadata -> 'tokens_revoked' > '0'))
        UNION ALL
        SELECT 3, id, name, user_id, false FROM user_trusts
        WHERE 'trust:' || id IN (SELECT resource FROM lost_revocations WHERE action = 'trust.delete')
           OR 'user:' || user_id IN (SELECT resource FROM lost_revocations WHERE metadata -> 'trusts_deleted' > '0')
        UNION ALL
        SELECT 4, id, name, NULL, false FROM scim_tokens
        WHERE revoked_at IS NULL AND 'scim_token:' || id IN (SELECT resource FROM lost_revocations WHERE action = 'scim_token.revoke')
        UNION ALL
        SELECT CASE WHEN bool_or(e.action = 'agent.revoke') THEN 5 ELSE 6 END, a.id, a.name, NULL, false
        FROM agents a JOIN lost_revocations e ON e.resource = 'agent:' || a.id
        WHERE a.status <> 'revoked' AND e.action IN ('agent.revoke', 'agent.rotate', 'agent.clear_secret') GROUP BY a.id
        ) AS revoked LEFT JOIN users owner ON owner.id = revoked.user_id
        ORDER BY what DESC, name)"_s;
    static const QString dropTable = u"DROP TABLE lost_revocations"_s;

    if (!tx.queryRow(findTable))
        return {};
    const auto rows = tx.query(listRevoked);
    connection.run(dropTable);
    std::vector<LostRevocation> found;
    found.reserve(rows.size());
    for (const Row &row : rows)
        found.push_back({.what = static_cast<Revoked>(row.integer("what"_L1)),
                         .id = row.uuid("id"_L1),
                         .name = row.text("name"_L1),
                         .userId = row.optionalUuid("user_id"_L1),
                         .userEmail = row.text("user_email"_L1),
                         .isByScim = row.flag("is_by_scim"_L1)});
    return found;
}

void lost_revocations::clearPassword(Transaction &tx, const QUuid &userId)
{
    static const QString clear =
        u"UPDATE users SET password_hash = NULL, password_needs_change = false WHERE id = ?"_s;

    tx.execute(clear, {userId});
}

} // namespace sb::storage
