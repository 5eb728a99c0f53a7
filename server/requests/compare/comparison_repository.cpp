#include "server/requests/compare/comparison_repository.h"

#include "server/inventory/discovery_job_repository.h"
#include "server/platform/database/id_array.h"
#include "server/platform/database/json_text.h"
#include "shared/core/uuid_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;
using domain::LookupState;
using domain::ScopeTarget;

namespace {

/// An SQL table `p` with the places from comparedPlacesText().
const QString comparedPlaces =
    u" jsonb_to_recordset(:places::jsonb) AS p (at integer, store uuid, type text, mount text, ref text) "_s;

/// SQL condition: the job `j` is running or about to. A job that is queued for a retry counts as
/// failed, so that nobody waits for a store that is down.
const QString isPromisingJob =
    u" (j.status = 'claimed' OR j.status = 'queued' AND (j.not_before > now()) IS NOT TRUE) "_s;

QString comparedPlacesText(const std::vector<ScopeTarget> &places)
{
    QJsonArray array;
    for (const ScopeTarget &place : places) {
        QJsonObject object{{u"at"_s, array.size()},
                           {u"store"_s, core::toText(place.storeId.value())},
                           {u"type"_s, place.location.providerType},
                           {u"ref"_s, place.location.effectiveRef}};
        if (place.location.kvMount)
            object.insert(u"mount"_s, *place.location.kvMount);
        array.append(object);
    }
    return jsonText(array);
}

LookupState lookupStateFrom(const Row &row)
{
    if (row.isNull("job_status"_L1))
        return LookupState::None;
    if (row.flag("is_open"_L1))
        return LookupState::Open;
    return row.text("job_status"_L1) == "succeeded"_L1 ? LookupState::Succeeded
                                                       : LookupState::Failed;
}

} // namespace

core::Timestamp comparisons::now(Transaction &tx)
{
    static const QString selectNow = u"SELECT now() AS now"_s;

    return tx.queryRow(selectNow).value().time("now"_L1);
}

std::vector<FolderContents>
comparisons::listFolders(Transaction &tx, const std::vector<ScopeTarget> &folders, int limit)
{
    static const QString listRefs = uR"(
        SELECT to_jsonb(ARRAY(
                   SELECT s.secret_ref FROM secrets s
                   WHERE s.secret_ref ~>~ p.ref AND s.secret_ref ~<~ (p.ref || repeat(chr(1114111), 2))
                     AND s.store_id = p.store AND s.kv_mount IS NOT DISTINCT FROM p.mount AND s.status = 'present'
                   LIMIT :limit)) AS refs,
               sb_is_in_discovered_place(p.store, p.mount, p.ref) AND NOT EXISTS (
                   SELECT FROM discoveries d, jsonb_array_elements_text(d.not_listed) AS closed (place)
                   WHERE d.store_id = p.store AND d.kv_mount IS NOT DISTINCT FROM p.mount AND starts_with(closed.place, p.ref)) AS is_discovered
        FROM)"_s + comparedPlaces + u"ORDER BY p.at"_s;

    std::vector<FolderContents> contents;
    contents.reserve(folders.size());
    for (const auto rows =
             tx.query(listRefs, {{"limit", limit}, {"places", comparedPlacesText(folders)}});
         const Row &row : rows)
        contents.push_back(
            {.refs = row.textList("refs"_L1), .isDiscovered = row.flag("is_discovered"_L1)});
    return contents;
}

std::vector<domain::SecretLookup> comparisons::findLookups(Transaction &tx,
                                                           const std::vector<ScopeTarget> &places,
                                                           core::Timestamp since)
{
    // Without OFFSET 0, PostgreSQL reads all recent jobs once for each secret (test_plans).
    static const QString listLookups = u"WITH p AS (SELECT * FROM"_s + comparedPlaces + uR"(),
        online AS MATERIALIZED (
            SELECT p.store, bool_or(jsonb_exists(a.abilities, 'inspect')) AS has_inspector
            FROM (SELECT DISTINCT store, type FROM p) AS p CROSS JOIN LATERAL sb_agents_at(p.store, p.type) AS a
            WHERE a.is_online GROUP BY p.store)
        SELECT s.id, s.key_count, online.store IS NOT NULL AS has_agent, online.has_inspector, job.status AS job_status, job.is_open
        FROM p LEFT JOIN online USING (store)
        LEFT JOIN LATERAL (SELECT id, key_count FROM secrets
                           WHERE provider_type = p.type AND secret_ref = p.ref AND store_id = p.store
                             AND kv_mount IS NOT DISTINCT FROM p.mount AND merged_into IS NULL LIMIT 1) AS s ON true
        LEFT JOIN LATERAL (SELECT j.status,)"_s +
                                       isPromisingJob + uR"(AS is_open
                           FROM (SELECT * FROM sync_jobs j WHERE )"_s +
                                       discovery_jobs::inspectsSecret.toString() +
                                       uR"( OFFSET 0) AS j
                           WHERE j.created_at > sb_ts(:since) - interval '1 hour'
                             AND (j.finished_at IS NULL OR coalesce(j.claimed_at, j.finished_at) >= sb_ts(:since))
                           ORDER BY is_open DESC, j.created_at DESC LIMIT 1) AS job ON true
        ORDER BY p.at)"_s;

    std::vector<domain::SecretLookup> lookups;
    lookups.reserve(places.size());
    for (const auto rows =
             tx.query(listLookups, {{"places", comparedPlacesText(places)}, {"since", since}});
         const Row &row : rows)
        lookups.push_back({.secretId = row.optionalUuid("id"_L1),
                           .keyCount = row.integer("key_count"_L1),
                           .hasOnlineAgent = row.flag("has_agent"_L1),
                           .hasInspector = row.flag("has_inspector"_L1),
                           .state = lookupStateFrom(row)});
    return lookups;
}

void comparisons::addRows(Transaction &tx, const std::vector<ScopeTarget> &places)
{
    // Locking the store waits for any rename in progress. A discovery inserts in the same order.
    static const QString addSecrets =
        uR"(
        INSERT INTO secrets (store_id, cluster_name, provider_type, secret_ref, provider_config, status, is_discovered, known_since, known_until)
        SELECT p.store, store.name, p.type, p.ref, jsonb_strip_nulls(jsonb_build_object('kvMount', p.mount)), 'unknown', false, '-infinity', '-infinity'
        FROM)"_s +
        comparedPlaces +
        uR"(CROSS JOIN LATERAL (SELECT name FROM stores WHERE id = p.store FOR KEY SHARE) AS store
        ORDER BY p.ref COLLATE "C"
        ON CONFLICT (cluster_name, provider_type, secret_ref, kv_mount, store_id) WHERE merged_into IS NULL DO NOTHING)"_s;

    tx.send(addSecrets, {{"places", comparedPlacesText(places)}});
}

bool comparisons::isAnyAwaited(Transaction &tx, const QSet<QUuid> &ids, core::Timestamp since)
{
    static const QString findAwaited = uR"(
        SELECT FROM secrets s
        WHERE s.id = ANY (?::uuid[]) AND (s.keys_read_at >= sb_ts(?)) IS NOT TRUE
          AND EXISTS (SELECT FROM sync_jobs j WHERE %1 AND %2 OFFSET 0) LIMIT 1)"_s.arg(
        discovery_jobs::inspectsSecret, isPromisingJob);

    return tx.queryRow(findAwaited, {arrayOf(ids), since}).has_value();
}

} // namespace sb::storage
