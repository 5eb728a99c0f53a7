#include "server/requests/values/secret_wrap_repository.h"

#include "server/platform/database/id_array.h"
#include "server/platform/database/json_text.h"
#include "server/platform/database/row_inserts.h"

#include <QHash>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString wrapMetadata = uR"(
    w.id, w.request_id, w.key_name, w.kms_key_id, w.byte_length, w.value_type, sb_us(w.expires_at) AS expires_at,
    w.expires_at <= clock_timestamp() AS expired, sb_us(w.consumed_at) AS consumed_at, w.consumed_by_agent,
    w.consumed_by_claim, w.consumed_by_user, w.reveal_mark, sb_us(w.shredded_at) AS shredded_at,
    sb_us(w.superseded_at) AS superseded_at, sb_us(w.created_at) AS created_at)"_s;

const QString selectWrap =
    u"SELECT w.encrypted_value, w.nonce, w.data_key_ciphertext, w.check_result, "_s + wrapMetadata +
    u" FROM secret_wraps w "_s;

domain::SecretWrap metadataFrom(const Row &row)
{
    return {
        .id = row.uuid("id"_L1),
        .requestId = row.uuid("request_id"_L1),
        .keyName = row.text("key_name"_L1),
        .kmsKeyId = row.text("kms_key_id"_L1),
        .byteLength = static_cast<int>(row.integer("byte_length"_L1)),
        .type = api::fromName<api::ValueType>(row.text("value_type"_L1)),
        .expiresAt = row.time("expires_at"_L1),
        .expired = row.flag("expired"_L1),
        .consumedAt = row.optionalTime("consumed_at"_L1),
        .consumedByAgent = row.optionalUuid("consumed_by_agent"_L1),
        .consumedByClaim = row.optionalUuid("consumed_by_claim"_L1),
        .consumedByUser = row.optionalUuid("consumed_by_user"_L1),
        .revealMark = row.bytes("reveal_mark"_L1),
        .shreddedAt = row.optionalTime("shredded_at"_L1),
        .supersededAt = row.optionalTime("superseded_at"_L1),
        .createdAt = row.time("created_at"_L1),
    };
}

domain::SecretWrap wrapFrom(const Row &row)
{
    domain::SecretWrap wrap = metadataFrom(row);
    wrap.encryptedValue = row.bytes("encrypted_value"_L1);
    wrap.nonce = row.bytes("nonce"_L1);
    wrap.dataKeyCiphertext = row.bytes("data_key_ciphertext"_L1);
    wrap.checkResult = row.bytes("check_result"_L1);
    return wrap;
}

const RowInserts insertWraps(
    u"INSERT INTO secret_wraps (id, request_id, key_name, "
    u"encrypted_value, nonce, data_key_ciphertext, kms_key_id, "
    "byte_length, is_binary, value_type, check_result, plain_value, expires_at) VALUES "_s,
    u"(?, ?, ?, ?, ?, ?, ?, ?, ?, nullif(?::text, ''), "
    u"nullif(?::bytea, ''), nullif(?::bytea, ''), "_s +
        endOfLifetime + u')');

std::vector<SqlValue> valuesOf(std::span<const domain::SecretWrap> wraps, const Lifetime &lifetime)
{
    std::vector<SqlValue> values;
    for (const domain::SecretWrap &wrap : wraps)
        values.insert(values.end(),
                      {wrap.id, wrap.requestId, wrap.keyName, wrap.encryptedValue, wrap.nonce,
                       wrap.dataKeyCiphertext, wrap.kmsKeyId, wrap.byteLength, wrap.isBinary,
                       wrap.type ? api::toName(*wrap.type) : QString(), wrap.checkResult,
                       wrap.plainValue, lifetime.start, lifetime.seconds});
    return values;
}

/// Checks `encrypted_value` rather than `shredded_at`, for the same reason as in extendExpiry.
const QString shredWraps = uR"(
        UPDATE secret_wraps
        SET encrypted_value = NULL, nonce = NULL, data_key_ciphertext = NULL, shredded_at = now()
        WHERE request_id = ? AND encrypted_value IS NOT NULL)"_s;

} // namespace

domain::ValueTraces tracesFrom(const QJsonObject &traces)
{
    return {.areUsed = traces["used"_L1].toBool(), .areKept = traces["kept"_L1].toBool()};
}

