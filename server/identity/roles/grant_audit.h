// Audit events for role assignments.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/platform/transactions/audit_log.h"
#include "shared/api/role.h"

namespace sb::services {

[[nodiscard]] QString roleResource(const QUuid &roleId);
[[nodiscard]] AuditEvent grantEvent(const api::UserRole &grant, const QString &roleName);
[[nodiscard]] AuditEvent revokeEvent(const api::UserRole &grant, const QString &roleName);

/// Deletes expired grants and returns their audit events. Call this before anything that could
/// overwrite an expired grant or delete its role.
[[nodiscard]] std::vector<AuditEvent> removeEndedGrants(storage::Transaction &tx, int limit = 1000);

} // namespace sb::services
