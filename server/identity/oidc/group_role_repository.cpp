#include "server/identity/oidc/group_role_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString selectGroupRole =
    u"SELECT "_s + columnsOf<api::GroupRole>() + u" FROM group_roles "_s;

std::vector<NamedGrant> namedGrantsFrom(const std::vector<Row> &rows)
{
    std::vector<NamedGrant> grants;
    grants.reserve(rows.size());
    for (const Row &row : rows)
        grants.push_back(
            {.grant = objectFrom<api::UserRole>(row), .roleName = row.text("role_name"_L1)});
    return grants;
}

std::optional<api::GroupRole> groupRoleFrom(const std::optional<Row> &row)
{
    return row ? std::optional(objectFrom<api::GroupRole>(*row)) : std::nullopt;
}

/// Runs `change` for one user or for all, and returns the affected grants. %1 in `change` is
/// replaced with the user filter. If both cases shared a statement, a login could end up with the
/// query plan for the whole company.
std::vector<NamedGrant> changeGrantsOf(Transaction &tx, const QString &change,
                                       const std::optional<QUuid> &userId)
{
    static const QString listChanged =
        u"WITH changed AS (%1 RETURNING *) SELECT "_s + columnsOf<api::UserRole>() + uR"(,
               (SELECT name FROM roles WHERE roles.id = changed.role_id) AS role_name
        FROM changed ORDER BY changed.user_id, changed.id)"_s;

    const QString statement =
        listChanged.arg(change.arg(userId ? u"user_id = :user_id"_s : u"true"_s));
    return namedGrantsFrom(userId ? tx.query(statement, {{"user_id", userId}})
                                  : tx.query(statement));
}

} // namespace

bool group_roles::insert(Transaction &tx, const api::GroupRole &role)
{
    static const QString insertGroupRole = uR"(
        INSERT INTO group_roles (id, group_name, role_id, scope, created_by, scim_group_id)
        VALUES (?, :group, ?, ?::jsonb, ?,
                (SELECT id FROM scim_groups WHERE display_name = :group AND external_id IS NULL))
        ON CONFLICT DO NOTHING)"_s;

    return tx.execute(insertGroupRole, {role.id,
                                        {"group", role.group},
                                        role.roleId,
                                        jsonText(role.scope),
                                        role.createdBy}) == 1;
}

std::optional<api::GroupRole> group_roles::find(Transaction &tx, const QUuid &id)
{
    static const QString findGroupRole = selectGroupRole + u"WHERE id = ?"_s;

    return groupRoleFrom(tx.queryRow(findGroupRole, {id}));
}

std::optional<api::GroupRole> group_roles::findSame(Transaction &tx, const api::GroupRole &role)
{
    static const QString findSameGroupRole =
        selectGroupRole + u"WHERE group_name = ? AND role_id = ? AND scope = ?::jsonb"_s;

    return groupRoleFrom(
        tx.queryRow(findSameGroupRole, {role.group, role.roleId, jsonText(role.scope)}));
}

domain::Page<api::GroupRole> group_roles::list(Transaction &tx, const domain::PageRequest &page)
{
    static const QString listGroupRoles = selectGroupRole + uR"(
        WHERE :after_time::bigint IS NULL OR (created_at, id) > (sb_ts(:after_time), ?::uuid)
        ORDER BY group_roles.created_at, group_roles.id
        LIMIT ?)"_s;

    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    return pageOf<api::GroupRole>(
        tx.query(listGroupRoles, {{"after_time", afterTime}, afterId, page.limit + 1}), page.limit,
        &api::GroupRole::createdAt);
}

std::vector<api::GroupRole> group_roles::listOfRole(Transaction &tx, const QUuid &roleId)
{
    static const QString listGroupsOfRole =
        selectGroupRole + u"WHERE role_id = ? ORDER BY group_roles.created_at, group_roles.id"_s;

    std::vector<api::GroupRole> roles;
    const auto rows = tx.query(listGroupsOfRole, {roleId});
    roles.reserve(rows.size());
    for (const Row &row : rows)
        roles.push_back(objectFrom<api::GroupRole>(row));
    return roles;
}

bool group_roles::remove(Transaction &tx, const QUuid &id)
{
    static const QString removeGroupRole = u"DELETE FROM group_roles WHERE id = ?"_s;

    return tx.execute(removeGroupRole, {id}) == 1;
}

void group_roles::bind(Transaction &tx, const domain::ScimGroup &group)
{
    static const QString bindGroupRoles =
        u"UPDATE group_roles SET scim_group_id = ? WHERE group_name = ? AND scim_group_id IS NULL"_s;

    tx.execute(bindGroupRoles, {group.id, group.displayName});
}

