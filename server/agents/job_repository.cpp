#include "server/agents/job_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString jobColumns = columnsOf<api::Job>(u"j"_s);

const QString selectJob = u"SELECT "_s + jobColumns + u", j.result FROM sync_jobs j "_s;

api::Job jobWithResultFrom(const Row &row)
{
    auto job = objectFrom<api::Job>(row);
    readColumn(row, "result"_L1, job.result);
    return job;
}

/// Selects a job that an agent holds a live lease on. It ends with `j.request_id =`, and the caller
/// appends the operand.
const QString selectLeasedJob = selectJob + uR"(
        WHERE j.status = 'claimed' AND j.claimed_by = :agent AND j.claim_expires_at > now()
          AND (:claim::uuid IS NULL OR j.claim_id = :claim) AND j.request_id = )"_s;

/// The lane of job `c`. Jobs for the same agents share a lane. This is the index expression from
/// 0102_stores_as_rows.sql.
const QString laneOf = uR"(
    sb_job_lane(c.store_id, c.scope_provider, c.scope_cluster, c.scope_agent, c.payload, c.job_type, c.generates, c.write_version,
                c.required_ability) COLLATE "C")"_s;

/// The lane of job `c`, its position in that lane, and the columns that `isForMe` reads.
const QString laneColumns = uR"(
    %lane AS lane, c.id, c.status, c.created_at, c.store_id, c.scope_provider, c.scope_cluster, c.scope_agent, c.payload, c.job_type, c.generates,
    c.write_version, c.required_ability)"_s;

/// A recursive CTE that yields the first queued job of each lane without reading any other jobs.
const QString firstOfLanes = uR"(
    lanes AS (
        (SELECT %columns FROM sync_jobs c
         WHERE c.status = 'queued' ORDER BY %lane, c.created_at, c.id LIMIT 1)
        UNION ALL
        SELECT further.*
        FROM lanes CROSS JOIN LATERAL (
            SELECT %columns FROM sync_jobs c
            WHERE c.status = 'queued' AND %lane > lanes.lane
            ORDER BY %lane, c.created_at, c.id LIMIT 1) further))"_s;

const QString typeOfJob = u"coalesce(c.scope_provider, c.payload ->> 'target_provider_type', '')"_s;
const QString nameInJob = u"coalesce(c.scope_cluster, c.payload ->> 'cluster_name')"_s;

/// Whether the agent's store `own` is the store of job `c`. A discovery doesn't have to specify its
/// store, because its report says which one was listed.
const QString isStoreOfJob = uR"(
    CASE WHEN c.store_id IS NOT NULL OR c.job_type <> 'discover' THEN own.store_id = c.store_id
         WHEN own.provider_type <> %type THEN false
         WHEN %name IS NULL THEN own.reported_name = '' OR own.of_type = 1
         ELSE own.store_id = sb_store_called(%type, %name) END)"_s;

/// Whether agent `me` may run job `c`. The result is the same for all jobs in a lane.
/// `required_ability` is a space-separated list.
const QString isForMe = uR"(
    (c.scope_agent IS NULL OR c.scope_agent = me.id)
    AND (c.required_ability IS NULL OR jsonb_exists_all(:abilities, string_to_array(c.required_ability, ' ')))
    AND (c.write_version IS NULL OR jsonb_exists(:abilities, 'versions'))
    AND (NOT c.generates OR jsonb_exists(:abilities, 'generate'))
    AND (EXISTS (SELECT FROM own WHERE %store AND (own.paused IS NULL OR own.paused = 'patches' AND c.job_type <> 'patch'))
         OR CASE WHEN c.store_id IS NULL AND c.job_type = 'discover' AND (me.agent).linked_stores IS NULL
                 THEN sb_serves_unknown_store(me.agent, %type, %name) END))"_s;

/// Whether job `other` changes the secret of job `c`.
const QString isSameSecret = uR"(
    other.secret_id = ANY (sb_same_secrets(c.secret_id)) AND other.finished_at IS NULL AND other.job_type = 'patch')"_s;

