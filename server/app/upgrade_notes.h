// What an upgrade changes in existing data, for the person who runs it.
#pragma once

#include "server/platform/database/database.h"

#include <QStringList>

namespace sb::app {

/// Returns one line for each grant that will cover more secrets once this program has migrated the
/// database.
[[nodiscard]] QStringList grantsThatGainReach(const storage::Database &database);

} // namespace sb::app
