// Keeps the stores in step with what agents report.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/platform/transactions/audit_log.h"
#include "shared/api/store.h"

#include <vector>

namespace sb::services {

/// Returns an event about the store that also has its type and name.
[[nodiscard]] AuditEvent storeEvent(const QString &action, const api::Store &store,
                                    QJsonObject metadata = {});

/// For a heartbeat with other stores or mounts than the one before.
[[nodiscard]] std::vector<AuditEvent> takeReportedStores(storage::Transaction &tx,
                                                         const QUuid &agentId);

/// The first default mount of a store moves no rights, so it needs no confirmation.
[[nodiscard]] std::vector<AuditEvent> acceptFirstMounts(storage::Transaction &tx);

} // namespace sb::services