/// The abilities that the agent offers for changes to the store of job `c`, or NULL if it doesn't
/// accept changes there.
const QString offeredForChanges = uR"(
    CASE WHEN NOT EXISTS (SELECT FROM own WHERE own.store_id = c.store_id AND own.paused IS NOT NULL)
         THEN :abilities::jsonb END)"_s;

/// Whether job `c` can run now. A job's `created_at` is when it becomes due: either at approval or
/// at its scheduled time. A lapsed claim keeps its turn, because its agent may already have
/// written. We look up the request in a subquery, because with a join PostgreSQL would often scan
/// and sort the whole queue.
const QString isReady = uR"(
    (c.not_before IS NULL OR c.not_before <= now())
    AND (c.request_id IS NULL
         OR (SELECT r.status = 'approved' AND r.expires_at > now() AND u.enabled
             FROM access_requests r JOIN users u ON u.id = r.requester_id WHERE r.id = c.request_id))
    AND (c.job_type <> 'read' OR sb_waits_for_change(c.secret_id, c.created_at, :agent::uuid, %offered) IS NOT TRUE)
    AND (c.job_type <> 'patch' OR NOT EXISTS (
          SELECT FROM sync_jobs other
          WHERE %same AND other.id <> c.id
            AND CASE WHEN other.status <> 'queued' OR c.status = 'claimed' THEN other.status = 'claimed'
                     WHEN other.created_at <> c.created_at THEN other.created_at < c.created_at
                     ELSE (sb_decided_at(other.request_id), other.id) < (sb_decided_at(c.request_id), c.id) END)))"_s;

