// Loads the store data that is needed to format and parse secret names (see
// shared/api/secret_name.h).
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/api/secret_name.h"
#include "shared/core/uuid_text.h"

#include <vector>

namespace sb::storage {

namespace secret_names {

/// Loads the data for any number of names in one statement. If `storeId` is set, the result can
/// only format the names of secrets in that store, and its size doesn't depend on the number of
/// other stores.
[[nodiscard]] api::SecretNames load(Transaction &tx, const std::optional<QUuid> &storeId = {});
/// Like load(), for the stores that `store` can refer to. `store` is the part of a name before the
/// colon.
[[nodiscard]] api::SecretNames loadCalled(Transaction &tx, const QString &store);

/// Returns an SQL column with the same data as `load`, which saves a separate statement. It covers
/// the stores that the SQL expression `storeId` yields for the rows. Only one row gets a value, so
/// the SELECT that contains the column must not have a LIMIT. It can't have FOR UPDATE either.
[[nodiscard]] QString column(const QString &storeId);
/// Like column(), for a statement that returns a single row.
[[nodiscard]] QString columnOfOneRow(const QString &storeId);
/// These two functions read the column from column() or columnOfOneRow().
[[nodiscard]] std::vector<api::NamedStore> storesFrom(std::span<const Row> rows);
[[nodiscard]] api::SecretNames from(std::span<const Row> rows);

/// Returns the name of a request's secret. The row must have the request's columns provider_type,
/// cluster_name, kv_mount, effective_ref and store_id.
[[nodiscard]] QString ofRequest(const api::SecretNames &names, const Row &row);

/// `readings` are the possible interpretations of a typed name. Returns the present secrets that
/// match one of them by path, and also by mount if it has one. Stores aren't compared.
[[nodiscard]] std::vector<QUuid> findPresent(Transaction &tx,
                                             const std::vector<api::NameParts> &readings);
/// Returns up to 20 secrets whose ID is in this range.
[[nodiscard]] std::vector<QUuid> findByIds(Transaction &tx, const core::UuidRange &ids);

} // namespace secret_names

} // namespace sb::storage
