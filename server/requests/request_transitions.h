// Changes of a request's status in the table access_requests.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"
#include "server/requests/decide/request_job.h"

#include <optional>
#include <vector>

namespace sb::storage {

/// Columns that a transition changes besides the status. Empty members leave their column
/// unchanged.
struct TransitionFields
{
    std::optional<QString> rejectReason = {};
    std::optional<QString> failureReason = {};
    /// `unknown` if an agent may have written the values of a patch that did not succeed.
    std::optional<QString> outcome = {};
    std::optional<QString> versionBefore = {};
    std::optional<QString> versionAfter = {};
    std::optional<QString> versionRead = {};
    std::optional<api::KeyChanges> keyResults = {};
    /// JSON that an undo of this patch needs (secret_states::takeWrite).
    std::optional<QString> replacedDates = {};
};

namespace requests {

/// Updates the row only if its status is `from`, so the database resolves races. Sets decided_at or
/// finished_at to match the new status. Returns false if the row had a different status.
[[nodiscard]] bool transition(Transaction &tx, const QUuid &id, domain::RequestStatus from,
                              domain::RequestStatus to, const TransitionFields &fields = {});

void setSignatures(Transaction &tx, const QUuid &id, const QStringList &signatures);
void setPlainKeys(Transaction &tx, const QUuid &id, const QStringList &keys);
/// Stores the agent's receipt. Does nothing for a request without a signed order.
void setReceipt(Transaction &tx, const QUuid &id, const QString &receipt);

void nameCorrection(Transaction &tx, const QUuid &id, const QUuid &correctionId);
/// Records an executed undo on the request that it undoes.
void nameUndo(Transaction &tx, const QUuid &undoId);

/// Approves the request of `job` and queues the job, if the request is pending, not overdue and
/// complete (sb_is_complete). Votes only count if the voter is currently enabled and eligible. The
/// request and its values then expire `expiresInSeconds` after the job is due, which is either now
/// or at `not_before`. The caller must lock the row first, otherwise two concurrent last votes may
/// miss each other. Returns false if nothing has changed. A member of a set of changes is approved
/// only if it has been released by sets::release, which runs these checks for all members at once.
[[nodiscard]] bool approveAtQuorum(Transaction &tx, const domain::RequestJob &job,
                                   qint64 expiresInSeconds);

/// Lists pending requests that have a quorum by the rule of approveAtQuorum. This can happen if a
/// voter was disabled or lacked a role when the last vote was cast, and their earlier vote now
/// counts again. For each set of changes that can be released, lists one member.
[[nodiscard]] std::vector<QUuid> listAtQuorum(Transaction &tx, int limit);
/// Lists pending and approved requests past expires_at, longest overdue first. Leaves out
/// requests whose job has a live lease, because an agent is working on them. The rows are not
/// locked.
[[nodiscard]] std::vector<QUuid> listOverdue(Transaction &tx, int limit);
/// Expires a pending or approved request under the same condition as listOverdue. The caller must
/// lock the request and its job first. Returns false if the condition is not met. The outcome is
/// unknown if an agent may have written the values of a patch.
[[nodiscard]] bool expireIfOverdue(Transaction &tx, const QUuid &id);

} // namespace requests

} // namespace sb::storage