/// The query that assigns jobs to an agent. The names in parentheses are the CTEs and SQL
/// fragments that implement each rule.
///
/// Which jobs are for this agent:
/// 1. A revoked agent gets no job (`me`, `held`).
/// 2. A job that names an agent goes only to that agent (`isForMe`).
/// 3. The agent must serve the job's store (`own`, `isStoreOfJob`). If the claim lists stores, only
///    those are considered.
/// 4. The agent must not have paused the store. A pause can be limited to patches (`isForMe`).
/// 5. The agent must have every ability that the job needs (`isForMe`).
/// 6. A discovery without a store goes to an agent of the store that the job's type and name
///    resolve to. If the job has no name, that is the agent's only store of the type, or the one
///    that the agent has no name for (`isStoreOfJob`).
/// 7. An agent that has never reported its stores may also get a discovery without a store, if
///    sb_serves_unknown_store allows it (`isForMe`).
///
/// Which jobs can run now (`isReady`):
/// 8. The time that the requester scheduled has come, and any delay after a store problem is over.
/// 9. The job's request is approved and has not expired, and the requester is enabled.
/// 10. A patch waits while another patch of its secret is claimed, even if that claim has lapsed.
///     A queued patch also waits for the queued patches of its secret that became due earlier.
///     Patches that became due at the same time run in the order they were approved.
/// 11. A read waits for the patches of its secret that became due no later than the read, unless no
///     agent can take the first of these patches (sb_waits_for_change). An agent that only lacks
///     room still counts as able to take it. A patch in the same claim hasn't finished either.
///
/// Which of these jobs the agent gets:
/// 12. The job is queued, or its claim has lapsed. A lapsed job must be below the limits for both
///     attempts and unused claims (`served`).
/// 13. The jobs that became due first are taken, whether queued or lapsed, as far as the agent has
///     room (`room`, `ready`, `ranked`). Jobs for the same agents form a lane, so rules 2 to 7 are
///     only checked for one queued job per lane.
/// 14. If another transaction has locked one of these jobs, the claim doesn't wait. It tries the
///     later jobs in the same lane, and then the other lanes (`heads`, `next`).
/// 15. If two claims take patches of one secret at once, the unique index
///     sync_jobs_one_claim_per_secret makes one claim fail.
///
/// What the claim changes:
/// 16. The agent's row is locked to block a revocation, and is reread if one got there first
///     (`held`). Nothing is locked while there is no job for the agent. FOR KEY SHARE isn't enough:
///     PostgreSQL can grant it just after another transaction has taken FOR UPDATE, and it doesn't
///     block the update that follows. The agent is locked before its jobs, as in a heartbeat.
/// 17. Each job gets a new lease. A lapsed claim that was never used is counted in `idle_claims`.
///     A used claim was counted in `attempts` at its first use. A read records whether it ran ahead
///     of an unfinished patch (`claimed`). An inspection gets the exact time of its claim, because
///     a comparison that started during this transaction would otherwise ignore its result.
/// 18. The request's values are kept for at least as long as the workflow allows for a claimed job
///     (`kept`).
///
/// The limits come from `room` instead of directly from the parameters. Otherwise a plan for the
/// given values would look cheaper than the generic one, and every claim would be planned again.
const QString claimPattern = uR"(
        WITH RECURSIVE me AS (
            SELECT a.id, a AS agent, coalesce(:stores::jsonb, a.stores) AS stores FROM agents a WHERE a.id = :agent AND a.status <> 'revoked'
        ), own AS MATERIALIZED (
            SELECT s.store_id, s.provider_type, s.reported_name, told.report ->> 'paused' AS paused,
                   count(*) OVER (PARTITION BY s.provider_type) AS of_type
            FROM me JOIN served_stores s ON s.agent_id = me.id
            CROSS JOIN LATERAL sb_report_of(me.stores, s.provider_type, s.reported_name) AS told (report)
            WHERE :stores::jsonb IS NULL OR told.report IS NOT NULL
        ), room AS MATERIALIZED (
            SELECT :max_jobs::integer AS jobs, greatest(least(:max_jobs::integer, :max_patches::integer - count(*)), 0) AS patches
            FROM jsonb_array_elements_text(:running::jsonb) AS running (id)
            WHERE (SELECT j.status = 'claimed' AND j.claimed_by = :agent AND j.claim_expires_at > now() FROM sync_jobs j WHERE j.id = running.id::uuid)
        ), %firsts, served AS MATERIALIZED (
            SELECT c.lane, c.id, c.status, c.created_at, c.job_type = 'patch' AS is_patch
            FROM (SELECT * FROM lanes
                  UNION ALL
                  SELECT %columns FROM sync_jobs c
                  WHERE c.status = 'claimed' AND c.claim_expires_at <= now() AND c.attempts < :max_attempts
                    AND c.idle_claims + (NOT c.claim_used)::integer < :max_idle_claims AND %ready
                  OFFSET 0) c
            CROSS JOIN me WHERE %mine
        ), ready AS (
            SELECT served.lane, served.is_patch, queued.created_at, queued.id
            FROM served CROSS JOIN LATERAL (
                SELECT c.created_at, c.id FROM sync_jobs c
                WHERE c.status = 'queued' AND %lane = served.lane AND %ready
                ORDER BY c.created_at, c.id LIMIT (SELECT CASE WHEN served.is_patch THEN patches ELSE jobs END FROM room)) queued
            WHERE served.status = 'queued'
            UNION ALL
            SELECT NULL, is_patch, created_at, id FROM served WHERE status = 'claimed'
        ), ranked AS (
            SELECT lane, created_at, id, coalesce(lane, id::text) AS source, row_number() OVER (ORDER BY created_at, id) AS place
            FROM (SELECT *, row_number() OVER (PARTITION BY is_patch ORDER BY created_at, id) AS nth FROM ready) numbered
            WHERE NOT is_patch OR :max_patches::integer IS NULL OR nth <= (SELECT patches FROM room)
        ), heads AS (
            SELECT DISTINCT ON (source) lane, created_at, id,
                   greatest(count(*) FILTER (WHERE place <= (SELECT jobs FROM room)) OVER (PARTITION BY source), 1) AS share
            FROM ranked ORDER BY source, place
        ), held AS (
            SELECT a.id FROM agents a
            WHERE a.id = :agent AND a.status <> 'revoked' AND EXISTS (SELECT FROM heads)
            FOR SHARE
        ), next AS (
            SELECT picked.id
            FROM (SELECT * FROM heads WHERE EXISTS (SELECT FROM held) ORDER BY created_at, id) oldest CROSS JOIN LATERAL (
                SELECT * FROM (
                    SELECT c.id FROM sync_jobs c
                    WHERE c.status = 'queued' AND %lane = oldest.lane
                      AND (c.created_at, c.id) >= (oldest.created_at, oldest.id) AND %ready
                    ORDER BY c.created_at, c.id
                    LIMIT oldest.share
                    FOR UPDATE OF c SKIP LOCKED) queued
                UNION ALL
                SELECT * FROM (
                    SELECT c.id FROM sync_jobs c
                    WHERE oldest.lane IS NULL AND c.id = oldest.id
                      AND c.status = 'claimed' AND c.claim_expires_at <= now()
                    FOR UPDATE OF c SKIP LOCKED) lapsed) picked
            LIMIT (SELECT jobs FROM room)
        ), claimed AS (
            UPDATE sync_jobs j
            SET status = 'claimed', claimed_by = held.id, claim_id = gen_random_uuid(),
                claimed_at = CASE WHEN j.discover_target LIKE 'secret:%' THEN clock_timestamp() ELSE now() END,
                claim_expires_at = now() + :lease_seconds * interval '1 second', claim_used = false, note = NULL,
                claim_records = jsonb_exists(:abilities, 'versions'),
                has_passed_change = j.job_type = 'read' AND sb_waits_for_change(j.secret_id, j.created_at) IS NOT NULL,
                idle_claims = j.idle_claims + (j.status = 'claimed' AND NOT j.claim_used)::integer
            FROM next, held
            WHERE j.id = next.id
            RETURNING %job, (SELECT now() + wrap_ttl_claimed_seconds * interval '1 second'
                            FROM access_requests WHERE id = j.request_id) AS values_needed_until
        ), kept AS (
            UPDATE secret_wraps w SET expires_at = claimed.values_needed_until
            FROM claimed
            WHERE w.request_id = claimed.request_id AND w.encrypted_value IS NOT NULL
              AND w.expires_at < claimed.values_needed_until
        )
        SELECT %job, (SELECT min(own.reported_name) FROM own, claimed c WHERE c.id = j.id AND %store) AS agents_name
        FROM claimed j ORDER BY j.created_at, j.id)"_s;

