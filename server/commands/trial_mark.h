// An unfinished `init --trial` is marked by a comment on the server's role. The mark is created
// with the trial's first change, and disappears if the role is dropped.
#pragma once

#include "server/platform/database/database.h"

namespace sb::storage {

// All functions here throw StorageError.

/// Returns the database of the unfinished trial that created the role, or an empty string.
[[nodiscard]] QString unfinishedTrialOf(const Database &maintenance, const QString &role);
/// Creates the role together with the mark, unless the mark exists.
void markTrial(const Database &maintenance, const QString &role, const QString &database);
/// Removes the mark from the role, if it has one.
void unmarkTrial(const Database &maintenance, const QString &role);

} // namespace sb::storage
