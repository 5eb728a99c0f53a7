#include "server/identity/trusts/trust_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

std::optional<api::Trust> trusts::insert(Transaction &tx, const api::Trust &trust)
{
    static const QString insertTrust = uR"(
        INSERT INTO user_trusts (id, user_id, name, issuer, claims, keys, permissions)
        VALUES (?, ?, ?, ?, ?::jsonb, ?::jsonb, ?::jsonb)
        ON CONFLICT DO NOTHING
        RETURNING )"_s + columnsOf<api::Trust>();

    return objectFrom<api::Trust>(tx.queryRow(
        insertTrust, {trust.id, trust.userId, trust.name, trust.issuer, jsonText(trust.claims),
                      jsonText(trust.keys), jsonText(trust.permissions)}));
}

domain::Page<api::Trust> trusts::listOf(Transaction &tx, const QUuid &userId,
                                        const domain::PageRequest &page)
{
    static const QString listTrusts = u"SELECT "_s + columnsOf<api::Trust>() + uR"(
        FROM user_trusts
        WHERE user_id = ? AND (:after_time::bigint IS NULL OR (created_at, id) > (sb_ts(:after_time), ?::uuid))
        ORDER BY created_at, id
        LIMIT ?)"_s;

    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    return pageOf<api::Trust>(
        tx.query(listTrusts, {userId, {"after_time", afterTime}, afterId, page.limit + 1}),
        page.limit, &api::Trust::createdAt);
}

std::optional<api::Trust> trusts::remove(Transaction &tx, const QUuid &userId, const QUuid &id)
{
    static const QString deleteTrust =
        u"DELETE FROM user_trusts WHERE user_id = ? AND id = ? RETURNING "_s +
        columnsOf<api::Trust>();

    return objectFrom<api::Trust>(tx.queryRow(deleteTrust, {userId, id}));
}

int trusts::removeAllOf(Transaction &tx, const QUuid &userId)
{
    static const QString deleteTrusts = u"DELETE FROM user_trusts WHERE user_id = ?"_s;

    return tx.execute(deleteTrusts, {userId});
}

std::optional<core::Timestamp> trusts::insertLogin(Transaction &tx, const Login &login)
{
    // The UPDATE locks the trust, so a concurrent deletion either comes first, or waits and then
    // ends this login too.
    static const QString insertTrustLogin = uR"(
        WITH used AS (UPDATE user_trusts SET last_used_at = now() WHERE id = ? RETURNING *)
        INSERT INTO api_tokens (id, user_id, name, token_hash, permissions, expires_at, trust_id, pipeline_run)
        SELECT ?::uuid, user_id, name, ?::bytea, permissions, now() + ? * interval '1 second', id, ?::jsonb FROM used
        RETURNING expires_at)"_s;
    static const QString forgetLogins =
        u"DELETE FROM api_tokens WHERE trust_id = ? AND expires_at < now()"_s;

    const auto row = tx.queryRow(insertTrustLogin, {login.trustId, login.id, login.hash,
                                                    login.seconds, jsonText(login.run)});
    if (!row)
        return std::nullopt;
    tx.execute(forgetLogins, {login.trustId});
    return row->time("expires_at"_L1);
}

} // namespace sb::storage
