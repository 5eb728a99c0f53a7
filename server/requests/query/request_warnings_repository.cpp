#include "server/requests/query/request_warnings_repository.h"

#include "server/agents/agent_repository.h"
#include "server/agents/job_repository.h"
#include "server/requests/values/secret_wrap_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// Patches of the same secret that write one of the same keys. Here and below, a store or mount
/// that a request leaves out may be any.
const QString samePatches = uR"(
    FROM access_requests n
    WHERE n.effective_ref = r.effective_ref AND n.type = 'patch' AND n.target_provider_type = r.target_provider_type
      AND (n.cluster_name = r.cluster_name) IS NOT FALSE AND (n.kv_mount = r.kv_mount) IS NOT FALSE
      AND (jsonb_exists_any(n.target_keys, ARRAY(SELECT jsonb_array_elements_text(r.target_keys)))
           OR n.target_provider_config @> '{"wholeValue": true}' OR r.target_provider_config @> '{"wholeValue": true}'))"_s;

/// SQL column: whether another request that is still open would write a key of request `r`.
const QString rival = u"r.type = 'patch' AND EXISTS (SELECT "_s + samePatches + uR"(
    AND n.status IN ('pending', 'approved') AND n.expires_at > now() AND n.id <> r.id) AS rival)"_s;

/// SQL column: whether the requester of the new read `r` has another one for one of its keys that
/// is open or has values to reveal.
const QString askedTwice = uR"(
    r.type = 'read' AND EXISTS (
        SELECT FROM access_requests n
        WHERE n.effective_ref = r.effective_ref AND n.type = 'read' AND n.requester_id = r.requester_id AND n.id <> r.id
          AND n.target_provider_type = r.target_provider_type
          AND (n.cluster_name = r.cluster_name) IS NOT FALSE AND (n.kv_mount = r.kv_mount) IS NOT FALSE
          AND (r.target_keys = '[]' OR n.target_keys = '[]'
               OR jsonb_exists_any(n.target_keys, ARRAY(SELECT jsonb_array_elements_text(r.target_keys))))
          AND (n.status IN ('pending', 'approved') AND n.expires_at > now()
               OR n.status = 'executed' AND n.id IN (SELECT w.request_id FROM secret_wraps w WHERE )"_s +
                           isRevealable + uR"())) AS asked_twice)"_s;

/// SQL column: whether as many people can vote on the new request `r` as it needs.
const QString quorumReachable = uR"(
    r.min_approvers <= (
        SELECT count(*) FROM (
            SELECT FROM users u
            WHERE u.id IN (SELECT g.user_id FROM held_roles g JOIN roles held ON held.id = g.role_id
                           WHERE jsonb_exists(held.permissions, 'secret.approve'))
              AND sb_may_vote(r, u.id)
            LIMIT r.min_approvers) AS voters) AS quorum_reachable)"_s;

/// SQL column: whether agents have reported secrets of the store, but not that of the patch `r`. An
/// executed patch proves that the secret exists.
const QString unseen = uR"(
    r.type = 'patch'
    AND CASE WHEN r.cluster_name IS NULL
             THEN EXISTS (SELECT FROM secrets s WHERE s.provider_type = r.target_provider_type)
             ELSE EXISTS (SELECT FROM secrets s
                          WHERE s.provider_type = r.target_provider_type AND s.cluster_name = r.cluster_name) END
    AND NOT EXISTS (SELECT FROM secrets s
                    WHERE s.provider_type = r.target_provider_type AND s.secret_ref = r.effective_ref
                      AND (r.cluster_name IS NULL OR s.cluster_name = r.cluster_name)
                      AND (r.kv_mount IS NULL OR s.kv_mount IS NULL OR s.kv_mount = r.kv_mount))
    AND NOT EXISTS (SELECT FROM access_requests n
                    WHERE n.effective_ref = r.effective_ref AND n.type = 'patch' AND n.status = 'executed'
                      AND n.target_provider_type = r.target_provider_type
                      AND (n.cluster_name = r.cluster_name) IS NOT FALSE
                      AND (n.kv_mount = r.kv_mount) IS NOT FALSE) AS unseen)"_s;

