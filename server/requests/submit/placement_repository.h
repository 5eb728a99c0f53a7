// Open requests that have no store, in the table access_requests.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"

#include <optional>
#include <vector>

namespace sb::storage {

namespace placements {

/// Lists the open requests without a store that can now be assigned one or marked as failed, oldest
/// first. Excludes requests whose job is claimed by an agent. The rows are not locked.
[[nodiscard]] std::vector<QUuid> list(Transaction &tx);
/// Returns the store of the request's secret, if it has one.
[[nodiscard]] std::optional<QUuid> findStoreOfSecret(Transaction &tx,
                                                     const domain::AccessRequest &request);

/// Saves the store, name, mount and secret to both the request and its job.
void save(Transaction &tx, const domain::AccessRequest &request);

} // namespace placements

} // namespace sb::storage
