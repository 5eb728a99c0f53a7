// Keeps `sb-server dev` from silently using a database that happens to be set in the shell's
// environment.
#pragma once

#include <QString>

namespace sb::app {

/// Prints which database DATABASE_URL refers to. If that database only contains another
/// application's tables, asks for confirmation, or just warns if there is no terminal. Returns
/// false if the user declines. Throws StorageError.
[[nodiscard]] bool confirmDevDatabase(const QString &url);

/// Unsets libpq's environment variables, which could make a connection to the private PostgreSQL
/// fail or reach another server. Keeps PGOPTIONS, which only configures the session.
void unsetPostgresVariables();

} // namespace sb::app
