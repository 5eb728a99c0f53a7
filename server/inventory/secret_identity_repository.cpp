#include "server/inventory/secret_identity_repository.h"

#include "server/platform/database/json_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

QUuid secret_identity::findOrAdd(Transaction &tx, const api::Location &location)
{
    // DO NOTHING would return no row that another transaction has just added.
    static const QString addSecret = uR"(
        INSERT INTO secrets AS s (cluster_name, provider_type, secret_ref, provider_config, status, is_discovered, known_since, known_until)
        VALUES (coalesce(?, ''), ?, ?, jsonb_strip_nulls(jsonb_build_object('kvMount', ?::text)), 'unknown', false, '-infinity', '-infinity')
        ON CONFLICT (cluster_name, provider_type, secret_ref, kv_mount) WHERE merged_into IS NULL DO UPDATE SET status = s.status
        RETURNING id)"_s;

    return tx
        .queryRow(addSecret, {location.clusterName, location.providerType, location.effectiveRef,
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
    // Locks all namesakes, in the order in which a discovery does.
    static const QString lockStatement = uR"(
        SELECT s.id FROM secrets s
        WHERE (s.provider_type, s.secret_ref) IN (SELECT provider_type, secret_ref FROM completed_secrets WHERE %1 LIMIT ?)
        ORDER BY s.secret_ref COLLATE "C", s.id
        FOR NO KEY UPDATE)"_s;
    static const QString lockOne = lockStatement.arg(u"secret_ref = ?"_s);
    static const QString lockAny = lockStatement.arg(u"?::text IS NULL"_s);
    // Of the rows of one place, the one with the newest knowledge stays, or else the oldest. The
    // others leave the unique index first.
    static const QString rankedRows = uR"(
        WITH placed AS (
            SELECT s.*, coalesce(c.cluster_name, s.cluster_name) AS whole_name, coalesce(c.kv_mount, s.kv_mount) AS whole_mount
            FROM secrets s JOIN secrets main ON main.id = coalesce(s.merged_into, s.id)
            LEFT JOIN LATERAL (SELECT * FROM completed_secrets c WHERE c.id = main.id OFFSET 0) AS c ON true
            WHERE s.id = ANY (ARRAY(SELECT jsonb_array_elements_text(?::jsonb)::uuid))),
        ranked AS (
            SELECT *, first_value(id) OVER (PARTITION BY provider_type, secret_ref, whole_name, whole_mount
                                            ORDER BY merged_into IS NOT NULL, status = 'unknown', known_until DESC, first_seen_at, id) AS main_id
            FROM placed))"_s;
    // What people have set, and what a discovery has told, outlives its row.
    static const QString keepSettings = rankedRows + uR"(
        UPDATE secrets s
        SET own_due_at = CASE WHEN NOT s.never_due THEN coalesce(s.own_due_at, lost.own_due_at) END,
            never_due = s.never_due OR (lost.never_due AND coalesce(s.own_due_at, lost.own_due_at) IS NULL),
            outside_changes = s.outside_changes AND lost.outside_changes, changed_at = coalesce(s.changed_at, lost.changed_at),
            is_discovered = s.is_discovered OR lost.is_discovered,
            labels = CASE WHEN s.is_discovered THEN s.labels ELSE coalesce(lost.labels[1], s.labels) END
        FROM (SELECT main_id, min(own_due_at) AS own_due_at, bool_or(never_due) AS never_due, bool_and(outside_changes) AS outside_changes,
                     max(changed_at) AS changed_at, bool_or(is_discovered) AS is_discovered,
                     array_agg(labels) FILTER (WHERE is_discovered) AS labels
              FROM ranked WHERE id <> main_id AND merged_into IS NULL GROUP BY main_id) AS lost
        WHERE s.id = lost.main_id)"_s;
    static const QString placesOfRows = rankedRows + uR"(
        UPDATE secrets s
        SET cluster_name = r.whole_name,
            provider_config = s.provider_config || jsonb_strip_nulls(jsonb_build_object('kvMount', r.whole_mount)) )"_s;
    static const QString mergeRows = placesOfRows + uR"(,
            merged_into = r.main_id, status = 'unknown', is_discovered = false, version = NULL, key_names = NULL
        FROM ranked r WHERE s.id = r.id AND r.id <> r.main_id)"_s;
    static const QString placeRows = placesOfRows + uR"(
        FROM ranked r
        WHERE s.id = r.id AND r.merged_into IS NULL AND (r.whole_name, r.whole_mount) IS DISTINCT FROM (r.cluster_name, r.kv_mount))"_s;

    QStringList ids;
    for (const Row &row : tx.query(secretRef ? lockOne : lockAny, {secretRef, limit}))
        ids.append(row.text("id"_L1));
    if (ids.isEmpty())
        return 0;
    tx.execute(keepSettings, {jsonText(ids)});
    const int merged = tx.execute(mergeRows, {jsonText(ids)});
    return merged + tx.execute(placeRows, {jsonText(ids)});
}

} // namespace sb::storage
