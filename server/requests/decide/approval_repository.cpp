#include "server/requests/decide/approval_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

bool approvals::insert(Transaction &tx, const domain::Approval &vote, bool knowsOfDelete)
{
    static const QString insertVote = uR"(
        INSERT INTO approvals (id, request_id, approver_id, decision, comment)
        SELECT :id::uuid, r.id, :voter::uuid, :decision::text, :comment::text FROM access_requests r
        WHERE r.id = :request AND (:decision::text = 'reject' OR r.deletes_secret = :deletes::boolean)
        ON CONFLICT (request_id, approver_id) DO UPDATE
        SET id = EXCLUDED.id, decision = EXCLUDED.decision, comment = EXCLUDED.comment, created_at = EXCLUDED.created_at,
            counted = true
        WHERE approvals.decision = 'approve' AND EXCLUDED.decision = 'reject')"_s;

    return tx.execute(insertVote, {{"id", vote.id},
                                   {"request", vote.requestId},
                                   {"voter", vote.approverId},
                                   {"decision", vote.decision.text()},
                                   {"comment", vote.comment},
                                   {"deletes", knowsOfDelete}}) == 1;
}

} // namespace sb::storage
