#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "shared/api/role.h"
#include "shared/core/result.h"

namespace sb::services {

/// Returns the normalized scope for a new grant, or InvalidValue.
[[nodiscard]] core::Result<api::Scope> grantedScope(const api::Scope &wanted);

/// Locks and returns the role to be granted. Returns InvalidValue if the role, or a project named
/// in the scope, doesn't exist. Returns Escalation unless `actor` holds all of the role's
/// permissions, plus user_role.edit, until `endsAt` (or permanently, if that is unset). An
/// emergency role is treated as including secret.approve.
[[nodiscard]] core::Result<api::Role>
grantedRole(storage::Transaction &tx, const domain::Caller &actor, const QUuid &roleId,
            const api::Scope &scope, const std::optional<core::Timestamp> &endsAt = {});

} // namespace sb::services