/// SQL column: why no live agent can use the store of the approved request `r`. An agent without
/// `trouble` can.
const QString storeTrouble = uR"(
    CASE WHEN r.status = 'approved' THEN (
        SELECT CASE WHEN bool_and(told.trouble IS NOT NULL) THEN max(told.trouble) END
        FROM (SELECT sb_store_for(a.stores, a.scope_clusters, r.target_provider_type, r.cluster_name, r.type)
                         ->> 'trouble' AS trouble)"_s +
                             fromLiveAgents + uR"() AS told) END AS store_trouble)"_s;

/// SQL column: whether the job of request `r` waits behind one that should have been done by now.
const QString heldUp = uR"(
    r.status = 'approved' AND EXISTS (
        SELECT FROM sync_jobs c JOIN sync_jobs other ON )"_s +
                       mayBeSameSecret + u" AND "_s + mayBeSameStore + uR"(
        WHERE c.id = r.job_id AND c.status = 'queued'
          AND other.created_at < least(c.created_at, now() - interval '1 minute')) AS held_up)"_s;

/// SQL column: whether a live agent can make the values that request `r` wants to have made.
const QString generatingAgent =
    u"r.generated_values <> '{}' AND EXISTS (SELECT"_s + fromLiveAgents +
    u" AND jsonb_exists(a.abilities, 'generate')) AS has_generating_agent"_s;

/// SQL columns about a request `r` that removes keys or is an undo.
const QString removalAndUndo =
    u"(r.undoes_id IS NOT NULL OR r.removed_keys <> '[]') AND NOT EXISTS (SELECT"_s +
    fromLiveAgents + uR"(
        AND jsonb_exists(a.abilities, CASE WHEN r.undoes_id IS NULL THEN 'remove' ELSE 'undo' END)) AS lacks_able_agent,
    r.undoes_id IS NOT NULL
        AND sb_changed_since(r, r.undone ->> 'version_after', (r.undone ->> 'executed_at')::timestamptz) AS changed_since)"_s;

/// SQL columns about the values of request `r` that come from others or from an agent.
const QString foreignValues = uR"(
    (r.asked_values <> '[]' OR r.generated_values <> '{}') AND sb_requester_has_access(r, ARRAY(
        SELECT asked ->> 'key_name' FROM jsonb_array_elements(r.asked_values) AS asked
        UNION ALL SELECT jsonb_object_keys(r.generated_values))) AS requester_has_access,
    r.asked_values <> '[]' AND EXISTS (SELECT FROM open_asks a JOIN users u ON u.id = a.user_id
                                       WHERE a.request_id = r.id AND NOT u.enabled) AS colleague_disabled)"_s;

/// What both a new request and an older one can have.
const QString shared =
    QStringList{rival, generatingAgent, removalAndUndo, foreignValues, unseen}.join(u", "_s);

RequestWarnings sharedFrom(const Row &row)
{
    return {.hasRival = row.flag("rival"_L1),
            .hasGeneratingAgent = row.flag("has_generating_agent"_L1),
            .lacksAbleAgent = row.flag("lacks_able_agent"_L1),
            .isChangedSince = row.flag("changed_since"_L1),
            .hasRequesterAccess = row.flag("requester_has_access"_L1),
            .isColleagueDisabled = row.flag("colleague_disabled"_L1),
            .isUnseen = row.flag("unseen"_L1)};
}

const QString mayRequest = uR"(
    EXISTS (SELECT FROM held_roles g JOIN roles o ON o.id = g.role_id
            WHERE g.user_id = r.requester_id AND jsonb_exists(o.permissions, 'secret.request')
              AND sb_scope_covers(g.scope, r)) AS may_request)"_s;

RequestWarnings standingFrom(const Row &row)
{
    RequestWarnings standing = sharedFrom(row);
    standing.values = tracesFrom(row);
    standing.isProjectArchived = row.flag("project_archived"_L1);
    standing.isEnvironmentGone = row.flag("environment_gone"_L1);
    standing.hasNewerChange = row.flag("newer_change"_L1);
    standing.isHeldUp = row.flag("held_up"_L1);
    standing.storeTrouble = row.text("store_trouble"_L1);
    standing.valuesExpireAt = row.optionalTime("values_expire_at"_L1);
    standing.mayRequesterRequest = row.flag("may_request"_L1);
    return standing;
}

} // namespace

