#include "server/requests/decide/approval_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

bool approvals::insert(Transaction &tx, const domain::Approval &vote)
{
    static const QString insertVote = uR"(
        INSERT INTO approvals (id, request_id, approver_id, decision, comment)
        VALUES (?, ?, ?, ?, ?)
        ON CONFLICT (request_id, approver_id) DO UPDATE
        SET id = EXCLUDED.id, decision = EXCLUDED.decision, comment = EXCLUDED.comment, created_at = EXCLUDED.created_at,
            counted = true
        WHERE approvals.decision = 'approve' AND EXCLUDED.decision = 'reject')"_s;

    return tx.execute(insertVote, {vote.id, vote.requestId, vote.approverId, vote.decision.text(),
                                   vote.comment}) == 1;
}

} // namespace sb::storage
