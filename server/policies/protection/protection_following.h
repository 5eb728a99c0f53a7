// Carries the change of a workflow over to the protected folders that override it.
#pragma once

#include "server/platform/transactions/audit_log.h"
#include "server/policies/protection/overridden_rules.h"

namespace sb::services {

/// Whether an edit also updates the protected folders that override the edited rule.
enum class ProtectedFolders { Follow, Keep };

struct FollowedChange
{
    /// One event for each workflow that was updated.
    std::vector<AuditEvent> events = {};
    QStringList notes = {};
};

/// Saves the edits of domain::editsFollowing. Call this after saving the change itself. The caller
/// must have taken the lock for rule changes before it read `change.before`.
[[nodiscard]] FollowedChange updateProtectedFolders(storage::Transaction &tx,
                                                    const domain::WorkflowChange &change);

} // namespace sb::services
