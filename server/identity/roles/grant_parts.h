#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "shared/api/role.h"
#include "shared/core/result.h"

namespace sb::services {

/// Returns the scope of a new grant in its normal form, or InvalidValue.
[[nodiscard]] core::Result<api::Scope> grantedScope(const api::Scope &wanted);

/// Returns the role, locked. Returns InvalidValue unless it and the project that the scope may name
/// exist, and Escalation if `actor` does not hold all its permissions and user_role.edit until
/// `endsAt`, or for ever without it. An emergency role counts as secret.approve.
[[nodiscard]] core::Result<api::Role>
grantedRole(storage::Transaction &tx, const domain::Caller &actor, const QUuid &roleId,
            const api::Scope &scope, const std::optional<core::Timestamp> &endsAt = {});

} // namespace sb::services
