#include "server/requests/request_transitions.h"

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
            job_id = coalesce(?::uuid, job_id),
            expires_at = coalesce(now() + ?::bigint * interval '1 second', expires_at),
            decided_at = CASE WHEN ?::boolean THEN coalesce(decided_at, now()) ELSE decided_at END,
            finished_at = CASE WHEN ?::boolean THEN now() ELSE finished_at END
        WHERE id = ? AND status = ?)"_s;

    return tx.execute(moveRequest, {api::toWord(to), fields.rejectReason, fields.failureReason,
                                    fields.outcome, fields.versionBefore, fields.versionAfter,
                                    fields.jobId, fields.expiresInSeconds, isDecision(to),
                                    isFinal(to), id, api::toWord(from)}) == 1;
}

void requests::nameCorrection(Transaction &tx, const QUuid &id, const QUuid &correctionId)
{
    static const QString name = u"UPDATE access_requests SET corrected_by_id = ? WHERE id = ?"_s;

    tx.execute(name, {correctionId, id});
}

bool requests::approveAtQuorum(Transaction &tx, const QUuid &id, const QUuid &jobId,
                               qint64 expiresInSeconds)
{
    static const QString approveRequest = uR"(
        UPDATE access_requests r
        SET status = 'approved', job_id = ?, decided_at = now(),
            expires_at = now() + ?::bigint * interval '1 second'
        WHERE r.id = ? AND r.status = 'pending' AND r.expires_at > clock_timestamp()
          AND EXISTS (SELECT FROM users u WHERE u.id = r.requester_id AND u.enabled)
          AND sb_is_complete(r))"_s;

    return tx.execute(approveRequest, {jobId, expiresInSeconds, id}) == 1;
}

std::vector<QUuid> requests::listAtQuorum(Transaction &tx, int limit)
{
    // Counts all votes first, which is cheap. Checks the voters only for requests with enough
    // votes.
    static const QString listComplete = uR"(
        SELECT r.id FROM access_requests r
        WHERE r.status = 'pending' AND r.expires_at > now() AND NOT sb_lacks_values(r)
          AND EXISTS (SELECT FROM users u WHERE u.id = r.requester_id AND u.enabled)
          AND CASE WHEN r.min_approvers <= (SELECT count(*) FROM approvals a
                                            WHERE a.request_id = r.id AND a.decision = 'approve')
                   THEN sb_is_complete(r) END
        LIMIT ?)"_s;

    std::vector<QUuid> ids;
    for (const Row &row : tx.query(listComplete, {limit}))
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
    for (const Row &row : tx.query(listOverdueRequests, {limit}))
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
