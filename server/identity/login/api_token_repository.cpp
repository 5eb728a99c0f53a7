#include "server/identity/login/api_token_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString selectToken = u"SELECT "_s + columnsOf<api::ApiToken>() + uR"(
    FROM (SELECT *, permissions IS NULL AS all_permissions FROM api_tokens
          WHERE revoked_at IS NULL AND trust_id IS NULL) AS live )"_s;

} // namespace

void api_tokens::insert(Transaction &tx, const api::ApiToken &token, const QByteArray &hash,
                        qint64 seconds)
{
    static const QString insertToken = uR"(
        INSERT INTO api_tokens (id, user_id, name, token_hash, permissions, expires_at)
        VALUES (?, ?, ?, ?, ?::jsonb, now() + ? * interval '1 second'))"_s;

    tx.execute(insertToken,
               {token.id, token.userId, token.name, hash, jsonText(token.permissions), seconds});
}

std::optional<api::ApiToken> api_tokens::find(Transaction &tx, const QUuid &id)
{
    static const QString findToken = selectToken + u"WHERE id = ?"_s;

    return objectFrom<api::ApiToken>(tx.queryRow(findToken, {id}));
}

domain::Page<api::ApiToken> api_tokens::listOf(Transaction &tx, const QUuid &userId,
                                               const domain::PageRequest &page)
{
    static const QString listTokens = selectToken + uR"(
        WHERE user_id = ? AND (:after_time::bigint IS NULL OR (created_at, id) > (sb_ts(:after_time), ?::uuid))
        ORDER BY created_at, id
        LIMIT ?)"_s;

    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    return pageOf<api::ApiToken>(
        tx.query(listTokens, {userId, {"after_time", afterTime}, afterId, page.limit + 1}),
        page.limit, &api::ApiToken::createdAt);
}

bool api_tokens::revoke(Transaction &tx, const QUuid &id)
{
    static const QString revokeToken =
        u"UPDATE api_tokens SET revoked_at = now() WHERE id = ? AND revoked_at IS NULL"_s;

    return tx.execute(revokeToken, {id}) == 1;
}

int api_tokens::revokeAllOf(Transaction &tx, const QUuid &userId)
{
    static const QString revokeTokens = uR"(
        UPDATE api_tokens SET revoked_at = now()
        WHERE user_id = ? AND revoked_at IS NULL AND expires_at > now())"_s;

    return tx.execute(revokeTokens, {userId});
}

void api_tokens::rememberUse(Transaction &tx, const QUuid &id)
{
    static const QString touchToken = uR"(
        UPDATE api_tokens SET last_used_at = now()
        WHERE id = (SELECT id FROM api_tokens
                    WHERE id = ?
                      AND (last_used_at IS NULL OR last_used_at < now() - interval '1 minute')
                    FOR UPDATE SKIP LOCKED))"_s;

    tx.execute(touchToken, {id});
}

} // namespace sb::storage