/// Whether a delete removed, or may have removed, the secret of job `j` after the job's request was
/// submitted. This is true even if the secret has since been restored.
const QString isOvertakenByDelete = uR"(
    EXISTS (SELECT FROM access_requests n
            WHERE n.secret_id = ANY (sb_same_secrets(j.secret_id)) AND n.deletes_secret AND (n.status = 'executed' OR n.outcome = 'unknown')
              AND (SELECT n.finished_at > r.created_at AND n.id IS DISTINCT FROM r.undoes_id FROM access_requests r WHERE r.id = j.request_id)))"_s;

QString expanded(QString pattern)
{
    return pattern.replace(u"%firsts"_s, firstOfLanes)
        .replace(u"%job"_s, jobColumns)
        .replace(u"%columns"_s, laneColumns)
        .replace(u"%mine"_s, isForMe)
        .replace(u"%ready"_s, isReady)
        .replace(u"%offered"_s, offeredForChanges)
        .replace(u"%same"_s, isSameSecret)
        .replace(u"%store"_s, isStoreOfJob)
        .replace(u"%type"_s, typeOfJob)
        .replace(u"%name"_s, nameInJob)
        .replace(u"%lane"_s, laneOf);
}

const QString finishJob = uR"(
        UPDATE sync_jobs
        SET status = ?, error = nullif(?, ''), note = nullif(?, ''), finished_at = now(), claim_expires_at = NULL
        WHERE id = ? AND status IN ('queued', 'claimed'))"_s;

std::vector<SqlValue> valuesToFinish(const QUuid &jobId, api::JobStatus status, const QString &text)
{
    const bool hasFailed = status == api::JobStatus::Failed;
    const QString none;
    return {api::toName(status), hasFailed ? text : none, hasFailed ? none : text, jobId};
}

} // namespace

