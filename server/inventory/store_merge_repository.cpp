#include "server/inventory/store_merge_repository.h"

#include "server/inventory/secret_identity_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// Removes everything from the store `idle` that would conflict with the store `served` after the
/// merge.
void removeConflicts(Transaction &tx, const QUuid &idle, const QUuid &served)
{
    static const QString dropTwins = uR"(
        WITH links AS (DELETE FROM store_agents WHERE store_id = :idle AND agent_id IN (SELECT agent_id FROM store_agents WHERE store_id = :served))
        DELETE FROM discoveries d USING discoveries twin
        WHERE d.store_id = :idle AND twin.store_id = :served
          AND (coalesce(d.kv_mount, ''), d.prefix, d.labels::text) = (coalesce(twin.kv_mount, ''), twin.prefix, twin.labels::text))"_s;
    // Also detach the idle store's open discovery from the schedule. A store only has one automatic
    // discovery at a time, and this one may be waiting for a former agent.
    static const QString endService = uR"(
        WITH links AS (UPDATE store_agents SET is_current = false WHERE store_id = :idle::uuid)
        UPDATE sync_jobs SET discover_target = NULL
        WHERE job_type = 'discover' AND split_part(discover_target, '/', 1) = 'store:' || :idle::uuid AND status IN ('queued', 'claimed'))"_s;

    tx.execute(dropTwins, {{"idle", idle}, {"served", served}});
    tx.execute(endService, {{"idle", idle}});
}

/// Transfers the discoveries and settings of `from` to `into`.
void takeOverService(Transaction &tx, const QUuid &from, const QUuid &into)
{
    static const QString copySettings = uR"(
        UPDATE stores s
        SET default_mount = o.default_mount, default_mount_since = o.default_mount_since, auto_discover = o.auto_discover,
            discover_interval_seconds = o.discover_interval_seconds, last_discovery_at = o.last_discovery_at,
            discovery_note = o.discovery_note, is_forgotten = o.is_forgotten, awaits_agent = o.awaits_agent
        FROM stores o WHERE o.id = ? AND s.id = ?)"_s;
    static const QString moveSchedule = uR"(
        UPDATE sync_jobs SET discover_target = replace(discover_target, 'store:' || :from::uuid, 'store:' || ?::uuid)
        WHERE job_type = 'discover' AND split_part(discover_target, '/', 1) = 'store:' || :from::uuid)"_s;
    static const QString moveListings = uR"(
        UPDATE sync_jobs SET listing = listing || jsonb_build_object('store_id', ?::uuid)
        WHERE status = 'claimed' AND job_type = 'discover' AND (listing ->> 'store_id')::uuid = ?::uuid)"_s;

    tx.execute(copySettings, {from, into});
    tx.execute(moveSchedule, {{"from", from}, into});
    tx.execute(moveListings, {into, from});
}

} // namespace

void store_merges::merge(Transaction &tx, const QUuid &from, const QUuid &into, const QUuid &served)
{
    // These are separate statements, so that each one sees the approvals and claims that the
    // previous one had to wait for.
    static const QString lockRequests = uR"(
        SELECT FROM access_requests WHERE store_id IN (?, ?) AND status IN ('pending', 'approved') ORDER BY id FOR NO KEY UPDATE)"_s;
    // No agent may claim a job until its request has been checked against the merged store's rules.
    static const QString lockQueuedJobs = uR"(
        SELECT FROM sync_jobs WHERE store_id IN (?, ?) AND status = 'queued' AND request_id IS NOT NULL ORDER BY id FOR NO KEY UPDATE)"_s;
    // Lock jobs before stores, in the same order as an agent's report does. We find the jobs by
    // agent, because a manual discovery has no `store_id`.
    static const QString lockDiscoveries = uR"(
        SELECT FROM sync_jobs
        WHERE status = 'claimed' AND job_type = 'discover' AND claimed_by IN (SELECT agent_id FROM store_agents WHERE store_id IN (?, ?))
        ORDER BY id FOR NO KEY UPDATE)"_s;
    // From here on, no new secret or job can refer to `from`.
    static const QString lockStores =
        u"SELECT FROM stores WHERE id IN (?, ?) ORDER BY id FOR UPDATE"_s;
    static const QString moveRest = uR"(
        WITH requests AS (UPDATE access_requests SET store_id = :into WHERE store_id = :from),
        jobs AS (UPDATE sync_jobs SET store_id = :into WHERE store_id = :from),
        leases AS (UPDATE database_users SET store_id = :into WHERE store_id = :from),
        aliases AS (UPDATE store_aliases SET store_id = :into WHERE store_id = :from),
        named AS (INSERT INTO store_aliases (provider_type, name, store_id) SELECT provider_type, name, :into FROM stores WHERE id = :from),
        listed AS (UPDATE discoveries SET store_id = :into WHERE store_id = :from)
        UPDATE store_agents SET store_id = :into WHERE store_id = :from)"_s;
    static const QString deleteStore = u"DELETE FROM stores WHERE id = ?"_s;

    (void)tx.query(lockRequests, {from, into});
    (void)tx.query(lockQueuedJobs, {from, into});
    (void)tx.query(lockDiscoveries, {from, into});
    (void)tx.query(lockStores, {from, into});
    removeConflicts(tx, served == from ? into : from, served);
    if (served == from)
        takeOverService(tx, from, into);
    tx.execute(moveRest, {{"from", from}, {"into", into}});
    secret_identity::moveInto(tx, into, from, std::nullopt);
    tx.execute(deleteStore, {from});
}

bool store_merges::hasRivalTargets(Transaction &tx, const QUuid &storeId)
{
    static const QString findRivals = uR"(
        SELECT FROM store_targets t JOIN stores s ON s.provider_type = t.provider_type AND s.name = t.cluster_name WHERE s.id = ?
        GROUP BY t.kv_mount, t.secret_ref_prefix HAVING count(DISTINCT t.environment_id) > 1 LIMIT 1)"_s;

    return tx.queryRow(findRivals, {storeId}).has_value();
}

} // namespace sb::storage
