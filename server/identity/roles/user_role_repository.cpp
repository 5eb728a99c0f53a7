#include "server/identity/roles/user_role_repository.h"

#include "server/platform/database/object_rows.h"
#include "shared/model/permission.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// In ORDER BY, qualify a time column with its table name. The bare name would refer to the output
/// column in this SELECT list, which is converted to a number and has no index.
const QString selectGrant = u"SELECT "_s + columnsOf<api::UserRole>() + u" FROM held_roles "_s;

} // namespace

std::optional<QUuid> user_roles::findRole(Transaction &tx, const QString &name)
{
    static const QString findByName = u"SELECT id FROM roles WHERE name = ?"_s;

    const auto row = tx.queryRow(findByName, {name});
    return row ? std::optional(row->uuid("id"_L1)) : std::nullopt;
}

bool user_roles::insert(Transaction &tx, const api::UserRole &grant)
{
    static const QString insertGrant = uR"(
        INSERT INTO user_roles (id, user_id, role_id, scope, granted_by) VALUES (?, ?, ?, ?::jsonb, ?)
        ON CONFLICT (user_id, role_id, sb_scope_key(scope), (ends_at IS NULL)) DO NOTHING)"_s;

    return tx.execute(insertGrant, {grant.id, grant.userId, grant.roleId, jsonText(grant.scope),
                                    grant.grantedBy}) == 1;
}

void user_roles::putEnding(Transaction &tx, const api::UserRole &grant)
{
    static const QString putGrant = insertInto<api::UserRole>(u"user_roles"_s) + uR"(
        ON CONFLICT (user_id, role_id, sb_scope_key(scope), (ends_at IS NULL))
        DO UPDATE SET id = excluded.id, granted_by = excluded.granted_by, granted_at = now(), ends_at = excluded.ends_at)"_s;

    tx.execute(putGrant, newRowOf(grant));
}

std::vector<api::UserRole> user_roles::removeEnded(Transaction &tx, int limit)
{
    // Use statement_timestamp(), like held_roles does. now() would be the time before we waited for
    // a lock.
    static const QString deleteEnded = uR"(
        WITH ended AS (
            DELETE FROM user_roles
            WHERE id = ANY (ARRAY(SELECT id FROM user_roles WHERE ends_at <= statement_timestamp() LIMIT ? FOR UPDATE SKIP LOCKED))
            RETURNING *)
        SELECT )"_s + columnsOf<api::UserRole>() +
                                       u" FROM ended"_s;

    return objectsFrom<api::UserRole>(tx.query(deleteEnded, {limit}));
}

std::optional<api::UserRole> user_roles::find(Transaction &tx, const QUuid &id)
{
    static const QString findGrant = selectGrant + u"WHERE id = ?"_s;

    const auto row = tx.queryRow(findGrant, {id});
    return row ? std::optional(objectFrom<api::UserRole>(*row)) : std::nullopt;
}

user_roles::Same user_roles::findSame(Transaction &tx, const api::UserRole &grant)
{
    static const QString findEqual =
        selectGrant + u"WHERE user_id = ? AND role_id = ? AND scope = ?::jsonb"_s;

    Same same;
    for (const auto rows = tx.query(findEqual, {grant.userId, grant.roleId, jsonText(grant.scope)});
         const Row &row : rows)
        (row.isNull("ends_at"_L1) ? same.lasting : same.ending) = objectFrom<api::UserRole>(row);
    return same;
}

bool user_roles::keepWithoutGroup(Transaction &tx, const QUuid &id, const QString &grantedBy)
{
    static const QString keepGrant =
        u"UPDATE user_roles SET from_group = false, granted_by = ? WHERE id = ? AND from_group"_s;

    return tx.execute(keepGrant, {grantedBy, id}) == 1;
}

std::vector<api::UserRole> user_roles::listOfRole(Transaction &tx, const QUuid &roleId)
{
    static const QString listGrants =
        selectGrant + u"WHERE role_id = ? ORDER BY held_roles.granted_at, held_roles.id"_s;

    std::vector<api::UserRole> grants;
    const auto rows = tx.query(listGrants, {roleId});
    grants.reserve(rows.size());
    for (const Row &row : rows)
        grants.push_back(objectFrom<api::UserRole>(row));
    return grants;
}

