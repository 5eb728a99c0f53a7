#include "server/identity/scim/scim_user_repository.h"

#include "server/platform/database/search_patterns.h"

#include <QHash>

namespace sb::storage {

using namespace Qt::StringLiterals;
using domain::ScimUser;

namespace {

const QString selectScimUser = uR"(
    SELECT id, user_id, external_id, user_name, display_name, given_name, family_name, formatted_name, email, active,
           has_disabled, is_deleted, created_at, updated_at
    FROM scim_users )"_s;

/// Finds users whose attribute matches the filter case-insensitively, including for letters whose
/// case PostgreSQL's lower() doesn't handle. This query can't use an index.
std::vector<Row> findUsersIgnoringCase(Transaction &tx, const domain::ScimFilter &filter)
{
    static const QString listAlike = selectScimUser + uR"(
        WHERE NOT is_deleted
          AND translate(lower(CASE :attribute::text WHEN 'username' THEN user_name WHEN 'displayname' THEN display_name
                                   WHEN 'emails' THEN email WHEN 'emails.value' THEN email END), :letters, :folded) = :value
        ORDER BY active DESC, updated_at DESC, id LIMIT CASE WHEN :attribute = 'username' THEN 1 END)"_s;

    const CaseTable letters = caseTableFor(filter.value);
    if (letters.from.isEmpty())
        return {};
    return tx.query(listAlike, {{"attribute", filter.attribute},
                                {"letters", letters.from},
                                {"folded", letters.to},
                                {"value", filter.value.toCaseFolded()}});
}

ProvisionedUser provisionedFrom(const Row &row)
{
    return {.scim = {.id = row.uuid("id"_L1),
                     .userName = row.text("user_name"_L1),
                     .externalId = row.text("external_id"_L1),
                     .displayName = row.text("display_name"_L1),
                     .givenName = row.text("given_name"_L1),
                     .familyName = row.text("family_name"_L1),
                     .formattedName = row.text("formatted_name"_L1),
                     .email = row.text("email"_L1),
                     .active = row.flag("active"_L1),
                     .createdAt = row.time("created_at"_L1),
                     .updatedAt = row.time("updated_at"_L1)},
            .userId = row.uuid("user_id"_L1),
            .hasDisabled = row.flag("has_disabled"_L1),
            .isDeleted = row.flag("is_deleted"_L1)};
}

std::optional<ProvisionedUser> provisionedFrom(const std::optional<Row> &row)
{
    return row ? std::optional(provisionedFrom(*row)) : std::nullopt;
}

} // namespace

void scim_users::save(Transaction &tx, const ProvisionedUser &user)
{
    static const QString saveScimUser = uR"(
        INSERT INTO scim_users (id, user_id, external_id, user_name, display_name, given_name, family_name, formatted_name,
                                email, active, has_disabled, is_deleted)
        VALUES (?, ?, nullif(?, ''), ?, ?, ?, ?, ?, ?, ?, ?, ?)
        ON CONFLICT (id) DO UPDATE SET
            user_id = excluded.user_id, external_id = excluded.external_id, user_name = excluded.user_name,
            display_name = excluded.display_name, given_name = excluded.given_name, family_name = excluded.family_name,
            formatted_name = excluded.formatted_name, email = excluded.email, active = excluded.active,
            has_disabled = excluded.has_disabled, is_deleted = excluded.is_deleted)"_s;

    const ScimUser &scim = user.scim;
    tx.execute(saveScimUser, {scim.id, user.userId, scim.externalId, scim.userName,
                              scim.displayName, scim.givenName, scim.familyName, scim.formattedName,
                              scim.email, scim.active, user.hasDisabled, user.isDeleted});
}

std::optional<ProvisionedUser> scim_users::find(Transaction &tx, const QUuid &id)
{
    static const QString findScimUser = selectScimUser + u"WHERE id = ?"_s;

    return provisionedFrom(tx.queryRow(findScimUser, {id}));
}

std::optional<ProvisionedUser> scim_users::findByAccount(Transaction &tx, const QUuid &userId)
{
    static const QString findScimUserOfAccount = selectScimUser + u"WHERE user_id = ?"_s;

    return provisionedFrom(tx.queryRow(findScimUserOfAccount, {userId}));
}

