// Undo permission checks that depend on the secret's current place.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"

namespace sb::services {

/// Whether the request deleted, or may have deleted, a secret whose deletion the caller could
/// request today. If so, the caller may request an undo even if they cannot see the request.
[[nodiscard]] bool mayRepeatDelete(storage::Transaction &tx, const domain::Caller &caller,
                                   const domain::AccessRequest &request);

/// Returns `may_undo` for a request that the caller may read. Queries the database only for a
/// delete.
[[nodiscard]] bool offersUndo(storage::Transaction &tx, const domain::Caller &caller,
                              const domain::AccessRequest &request);

} // namespace sb::services