void wraps::insert(Transaction &tx, std::span<const domain::SecretWrap> wraps, qint64 ttlSeconds)
{
    insertWraps.run(tx, valuesOf(wraps, {.seconds = ttlSeconds}));
}

std::vector<Row> wraps::insertWith(Transaction &tx, std::span<const domain::SecretWrap> wraps,
                                   const Lifetime &lifetime, const QString &statement,
                                   std::span<const SqlValue> statementValues)
{
    return insertWraps.runWith(tx, valuesOf(wraps, lifetime), statement, statementValues);
}

qint64 wraps::bytesStoredFor(Transaction &tx, const QUuid &requesterId)
{
    // Sizes are counted the same way as in domain::countedBytes().
    static const QString sum = uR"(
        SELECT coalesce(sum(CASE WHEN r.asked_values @> jsonb_build_array(jsonb_build_object('key_name', w.key_name))
                                 THEN w.byte_length / 1024 * 1024 ELSE w.byte_length END), 0)::bigint AS bytes
        FROM secret_wraps w JOIN access_requests r ON r.id = w.request_id
        WHERE w.shredded_at IS NULL AND r.requester_id = ?)"_s;
    return tx.queryRow(sum, {requesterId})->integer("bytes"_L1);
}

std::optional<domain::SecretWrap> wraps::find(Transaction &tx, const QUuid &id)
{
    static const QString findWrap = selectWrap + u"WHERE w.id = ?"_s;
    return tx.queryRow(findWrap, {id}).transform(wrapFrom);
}

std::optional<domain::SecretWrap> wraps::findForUpdate(Transaction &tx, const QUuid &id)
{
    static const QString lockWrap = selectWrap + u"WHERE w.id = ? FOR UPDATE"_s;
    return tx.queryRow(lockWrap, {id}).transform(wrapFrom);
}

domain::ValueTraces wraps::lockTraces(Transaction &tx, const QUuid &requestId)
{
    // Lock the rows before reading them, so that the result includes the last writer's changes.
    static const QString lockThenCount = uR"(
        SELECT sb_value_traces(:id) AS traces
        FROM (SELECT count(*) FROM (SELECT FROM secret_wraps WHERE request_id = :id ORDER BY id FOR UPDATE) w) locked)"_s;

    return tracesFrom(
        tx.queryRow(lockThenCount, {{"id", requestId}}).value().jsonObject("traces"_L1));
}

std::vector<domain::SecretWrap> wraps::listByRequest(Transaction &tx, const QUuid &requestId)
{
    static const QString listWraps = u"SELECT "_s + wrapMetadata + uR"(
        FROM secret_wraps w
        WHERE w.request_id = ? AND w.superseded_at IS NULL
        ORDER BY w.created_at, w.id)"_s;

    std::vector<domain::SecretWrap> wraps;
    const auto rows = tx.query(listWraps, {requestId});
    wraps.reserve(rows.size());
    for (const Row &row : rows)
        wraps.push_back(metadataFrom(row));
    return wraps;
}

std::vector<domain::SecretWrap> wraps::lockOfRequests(Transaction &tx,
                                                      const QList<QUuid> &requestIds, int limit)
{
    static const QString listWraps = u"SELECT w.data_key_ciphertext, "_s + wrapMetadata + uR"(
        FROM secret_wraps w
        WHERE w.request_id = ANY ((SELECT ?::uuid[])::uuid[]) AND w.superseded_at IS NULL
        ORDER BY w.created_at, w.id LIMIT ?::integer)"_s;

    const QString ids = arrayOf(requestIds);
    tx.execute(u"SELECT sb_lock_values(?::uuid[])"_s, {ids});
    std::vector<domain::SecretWrap> wraps;
    for (const auto rows = tx.query(listWraps, {ids, limit}); const Row &row : rows) {
        wraps.push_back(metadataFrom(row));
        wraps.back().dataKeyCiphertext = row.bytes("data_key_ciphertext"_L1);
    }
    return wraps;
}

std::vector<domain::SecretWrap> wraps::findMany(Transaction &tx, const QList<QUuid> &ids)
{
    static const QString findWraps =
        selectWrap + u"WHERE w.id = ANY ((SELECT ?::uuid[])::uuid[])"_s;

    QHash<QUuid, domain::SecretWrap> found;
    for (const auto rows = tx.query(findWraps, {arrayOf(ids)}); const Row &row : rows)
        found.insert(row.uuid("id"_L1), wrapFrom(row));
    std::vector<domain::SecretWrap> wraps;
    for (const QUuid &id : ids) {
        if (found.contains(id))
            wraps.push_back(found.take(id));
    }
    return wraps;
}

