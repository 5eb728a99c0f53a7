// Keeps a restore from bringing back credentials that were revoked or replaced after the backup.
// Grants and rules are left alone, because undoing a change to them may be the point of the
// restore.
#pragma once

#include "server/maintenance/lost_revocation_repository.h"
#include "server/platform/transactions/audit_log.h"

namespace sb::services {

/// Returns the audit events. A replaced password or agent secret is cleared instead of copied from
/// the newer database, because an intruder may have chosen the newer one.
[[nodiscard]] std::vector<AuditEvent> revokeAgain(storage::Transaction &tx,
                                                  const storage::LostRevocation &lost);

} // namespace sb::services
