// What the tables of secrets and agents say about a secret that somebody wants to delete.
#pragma once

#include "server/platform/common/scope_match.h"
#include "server/platform/database/transaction.h"
#include "server/requests/submit/delete_rules.h"

namespace sb::storage {

/// Without `secretId`, no agent has seen the secret. Leaves `isLocked` false.
[[nodiscard]] domain::DeleteFacts findDeleteFacts(Transaction &tx,
                                                  const std::optional<QUuid> &secretId,
                                                  const domain::ScopeTarget &place);

} // namespace sb::storage
