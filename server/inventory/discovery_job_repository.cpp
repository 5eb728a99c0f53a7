#include "server/inventory/discovery_job_repository.h"

#include "server/platform/database/id_array.h"
#include "server/platform/database/object_rows.h"
#include "shared/api/literal_names.h"
#include "shared/core/uuid_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// SQL expression for the ID of a discovery's store. NULL if the job doesn't name a store, or the
/// store doesn't exist.
const QString storeOfDiscovery = uR"(
    coalesce(store_id, sb_store_called(payload ->> 'target_provider_type', coalesce(scope_cluster, payload ->> 'cluster_name'))))"_s;

/// Picks the first suitable agent for each secret.
std::vector<Inspection> inspectionsFrom(const std::vector<Row> &rows)
{
    std::vector<Inspection> found;
    for (const Row &row : rows) {
        const QUuid id = row.uuid("id"_L1);
        const api::Location secret{.providerType = row.text("provider_type"_L1),
                                   .clusterName = row.optionalText("cluster_name"_L1),
                                   .kvMount = row.optionalText("kv_mount"_L1),
                                   .effectiveRef = row.text("secret_ref"_L1)};
        if ((found.empty() || found.back().secretId != id) &&
            (row.flag("takes_any_names"_L1) ||
             !api::needsAnyNames(secret.providerType, secret.effectiveRef)))
            found.push_back({.secretId = id,
                             .storeId = row.uuid("store_id"_L1),
                             .location = secret,
                             .agentId = row.uuid("agent_id"_L1),
                             .knownVersion = row.text("known_version"_L1),
                             .mayBeLocked = row.flag("has_locks"_L1),
                             .isOpen = row.flag("is_open"_L1)});
    }
    return found;
}

} // namespace

std::vector<RunningDiscovery> discovery_jobs::lockRunning(Transaction &tx, const QUuid &agentId,
                                                          const std::optional<QUuid> &claimId,
                                                          const api::Store &store)
{
    static const QString lockJobs = uR"(
        SELECT id, payload, claimed_at,
               (SELECT jsonb_exists(a.abilities, 'discover_unnamed') FROM agents a WHERE a.id = claimed_by) AS tells_folders
        FROM sync_jobs
        WHERE status = 'claimed' AND claimed_by = ? AND job_type = 'discover' AND secret_id IS NULL
          AND payload ->> 'target_provider_type' = ?
          AND CASE WHEN :claim::uuid IS NULL THEN (%1 = ?) IS NOT FALSE
                   ELSE claim_id = :claim END
        ORDER BY id
        FOR NO KEY UPDATE)"_s.arg(storeOfDiscovery);

    const auto rows =
        tx.query(lockJobs, {agentId, store.providerType, {"claim", claimId}, store.id});
    std::vector<RunningDiscovery> running;
    running.reserve(rows.size());
    for (const Row &row : rows)
        running.push_back({.id = row.uuid("id"_L1),
                           .payload = api::jobPayloadFrom(row.jsonObject("payload"_L1)).value(),
                           .claimedAt = row.time("claimed_at"_L1),
                           .reportsFolders = row.flag("tells_folders"_L1)});
    return running;
}

std::optional<QUuid> discovery_jobs::findStore(Transaction &tx, const QUuid &jobId)
{
    static const QString findId = uR"(
        SELECT coalesce(%1, (
            SELECT s.store_id FROM served_stores s
            WHERE s.agent_id = j.claimed_by AND s.provider_type = j.payload ->> 'target_provider_type' AND s.reported_name = '')) AS id
        FROM sync_jobs j WHERE j.id = ?)"_s.arg(storeOfDiscovery);

    return tx.queryRow(findId, {jobId}).value().optionalUuid("id"_L1);
}

