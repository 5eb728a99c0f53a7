#include "server/identity/oidc/user_identity_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

std::optional<QUuid> user_identities::findUser(Transaction &tx, const QString &issuer,
                                               const QString &subject)
{
    static const QString findIdentity =
        u"SELECT user_id FROM user_identities WHERE issuer = ? AND subject = ?"_s;

    const auto row = tx.queryRow(findIdentity, {issuer, subject});
    return row ? std::optional(row->uuid("user_id"_L1)) : std::nullopt;
}

std::optional<api::UserIdentity> user_identities::find(Transaction &tx, const QString &issuer,
                                                       const QUuid &userId)
{
    static const QString findIdentityOfUser =
        u"SELECT "_s + columnsOf<api::UserIdentity>() +
        u" FROM user_identities WHERE issuer = ? AND user_id = ?"_s;

    const auto row = tx.queryRow(findIdentityOfUser, {issuer, userId});
    return row ? std::optional(objectFrom<api::UserIdentity>(*row)) : std::nullopt;
}

std::optional<QUuid> user_identities::findByExternalId(Transaction &tx, const QString &issuer,
                                                       const QString &externalId)
{
    static const QString findByExternal = uR"(
        SELECT user_id FROM user_identities WHERE issuer = ? AND external_id = ? ORDER BY created_at DESC LIMIT 1)"_s;

    const auto row = tx.queryRow(findByExternal, {issuer, externalId});
    return row ? std::optional(row->uuid("user_id"_L1)) : std::nullopt;
}

QString user_identities::externalIdOf(Transaction &tx, const QString &issuer, const QUuid &userId)
{
    static const QString findExternalId =
        u"SELECT external_id FROM user_identities WHERE issuer = ? AND user_id = ?"_s;

    const auto row = tx.queryRow(findExternalId, {issuer, userId});
    return row ? row->text("external_id"_L1) : QString();
}

void user_identities::setExternalId(Transaction &tx, const QString &issuer, const QUuid &userId,
                                    const QString &externalId)
{
    static const QString storeExternalId = uR"(
        UPDATE user_identities SET external_id = nullif(:external_id, subject)
        WHERE issuer = ? AND user_id = ? AND external_id IS DISTINCT FROM nullif(:external_id, subject))"_s;

    if (!externalId.isEmpty())
        tx.execute(storeExternalId, {{"external_id", externalId}, issuer, userId});
}

bool user_identities::insert(Transaction &tx, const QString &issuer, const QString &subject,
                             const QUuid &userId)
{
    static const QString insertIdentity = uR"(
        INSERT INTO user_identities (issuer, subject, user_id) VALUES (?, ?, ?)
        ON CONFLICT DO NOTHING)"_s;

    return tx.execute(insertIdentity, {issuer, subject, userId}) == 1;
}

bool user_identities::isLinked(Transaction &tx, const QUuid &userId)
{
    static const QString findAnyIdentity =
        u"SELECT EXISTS (SELECT FROM user_identities WHERE user_id = ?) AS found"_s;

    return tx.queryRow(findAnyIdentity, {userId}).value().flag("found"_L1);
}

bool user_identities::remove(Transaction &tx, const QString &issuer, const QUuid &userId)
{
    static const QString removeIdentity =
        u"DELETE FROM user_identities WHERE issuer = ? AND user_id = ?"_s;

    static const QString forgetGroups =
        u"UPDATE user_identities SET groups = NULL WHERE user_id = ?"_s;

    if (tx.execute(removeIdentity, {issuer, userId}) == 0)
        return false;
    tx.execute(forgetGroups, {userId});
    return true;
}

std::vector<std::pair<QUuid, QString>>
user_identities::moveAll(Transaction &tx, const QString &from, const QString &to)
{
    static const QString moveIdentities = uR"(
        UPDATE user_identities i SET issuer = :to
        WHERE issuer = ? AND NOT EXISTS (SELECT FROM user_identities o WHERE o.issuer = :to
                                         AND (o.subject = i.subject OR o.user_id = i.user_id))
        RETURNING user_id, subject)"_s;

    std::vector<std::pair<QUuid, QString>> moved;
    const auto rows = tx.query(moveIdentities, {{"to", to}, from});
    moved.reserve(rows.size());
    for (const Row &row : rows)
        moved.emplace_back(row.uuid("user_id"_L1), row.text("subject"_L1));
    return moved;
}

QStringList user_identities::emailsAt(Transaction &tx, const QString &issuer)
{
    static const QString findEmails = uR"(
        SELECT u.email FROM user_identities i JOIN users u ON u.id = i.user_id WHERE i.issuer = ? ORDER BY u.email)"_s;

    QStringList emails;
    for (const auto rows = tx.query(findEmails, {issuer}); const Row &row : rows)
        emails.append(row.text("email"_L1));
    return emails;
}

QStringList user_identities::issuers(Transaction &tx)
{
    static const QString findIssuers =
        u"SELECT DISTINCT issuer FROM user_identities ORDER BY issuer"_s;

    QStringList issuers;
    for (const Row &row : tx.query(findIssuers))
        issuers.append(row.text("issuer"_L1));
    return issuers;
}

void user_identities::follow(Transaction &tx, const QUuid &userId, const QString &email,
                             const QString &displayName)
{
    static const QString followProvider = uR"(
        UPDATE users SET display_name = ?,
            email = CASE WHEN EXISTS (SELECT FROM users o WHERE o.email = :email AND o.id <> users.id)
                         THEN email ELSE :email END
        WHERE id = ?)"_s;

    tx.execute(followProvider, {displayName, {"email", email}, userId});
}

bool user_identities::removeInitialPassword(Transaction &tx, const QUuid &userId)
{
    static const QString removeUnchangedPassword = uR"(
        UPDATE users SET password_hash = NULL, password_needs_change = false
        WHERE id = ? AND password_needs_change)"_s;

    return tx.execute(removeUnchangedPassword, {userId}) == 1;
}

void user_identities::removePassword(Transaction &tx, const QUuid &userId)
{
    static const QString removePasswordOfUser =
        u"UPDATE users SET password_hash = NULL, password_needs_change = false WHERE id = ?"_s;

    tx.execute(removePasswordOfUser, {userId});
}

} // namespace sb::storage
