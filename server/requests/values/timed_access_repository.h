// Table request_accesses: accesses that have started. Each has the id of its first request. A
// trigger adds the row at the first reveal.
#pragma once

#include "server/platform/database/transaction.h"

#include <optional>
#include <vector>

#include <QUuid>

namespace sb::storage {

namespace timed_access {

/// Lists a user's active accesses, latest end time first. If `secretId` is set, lists only accesses
/// to that secret.
[[nodiscard]] std::vector<QUuid> listRunning(Transaction &tx, const QUuid &requesterId,
                                             const std::optional<QUuid> &secretId);
/// Returns whether the secret was or may have been deleted by a request after the access was
/// requested, without the delete being undone. If so, any secret with that name is not the one the
/// approvers meant.
[[nodiscard]] bool hasLostSecret(Transaction &tx, const QUuid &id);
/// Ends the access now. Waits for any repeat reveals that are being approved, and prevents further
/// approvals. Returns false if the access is not active.
[[nodiscard]] bool stop(Transaction &tx, const QUuid &id);
/// Locks and lists the requests of an access that are waiting for an agent or have values.
[[nodiscard]] std::vector<QUuid> lockOpenRepeatReveals(Transaction &tx, const QUuid &id);

} // namespace timed_access

} // namespace sb::storage
