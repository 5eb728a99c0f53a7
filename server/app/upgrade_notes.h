// Describes how an upgrade changes existing data, for the operator who runs it.
#pragma once

#include "server/platform/database/database.h"

#include <QStringList>

namespace sb::app {

/// Returns one line for each grant that will cover more secrets once this program has migrated the
/// database.
[[nodiscard]] QStringList grantsThatGainReach(const storage::Database &database);
/// Returns one line for each policy, target and grant that may apply to more requests after the
/// migration, because requests without a mount then get their store's default mount.
[[nodiscard]] QStringList rulesThatGainByDefaultMounts(const storage::Database &database);

/// Returns whether the database has had the migration that assigns each request to a store.
[[nodiscard]] bool hasStoresAsRows(const storage::Database &database);
/// Returns the decisions that the store migration made, and those that it left to an administrator.
[[nodiscard]] QStringList storeDecisions(const storage::Database &database);
/// Returns one line for each agent that lost a store in a migration.
[[nodiscard]] QStringList agentsThatLostStores(const storage::Database &database);
/// Returns one line for each project or environment without targets that a rule or grant uses. The
/// database must be migrated.
[[nodiscard]] QStringList environmentsWithoutTargets(const storage::Database &database);

} // namespace sb::app
