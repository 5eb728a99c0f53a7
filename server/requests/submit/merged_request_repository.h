// The open requests of a store that was just merged, in the table access_requests.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"

#include <vector>

namespace sb::storage {

namespace merged_requests {

/// Lists the store's open requests, oldest first. Leaves out those whose job an agent has claimed
/// or begun, because that agent is working in the right store.
[[nodiscard]] std::vector<QUuid> list(Transaction &tx, const QUuid &storeId);

/// Saves the name, mount and secret to both the request and its job.
void save(Transaction &tx, const domain::AccessRequest &request);

} // namespace merged_requests

} // namespace sb::storage
