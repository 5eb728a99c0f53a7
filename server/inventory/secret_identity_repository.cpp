#include "server/inventory/secret_identity_repository.h"

#include "server/platform/database/json_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// Gives each locked row that has no mount the default mount of its store, and merges duplicates.
/// If `into` is set, the rows also move to that store. `locked` must include all of the store's
/// rows with the same paths. Returns the number of changed rows.
int settleRows(Transaction &tx, const std::vector<Row> &locked, const std::optional<QUuid> &into)
{
    // When several rows have the same place, we keep the one with the most recent information, or
    // the oldest in case of a tie. The others are taken out of the unique index first.
    static const QString rankedRows = uR"(
        WITH placed AS (
            SELECT s.*, st.id AS whole_store, st.name AS whole_name, coalesce(s.kv_mount, st.default_mount) AS whole_mount
            FROM secrets s JOIN stores st ON st.id = coalesce(?::uuid, s.store_id)
            WHERE s.id = ANY (ARRAY(SELECT jsonb_array_elements_text(?::jsonb)::uuid))),
        ranked AS (
            SELECT *, first_value(id) OVER (PARTITION BY whole_store, secret_ref, whole_mount
                                            ORDER BY merged_into IS NOT NULL, status = 'unknown', known_until DESC, first_seen_at, id) AS main_id
            FROM placed))"_s;
    // Users' settings, data from discoveries and any “changed outside” mark carry over to the row
    // that is kept.
    static const QString keepSettings = rankedRows + uR"(
        UPDATE secrets s
        SET own_due_at = CASE WHEN NOT s.never_due THEN coalesce(s.own_due_at, lost.own_due_at) END,
            never_due = s.never_due OR (lost.never_due AND coalesce(s.own_due_at, lost.own_due_at) IS NULL),
            outside_changes = s.outside_changes AND lost.outside_changes,
            changed_outside_at = CASE WHEN s.outside_changes AND lost.outside_changes THEN greatest(s.changed_outside_at, lost.changed_outside_at) END,
            is_discovered = s.is_discovered OR lost.is_discovered,
            labels = CASE WHEN s.is_discovered THEN s.labels ELSE coalesce(lost.labels[1], s.labels) END
        FROM (SELECT main_id, min(own_due_at) AS own_due_at, bool_or(never_due) AS never_due, bool_and(outside_changes) AS outside_changes,
                     bool_or(is_discovered) AS is_discovered, max(changed_outside_at) FILTER (WHERE status <> 'unknown') AS changed_outside_at,
                     array_agg(labels) FILTER (WHERE is_discovered) AS labels
              FROM ranked WHERE id <> main_id AND merged_into IS NULL GROUP BY main_id) AS lost
        WHERE s.id = lost.main_id)"_s;
    // A row that is merged away may know the age of the current version better than the row that is
    // kept, because a request wrote that version.
    static const QString keepAge = rankedRows + uR"(
        UPDATE secrets s SET changed_at = r.changed_at, is_age_exact = r.is_age_exact, has_older_value = r.has_older_value
        FROM ranked r
        WHERE s.id = r.main_id AND r.id <> s.id AND r.version = s.version AND (r.version_created_at = s.version_created_at) IS NOT FALSE
          AND NOT s.has_older_value AND (s.changed_at IS NULL OR r.has_older_value OR r.is_age_exact))"_s;
    static const QString placesOfRows = rankedRows + uR"(
        UPDATE secrets s
        SET store_id = r.whole_store, cluster_name = r.whole_name,
            provider_config = s.provider_config || jsonb_strip_nulls(jsonb_build_object('kvMount', r.whole_mount)) )"_s;
    static const QString mergeRows = placesOfRows + uR"(,
            merged_into = r.main_id, status = 'unknown', is_discovered = false, version = NULL, key_names = NULL, plain_values = NULL
        FROM ranked r WHERE s.id = r.id AND r.id <> r.main_id)"_s;
    static const QString placeRows = placesOfRows + uR"(
        FROM ranked r
        WHERE s.id = r.id AND r.merged_into IS NULL AND (r.whole_store, r.whole_mount) IS DISTINCT FROM (r.store_id, r.kv_mount))"_s;

    QStringList ids;
    for (const Row &row : locked)
        ids.append(row.text("id"_L1));
    if (ids.isEmpty())
        return 0;
    tx.execute(keepSettings, {into, jsonText(ids)});
    tx.execute(keepAge, {into, jsonText(ids)});
    const int merged = tx.execute(mergeRows, {into, jsonText(ids)});
    return merged + tx.execute(placeRows, {into, jsonText(ids)});
}

} // namespace