void jobs::insert(Transaction &tx, const api::Job &job)
{
    static const QString insertJob = uR"(
        INSERT INTO sync_jobs (id, job_type, agent_scope, scope_provider, scope_cluster, scope_agent, payload, correlation_id)
        VALUES (?, ?, ?::jsonb, ?, ?, ?, ?::jsonb, ?))"_s;

    tx.execute(insertJob,
               {job.id, job.type.text(), jsonText(job.agentScope), job.scopeProvider,
                job.scopeCluster, job.scopeAgent, jsonText(job.payload), job.correlationId});
}

bool jobs::insertScheduled(Transaction &tx, const api::Job &job, const Schedule &schedule)
{
    // FOR KEY SHARE makes us wait for any concurrent merge, which may delete the store.
    static const QString insertScheduledJob = uR"(
        INSERT INTO sync_jobs (id, job_type, agent_scope, scope_provider, scope_cluster, scope_agent, payload, correlation_id,
                               store_id, secret_id, is_automatic, required_ability, discover_target)
        SELECT ?::uuid, ?, ?::jsonb, ?, ?, ?::uuid, ?::jsonb, ?::uuid, :store::uuid, ?::uuid, ?::boolean, ?, new.target
        FROM (VALUES (?::text)) AS new (target)
        WHERE NOT EXISTS (SELECT FROM sync_jobs j
                          WHERE j.discover_target = new.target
                            AND j.created_at > now() - ? * interval '1 millisecond')
          AND (:store::uuid IS NULL OR EXISTS (SELECT FROM stores WHERE id = :store::uuid FOR KEY SHARE))
        ON CONFLICT (discover_target) WHERE status IN ('queued', 'claimed') DO NOTHING)"_s;

    return tx.execute(insertScheduledJob, {job.id,
                                           job.type.text(),
                                           jsonText(job.agentScope),
                                           job.scopeProvider,
                                           job.scopeCluster,
                                           job.scopeAgent,
                                           jsonText(job.payload),
                                           job.correlationId,
                                           {"store", job.storeId},
                                           job.secretId,
                                           job.isAutomatic,
                                           schedule.requiredAbility,
                                           schedule.target,
                                           schedule.recent.count()}) == 1;
}

std::optional<api::Job> jobs::find(Transaction &tx, const QUuid &id)
{
    static const QString findJob = selectJob + u"WHERE j.id = ?"_s;
    return tx.queryRow(findJob, {id}).transform(jobWithResultFrom);
}

std::optional<api::Job> jobs::findForUpdate(Transaction &tx, const QUuid &id)
{
    static const QString lockJob = selectJob + u"WHERE j.id = ? FOR UPDATE"_s;
    return objectFrom<api::Job>(tx.queryRow(lockJob, {id}));
}

std::optional<api::Job> jobs::lockWithRequest(Transaction &tx, const QUuid &id)
{
    // PostgreSQL evaluates the WHERE clause before it locks the job, so the request is locked
    // first. The query still returns the newest version of the job's row.
    static const QString lockJob = selectJob + uR"(
        WHERE j.id = ?
          AND (j.request_id IS NULL OR EXISTS (SELECT FROM access_requests r WHERE r.id = j.request_id FOR NO KEY UPDATE))
        FOR UPDATE)"_s;
    return objectFrom<api::Job>(tx.queryRow(lockJob, {id}));
}

std::optional<api::Job> jobs::findLiveByRequestForUpdate(Transaction &tx, const QUuid &requestId)
{
    static const QString lockLiveJob =
        selectJob + u"WHERE j.request_id = ? AND j.status IN ('queued', 'claimed') FOR UPDATE"_s;
    return objectFrom<api::Job>(tx.queryRow(lockLiveJob, {requestId}));
}