std::vector<domain::SecretWrap> wraps::listCheckResults(Transaction &tx,
                                                        const QList<QUuid> &requestIds)
{
    static const QString listResults = uR"(
        SELECT id, request_id, key_name, check_result FROM secret_wraps
        WHERE request_id = ANY (?::uuid[]) AND check_result IS NOT NULL)"_s;

    std::vector<domain::SecretWrap> wraps;
    const auto rows = tx.query(listResults, {arrayOf(requestIds)});
    wraps.reserve(rows.size());
    for (const Row &row : rows)
        wraps.push_back({.id = row.uuid("id"_L1),
                         .requestId = row.uuid("request_id"_L1),
                         .keyName = row.text("key_name"_L1),
                         .checkResult = row.bytes("check_result"_L1)});
    return wraps;
}

std::vector<domain::SecretWrap> wraps::listPlainValues(Transaction &tx,
                                                       const QList<QUuid> &requestIds)
{
    static const QString listCopies = uR"(
        SELECT id, request_id, key_name, plain_value FROM secret_wraps
        WHERE request_id = ANY (?::uuid[]) AND plain_value IS NOT NULL)"_s;

    const auto rows = tx.query(listCopies, {arrayOf(requestIds)});
    std::vector<domain::SecretWrap> wraps;
    wraps.reserve(rows.size());
    for (const Row &row : rows)
        wraps.push_back({.id = row.uuid("id"_L1),
                         .requestId = row.uuid("request_id"_L1),
                         .keyName = row.text("key_name"_L1),
                         .plainValue = row.bytes("plain_value"_L1)});
    return wraps;
}

std::vector<domain::SecretWrap> wraps::lockPage(Transaction &tx, const QUuid &requestId, int offset,
                                                qint64 maxBytes)
{
    static const QString lockWraps = selectWrap + uR"(
        WHERE w.id = ANY (ARRAY(
            SELECT id FROM (SELECT id, sum(byte_length) OVER (ORDER BY id) AS bytes
                            FROM (SELECT id, byte_length FROM secret_wraps WHERE request_id = ? AND superseded_at IS NULL
                                  ORDER BY id OFFSET ?) rest) sized
            WHERE bytes <= ?))
        ORDER BY w.id
        FOR UPDATE)"_s;

    const auto rows = tx.query(lockWraps, {requestId, offset, maxBytes});
    std::vector<domain::SecretWrap> wraps;
    wraps.reserve(rows.size());
    for (const Row &row : rows)
        wraps.push_back(wrapFrom(row));
    return wraps;
}

void wraps::supersede(Transaction &tx, const QUuid &requestId, const QStringList &keyNames)
{
    static const QString supersedeWraps = uR"(
        UPDATE secret_wraps
        SET superseded_at = now(), encrypted_value = NULL, nonce = NULL, data_key_ciphertext = NULL,
            shredded_at = coalesce(shredded_at, now())
        WHERE request_id = ? AND jsonb_exists(?::jsonb, key_name) AND superseded_at IS NULL)"_s;

    tx.send(supersedeWraps, {requestId, jsonText(keyNames)});
}

void wraps::markConsumedByAgent(Transaction &tx, const QList<QUuid> &ids, const QUuid &agentId,
                                const QUuid &claimId)
{
    static const QString consumeByAgent = uR"(
        UPDATE secret_wraps
        SET consumed_at = clock_timestamp(), consumed_by_agent = ?, consumed_by_claim = ?
        WHERE id = ANY (?::uuid[]))"_s;

    tx.send(consumeByAgent, {agentId, claimId, arrayOf(ids)});
}

