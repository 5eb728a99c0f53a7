// Keeps the stores in sync with what agents report.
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

/// Links the agent to its stores, adding or naming stores as needed. `stores` must come from
/// `withoutHealth`. If it is unset, the agent's last report is used. `listed` is the store of a
/// listing, and is only used for an agent that has never sent `stores`.
[[nodiscard]] std::vector<AuditEvent>
takeReportedStores(storage::Transaction &tx, const QUuid &agentId,
                   const std::optional<QJsonArray> &stores,
                   const std::optional<domain::ReportedStore> &listed = {});

/// For each store that has no default mount, adopts the mount that all of its agents report.
/// Setting the first default mount doesn't move permissions away from another mount, so an
/// administrator doesn't have to confirm it.
[[nodiscard]] std::vector<AuditEvent> acceptFirstMounts(storage::Transaction &tx);

} // namespace sb::services