domain::Page<api::Job> jobs::list(Transaction &tx, const JobFilter &filter,
                                  const domain::PageRequest &page)
{
    // Reads one row more than requested, to detect a next page.
    static const QString listJobs = selectJob + uR"(
        WHERE (:first_id::uuid IS NULL OR j.id BETWEEN :first_id AND :last_id::uuid)
          AND (:status::text IS NULL OR j.status = :status)
          AND (:type::text IS NULL OR j.job_type = :type)
          AND (:agent::uuid IS NULL OR j.claimed_by = :agent)
          AND (:request::uuid IS NULL OR j.request_id = :request)
          AND (:after_time::bigint IS NULL OR (j.created_at, j.id) < (sb_ts(:after_time), :after_id::uuid))
        ORDER BY j.created_at DESC, j.id DESC
        LIMIT ?)"_s;

    tx.planForTheseValues();
    const auto after = page.after;
    const auto afterTime = after ? std::optional(after->time) : std::nullopt;
    const auto afterId = after ? std::optional(after->id) : std::nullopt;
    const auto firstId = filter.ids ? std::optional(filter.ids->first) : std::nullopt;
    const auto lastId = filter.ids ? std::optional(filter.ids->last) : std::nullopt;
    const auto rows = tx.query(listJobs, {{"first_id", firstId},
                                          {"last_id", lastId},
                                          {"status", filter.status},
                                          {"type", filter.jobType},
                                          {"agent", filter.agentId},
                                          {"request", filter.requestId},
                                          {"after_time", afterTime},
                                          {"after_id", afterId},
                                          page.limit + 1});
    auto found = pageOf<api::Job>(rows, page.limit, &api::Job::createdAt);
    for (std::size_t at = 0; at < found.items.size(); ++at)
        readColumn(rows[at], "result"_L1, found.items[at].result);
    return found;
}

std::vector<api::Job> jobs::claim(Transaction &tx, const Claimer &claimer)
{
    static const QString claimOldest = expanded(claimPattern);

    const auto stores = claimer.stores ? std::optional(jsonText(*claimer.stores)) : std::nullopt;
    const auto rows = tx.query(claimOldest, {{"agent", claimer.agentId},
                                             {"stores", stores},
                                             {"abilities", jsonText(claimer.abilities)},
                                             {"max_jobs", claimer.room.maxJobs},
                                             {"max_patches", claimer.room.maxPatches},
                                             {"running", jsonText(claimer.room.runningPatches)},
                                             {"max_attempts", claimer.maxAttempts},
                                             {"max_idle_claims", claimer.maxIdleClaims},
                                             {"lease_seconds", claimer.leaseSeconds}});
    std::vector<api::Job> claimed;
    for (const Row &row : rows) {
        api::Job &job = claimed.emplace_back(objectFrom<api::Job>(row));
        // Replace the store name in the payload with the agent's own name for that store.
        if (const auto name = row.optionalText("agents_name"_L1)) {
            job.payload.remove("cluster_name"_L1);
            if (!name->isEmpty())
                job.payload.insert("cluster_name"_L1, *name);
        }
    }
    return claimed;
}

QSet<QUuid> jobs::agentsToWake(Transaction &tx)
{
    // Any agent may take a discovery that has no store, so we wake all agents for it, but only for
    // ten seconds after it becomes available. Otherwise, a discovery that no agent takes would wake
    // them after every commit. A store without agents may get one that doesn't report its stores.
    static const QString listAgents = expanded(uR"(
        WITH RECURSIVE %firsts
        SELECT DISTINCT unnest(
            CASE WHEN c.scope_agent IS NOT NULL THEN ARRAY[c.scope_agent]
                 WHEN c.store_id IS NOT NULL THEN coalesce((SELECT array_agg(agent_id) FROM store_agents WHERE store_id = c.store_id),
                                                           ARRAY(SELECT id FROM agents WHERE linked_stores IS NULL))
                 ELSE ARRAY(SELECT agent_id FROM store_agents WHERE store_id = (SELECT sb_store_called(%type, %name))
                            UNION ALL
                            SELECT id FROM agents WHERE linked_stores IS NULL)
            END) AS id
        FROM (SELECT * FROM lanes WHERE created_at <= now()
              UNION ALL
              SELECT %columns FROM sync_jobs c WHERE c.status = 'claimed' AND c.claim_expires_at <= now()) c
        UNION
        SELECT id FROM agents WHERE EXISTS (
            SELECT FROM sync_jobs WHERE job_type = 'discover' AND status IN ('queued', 'claimed') AND store_id IS NULL AND scope_agent IS NULL
                                    AND greatest(updated_at, not_before, claim_expires_at) BETWEEN now() - interval '10 seconds' AND now()))"_s);

    QSet<QUuid> agents;
    for (const Row &row : tx.query(listAgents))
        agents.insert(row.uuid("id"_L1));
    return agents;
}