void discovery_jobs::addListing(Transaction &tx, const QUuid &jobId, const Listing &listing)
{
    static const QString addReport = uR"(
        UPDATE sync_jobs j SET listing = (
            SELECT jsonb_build_object('claim_id', j.claim_id, 'started_at', sb_us(j.claimed_at), 'store_id', ?::uuid, 'kv_mount', ?::text,
                                      'counts', coalesce(so_far.counts, '{}') || ?::jsonb, 'added', coalesce(so_far.added, 0) + ?::integer,
                                      'not_listed', ?::jsonb, 'listed_only', ?::jsonb)
            FROM jsonb_to_record(CASE WHEN j.listing ->> 'claim_id' = j.claim_id::text THEN j.listing ELSE '{}' END)
                 AS so_far (counts jsonb, added integer))
        WHERE id = ?)"_s;

    tx.execute(addReport,
               {listing.storeId, listing.kvMount, jsonText(listing.counts), listing.added,
                jsonText(listing.notListed), jsonText(listing.listedOnly), jobId});
}

std::optional<Listing> discovery_jobs::findListing(Transaction &tx, const QUuid &jobId)
{
    static const QString findReports = uR"(
        SELECT told.* FROM sync_jobs j CROSS JOIN LATERAL jsonb_to_record(j.listing)
            AS told (claim_id uuid, started_at bigint, store_id uuid, kv_mount text, counts jsonb, added integer, not_listed jsonb,
                     listed_only jsonb)
        WHERE j.id = ? AND told.claim_id = j.claim_id)"_s;

    const auto row = tx.queryRow(findReports, {jobId});
    if (!row)
        return std::nullopt;
    const auto eachOnce = [&](QLatin1StringView column) {
        QStringList places = row->textList(column);
        places.removeDuplicates();
        return places;
    };
    return Listing{.storeId = row->uuid("store_id"_L1),
                   .kvMount = row->optionalText("kv_mount"_L1),
                   .counts = row->jsonObject("counts"_L1),
                   .added = static_cast<int>(row->integer("added"_L1)),
                   .notListed = eachOnce("not_listed"_L1),
                   .listedOnly = row->isNull("listed_only"_L1)
                                     ? std::nullopt
                                     : std::optional(eachOnce("listed_only"_L1)),
                   .startedAt = row->time("started_at"_L1)};
}

void discovery_jobs::setResult(Transaction &tx, const QUuid &jobId,
                               const api::DiscoveryResult &result)
{
    static const QString keepResult =
        u"UPDATE sync_jobs SET result = ?::jsonb -> 0, listing = NULL WHERE id = ?"_s;

    tx.execute(keepResult, {jsonText(std::vector{result}), jobId});
}

std::vector<Inspection> discovery_jobs::findInspections(Transaction &tx,
                                                        const QSet<QUuid> &secretIds,
                                                        std::chrono::milliseconds recent,
                                                        bool lacksValues)
{
    // The OFFSETs keep PostgreSQL from reading the jobs of all secrets.
    static const QString listAgents = uR"(
        SELECT s.id, s.store_id, s.provider_type, nullif(s.cluster_name, '') AS cluster_name, s.kv_mount, s.secret_ref, a.id AS agent_id,
               jsonb_exists(a.abilities, 'any_names') AS takes_any_names, EXISTS (SELECT FROM current_locks) AS has_locks,
               CASE WHEN s.status = 'present' AND s.key_names IS NOT NULL AND NOT sb_is_unreadable(s) THEN s.version END AS known_version,
               EXISTS (SELECT FROM sync_jobs j WHERE j.discover_target = 'secret:' || s.id AND j.status IN ('queued', 'claimed')) AS is_open
        FROM secrets s CROSS JOIN LATERAL sb_agents_at(s.store_id, s.provider_type) AS a
        WHERE s.id = ANY (ARRAY(SELECT sb_secret_id(id) FROM unnest(?::uuid[]) AS id))
          AND s.store_id IS NOT NULL AND a.is_online AND jsonb_exists(a.abilities, 'inspect')
          AND (s.key_names IS NULL OR s.keys_known_at < now() - :recent * interval '1 millisecond' OR :lacks::boolean)
          AND NOT EXISTS (SELECT FROM sync_jobs j WHERE j.discover_target = 'secret:' || s.id || '/again' AND j.status = 'queued' OFFSET 0)
          AND NOT EXISTS (SELECT FROM sync_jobs j WHERE %1 AND j.created_at > greatest(
                              now() - :recent * interval '1 millisecond',
                              (SELECT max(updated_at) FROM workflow_definitions WHERE :lacks::boolean AND plain_keys <> '[]')) OFFSET 0)
        ORDER BY s.id, a.last_seen_at DESC)"_s.arg(inspectsSecret);

    return inspectionsFrom(tx.query(
        listAgents, {arrayOf(secretIds), {"recent", recent.count()}, {"lacks", lacksValues}}));
}

