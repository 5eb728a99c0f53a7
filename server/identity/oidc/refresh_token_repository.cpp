#include "server/identity/oidc/refresh_token_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

void refresh_tokens::insert(Transaction &tx, const QUuid &sessionId, const QByteArray &sealed)
{
    static const QString insertToken =
        u"INSERT INTO refresh_tokens (session_id, sealed) VALUES (?, ?)"_s;

    tx.execute(insertToken, {sessionId, sealed});
}

std::optional<RefreshToken> refresh_tokens::takeDue(Transaction &tx, std::chrono::seconds pause)
{
    static const QString forgetEnded = uR"(
        DELETE FROM refresh_tokens t USING sessions s
        WHERE s.id = t.session_id AND t.renewal_due_at <= now() AND (s.revoked_at IS NOT NULL OR s.expires_at <= now()))"_s;
    static const QString takeToken = uR"(
        UPDATE refresh_tokens t SET renewal_due_at = now() + ? * interval '1 second'
        FROM sessions s
        WHERE s.id = t.session_id AND t.session_id = (
            SELECT session_id FROM refresh_tokens WHERE renewal_due_at <= now()
            ORDER BY renewal_due_at LIMIT 1 FOR UPDATE SKIP LOCKED)
        RETURNING t.session_id, s.user_id, t.sealed)"_s;

    tx.execute(forgetEnded);
    const auto row = tx.queryRow(takeToken, {static_cast<qint64>(pause.count())});
    if (!row)
        return std::nullopt;
    return RefreshToken{.sessionId = row->uuid("session_id"_L1),
                        .userId = row->uuid("user_id"_L1),
                        .sealed = row->bytes("sealed"_L1)};
}

bool refresh_tokens::replace(Transaction &tx, const RefreshToken &token, const QByteArray &sealed)
{
    static const QString replaceToken =
        u"UPDATE refresh_tokens SET sealed = ? WHERE session_id = ? AND sealed = ?"_s;

    return tx.execute(replaceToken, {sealed, token.sessionId, token.sealed}) == 1;
}

bool refresh_tokens::remove(Transaction &tx, const RefreshToken &token)
{
    static const QString removeToken =
        u"DELETE FROM refresh_tokens WHERE session_id = ? AND sealed = ?"_s;

    return tx.execute(removeToken, {token.sessionId, token.sealed}) == 1;
}

} // namespace sb::storage
