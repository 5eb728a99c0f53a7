// The step of a correction that replaces a member of a set.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::services {

/// Puts a correction into the set of the locked request that it replaces. Drops the set's scheduled
/// time from the correction if it has passed. Returns InvalidValue or NotPending.
[[nodiscard]] core::Result<void> inheritSet(storage::Transaction &tx,
                                            const domain::AccessRequest &corrected,
                                            domain::AccessRequest &correction);

} // namespace sb::services