std::optional<ProvisionedUser> scim_users::findByExternalId(Transaction &tx,
                                                            const QString &externalId)
{
    static const QString findScimUserByExternalId = selectScimUser + u"WHERE external_id = ?"_s;

    if (externalId.isEmpty())
        return std::nullopt;
    return provisionedFrom(tx.queryRow(findScimUserByExternalId, {externalId}));
}

bool scim_users::isNameTaken(Transaction &tx, const ScimUser &user)
{
    static const QString findOtherHolder = uR"(
        SELECT EXISTS (SELECT FROM scim_users WHERE lower(user_name) = lower(?) AND active AND id <> ?) AS found)"_s;

    return tx.queryRow(findOtherHolder, {user.userName, user.id}).value().flag("found"_L1);
}

std::optional<ScimList<ScimUser>> scim_users::list(Transaction &tx,
                                                   const std::optional<domain::ScimFilter> &filter,
                                                   const ScimSlice &slice)
{
    // If a userName has been reassigned, searching for it only finds its new owner.
    static const QHash<QString, QString> conditions{
        {u"id"_s, u"id::text = lower(?)"_s},
        {u"externalid"_s, u"external_id = ?"_s},
        {u"username"_s,
         uR"(id = (SELECT id FROM scim_users WHERE lower(user_name) = lower(?) AND NOT is_deleted
                               ORDER BY active DESC, updated_at DESC LIMIT 1))"_s},
        {u"displayname"_s, u"lower(display_name) = lower(?)"_s},
        {u"emails"_s, u"lower(email) = lower(?)"_s},
        {u"emails.value"_s, u"lower(email) = lower(?)"_s}};
    static const QString listAllScimUsers = selectScimUser + uR"(
        WHERE NOT is_deleted ORDER BY created_at, id LIMIT ? OFFSET ?)"_s;
    static const QString countScimUsers =
        u"SELECT count(*) AS total FROM scim_users WHERE NOT is_deleted"_s;
    static const QHash<QString, QString> searches = [] {
        QHash<QString, QString> all;
        for (auto each = conditions.begin(); each != conditions.end(); ++each)
            all.insert(each.key(), selectScimUser + u"WHERE NOT is_deleted AND "_s + each.value() +
                                       u" ORDER BY created_at, id"_s);
        return all;
    }();

    ScimList<ScimUser> found;
    if (!filter) {
        found.total = tx.queryRow(countScimUsers).value().integer("total"_L1);
        for (const auto result = tx.query(listAllScimUsers, {slice.limit, slice.offset});
             const Row &row : result)
            found.items.push_back(provisionedFrom(row).scim);
        return found;
    }
    // We don't store managers, so a filter on `manager` matches nobody.
    if (!filter->id.isEmpty())
        return filter->attribute.startsWith("members"_L1) ? std::nullopt : std::optional(found);
    const auto search = searches.constFind(filter->attribute);
    if (search == searches.constEnd())
        return std::nullopt;
    std::vector<Row> rows = tx.query(*search, {filter->value});
    if (rows.empty())
        rows = findUsersIgnoringCase(tx, *filter);
    for (const Row &row : rows) {
        if (found.total >= slice.offset && found.total < slice.offset + slice.limit)
            found.items.push_back(provisionedFrom(row).scim);
        ++found.total;
    }
    return found;
}

bool scim_users::isUsed(Transaction &tx)
{
    static const QString findAnyScimUser = u"SELECT EXISTS (SELECT FROM scim_users) AS found"_s;

    return tx.queryRow(findAnyScimUser).value().flag("found"_L1);
}

bool scim_users::setDisabling(Transaction &tx, const QUuid &userId, bool hasDisabled)
{
    static const QString setScimDisabling = uR"(
        UPDATE scim_users SET has_disabled = :has_disabled WHERE user_id = ? AND has_disabled <> :has_disabled)"_s;

    return tx.execute(setScimDisabling, {{"has_disabled", hasDisabled}, userId}) == 1;
}

} // namespace sb::storage
