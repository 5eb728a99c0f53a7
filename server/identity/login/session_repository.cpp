#include "server/identity/login/session_repository.h"

#include "server/identity/login/client_program.h"
#include "server/platform/common/caller.h"
#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

void sessions::insert(Transaction &tx, const QUuid &id, const QUuid &userId,
                      core::Timestamp expiresAt)
{
    static const QString insertSession = uR"(
        INSERT INTO sessions (id, user_id, expires_at, method, address, program, host, provider_session, proven_at)
        VALUES (?, ?, sb_ts(?), ?, ?, ?, ?, nullif(?, ''), CASE WHEN ?::boolean THEN now() END))"_s;

    const domain::CallContext &call = tx.call();
    const domain::ClientProgram client = domain::clientProgramFrom(call.userAgent);
    tx.execute(insertSession,
               {id, userId, expiresAt, api::toName(call.loginMethod), call.peerAddress, client.name,
                client.host, call.providerSession, call.loginMethod == api::LoginMethod::Password});
}

domain::Page<api::UserSession> sessions::listOf(Transaction &tx, const QUuid &userId,
                                                const domain::PageRequest &page)
{
    static const QString listSessions = u"SELECT "_s + columnsOf<api::UserSession>() + uR"(
        FROM sessions
        WHERE user_id = ? AND revoked_at IS NULL AND expires_at > now()
          AND (:after_time::bigint IS NULL OR (created_at, id) > (sb_ts(:after_time), ?::uuid))
        ORDER BY sessions.created_at, sessions.id
        LIMIT ?)"_s;

    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    return pageOf<api::UserSession>(
        tx.query(listSessions, {userId, {"after_time", afterTime}, afterId, page.limit + 1}),
        page.limit, &api::UserSession::createdAt);
}

bool sessions::renewProof(Transaction &tx, const QUuid &id,
                          const std::optional<core::Timestamp> &provenAt)
{
    // Cap the time at now(), because the identity provider's clock may be slightly ahead.
    static const QString renewSession = uR"(
        UPDATE sessions SET proven_at = greatest(proven_at, least(now(), coalesce(sb_ts(?::bigint), now())))
        WHERE id = ? AND revoked_at IS NULL AND expires_at > now())"_s;

    return tx.execute(renewSession, {provenAt, id}) == 1;
}

bool sessions::revoke(Transaction &tx, const QUuid &id)
{
    static const QString revokeSession =
        u"UPDATE sessions SET revoked_at = now() WHERE id = ? AND revoked_at IS NULL"_s;

    return tx.execute(revokeSession, {id}) == 1;
}

std::optional<api::UserSession> sessions::revokeOf(Transaction &tx, const QUuid &userId,
                                                   const QUuid &id)
{
    static const QString revokeSessionOfUser = uR"(
        UPDATE sessions SET revoked_at = now()
        WHERE id = ? AND user_id = ? AND revoked_at IS NULL AND expires_at > now()
        RETURNING )"_s + columnsOf<api::UserSession>();

    return objectFrom<api::UserSession>(tx.queryRow(revokeSessionOfUser, {id, userId}));
}

int sessions::revokeAllOf(Transaction &tx, const QUuid &userId, const std::optional<QUuid> &except)
{
    static const QString removeLoginCodes = u"DELETE FROM login_codes WHERE user_id = ?"_s;

    // Delete pending login codes, or a login in progress could open a new session afterwards.
    tx.execute(removeLoginCodes, {userId});
    return revokeOpenOf(tx, userId, except);
}

int sessions::revokeOpenOf(Transaction &tx, const QUuid &userId, const std::optional<QUuid> &except)
{
    static const QString revokeSessions = uR"(
        UPDATE sessions SET revoked_at = now()
        WHERE user_id = ? AND revoked_at IS NULL AND expires_at > now()
          AND id IS DISTINCT FROM ?::uuid)"_s;

    return tx.execute(revokeSessions, {userId, except});
}

std::vector<QUuid> sessions::revokeOfProvider(Transaction &tx, const QString &providerSession,
                                              const std::optional<QUuid> &userId)
{
    static const QString removeCodesOfProvider = uR"(
        DELETE FROM login_codes
        WHERE provider_session = ? OR (coalesce(provider_session, '') = '' AND user_id = ?::uuid))"_s;
    static const QString revokeSessionsOfProvider = uR"(
        UPDATE sessions SET revoked_at = now()
        WHERE (provider_session = ?
               OR (provider_session IS NULL AND method = 'identity_provider' AND user_id = ?::uuid))
          AND revoked_at IS NULL AND expires_at > now()
        RETURNING user_id)"_s;

    tx.execute(removeCodesOfProvider, {providerSession, userId});
    std::vector<QUuid> users;
    const auto rows = tx.query(revokeSessionsOfProvider, {providerSession, userId});
    users.reserve(rows.size());
    for (const Row &row : rows)
        users.push_back(row.uuid("user_id"_L1));
    return users;
}

void sessions::rememberUse(Transaction &tx, const QUuid &id)
{
    static const QString touchSession = uR"(
        UPDATE sessions SET last_used_at = now()
        WHERE id = (SELECT id FROM sessions WHERE id = ? AND revoked_at IS NULL FOR UPDATE SKIP LOCKED))"_s;

    tx.execute(touchSession, {id});
}

} // namespace sb::storage