QSet<QUuid> wraps::consumeByUser(Transaction &tx, const QList<QUuid> &ids, const QUuid &userId,
                                 const QByteArray &mark)
{
    static const QString consume = uR"(
        UPDATE secret_wraps SET consumed_at = clock_timestamp(), %1, consumed_by_user = ?
        WHERE id = ANY ((SELECT ?::uuid[])::uuid[]) AND consumed_at IS NULL AND encrypted_value IS NOT NULL
          AND expires_at > clock_timestamp()
        RETURNING id)"_s;
    static const QString consumeAndShred = consume.arg(
        u"encrypted_value = NULL, nonce = NULL, data_key_ciphertext = NULL, shredded_at = clock_timestamp()"_s);
    static const QString consumeAndKeep =
        consume.arg(u"reveal_mark = ?, expires_at = clock_timestamp() + interval '1 minute'"_s);

    QSet<QUuid> consumed;
    if (ids.isEmpty())
        return consumed;
    const auto rows = mark.isEmpty() ? tx.query(consumeAndShred, {userId, arrayOf(ids)})
                                     : tx.query(consumeAndKeep, {mark, userId, arrayOf(ids)});
    for (const Row &row : rows)
        consumed.insert(row.uuid("id"_L1));
    return consumed;
}

void wraps::extendExpiry(Transaction &tx, const QUuid &requestId, qint64 atLeastSeconds)
{
    // Checks `encrypted_value` rather than the equivalent `shredded_at IS NULL`, which would let
    // PostgreSQL scan the index of all stored values.
    static const QString liftExpiry = uR"(
        UPDATE secret_wraps
        SET expires_at = greatest(expires_at, now() + ?::bigint * interval '1 second')
        WHERE request_id = ? AND encrypted_value IS NOT NULL)"_s;

    tx.execute(liftExpiry, {atLeastSeconds, requestId});
}

int wraps::shredByRequest(Transaction &tx, const QUuid &requestId)
{
    return tx.execute(shredWraps, {requestId});
}

void wraps::shredWithoutCounting(Transaction &tx, const QUuid &requestId)
{
    tx.send(shredWraps, {requestId});
}

int wraps::remindOfValues(Transaction &tx, int limit)
{
    // ON CONFLICT covers the case where another value of the request has already triggered the
    // reminder.
    static const QString remind = uR"(
        WITH due AS (
            SELECT w.id FROM secret_wraps w JOIN access_requests r ON r.id = w.request_id
            WHERE w.shredded_at IS NULL AND w.consumed_at IS NULL AND w.reminder_added_at IS NULL
              AND w.expires_at > now() AND w.expires_at - now() < (w.expires_at - w.created_at) / 4
              AND r.type = 'read' AND r.status = 'executed'
            ORDER BY w.expires_at
            LIMIT ?
            FOR UPDATE OF w SKIP LOCKED),
        reminded AS (
            UPDATE secret_wraps SET reminder_added_at = now() WHERE id IN (SELECT id FROM due) RETURNING request_id),
        told AS (
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT r.id, 'expiring',
                   CASE channel.name WHEN 'email:requester' THEN 'email:' || u.email ELSE channel.name END
            FROM access_requests r JOIN users u ON u.id = r.requester_id
            CROSS JOIN LATERAL jsonb_array_elements_text(r.notification_channels) AS channel (name)
            WHERE r.id IN (SELECT request_id FROM reminded)
              AND channel.name <> 'email:approvers' AND NOT starts_with(channel.name, 'webhook:')
              AND (channel.name <> 'email:requester' OR (u.enabled AND u.kind = 'person'))
            ON CONFLICT DO NOTHING)
        SELECT count(*) AS reminded FROM reminded)"_s;

    return static_cast<int>(tx.queryRow(remind, {limit}).value().integer("reminded"_L1));
}

std::vector<domain::SecretWrap> wraps::shredExpired(Transaction &tx, int limit)
{
    // Skips open requests, whose wraps are shredded when the request itself expires. Expiring a
    // request locks it first, so an approval never finds its values deleted.
    static const QString shredExpiredWraps = u"UPDATE secret_wraps w "_s + uR"(
        SET encrypted_value = NULL, nonce = NULL, data_key_ciphertext = NULL, shredded_at = now()
        WHERE w.id IN (
            SELECT old.id FROM secret_wraps old JOIN access_requests r ON r.id = old.request_id
            WHERE old.shredded_at IS NULL AND old.expires_at <= now() AND r.status NOT IN ('pending', 'approved')
            ORDER BY old.expires_at
            LIMIT ?
            FOR UPDATE OF old SKIP LOCKED)
        RETURNING )"_s + wrapMetadata;

    std::vector<domain::SecretWrap> wraps;
    const auto rows = tx.query(shredExpiredWraps, {limit});
    wraps.reserve(rows.size());
    for (const Row &row : rows)
        wraps.push_back(metadataFrom(row));
    return wraps;
}

} // namespace sb::storage
