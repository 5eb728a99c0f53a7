// Keeps `sb-server dev` from using, unnoticed, a database that the shell happens to name.
#pragma once

#include <QString>

namespace sb::app {

/// Names the database of DATABASE_URL. If it has only tables of another application, asks at a
/// terminal, and otherwise warns. Returns false if the user declines. Throws StorageError.
[[nodiscard]] bool confirmDevDatabase(const QString &url);

/// Removes the variables of libpq, with which a connection to the private PostgreSQL would fail or
/// reach another one. Keeps PGOPTIONS, which only sets up the session.
void unsetPostgresVariables();

} // namespace sb::app
