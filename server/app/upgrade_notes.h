// Describes how an upgrade changes existing data, for the operator who runs it.
#pragma once

#include "server/platform/database/database.h"

#include <QStringList>

namespace sb::app {

/// Returns a sentence that points to the manual if the database is from version 0.5.0 or earlier,
/// or else an empty string. `applied` is the number of migrations that it had before the upgrade.
[[nodiscard]] QString manualStepsNote(int applied);
/// Returns one line for each project or environment without targets that a rule or grant uses. The
/// database must be migrated.
[[nodiscard]] QStringList environmentsWithoutTargets(const storage::Database &database);

} // namespace sb::app
