#include "server/identity/roles/holding_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

domain::Page<api::HeldRole> holdings::list(Transaction &tx, const std::optional<QUuid> &userId,
                                           const domain::PageRequest &page)
{
    static const QString listGrants = u"SELECT "_s + columnsOf<api::HeldRole>() + uR"(
        FROM grant_sources
        WHERE (:user_id::uuid IS NULL OR user_id = :user_id)
          AND (:after_time::bigint IS NULL OR (granted_at, id) > (sb_ts(:after_time), ?::uuid))
        ORDER BY grant_sources.granted_at, grant_sources.id
        LIMIT ?)"_s;

    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    tx.planForTheseValues();
    return pageOf<api::HeldRole>(
        tx.query(listGrants,
                 {{"user_id", userId}, {"after_time", afterTime}, afterId, page.limit + 1}),
        page.limit, &api::UserRole::grantedAt);
}

domain::Page<api::HeldRole> holdings::listHolders(Transaction &tx, const QUuid &roleId,
                                                  const std::optional<QUuid> &userId,
                                                  const domain::PageRequest &page)
{
    // The inner LIMIT restricts the join to the users on one page.
    static const QString listWithUsers = u"SELECT "_s + columnsOf<api::HeldRole>(u"g"_s) +
                                         uR"(, u.email, u.display_name, u.kind, u.enabled
        FROM (SELECT * FROM grant_sources
              WHERE role_id = ? AND (:user_id::uuid IS NULL OR user_id = :user_id)
                AND (:after_time::bigint IS NULL OR (granted_at, id) > (sb_ts(:after_time), ?::uuid))
              ORDER BY granted_at, id
              LIMIT ?) AS g
        JOIN users u ON u.id = g.user_id
        ORDER BY g.granted_at, g.id)"_s;

    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    tx.planForTheseValues();
    const std::vector<Row> rows =
        tx.query(listWithUsers,
                 {roleId, {"user_id", userId}, {"after_time", afterTime}, afterId, page.limit + 1});
    auto holders = pageOf<api::HeldRole>(rows, page.limit, &api::UserRole::grantedAt);
    for (std::size_t at = 0; at < holders.items.size(); ++at) {
        api::UserRole &grant = holders.items[at];
        readColumn(rows[at], "email"_L1, grant.userEmail);
        readColumn(rows[at], "display_name"_L1, grant.userDisplayName);
        readColumn(rows[at], "kind"_L1, grant.userKind);
        readColumn(rows[at], "enabled"_L1, grant.userEnabled);
    }
    return holders;
}

std::vector<domain::PlacedGrant> holdings::ofUser(Transaction &tx, const QUuid &userId,
                                                  const std::optional<QUuid> &roleId)
{
    static const QString listOfUser = u"SELECT "_s + columnsOf<api::HeldRole>(u"g"_s) + uR"(, r.name
        FROM grant_sources g JOIN roles r ON r.id = g.role_id
        WHERE g.user_id = ? AND (:role_id::uuid IS NULL OR g.role_id = :role_id)
        ORDER BY g.scope, g.ends_at NULLS FIRST)"_s;

    std::vector<domain::PlacedGrant> all;
    const auto rows = tx.query(listOfUser, {userId, {"role_id", roleId}});
    all.reserve(rows.size());
    for (const Row &row : rows)
        all.push_back({.grant = objectFrom<api::HeldRole>(row), .roleName = row.text("name"_L1)});
    return all;
}

QStringList holdings::groupsBehind(Transaction &tx, const QUuid &grantId)
{
    static const QString findGroups = u"SELECT from_groups FROM grant_sources WHERE id = ?"_s;

    const auto row = tx.queryRow(findGroups, {grantId});
    return row ? row->textList("from_groups"_L1) : QStringList();
}

QStringList holdings::addressesWith(Transaction &tx, const QUuid &roleId,
                                    const std::optional<QString> &group)
{
    static const QString listAddresses = uR"(
        SELECT jsonb_agg(email ORDER BY email) AS emails FROM users
        WHERE id IN (SELECT user_id FROM grant_sources WHERE role_id = ?)
          AND (:group::text IS NULL OR id IN (SELECT user_id FROM user_groups WHERE group_name = :group)))"_s;

    return tx.queryRow(listAddresses, {roleId, {"group", group}}).value().textList("emails"_L1);
}

QMap<QString, int> holdings::groupSizes(Transaction &tx)
{
    static const QString countMembers = uR"(
        SELECT group_name, count(*) AS group_size FROM user_groups
        WHERE user_id NOT IN (SELECT id FROM users WHERE NOT enabled) GROUP BY group_name)"_s;

    QMap<QString, int> sizes;
    for (const Row &row : tx.query(countMembers))
        sizes.insert(row.text("group_name"_L1), static_cast<int>(row.integer("group_size"_L1)));
    return sizes;
}

AccessHolders holdings::ofRunningAccesses(Transaction &tx, const std::optional<QUuid> &userId)
{
    // Start from the active timed accesses, because there are few of them.
    static const QString listAccessHolders = uR"(
        SELECT a.request_id, (SELECT email FROM users WHERE id = a.user_id) AS email,
               (SELECT jsonb_agg(held || g.scope::text) FROM held_roles g JOIN roles r ON r.id = g.role_id
                CROSS JOIN LATERAL jsonb_array_elements_text(r.permissions || to_jsonb(r.id)) AS held
                WHERE g.user_id = a.user_id) AS rights
        FROM (SELECT request_id, (SELECT requester_id FROM access_requests WHERE id = request_id) AS user_id
              FROM running_accesses) a
        WHERE :user_id::uuid IS NULL OR a.user_id = :user_id)"_s;

    AccessHolders holders;
    for (const auto rows = tx.query(listAccessHolders, {{"user_id", userId}});
         const Row &row : rows) {
        const QStringList rights = row.textList("rights"_L1);
        holders[row.uuid("request_id"_L1)] = {.email = row.text("email"_L1),
                                              .rights = {rights.begin(), rights.end()}};
    }
    return holders;
}

api::Scope holdings::folderOf(Transaction &tx, const QUuid &roleId)
{
    // We drop `type` from the selector, because a grant applies to both reads and changes. A
    // protected folder that was set up from a configuration file is recognized by its role's name,
    // which is the policy's name plus “ approvers”.
    static const QString findFolder = uR"(
        SELECT selector - 'type' AS scope FROM policy_rules
        WHERE id IN (SELECT policy_id FROM protections WHERE role_id = :role
                     UNION ALL
                     SELECT p.id FROM workflow_definitions w JOIN policy_rules p ON p.workflow_id = w.id
                     WHERE w.approver_role_id = :role AND p.name || ' approvers' = (SELECT name FROM roles WHERE id = :role))
        ORDER BY id LIMIT 1)"_s;

    api::Scope folder;
    if (const auto row = tx.queryRow(findFolder, {{"role", roleId}}))
        readColumn(*row, "scope"_L1, folder);
    return folder;
}

} // namespace sb::storage
