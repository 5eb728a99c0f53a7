// Files of sql/, compiled into the program.
#pragma once

#include "server/platform/database/migrator.h"

#include <vector>

#include <QByteArray>

namespace sb::storage {

/// Returns the migrations in order of number.
[[nodiscard]] std::vector<Migration> embeddedMigrations();

/// Returns sql/grants.sql, for Migrator::grant.
[[nodiscard]] QByteArray embeddedGrants();

} // namespace sb::storage