std::optional<api::Job> jobs::findLeasedByRequestForUpdate(Transaction &tx, const QUuid &requestId,
                                                           const QUuid &agentId,
                                                           const std::optional<QUuid> &claimId)
{
    static const QString lockLeasedJob = selectLeasedJob + u"? FOR UPDATE"_s;
    return objectFrom<api::Job>(
        tx.queryRow(lockLeasedJob, {{"agent", agentId}, {"claim", claimId}, requestId}));
}

std::optional<api::Job> jobs::findLeasedByWrap(Transaction &tx, const QUuid &wrapId,
                                               const QUuid &agentId,
                                               const std::optional<QUuid> &claimId, Lock lock)
{
    static const QString findJob =
        selectLeasedJob + u"(SELECT request_id FROM secret_wraps WHERE id = ?)"_s;
    static const QString lockJob = findJob + u" FOR UPDATE"_s;
    return objectFrom<api::Job>(tx.queryRow(lock == Lock::Row ? lockJob : findJob,
                                            {{"agent", agentId}, {"claim", claimId}, wrapId}));
}

std::optional<core::Timestamp> jobs::renew(Transaction &tx, const QUuid &jobId,
                                           const QUuid &agentId, const QUuid &claimId,
                                           int leaseSeconds, int maxSeconds)
{
    static const QString renewLease = uR"(
        UPDATE sync_jobs
        SET claim_expires_at = greatest(claim_expires_at, least(now() + ? * interval '1 second',
                                                                claimed_at + ? * interval '1 second'))
        WHERE id = ? AND status = 'claimed' AND claimed_by = ? AND claim_id = ? AND claim_expires_at > now()
        RETURNING sb_us(claim_expires_at) AS claim_expires_at)"_s;
    const auto row = tx.queryRow(renewLease, {leaseSeconds, maxSeconds, jobId, agentId, claimId});
    return row ? std::optional(row->time("claim_expires_at"_L1)) : std::nullopt;
}

void jobs::markUsed(Transaction &tx, const QUuid &jobId)
{
    static const QString useClaim = uR"(
        UPDATE sync_jobs
        SET claim_used = true, attempts = attempts + 1, handed_out = job_type = 'patch',
            unrecorded = unrecorded OR (job_type = 'patch' AND NOT claim_records)
        WHERE id = ? AND status = 'claimed' AND NOT claim_used)"_s;
    tx.execute(useClaim, {jobId});
}

jobs::Recorded jobs::recordWrite(Transaction &tx, const QUuid &jobId, const QUuid &agentId,
                                 const QUuid &claimId, const WriteRecord &record)
{
    // The claim already checked for a delete, but we check again because a merge of stores can
    // reveal one later.
    static const QString keepRecord = uR"(
        WITH held AS (
            SELECT id, :creates AND found_secret AS is_deleted, %1 AS is_overtaken
            FROM sync_jobs j
            WHERE id = ? AND job_type = 'patch' AND status = 'claimed' AND claimed_by = ? AND claim_id = ? AND claim_expires_at > now()
            FOR NO KEY UPDATE),
        recorded AS (
            UPDATE sync_jobs j
            SET write_version = ?, write_mark = nullif(?, ''), handed_out = true, claim_records = true,
                attempts = attempts + (NOT claim_used)::integer, claim_used = true, found_secret = found_secret OR ?
            FROM held WHERE j.id = held.id AND NOT held.is_deleted AND NOT held.is_overtaken)
        SELECT is_deleted, is_overtaken FROM held)"_s.arg(isOvertakenByDelete);

    // A null string would be stored as NULL, which means that no write was recorded.
    const QString version = record.version.isEmpty() ? u""_s : record.version;
    const auto row = tx.queryRow(keepRecord, {{"creates", !record.exists.value_or(true)},
                                              jobId,
                                              agentId,
                                              claimId,
                                              version,
                                              record.mark,
                                              record.exists.value_or(false)});
    if (!row)
        return Recorded::ClaimLost;
    if (row->flag("is_overtaken"_L1))
        return Recorded::Overtaken;
    return row->flag("is_deleted"_L1) ? Recorded::Deleted : Recorded::Yes;
}

