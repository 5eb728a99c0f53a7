// Discoveries that the server starts automatically, either of a whole store or of one secret's
// keys.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "server/platform/transactions/audit_log.h"
#include "shared/core/result.h"

#include <chrono>
#include <optional>
#include <vector>

#include <QSet>
#include <QUuid>

namespace sb::services {

/// Queues a discovery for each store that hasn't had one within its interval, and does the same for
/// each additional mount that a target names. If access to a mount's root is denied, its targets
/// are discovered one by one. `setting` is SB_WORKER_DISCOVER_INTERVAL.
[[nodiscard]] std::vector<AuditEvent>
discoverDueStores(storage::Transaction &tx, std::optional<std::chrono::milliseconds> setting);

/// Asks an agent for the keys of a secret that the caller may list. To get them, the agent may read
/// the values without an approval, so this is limited to once a minute per secret and 60 times a
/// minute per caller, and locked secrets are skipped. Returns the audit event if an agent was
/// asked. Set `lacksValues` if a plain value is unknown, to ask even if the keys were just
/// reported.
[[nodiscard]] std::optional<AuditEvent> askForKeys(storage::Transaction &tx,
                                                   const domain::Caller &caller,
                                                   const QUuid &secretId, bool lacksValues = false);

/// The most secrets that askForValues() has inspected for one caller, at once and per minute.
inline constexpr int maxSecretsToReread = 1000;

/// Asks agents for the keys and plain values of secrets that the caller may list, however recently
/// they were read. A result is fresh if its CurrentValues::readAt isn't before the time of this
/// transaction. Skips secrets that are locked or have no online agent. A secret gets at most two
/// open jobs.
///
/// Counts as one call of askForKeys(). Returns RateLimited beyond that limit or maxSecretsToReread.
/// Otherwise, returns the audit events, if any.
[[nodiscard]] core::Result<std::vector<AuditEvent>>
askForValues(storage::Transaction &tx, const domain::Caller &caller, const QSet<QUuid> &secretIds);

/// Like askForValues(), but asks at most once a minute per secret, so that clients can poll. Beyond
/// the caller's limits, it asks for nothing.
[[nodiscard]] std::vector<AuditEvent> askForRecentValues(storage::Transaction &tx,
                                                         const domain::Caller &caller,
                                                         const QSet<QUuid> &secretIds);

/// Asks an agent for the keys of each secret in `secretIds` that has a pending request. These
/// secrets have a new version, so voters would otherwise no longer be warned about a misspelled
/// key.
[[nodiscard]] std::vector<AuditEvent> askForNewKeys(storage::Transaction &tx, const QUuid &storeId,
                                                    const QSet<QUuid> &secretIds);

} // namespace sb::services
