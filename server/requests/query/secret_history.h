// The history of a secret: executed requests and outside changes.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/query/secret_history_repository.h"
#include "shared/api/secret_details.h"

namespace sb::services {

/// Lists the history, newest first, including only the requests that the caller may see and, for
/// the secret's team, everyone's changes. Returns NotFound unless secret.list covers the secret.
[[nodiscard]] core::Result<domain::Page<api::SecretHistoryEntry>>
listSecretHistory(const UnitOfWork &unitOfWork, const domain::CallContext &call,
                  const storage::HistoryFilter &filter, const domain::PageRequest &page);

} // namespace sb::services