QUuid secret_identity::findOrAdd(Transaction &tx, const std::optional<QUuid> &storeId,
                                 const api::Location &location)
{
    // We can't use DO NOTHING, because it wouldn't return a row that another transaction has just
    // added. Locking the store waits for any rename in progress.
    static const QString addSecret = uR"(
        INSERT INTO secrets AS s (store_id, cluster_name, provider_type, secret_ref, provider_config, status, is_discovered, known_since, known_until)
        VALUES (:store, coalesce((SELECT name FROM stores WHERE id = :store FOR KEY SHARE), ?, ''), ?, ?,
                jsonb_strip_nulls(jsonb_build_object('kvMount', ?::text)), 'unknown', false, '-infinity', '-infinity')
        ON CONFLICT (cluster_name, provider_type, secret_ref, kv_mount, store_id) WHERE merged_into IS NULL DO UPDATE SET status = s.status
        RETURNING id)"_s;

    return tx
        .queryRow(addSecret, {{"store", storeId},
                              location.clusterName,
                              location.providerType,
                              location.effectiveRef,
                              location.kvMount})
        .value()
        .uuid("id"_L1);
}

QUuid secret_identity::mainIdOf(Transaction &tx, const QUuid &id)
{
    static const QString findId = u"SELECT sb_secret_id(?) AS id"_s;

    return tx.queryRow(findId, {id}).value().uuid("id"_L1);
}

int secret_identity::completePlaces(Transaction &tx, const std::optional<QString> &secretRef,
                                    int limit)
{
    // Locks all rows with the same path, in the same order as a discovery does. The OFFSET keeps
    // PostgreSQL from reading the secrets of stores that have no mounts.
    static const QString lockStatement = uR"(
        SELECT s.id FROM secrets s
        WHERE (s.store_id, s.provider_type, s.secret_ref) IN (
            SELECT st.id, unplaced.provider_type, unplaced.secret_ref
            FROM stores st CROSS JOIN LATERAL (
                SELECT p.provider_type, p.secret_ref FROM secrets p
                WHERE (p.provider_type, p.cluster_name, p.store_id) = (st.provider_type, st.name, st.id)
                  AND p.kv_mount IS NULL AND p.merged_into IS NULL AND %1 OFFSET 0) AS unplaced
            WHERE st.default_mount IS NOT NULL LIMIT ?)
        ORDER BY s.secret_ref COLLATE "C", s.id
        FOR NO KEY UPDATE)"_s;
    static const QString lockOne = lockStatement.arg(u"p.secret_ref = ?"_s);
    static const QString lockAny = lockStatement.arg(u"?::text IS NULL"_s);

    return settleRows(tx, tx.query(secretRef ? lockOne : lockAny, {secretRef, limit}),
                      std::nullopt);
}

void secret_identity::moveInto(Transaction &tx, const QUuid &into, const std::optional<QUuid> &from,
                               const std::optional<QString> &name)
{
    static const QString lockRows = uR"(
        WITH moving AS MATERIALIZED (
            SELECT id, secret_ref FROM secrets
            WHERE store_id = ? OR store_id IS NULL AND cluster_name = ? AND provider_type = (SELECT provider_type FROM stores WHERE id = :into))
        SELECT s.id FROM secrets s
        WHERE s.id IN (SELECT id FROM moving) OR s.store_id = :into AND s.secret_ref IN (SELECT secret_ref FROM moving)
        ORDER BY s.secret_ref COLLATE "C", s.id
        FOR NO KEY UPDATE OF s)"_s;

    settleRows(tx, tx.query(lockRows, {from, name, {"into", into}}), into);
}

} // namespace sb::storage
