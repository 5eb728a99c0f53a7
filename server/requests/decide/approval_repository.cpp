#include "server/requests/decide/approval_repository.h"

#include "server/platform/database/object_rows.h"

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

std::vector<domain::Approval> approvals::listByRequest(Transaction &tx, const QUuid &requestId)
{
    static const QString listVotes =
        u"SELECT "_s + columnsOf<domain::Approval>(u"a"_s) +
        u", coalesce(nullif(u.display_name, ''), u.email) AS approver_name, u.email AS approver_email, "_s +
        voteCounts + uR"( AS counts
        FROM approvals a JOIN users u ON u.id = a.approver_id JOIN access_requests r ON r.id = a.request_id
        WHERE a.request_id = ?
        ORDER BY a.created_at, a.id)"_s;

    std::vector<domain::Approval> votes;
    for (const Row &row : tx.query(listVotes, {requestId})) {
        domain::Approval &vote = votes.emplace_back(objectFrom<domain::Approval>(row));
        vote.approverName = row.text("approver_name"_L1);
        vote.approverEmail = row.text("approver_email"_L1);
        vote.counts = row.flag("counts"_L1);
    }
    return votes;
}

} // namespace sb::storage
