// Which row of the table secrets a place is. 0085_one_identity.sql explains provisional rows.
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/api/location.h"

#include <optional>

namespace sb::storage {

namespace secret_identity {

/// Returns the ID of the secret at this place, and adds its row if there is none.
[[nodiscard]] QUuid findOrAdd(Transaction &tx, const api::Location &location);

/// Returns the ID of the row into which this one is merged, or else its own.
[[nodiscard]] QUuid mainIdOf(Transaction &tx, const QUuid &id);

/// Gives up to `limit` provisional rows their whole place, and merges rows that then have the same.
/// With `secretRef`, only those of this name. Returns their number.
int completePlaces(Transaction &tx, const std::optional<QString> &secretRef, int limit);

} // namespace secret_identity

} // namespace sb::storage