void group_roles::rename(Transaction &tx, const domain::ScimGroup &group, const QString &before)
{
    // If a group role already exists under the new name, its counterpart under the old name isn't
    // renamed, to avoid a duplicate. It's deleted instead, because another group may later be given
    // the old name.
    static const QString removeOldName =
        u"DELETE FROM group_roles WHERE scim_group_id = ? AND group_name = ?"_s;
    static const QString renameGroupRoles = uR"(
        UPDATE group_roles r SET group_name = :display_name
        WHERE r.scim_group_id = ? AND r.group_name = ?
          AND NOT EXISTS (SELECT FROM group_roles o
                          WHERE o.group_name = :display_name AND o.role_id = r.role_id
                            AND sb_scope_key(o.scope) = sb_scope_key(r.scope)))"_s;

    tx.execute(renameGroupRoles, {{"display_name", group.displayName}, group.id, before});
    tx.execute(removeOldName, {group.id, before});
}

bool group_roles::isUsed(Transaction &tx)
{
    static const QString findGroupRole = uR"(
        SELECT EXISTS (SELECT FROM group_roles)
            OR EXISTS (SELECT FROM user_roles WHERE from_group) AS used)"_s;

    return tx.queryRow(findGroupRole).value().flag("used"_L1);
}

void group_roles::setGroups(Transaction &tx, const QString &issuer, const QUuid &userId,
                            const std::optional<QStringList> &groups)
{
    // Only the most recent login counts, so after switching providers, the old provider's groups
    // are cleared.
    static const QString setGroupsOfUser = uR"(
        UPDATE user_identities SET groups = CASE WHEN issuer = :issuer THEN ?::jsonb END,
                                   has_too_many_groups = issuer = :issuer AND ?::boolean
        WHERE user_id = ?)"_s;

    tx.execute(setGroupsOfUser,
               {{"issuer", issuer}, jsonText(groups.value_or(QStringList())), !groups, userId});
}

bool group_roles::hasTooManyGroups(Transaction &tx, const QUuid &userId)
{
    static const QString findUser =
        u"SELECT EXISTS (SELECT FROM users_with_too_many_groups WHERE user_id = ?) AS found"_s;

    return tx.queryRow(findUser, {userId}).value().flag("found"_L1);
}

std::vector<NamedGrant> group_roles::removeLapsed(Transaction &tx,
                                                  const std::optional<QUuid> &userId)
{
    // This groups the grants together with the matching rows from `group_roles`. A grant has lapsed
    // if it has no such row. We avoid a join, because until PostgreSQL's statistics include a new
    // group, it would read all memberships for each grant (test_plans).
    static const QString removeLapsedGrants = uR"(
        DELETE FROM user_roles WHERE from_group AND id = ANY (ARRAY(
            SELECT unnest(array_agg(id)) FROM (
                SELECT id, user_id, role_id, scope FROM user_roles WHERE from_group AND %1
                UNION ALL
                SELECT NULL, user_id, role_id, scope FROM user_groups JOIN group_roles USING (group_name) WHERE %1) AS held_or_given
            GROUP BY user_id, role_id, scope HAVING every(id IS NOT NULL))))"_s;

    return changeGrantsOf(tx, removeLapsedGrants, userId);
}

std::vector<NamedGrant> group_roles::addMissing(Transaction &tx, const std::optional<QUuid> &userId)
{
    static const QString addMissingGrants = uR"(
        INSERT INTO user_roles (user_id, role_id, scope, granted_by, from_group)
        SELECT user_id, role_id, scope, 'system', true FROM (
            SELECT user_id, role_id, scope FROM user_groups JOIN group_roles USING (group_name) WHERE %1
            EXCEPT
            SELECT user_id, role_id, scope FROM user_roles WHERE ends_at IS NULL AND %1) AS missing
        ON CONFLICT DO NOTHING)"_s;

    return changeGrantsOf(tx, addMissingGrants, userId);
}

void group_roles::restore(Transaction &tx, const api::UserRole &grant)
{
    static const QString restoreGrant = uR"(
        INSERT INTO user_roles (id, user_id, role_id, scope, granted_by, granted_at, from_group)
        VALUES (?, ?, ?, ?::jsonb, ?, sb_ts(?), true))"_s;

    tx.execute(restoreGrant, {grant.id, grant.userId, grant.roleId, jsonText(grant.scope),
                              grant.grantedBy, grant.grantedAt});
}

} // namespace sb::storage
