#include "server/requests/request_transitions.h"

#include "server/platform/database/json_text.h"
#include "server/platform/database/object_rows.h"
#include "shared/api/provider_types.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

bool isDecision(domain::RequestStatus status)
{
    return status == domain::RequestStatus::Approved || status == domain::RequestStatus::Rejected;
}

bool isFinal(domain::RequestStatus status)
{
    return status != domain::RequestStatus::Pending && status != domain::RequestStatus::Approved;
}

} // namespace

bool requests::transition(Transaction &tx, const QUuid &id, domain::RequestStatus from,
                          domain::RequestStatus to, const TransitionFields &fields)
{
    static const QString moveRequest = uR"(
        UPDATE access_requests
        SET status = ?,
            reject_reason = coalesce(?::text, reject_reason),
            failure_reason = coalesce(?::text, failure_reason),
            outcome = coalesce(?::text, outcome),
            version_before = coalesce(?::text, version_before),
            version_after = coalesce(?::text, version_after),
            version_read = coalesce(?::text, version_read),
            key_results = ?::jsonb -> 0,
            replaced_dates = coalesce(?::jsonb, replaced_dates),
            decided_at = CASE WHEN ?::boolean THEN coalesce(decided_at, now()) ELSE decided_at END,
            finished_at = CASE WHEN ?::boolean THEN greatest(now(), decided_at) ELSE finished_at END
        WHERE id = ? AND status = ?)"_s;

    return tx.execute(moveRequest,
                      {api::toName(to), fields.rejectReason, fields.failureReason, fields.outcome,
                       fields.versionBefore, fields.versionAfter, fields.versionRead,
                       fields.keyResults ? std::optional(jsonText(std::vector{*fields.keyResults}))
                                         : std::nullopt,
                       fields.replacedDates, isDecision(to), isFinal(to), id, api::toName(from)}) ==
           1;
}

void requests::setSignatures(Transaction &tx, const QUuid &id, const QStringList &signatures)
{
    static const QString set = u"UPDATE access_requests SET signatures = ?::jsonb WHERE id = ?"_s;

    tx.execute(set, {jsonText(signatures), id});
}

void requests::setPlainKeys(Transaction &tx, const QUuid &id, const QStringList &keys)
{
    static const QString set = u"UPDATE access_requests SET plain_keys = ?::jsonb WHERE id = ?"_s;

    tx.execute(set, {jsonText(keys), id});
}

void requests::setReceipt(Transaction &tx, const QUuid &id, const QString &receipt)
{
    static const QString set =
        u"UPDATE access_requests SET receipt = ? WHERE id = ? AND order_text <> ''"_s;

    tx.execute(set, {receipt, id});
}

void requests::nameCorrection(Transaction &tx, const QUuid &id, const QUuid &correctionId)
{
    static const QString name = u"UPDATE access_requests SET corrected_by_id = ? WHERE id = ?"_s;

    tx.execute(name, {correctionId, id});
}

void requests::nameUndo(Transaction &tx, const QUuid &undoId)
{
    static const QString name = uR"(
        UPDATE access_requests r SET undone_by_id = undo.id FROM access_requests undo WHERE undo.id = ? AND r.id = undo.undoes_id)"_s;

    tx.execute(name, {undoId});
}

