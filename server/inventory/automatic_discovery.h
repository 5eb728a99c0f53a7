// Discoveries that the server starts by itself: of each store, and of one secret for its keys.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "server/platform/transactions/audit_log.h"

#include <chrono>
#include <optional>
#include <vector>

#include <QSet>
#include <QUuid>

namespace sb::services {

/// Queues a discovery of each store that has had none within its interval, and likewise of each
/// additional mount that a target names. If a mount's root is denied, its targets are discovered
/// one by one. `setting` is SB_WORKER_DISCOVER_INTERVAL.
[[nodiscard]] std::vector<AuditEvent>
discoverDueStores(storage::Transaction &tx, std::optional<std::chrono::milliseconds> setting);

/// Asks an agent for the keys of a secret that the caller may list. The agent may read the values
/// for that, without an approval. So this does nothing more than once a minute for a secret, or
/// more than 60 times a minute for a caller, and nothing for a locked secret. Returns the event if
/// an agent was asked.
[[nodiscard]] std::optional<AuditEvent>
askForKeys(storage::Transaction &tx, const domain::Caller &caller, const QUuid &secretId);

/// The same for those of these secrets of a store that have a pending request. Each has a new
/// version, so its voters would no longer be warned of a misspelt key.
[[nodiscard]] std::vector<AuditEvent> askForNewKeys(storage::Transaction &tx, const QUuid &storeId,
                                                    const QSet<QUuid> &secretIds);

} // namespace sb::services