RequestWarnings request_warnings::find(Transaction &tx, const QUuid &requestId)
{
    static const QString findStanding =
        uR"(
        SELECT traces.used,
               traces.kept,
               EXISTS (SELECT FROM projects p WHERE p.id = r.project_id AND p.status = 'archived') AS project_archived,
               r.project_id IS NOT NULL AND r.environment <> ''
                   AND NOT EXISTS (SELECT FROM environments e
                                   WHERE e.project_id = r.project_id AND e.name = r.environment) AS environment_gone,
               r.type = 'patch' AND EXISTS (SELECT )"_s +
        samePatches + uR"(
                   AND n.status = 'executed' AND n.created_at > r.created_at) AS newer_change, )"_s +
        valuesExpireAt + u" AS values_expire_at, "_s + storeTrouble + u", "_s + heldUp + u", "_s +
        shared + u", "_s + mayRequest + uR"(
        FROM access_requests r CROSS JOIN LATERAL ()"_s +
        selectTraces.arg(u"r.id"_s, QString()) + u") traces WHERE r.id = ?"_s;

    return standingFrom(tx.queryRow(findStanding, {requestId}).value());
}

NewRequest request_warnings::findNew(Transaction &tx, const QUuid &requestId)
{
    static const QString findNewRequest =
        u"SELECT r.created_at, r.expires_at, "_s + agentColumns + u", "_s + shared + u", "_s +
        askedTwice + u", "_s + quorumReachable + u" FROM access_requests r WHERE r.id = ?"_s;

    const Row row = tx.queryRow(findNewRequest, {requestId}).value();
    return {.createdAt = row.time("created_at"_L1),
            .expiresAt = row.time("expires_at"_L1),
            .hasLiveAgent = row.flag("has_live_agent"_L1),
            .isUnserved = row.flag("is_unserved"_L1),
            .isAskedTwice = row.flag("asked_twice"_L1),
            .isQuorumReachable = row.flag("quorum_reachable"_L1),
            .standing = sharedFrom(row)};
}

api::RequestHistory request_warnings::findHistory(Transaction &tx, const QUuid &requestId)
{
    // No index has both requester and project. So this reads at most the requester's last thousand
    // requests, and calls nobody new who has that many. Changes can end in another order than they
    // were requested, so it compares the newest ones.
    static const QString findRequestHistory = uR"(
        SELECT r.project_id IS NOT NULL AND (
                   SELECT count(*) < 1000
                          AND count(*) FILTER (WHERE n.project_id = r.project_id AND n.status <> 'cancelled') = 0
                   FROM (SELECT n.project_id, n.status FROM access_requests n
                         WHERE n.requester_id = r.requester_id AND n.created_at < r.created_at
                         ORDER BY n.created_at DESC
                         LIMIT 1000) AS n) AS is_first,
               change.finished_at, coalesce(nullif(u.display_name, ''), u.email, '') AS changed_by
        FROM access_requests r
        LEFT JOIN LATERAL (
            SELECT * FROM (
                SELECT n.finished_at, n.requester_id FROM access_requests n
                WHERE n.effective_ref = r.effective_ref AND n.type = 'patch' AND n.status = 'executed'
                  AND n.target_provider_type = r.target_provider_type
                  AND (n.cluster_name = r.cluster_name) IS NOT FALSE AND (n.kv_mount = r.kv_mount) IS NOT FALSE
                ORDER BY n.created_at DESC
                LIMIT 20) AS newest
            ORDER BY newest.finished_at DESC NULLS LAST
            LIMIT 1) AS change ON true
        LEFT JOIN users u ON u.id = change.requester_id
        WHERE r.id = ?)"_s;

    const auto row = tx.queryRow(findRequestHistory, {requestId});
    if (!row)
        return {};
    return {.isFirstForProject = row->flag("is_first"_L1),
            .lastChangeAt = row->optionalTime("finished_at"_L1),
            .lastChangeBy = row->text("changed_by"_L1)};
}

bool request_warnings::hasChangedSince(Transaction &tx, const QUuid &requestId)
{
    static const QString findChange = uR"(
        SELECT r.id FROM access_requests r WHERE r.id = ? AND sb_changed_since(r, r.version_after, r.finished_at))"_s;
    return tx.queryRow(findChange, {requestId}).has_value();
}

} // namespace sb::storage
