// What an upgrade changes in existing data, for the person who runs it.
#pragma once

#include "server/platform/database/database.h"

#include <QStringList>

namespace sb::app {

/// Returns one line for each grant that will cover more secrets once this program has migrated the
/// database.
[[nodiscard]] QStringList grantsThatGainReach(const storage::Database &database);
/// Returns one line for each policy, target and grant that may apply to more requests after the
/// migration, once a request without a mount gets the default mount of its store.
[[nodiscard]] QStringList rulesThatGainByDefaultMounts(const storage::Database &database);

/// Whether the database is past the migration that has given each request its store.
[[nodiscard]] bool hasStoresAsRows(const storage::Database &database);
/// Returns what that migration has decided, and what is left to an administrator.
[[nodiscard]] QStringList storeDecisions(const storage::Database &database);
/// Returns one line for each agent from which a migration has taken a store.
[[nodiscard]] QStringList agentsThatLostStores(const storage::Database &database);

} // namespace sb::app
