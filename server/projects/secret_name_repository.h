// Reads what the names of secrets depend on (shared/api/secret_name.h).
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/api/secret_name.h"
#include "shared/core/uuid_text.h"

#include <vector>

namespace sb::storage {

namespace secret_names {

/// One statement, for any number of names. With a store, the result only writes the names of
/// secrets in that store, and does not grow with the number of others.
[[nodiscard]] api::SecretNames load(Transaction &tx, const std::optional<QUuid> &storeId = {});
/// The same for the stores that the text before the colon of a name can mean.
[[nodiscard]] api::SecretNames loadCalled(Transaction &tx, const QString &store);

/// Returns a column that saves the statement of `load`, for the stores that the SQL `storeId` gives
/// for the rows. Only one row has a value, so the SELECT that it stands in must have no LIMIT. It
/// cannot have FOR UPDATE either.
[[nodiscard]] QString column(const QString &storeId);
/// The same for a statement with one row.
[[nodiscard]] QString columnOfOneRow(const QString &storeId);
/// These read that column.
[[nodiscard]] std::vector<api::NamedStore> storesFrom(std::span<const Row> rows);
[[nodiscard]] api::SecretNames from(std::span<const Row> rows);

/// For a row with these columns of a request: provider_type, cluster_name, kv_mount, effective_ref
/// and store_id.
[[nodiscard]] QString ofRequest(const api::SecretNames &names, const Row &row);

/// Returns the present secrets that have the path of one of the readings, and its mount if it has
/// one. Does not look at their stores.
[[nodiscard]] std::vector<QUuid> findPresent(Transaction &tx,
                                             const std::vector<api::NameParts> &readings);
/// Returns the first few secrets with such an ID.
[[nodiscard]] std::vector<QUuid> findByIds(Transaction &tx, const core::UuidRange &ids);

} // namespace secret_names

} // namespace sb::storage
