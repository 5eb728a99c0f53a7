// Table request_accesses: accesses that have started. Each has the id of its first request. A
// trigger adds the row at the first reveal.
#pragma once

#include "server/platform/database/transaction.h"

#include <optional>
#include <vector>

#include <QUuid>

namespace sb::storage {

namespace timed_access {

/// Lists the running accesses of a user, the last to end first. With `secretId`, only those
/// to this secret.
[[nodiscard]] std::vector<QUuid> listRunning(Transaction &tx, const QUuid &requesterId,
                                             const std::optional<QUuid> &secretId);
/// Returns whether a request has or may have deleted the secret since the access was requested,
/// and was not undone. A secret of that name is then not the one that the approvers meant.
[[nodiscard]] bool hasLostSecret(Transaction &tx, const QUuid &id);
/// Ends the access now. Waits for repeat reveals that are being approved, and none is approved
/// afterwards. Returns false if it does not run.
[[nodiscard]] bool stop(Transaction &tx, const QUuid &id);
/// Locks and lists the requests of an access that wait for an agent or have values.
[[nodiscard]] std::vector<QUuid> lockOpenRepeatReveals(Transaction &tx, const QUuid &id);

} // namespace timed_access

} // namespace sb::storage
