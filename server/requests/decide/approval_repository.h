// Table approvals. Each user has one vote per request.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"

#include <QString>

namespace sb::storage {

/// SQL condition: whether vote `a` on request `r` counts. For a pending request, it checks the
/// voter's current eligibility. Otherwise, it uses the result recorded at the time of the decision.
inline const QString voteCounts = QStringLiteral(
    "CASE WHEN r.status = 'pending' THEN sb_may_vote(r, a.approver_id) ELSE a.counted END");

namespace approvals {

/// Stores a vote. A rejection replaces the same user's approval. Returns false and writes nothing
/// for any other second vote, or for an approval whose `knowsOfDelete` doesn't match whether the
/// request is a delete.
[[nodiscard]] bool insert(Transaction &tx, const domain::Approval &vote,
                          bool knowsOfDelete = false);

} // namespace approvals

} // namespace sb::storage
