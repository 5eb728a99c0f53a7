#include "server/identity/scim/scim_token_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString selectScimToken = u"SELECT "_s + columnsOf<api::ScimToken>() + u' ';
const QString fromLiveScimTokens = u" FROM scim_tokens WHERE revoked_at IS NULL "_s;

} // namespace

void scim_tokens::insert(Transaction &tx, const api::ScimToken &token, const QByteArray &hash)
{
    static const QString insertScimToken =
        u"INSERT INTO scim_tokens (id, name, bearer_digest, created_by) VALUES (?, ?, ?, ?)"_s;

    tx.execute(insertScimToken, {token.id, token.name, hash, token.createdBy});
}

std::optional<api::ScimToken> scim_tokens::find(Transaction &tx, const QUuid &id)
{
    static const QString findScimToken = selectScimToken + fromLiveScimTokens + u"AND id = ?"_s;

    return objectFrom<api::ScimToken>(tx.queryRow(findScimToken, {id}));
}

std::optional<UsedScimToken> scim_tokens::findByHash(Transaction &tx, const QByteArray &hash)
{
    static const QString findScimTokenByHash = selectScimToken + uR"(,
        coalesce(last_used_at < now() - interval '1 minute', true) AS use_is_due)"_s +
                                               fromLiveScimTokens + u"AND bearer_digest = ?"_s;

    const auto row = tx.queryRow(findScimTokenByHash, {hash});
    if (!row)
        return std::nullopt;
    return UsedScimToken{.token = objectFrom<api::ScimToken>(*row),
                         .useIsDue = row->flag("use_is_due"_L1)};
}

domain::Page<api::ScimToken> scim_tokens::list(Transaction &tx, const domain::PageRequest &page)
{
    static const QString listScimTokens = selectScimToken + fromLiveScimTokens + uR"(
        AND (:after_time::bigint IS NULL OR (created_at, id) > (sb_ts(:after_time), ?::uuid))
        ORDER BY scim_tokens.created_at, scim_tokens.id
        LIMIT ?)"_s;

    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    return pageOf<api::ScimToken>(
        tx.query(listScimTokens, {{"after_time", afterTime}, afterId, page.limit + 1}), page.limit,
        &api::ScimToken::createdAt);
}

bool scim_tokens::hasAny(Transaction &tx)
{
    static const QString findLiveScimToken =
        u"SELECT EXISTS (SELECT"_s + fromLiveScimTokens + u") AS found"_s;

    return tx.queryRow(findLiveScimToken).value().flag("found"_L1);
}

QStringList scim_tokens::namesBy(Transaction &tx, const QString &actor)
{
    static const QString listNames = u"SELECT jsonb_agg(name ORDER BY name) AS names"_s +
                                     fromLiveScimTokens + u"AND created_by = ?"_s;

    return tx.queryRow(listNames, {actor}).value().textList("names"_L1);
}

bool scim_tokens::revoke(Transaction &tx, const QUuid &id)
{
    static const QString revokeScimToken =
        u"UPDATE scim_tokens SET revoked_at = now() WHERE id = ? AND revoked_at IS NULL"_s;

    return tx.execute(revokeScimToken, {id}) == 1;
}

void scim_tokens::rememberUse(Transaction &tx, const QUuid &id)
{
    static const QString touchScimToken = uR"(
        UPDATE scim_tokens SET last_used_at = now()
        WHERE id = (SELECT id FROM scim_tokens WHERE id = ? FOR UPDATE SKIP LOCKED))"_s;

    tx.execute(touchScimToken, {id});
}

} // namespace sb::storage
