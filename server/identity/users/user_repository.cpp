#include "server/identity/users/user_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// In ORDER BY, qualify a time column with its table name. The bare name would refer to the output
/// column in this SELECT list, which is converted to a number and has no index.
const QString selectUser = u"SELECT "_s + columnsOf<api::User>() + uR"(, password_hash
    FROM (SELECT *, password_needs_change AS must_change_password, second_factor AS has_second_factor FROM users) AS users )"_s;

std::optional<UserWithPassword> userFrom(const std::optional<Row> &row)
{
    if (!row)
        return std::nullopt;
    return UserWithPassword{.user = objectFrom<api::User>(*row),
                            .passwordHash = row->text("password_hash"_L1)};
}

} // namespace

bool users::insert(Transaction &tx, const api::User &user, const QString &passwordHash)
{
    static const QString insertUser = uR"(
        INSERT INTO users (id, email, display_name, kind, password_hash, password_needs_change)
        VALUES (?, ?, ?, ?, nullif(?, ''), ?)
        ON CONFLICT (email) DO NOTHING)"_s;

    return tx.execute(insertUser, {user.id, user.email, user.displayName, user.kind.text(),
                                   passwordHash, user.mustChangePassword}) == 1;
}

std::optional<UserWithPassword> users::findByEmail(Transaction &tx, const QString &email)
{
    static const QString findUser = selectUser + u"WHERE email = ?"_s;

    return userFrom(tx.queryRow(findUser, {email}));
}

std::optional<UserWithPassword> users::find(Transaction &tx, const QUuid &id)
{
    static const QString findUser = selectUser + u"WHERE id = ?"_s;

    return userFrom(tx.queryRow(findUser, {id}));
}

std::optional<UserWithPassword> users::findForUpdate(Transaction &tx, const QUuid &id)
{
    static const QString lockUser = selectUser + u"WHERE id = ? FOR NO KEY UPDATE"_s;

    return userFrom(tx.queryRow(lockUser, {id}));
}

void users::holdUnchanged(Transaction &tx, const QUuid &id)
{
    static const QString shareUser = u"SELECT FROM users WHERE id = ? FOR SHARE"_s;

    (void)tx.query(shareUser, {id});
}

domain::Page<api::User> users::list(Transaction &tx, const domain::PageRequest &page)
{
    static const QString listUsers = selectUser + uR"(
        WHERE :after_time::bigint IS NULL OR (created_at, id) > (sb_ts(:after_time), ?::uuid)
        ORDER BY users.created_at, users.id
        LIMIT ?)"_s;

    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    tx.planForTheseValues();
    return pageOf<api::User>(
        tx.query(listUsers, {{"after_time", afterTime}, afterId, page.limit + 1}), page.limit,
        &api::User::createdAt);
}

void users::setEnabled(Transaction &tx, const QUuid &id, bool enabled)
{
    static const QString switchUser = u"UPDATE users SET enabled = ? WHERE id = ?"_s;

    tx.execute(switchUser, {enabled, id});
}

void users::setDetails(Transaction &tx, const api::User &user)
{
    static const QString setNames = u"UPDATE users SET email = ?, display_name = ? WHERE id = ?"_s;

    tx.execute(setNames, {user.email, user.displayName, user.id});
}

void users::setPassword(Transaction &tx, const QUuid &id, const QString &passwordHash,
                        bool mustChange)
{
    static const QString setPasswordHash =
        u"UPDATE users SET password_hash = ?, password_needs_change = ? WHERE id = ?"_s;

    tx.execute(setPasswordHash, {passwordHash, mustChange, id});
}

void users::rememberLogin(Transaction &tx, const QUuid &id)
{
    static const QString touchLogin = u"UPDATE users SET last_login_at = now() WHERE id = ?"_s;

    tx.execute(touchLogin, {id});
}

bool users::isEmpty(Transaction &tx)
{
    static const QString findAny = u"SELECT EXISTS (SELECT FROM users) AS any_user"_s;

    return !tx.queryRow(findAny).value().flag("any_user"_L1);
}

} // namespace sb::storage