void jobs::settleWrite(Transaction &tx, const QUuid &jobId)
{
    static const QString settle = uR"(
        UPDATE sync_jobs SET write_version = NULL, write_mark = NULL, handed_out = unrecorded WHERE id = ?)"_s;
    tx.execute(settle, {jobId});
}

std::optional<QString> jobs::versionIfWritten(Transaction &tx, const QUuid &jobId)
{
    static const QString findHandedOut = uR"(
        SELECT CASE WHEN unrecorded THEN '' ELSE coalesce(write_version, '') END AS version_before
        FROM sync_jobs WHERE id = ? AND handed_out)"_s;
    const auto row = tx.queryRow(findHandedOut, {jobId});
    return row ? std::optional(row->text("version_before"_L1)) : std::nullopt;
}

void jobs::requeue(Transaction &tx, const QUuid &jobId, int attempts, int idleClaims, Claim claim)
{
    static const QString requeueJob = uR"(
        UPDATE sync_jobs
        SET status = 'queued', claim_used = false, attempts = ?, idle_claims = ?, claim_expires_at = NULL,
            claimed_by = CASE WHEN :keep THEN claimed_by END, claim_id = CASE WHEN :keep THEN claim_id END,
            claimed_at = NULL
        WHERE id = ? AND status = 'claimed')"_s;
    tx.execute(requeueJob, {attempts, idleClaims, {"keep", claim == Claim::KeepClaimer}, jobId});
}

void jobs::postpone(Transaction &tx, const QUuid &jobId, int pauseSeconds, const QString &note)
{
    static const QString postponeJob = uR"(
        UPDATE sync_jobs
        SET store_troubles = store_troubles + 1, not_before = now() + ? * interval '1 second', note = nullif(?, '')
        WHERE id = ?)"_s;
    tx.execute(postponeJob, {pauseSeconds, note, jobId});
}

bool jobs::finish(Transaction &tx, const QUuid &jobId, api::JobStatus status, const QString &text)
{
    return tx.execute(finishJob, valuesToFinish(jobId, status, text)) == 1;
}

void jobs::finishLocked(Transaction &tx, const QUuid &jobId, api::JobStatus status,
                        const QString &text)
{
    tx.send(finishJob, valuesToFinish(jobId, status, text));
}

bool jobs::expireByRequest(Transaction &tx, const QUuid &requestId)
{
    static const QString expireLiveJob = uR"(
        UPDATE sync_jobs SET status = 'expired', finished_at = now(), claim_expires_at = NULL
        WHERE request_id = ? AND status IN ('queued', 'claimed'))"_s;
    return tx.execute(expireLiveJob, {requestId}) > 0;
}

std::vector<QUuid> jobs::listLapsed(Transaction &tx, int limit)
{
    static const QString lapsedJobs = uR"(
        SELECT id FROM sync_jobs WHERE status = 'claimed' AND claim_expires_at <= now()
        ORDER BY claim_expires_at LIMIT ?)"_s;
    std::vector<QUuid> ids;
    const auto rows = tx.query(lapsedJobs, {limit});
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.push_back(row.uuid("id"_L1));
    return ids;
}

bool jobs::leaseHasLapsed(Transaction &tx, const QUuid &jobId)
{
    static const QString findLapsed =
        u"SELECT FROM sync_jobs WHERE id = ? AND status = 'claimed' AND claim_expires_at <= now()"_s;
    return tx.queryRow(findLapsed, {jobId}).has_value();
}

std::vector<api::Job> jobs::listClaimedBy(Transaction &tx, const QUuid &agentId)
{
    static const QString heldJobs =
        selectJob +
        u"WHERE j.claimed_by = ? AND j.status = 'claimed' ORDER BY j.created_at, j.id"_s;
    return objectsFrom<api::Job>(tx.query(heldJobs, {agentId}));
}

} // namespace sb::storage
