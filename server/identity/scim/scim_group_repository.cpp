#include "server/identity/scim/scim_group_repository.h"

#include "server/platform/database/json_text.h"
#include "server/platform/database/search_patterns.h"

#include <QHash>

namespace sb::storage {

using namespace Qt::StringLiterals;
using domain::ScimGroup;

namespace {

const QString selectScimGroup =
    u"SELECT id, display_name, external_id, created_at, updated_at FROM scim_groups "_s;

/// The names that a login can use for the group. The display name is omitted if it is another
/// group's external ID. Otherwise, a group's owners could name it after another group's ID, and so
/// remove people from that other group.
const QString scimGroupNames = uR"(
    SELECT g.external_id,
           CASE WHEN NOT EXISTS (SELECT FROM scim_groups o WHERE o.external_id = g.display_name) THEN g.display_name END AS name
    FROM scim_groups g WHERE g.id = :group)"_s;

const QString forgetLoginGroups = uR"(
    UPDATE user_identities i SET groups = NULL
    FROM scim_users u WHERE u.id = :user_id AND i.user_id = u.user_id AND i.groups IS NOT NULL)"_s;

/// Returns a statement that removes SCIM users from a group. `comparison` is `IN` or `NOT IN`, and
/// selects the users from a list of IDs. The statement also drops the group from what their last
/// login reported, because SCIM's information is newer.
QString removalOf(const QString &comparison)
{
    return uR"(
        WITH leavers AS (
            SELECT u.id, u.user_id FROM scim_users u
            WHERE u.id %1 (SELECT id::uuid FROM jsonb_array_elements_text(?::jsonb) AS named (id))),
        gone AS (
            DELETE FROM scim_members m USING leavers u WHERE m.group_id = :group AND m.scim_user_id = u.id
            RETURNING u.id),
        forgotten AS (
            UPDATE user_identities i SET groups = i.groups - ARRAY[g.external_id, g.name]
            FROM (%2) g, leavers u
            WHERE i.user_id = u.user_id AND jsonb_exists_any(i.groups, ARRAY[g.external_id, g.name])
            RETURNING u.id)
        SELECT count(*) AS removed FROM (SELECT id FROM gone UNION SELECT id FROM forgotten) AS all_removed)"_s
        .arg(comparison, scimGroupNames);
}

ScimGroup groupFrom(const Row &row)
{
    return {.id = row.uuid("id"_L1),
            .displayName = row.text("display_name"_L1),
            .externalId = row.text("external_id"_L1),
            .createdAt = row.time("created_at"_L1),
            .updatedAt = row.time("updated_at"_L1)};
}

} // namespace

void scim_groups::save(Transaction &tx, const ScimGroup &group)
{
    static const QString saveScimGroup = uR"(
        INSERT INTO scim_groups (id, display_name, external_id) VALUES (?, ?, nullif(?, ''))
        ON CONFLICT (id) DO UPDATE SET display_name = excluded.display_name, external_id = excluded.external_id)"_s;

    tx.execute(saveScimGroup, {group.id, group.displayName, group.externalId});
}

std::optional<ScimGroup> scim_groups::find(Transaction &tx, const QUuid &id)
{
    static const QString findScimGroup = selectScimGroup + u"WHERE id = ?"_s;

    return tx.queryRow(findScimGroup, {id}).transform(groupFrom);
}

bool scim_groups::isTaken(Transaction &tx, const ScimGroup &group)
{
    static const QString findSameScimGroup = uR"(
        SELECT EXISTS (SELECT FROM scim_groups
                       WHERE (lower(display_name) = lower(?) OR external_id = ?) AND id <> ?) AS found)"_s;

    return tx.queryRow(findSameScimGroup, {group.displayName, group.externalId, group.id})
        .value()
        .flag("found"_L1);
}

