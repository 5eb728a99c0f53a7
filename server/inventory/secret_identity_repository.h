// Maps places to rows of the table secrets. A row is provisional while its mount is unknown, and
// gets the mount once it's known. If another row already has the resulting place, the two are
// merged.
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/api/location.h"

#include <optional>

namespace sb::storage {

namespace secret_identity {

/// Returns the ID of the secret at this place, and adds its row if there is none.
[[nodiscard]] QUuid findOrAdd(Transaction &tx, const std::optional<QUuid> &storeId,
                              const api::Location &location);

/// Returns the ID of the row that this one was merged into, or `id` if it wasn't merged.
[[nodiscard]] QUuid mainIdOf(Transaction &tx, const QUuid &id);

/// Fills in the mount of up to `limit` provisional rows, and merges rows that end up with the same
/// place. If `secretRef` is set, only handles rows with that path. Returns the number of changed
/// rows.
int completePlaces(Transaction &tx, const std::optional<QString> &secretRef, int limit);

/// Moves secrets into the store `into`: those of the store `from`, and those that have the store
/// name `name` but no store yet. Rows that end up with the same place are merged.
void moveInto(Transaction &tx, const QUuid &into, const std::optional<QUuid> &from,
              const std::optional<QString> &name);

} // namespace secret_identity

} // namespace sb::storage
