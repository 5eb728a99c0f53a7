// Who may ask for an undo, where that depends on the place that the secret has today.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"

namespace sb::services {

/// Whether the request has or may have deleted a secret whose delete the caller may request today.
/// The caller may then ask for its undo without seeing it.
[[nodiscard]] bool mayRepeatDelete(storage::Transaction &tx, const domain::Caller &caller,
                                   const domain::AccessRequest &request);

/// Returns `may_undo` of a request that the caller may read. Only a delete costs statements.
[[nodiscard]] bool offersUndo(storage::Transaction &tx, const domain::Caller &caller,
                              const domain::AccessRequest &request);

} // namespace sb::services