QSet<QUuid> discovery_jobs::insertInspections(Transaction &tx,
                                              const std::vector<NewInspection> &inspections)
{
    // FOR KEY SHARE makes us wait for any concurrent merge, which may delete the store.
    static const QString insertJobs = uR"(
        INSERT INTO sync_jobs (id, job_type, agent_scope, scope_provider, scope_cluster, scope_agent, payload, correlation_id,
                               store_id, secret_id, is_automatic, required_ability, discover_target)
        SELECT id, 'discover', scope, scope ->> 'provider', cluster, (scope ->> 'agent_id')::uuid, payload, id, store, secret, true, ability, target
        FROM jsonb_to_recordset(?::jsonb) AS new (id uuid, scope jsonb, cluster text, payload jsonb, store uuid, secret uuid, ability text, target text)
        WHERE EXISTS (SELECT FROM stores WHERE id = new.store FOR KEY SHARE)
        ORDER BY target
        ON CONFLICT (discover_target) WHERE status IN ('queued', 'claimed') DO NOTHING
        RETURNING id)"_s;

    QJsonArray jobs;
    for (const auto &[job, target, ability] : inspections)
        jobs.append(QJsonObject{{u"id"_s, core::toText(job.id)},
                                {u"scope"_s, job.agentScope},
                                {u"cluster"_s, job.scopeCluster ? *job.scopeCluster : QJsonValue()},
                                {u"payload"_s, job.payload},
                                {u"store"_s, core::toText(job.storeId.value())},
                                {u"secret"_s, core::toText(job.secretId.value())},
                                {u"ability"_s, ability},
                                {u"target"_s, target}});
    QSet<QUuid> ids;
    for (const auto rows = tx.query(insertJobs, {jsonText(jobs)}); const Row &row : rows)
        ids.insert(row.uuid("id"_L1));
    return ids;
}

std::vector<QUuid> discovery_jobs::listRequestedSecrets(Transaction &tx, const QUuid &storeId)
{
    static const QString listSecrets = uR"(
        SELECT DISTINCT sb_secret_id(secret_id) AS id FROM access_requests WHERE status = 'pending' AND store_id = ? AND undoes_id IS NULL)"_s;

    std::vector<QUuid> ids;
    const auto rows = tx.query(listSecrets, {storeId});
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.push_back(row.uuid("id"_L1));
    return ids;
}

std::vector<QUuid> discovery_jobs::expireAutomatic(Transaction &tx, std::chrono::seconds maxWait)
{
    static const QString expireJobs = uR"(
        UPDATE sync_jobs SET status = 'expired', finished_at = now()
        WHERE job_type = 'discover' AND status = 'queued' AND is_automatic AND created_at < now() - ? * interval '1 second'
        RETURNING id)"_s;

    std::vector<QUuid> ids;
    const auto rows = tx.query(expireJobs, {maxWait.count()});
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.push_back(row.uuid("id"_L1));
    return ids;
}

} // namespace sb::storage