std::optional<ScimList<ScimGroup>>
scim_groups::list(Transaction &tx, const std::optional<domain::ScimFilter> &filter,
                  const ScimSlice &slice)
{
    static const QString listScimGroups =
        selectScimGroup + u"ORDER BY created_at, id LIMIT ? OFFSET ?"_s;
    static const QString countScimGroups = u"SELECT count(*) AS total FROM scim_groups"_s;
    // Each of these finds one group at most.
    static const QHash<QString, QString> searches{
        {u"id"_s, selectScimGroup + u"WHERE id::text = lower(?)"_s},
        {u"externalid"_s, selectScimGroup + u"WHERE external_id = ?"_s},
        {u"displayname"_s, selectScimGroup + u"WHERE lower(display_name) = lower(?)"_s}};
    static const QString findGroupWithMember = selectScimGroup + uR"(
        WHERE id::text = lower(?)
          AND EXISTS (SELECT FROM scim_members m
                      WHERE m.group_id = scim_groups.id AND NOT m.is_suspended AND m.scim_user_id::text = lower(?)))"_s;
    static const QString findGroupInOtherCase =
        selectScimGroup +
        u"WHERE translate(lower(display_name), ?, ?) = ? ORDER BY created_at, id LIMIT 1"_s;

    ScimList<ScimGroup> found;
    if (!filter) {
        found.total = tx.queryRow(countScimGroups).value().integer("total"_L1);
        for (const auto rows = tx.query(listScimGroups, {slice.limit, slice.offset});
             const Row &row : rows)
            found.items.push_back(groupFrom(row));
        return found;
    }
    std::optional<Row> row;
    const auto search = searches.constFind(filter->attribute);
    if (!filter->id.isEmpty() && filter->attribute.startsWith("members"_L1))
        row = tx.queryRow(findGroupWithMember, {filter->id, filter->value});
    else if (filter->id.isEmpty() && search != searches.constEnd())
        row = tx.queryRow(*search, {filter->value});
    else
        return std::nullopt;
    if (const CaseTable letters = caseTableFor(filter->value);
        !row && filter->attribute == "displayname"_L1 && !letters.from.isEmpty())
        row = tx.queryRow(findGroupInOtherCase,
                          {letters.from, letters.to, filter->value.toCaseFolded()});
    if (row) {
        found.total = 1;
        if (slice.offset == 0 && slice.limit > 0)
            found.items.push_back(groupFrom(*row));
    }
    return found;
}

void scim_groups::remove(Transaction &tx, const QUuid &id)
{
    static const QString removeScimGroup = u"DELETE FROM scim_groups WHERE id = ?"_s;

    tx.execute(removeScimGroup, {id});
}

QStringList scim_groups::membersOf(Transaction &tx, const QUuid &groupId)
{
    static const QString listScimMembers =
        u"SELECT scim_user_id FROM scim_members WHERE group_id = ? AND NOT is_suspended ORDER BY scim_user_id"_s;

    QStringList ids;
    for (const auto rows = tx.query(listScimMembers, {groupId}); const Row &row : rows)
        ids.append(row.text("scim_user_id"_L1));
    return ids;
}

std::optional<QString> scim_groups::findUnknown(Transaction &tx, const QStringList &ids)
{
    static const QString findUnknownMember = uR"(
        SELECT wanted.id FROM jsonb_array_elements_text(?::jsonb) AS wanted (id)
        WHERE NOT EXISTS (SELECT FROM scim_users u WHERE u.id = wanted.id::uuid AND NOT u.is_deleted)
          AND NOT EXISTS (SELECT FROM scim_groups g WHERE g.id = wanted.id::uuid)
        LIMIT 1)"_s;

    const auto row = tx.queryRow(findUnknownMember, {jsonText(ids)});
    return row ? std::optional(row->text("id"_L1)) : std::nullopt;
}

