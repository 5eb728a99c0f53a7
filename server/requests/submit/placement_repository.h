// Open requests that have no store, in the table access_requests.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"

#include <optional>
#include <vector>

namespace sb::storage {

namespace placements {

/// Lists the open requests without a store that can be placed or failed now, oldest first. Leaves
/// out requests whose job an agent holds. The rows are not locked.
[[nodiscard]] std::vector<QUuid> list(Transaction &tx);
/// Returns the store that the secret of the request has, if any.
[[nodiscard]] std::optional<QUuid> findStoreOfSecret(Transaction &tx,
                                                     const domain::AccessRequest &request);

/// Saves the store, name, mount and secret of the request, also in its job.
void save(Transaction &tx, const domain::AccessRequest &request);

} // namespace placements

} // namespace sb::storage
