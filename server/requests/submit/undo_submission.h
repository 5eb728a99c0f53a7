// The steps of a submission that only apply to an undo.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::services {

/// Decides whether a new undo of a change may overwrite newer values, and how many approvals it
/// needs if the change was someone else's. The undo's snapshot must already contain the current
/// workflow.
[[nodiscard]] core::Result<void> completeUndo(storage::Transaction &tx,
                                              domain::AccessRequest &undo);

/// Queues the email about a new undo, regardless of the workflow's channels. Skips a requester who
/// has no mailbox, is disabled, or can no longer request the secret.
void notifyOriginalRequester(storage::Transaction &tx, const domain::AccessRequest &undo);

} // namespace sb::services
