// Looks up the secret and agent data needed to decide whether a secret can be deleted.
#pragma once

#include "server/platform/common/scope_match.h"
#include "server/platform/database/transaction.h"
#include "server/requests/submit/delete_rules.h"

namespace sb::storage {

/// Returns the facts about the secret at `place`. An unset `secretId` means that no agent has seen
/// the secret. Leaves `isLocked` false.
[[nodiscard]] domain::DeleteFacts findDeleteFacts(Transaction &tx,
                                                  const std::optional<QUuid> &secretId,
                                                  const domain::ScopeTarget &place);

} // namespace sb::storage
