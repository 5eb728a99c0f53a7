// A comment on the server's role says that `init --trial` has created it and has not finished. It
// exists from the first change on, and ends with the role.
#pragma once

#include "server/platform/database/database.h"

namespace sb::storage {

// These throw StorageError.

/// Returns the database of the unfinished trial that has created the role, or an empty string.
[[nodiscard]] QString unfinishedTrialOf(const Database &maintenance, const QString &role);
/// Creates the role together with the mark, unless the mark exists.
void markTrial(const Database &maintenance, const QString &role, const QString &database);
/// Does nothing for a role without the mark.
void unmarkTrial(const Database &maintenance, const QString &role);

} // namespace sb::storage