bool requests::approveAtQuorum(Transaction &tx, const domain::RequestJob &job,
                               qint64 expiresInSeconds)
{
    // The parts of a WITH don't see each other's table changes, so both read from `approved`. The
    // job's created_at determines its position in the queue, so it is set to the due time.
    // Otherwise, a change scheduled for next week would hold up every other change to its secret
    // until then. `kept` avoids `shredded_at IS NULL`, which would let PostgreSQL scan the index of
    // all stored values, because its statistics often show that index as empty.
    //
    // The times come from the statement, because now() is the start of the transaction, which says
    // nothing about the order of approvals.
    //
    // `found_secret`: if the secret was known to exist at any time since submission, an approver
    // may have seen that, so the job must not create it. AWS secrets without a value are exempt,
    // because an agent may list them but treat them as absent when writing.
    static const QString approveRequest = uR"(
        WITH approved AS (
            UPDATE access_requests r
            SET status = 'approved', job_id = :job, decided_at = statement_timestamp(),
                expires_at = greatest(statement_timestamp(), r.not_before) + :seconds::bigint * interval '1 second'
            WHERE r.id = :request AND r.status = 'pending'
              AND (r.is_released OR r.expires_at > clock_timestamp()
                                    AND (SELECT u.enabled FROM users u WHERE u.id = r.requester_id) AND sb_is_complete(r))
            RETURNING r.store_id, r.secret_id, r.type, r.restores_secret, r.created_at, r.expires_at, r.decided_at,
                      greatest(r.decided_at, r.not_before) AS due_at
        ), kept AS (
            UPDATE secret_wraps w SET expires_at = approved.expires_at
            FROM approved WHERE w.request_id = :request AND w.encrypted_value IS NOT NULL
        )
        INSERT INTO sync_jobs (id, request_id, correlation_id, job_type, agent_scope, scope_provider, scope_cluster, scope_agent,
                               payload, generates, required_ability, created_at, not_before, store_id, secret_id, found_secret)
        SELECT :job::uuid, :request::uuid, ?::uuid, ?::text, ?::jsonb, ?::text, ?::text, ?::uuid,
               ?::jsonb, ?::boolean, ?::text, due_at, nullif(due_at, decided_at), store_id, secret_id,
               type = 'patch' AND NOT restores_secret AND EXISTS (
                   SELECT FROM secrets s
                   WHERE s.id = sb_secret_id(approved.secret_id) AND (s.version IS NOT NULL OR NOT jsonb_exists(?::jsonb, s.provider_type))
                     AND (s.status = 'present' OR s.status = 'missing' AND s.missing_at > approved.created_at))
        FROM approved)"_s;

    return tx.execute(approveRequest, {{"job", job.id},
                                       {"request", job.requestId},
                                       {"seconds", expiresInSeconds},
                                       job.correlationId,
                                       job.type.text(),
                                       jsonText(job.agentScope),
                                       job.scopeProvider,
                                       job.scopeCluster,
                                       job.scopeAgent,
                                       jsonText(job.payload),
                                       job.generates,
                                       job.requiredAbility,
                                       jsonText(api::providerTypesWith(
                                           &api::ProviderType::listsSecretsWithoutValue))}) == 1;
}

std::vector<QUuid> requests::listAtQuorum(Transaction &tx, int limit)
{
    // Counts all votes first, which is cheap. Checks the voters only for requests with enough
    // votes.
    static const QString listComplete = uR"(
        SELECT r.id FROM access_requests r
        WHERE r.status = 'pending' AND r.expires_at > now()
          AND EXISTS (SELECT FROM users u WHERE u.id = r.requester_id AND u.enabled)
          AND CASE WHEN r.min_approvers <= (SELECT count(*) FROM approvals a
                                            WHERE a.request_id = r.id AND a.decision = 'approve')
                   THEN sb_is_complete(r) END
        UNION ALL
        SELECT (array_agg(r.id))[1] FROM access_requests r
        WHERE r.status = 'pending' AND r.set_id IS NOT NULL AND r.type = 'patch'
        GROUP BY r.set_id HAVING CASE WHEN count(*) = max(r.set_size) THEN sb_is_set_approved(r.set_id) END
        LIMIT ?)"_s;

    std::vector<QUuid> ids;
    const auto rows = tx.query(listComplete, {limit});
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.push_back(row.uuid("id"_L1));
    return ids;
}

std::vector<QUuid> requests::listOverdue(Transaction &tx, int limit)
{
    static const QString listOverdueRequests = uR"(
        SELECT r.id FROM access_requests r
        WHERE r.status IN ('pending', 'approved') AND r.expires_at <= now()
          AND NOT EXISTS (SELECT FROM sync_jobs j
                          WHERE j.request_id = r.id AND j.status = 'claimed' AND j.claim_expires_at > now())
        ORDER BY r.expires_at
        LIMIT ?)"_s;

    std::vector<QUuid> ids;
    const auto rows = tx.query(listOverdueRequests, {limit});
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.push_back(row.uuid("id"_L1));
    return ids;
}

bool requests::expireIfOverdue(Transaction &tx, const QUuid &id)
{
    static const QString expireRequest = uR"(
        UPDATE access_requests r
        SET status = 'expired', finished_at = now(),
            (outcome, version_before) = (
                SELECT CASE WHEN bool_or(j.handed_out) THEN 'unknown' END,
                       max(nullif(j.write_version, '')) FILTER (WHERE NOT j.unrecorded)
                FROM sync_jobs j WHERE j.request_id = r.id)
        WHERE r.id = ? AND r.status IN ('pending', 'approved') AND r.expires_at <= now()
          AND NOT EXISTS (SELECT FROM sync_jobs j
                          WHERE j.request_id = r.id AND j.status = 'claimed' AND j.claim_expires_at > now()))"_s;

    return tx.execute(expireRequest, {id}) == 1;
}

} // namespace sb::storage
