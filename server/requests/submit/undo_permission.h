// Undo permission checks that depend on the secret's current place.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"

namespace sb::services {

/// Returns `may_undo` for a request that the caller may read, or sees in the secret's history. Pass
/// `isOnTeam` if it's already known whether the caller is on the secret's team.
[[nodiscard]] bool offersUndo(storage::Transaction &tx, const domain::Caller &caller,
                              const domain::AccessRequest &request,
                              std::optional<bool> isOnTeam = {});

} // namespace sb::services