bool user_roles::remove(Transaction &tx, const QUuid &id)
{
    static const QString deleteGrant = u"DELETE FROM user_roles WHERE id = ?"_s;

    return tx.execute(deleteGrant, {id}) == 1;
}

QStringList user_roles::permissionsOf(Transaction &tx, const QUuid &userId)
{
    static const QString listPermissions = uR"(
        SELECT DISTINCT held.permission
        FROM held_roles g
        JOIN roles r ON r.id = g.role_id
        CROSS JOIN LATERAL jsonb_array_elements_text(r.permissions) AS held (permission)
        WHERE g.user_id = ?
        ORDER BY held.permission)"_s;

    QStringList permissions;
    for (const auto rows = tx.query(listPermissions, {userId}); const Row &row : rows)
        permissions.append(row.text("permission"_L1));
    return permissions;
}

QStringList user_roles::powersOf(Transaction &tx, const QUuid &userId)
{
    static const QString listPowers = uR"(
        SELECT permissions, sb_is_emergency_role(id) AS is_for_emergencies FROM roles WHERE id = ANY (ARRAY(
            SELECT role_id FROM held_roles WHERE user_id = :user_id
            UNION ALL
            SELECT given.role_id FROM scim_users u JOIN scim_members m ON m.scim_user_id = u.id JOIN scim_groups g ON g.id = m.group_id
            JOIN group_roles given ON given.group_name IN (g.external_id, g.display_name)
            WHERE u.user_id = :user_id AND m.is_suspended)))"_s;

    QStringList powers;
    for (const auto rows = tx.query(listPowers, {{"user_id", userId}}); const Row &row : rows) {
        powers += row.textList("permissions"_L1);
        if (row.flag("is_for_emergencies"_L1))
            powers.append(model::permissions::secretApprove);
    }
    powers.sort();
    powers.removeDuplicates();
    return powers;
}

bool user_roles::hasGrantByHand(Transaction &tx, const QUuid &userId)
{
    static const QString findGrantByHand = uR"(
        SELECT EXISTS (SELECT FROM held_roles WHERE user_id = ? AND NOT from_group) AS found)"_s;

    return tx.queryRow(findGrantByHand, {userId}).value().flag("found"_L1);
}

bool user_roles::isHeld(Transaction &tx, const QUuid &roleId)
{
    static const QString findHolder = uR"(
        SELECT EXISTS (SELECT FROM user_roles WHERE role_id = ? AND scope = '{}'::jsonb AND ends_at IS NULL) AS held)"_s;

    return tx.queryRow(findHolder, {roleId}).value().flag("held"_L1);
}

void user_roles::lockChanges(Transaction &tx)
{
    static const QString takeLock =
        u"SELECT pg_advisory_xact_lock(hashtextextended('secret-broker: who may do what', 0))"_s;

    (void)tx.query(takeLock);
}

user_roles::Holders user_roles::holdersOf(Transaction &tx, const QString &first,
                                          const QStringList &all)
{
    // Few people hold `first`, so we find them before anything else and only read their roles. The
    // filter includes the scope's lookup key because that has an index, unlike the scope itself
    // (test_plans).
    static const QString findHolders = uR"(
        SELECT count(*) > 0 AS of_first, coalesce(bool_or(held.permissions @> ?::jsonb), false) AS of_all
        FROM (SELECT jsonb_agg(each.permission) AS permissions
              FROM users u
              JOIN user_roles g ON g.user_id = u.id AND g.scope = '{}'::jsonb AND g.ends_at IS NULL
              JOIN roles r ON r.id = g.role_id
              CROSS JOIN LATERAL jsonb_array_elements_text(r.permissions) AS each (permission)
              WHERE u.enabled AND u.kind = 'person'
                AND u.id IN (SELECT h.user_id FROM user_roles h JOIN roles s ON s.id = h.role_id
                             WHERE sb_lookup_key(h.scope) COLLATE "C" = '' AND h.scope = '{}'::jsonb
                               AND h.ends_at IS NULL AND jsonb_exists(s.permissions, ?))
              GROUP BY u.id) AS held)"_s;

    const Row row = tx.queryRow(findHolders, {jsonText(all), first}).value();
    return {.ofFirst = row.flag("of_first"_L1), .ofAll = row.flag("of_all"_L1)};
}

} // namespace sb::storage
