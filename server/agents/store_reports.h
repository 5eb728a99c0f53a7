// Keeps the stores in step with what agents report.
#pragma once

#include "server/agents/store_links.h"
#include "server/platform/database/transaction.h"
#include "server/platform/transactions/audit_log.h"
#include "shared/api/store.h"

#include <vector>

namespace sb::services {

/// Returns an audit event about the store, with the store's type and name in the metadata.
[[nodiscard]] AuditEvent storeEvent(const QString &action, const api::Store &store,
                                    QJsonObject metadata = {});

/// Returns the `stores` of a heartbeat or claim without the members `trouble` and `paused`.
[[nodiscard]] std::optional<QJsonArray> withoutHealth(const std::optional<QJsonArray> &stores);

/// Links the agent to its stores, and adds or names stores where needed. `stores` comes from
/// `withoutHealth`. If `stores` is unset, the agent's last report counts. `listed` is the store of
/// a listing, and counts only for an agent that has never sent `stores`.
[[nodiscard]] std::vector<AuditEvent>
takeReportedStores(storage::Transaction &tx, const QUuid &agentId,
                   const std::optional<QJsonArray> &stores,
                   const std::optional<domain::ReportedStore> &listed = {});

/// Gives each store without a default mount the mount that all its agents report. A first default
/// mount moves no rights from another mount, so no administrator has to confirm it.
[[nodiscard]] std::vector<AuditEvent> acceptFirstMounts(storage::Transaction &tx);

} // namespace sb::services