int scim_groups::addMembers(Transaction &tx, const QUuid &groupId, const QStringList &ids)
{
    static const QString addScimMembers = uR"(
        INSERT INTO scim_members (group_id, scim_user_id)
        SELECT DISTINCT ?::uuid, wanted.id::uuid FROM jsonb_array_elements_text(?::jsonb) AS wanted (id)
        WHERE NOT EXISTS (SELECT FROM scim_groups g WHERE g.id = wanted.id::uuid)
        ON CONFLICT (group_id, scim_user_id) DO UPDATE SET is_suspended = false WHERE scim_members.is_suspended)"_s;

    return tx.execute(addScimMembers, {groupId, jsonText(ids)});
}

int scim_groups::removeMembers(Transaction &tx, const QUuid &groupId, const QStringList &ids)
{
    static const QString removeScimMembers = removalOf(u"IN"_s);

    const auto row = tx.queryRow(removeScimMembers, {jsonText(ids), {"group", groupId}});
    return static_cast<int>(row.value().integer("removed"_L1));
}

int scim_groups::removeOtherMembers(Transaction &tx, const QUuid &groupId, const QStringList &ids)
{
    static const QString removeOtherScimMembers = removalOf(u"NOT IN"_s);

    const auto row = tx.queryRow(removeOtherScimMembers, {jsonText(ids), {"group", groupId}});
    return static_cast<int>(row.value().integer("removed"_L1));
}

void scim_groups::forgetFormerNames(Transaction &tx, const ScimGroup &group)
{
    static const QString forgetNames = uR"(
        UPDATE user_identities i SET groups = i.groups - former.names
        FROM (SELECT array_remove(array_remove(ARRAY[g.external_id, g.name], ?::text), ?::text) AS names FROM (%1) g) former, scim_users u
        WHERE i.user_id = u.user_id AND jsonb_exists_any(i.groups, former.names))"_s.arg(
        scimGroupNames);

    tx.execute(forgetNames, {group.externalId, group.displayName, {"group", group.id}});
}

std::vector<std::pair<QString, bool>> scim_groups::followLogin(Transaction &tx,
                                                               const QUuid &accountId,
                                                               const QStringList &named,
                                                               bool suspendsOthers)
{
    static const QString switchMemberships = uR"(
        UPDATE scim_members m SET is_suspended = NOT m.is_suspended
        FROM scim_users u, scim_groups g
        WHERE u.user_id = ? AND m.scim_user_id = u.id AND g.id = m.group_id
          AND CASE WHEN jsonb_exists_any(?::jsonb, ARRAY[g.external_id, g.display_name]) THEN m.is_suspended
                   ELSE ?::boolean AND NOT m.is_suspended END
        RETURNING g.display_name, m.is_suspended)"_s;

    std::vector<std::pair<QString, bool>> changed;
    const auto rows = tx.query(switchMemberships, {accountId, jsonText(named), suspendsOthers});
    changed.reserve(rows.size());
    for (const Row &row : rows)
        changed.emplace_back(row.text("display_name"_L1), row.flag("is_suspended"_L1));
    return changed;
}

QStringList scim_groups::suspendAll(Transaction &tx, const QUuid &userId)
{
    static const QString suspendMemberships = uR"(
        WITH forgotten AS (%1)
        UPDATE scim_members m SET is_suspended = true FROM scim_groups g
        WHERE m.scim_user_id = :user_id AND g.id = m.group_id AND NOT m.is_suspended
        RETURNING g.display_name)"_s.arg(forgetLoginGroups);

    QStringList names;
    for (const auto rows = tx.query(suspendMemberships, {{"user_id", userId}});
         const Row &row : rows)
        names.append(row.text("display_name"_L1));
    return names;
}

void scim_groups::removeFromAll(Transaction &tx, const QUuid &userId)
{
    static const QString removeMembership =
        u"WITH gone AS (DELETE FROM scim_members WHERE scim_user_id = :user_id)"_s +
        forgetLoginGroups;

    tx.execute(removeMembership, {{"user_id", userId}});
}

} // namespace sb::storage
