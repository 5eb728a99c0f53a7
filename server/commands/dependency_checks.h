// Checks the database, the key service and the listener by using them as the server would.
#pragma once

#include "server/commands/check_report.h"
#include "server/commands/service_state.h"
#include "server/config/server_config.h"
#include "server/platform/database/database.h"

#include <optional>

#include <QTcpServer>

namespace sb::app {

/// How to report pending migrations that the server's role is allowed to apply itself. `serve`
/// applies them at startup, so they're only an error for a database that is already in use.
enum class MissingMigrations { Fault, Awaited };

/// Checks that the database is reachable, accepts writes and has the schema of this version.
/// Returns false when checks that need the schema cannot run. Throws StorageError.
[[nodiscard]] bool checkDatabase(CheckReport &report, const storage::Database &database,
                                 MissingMigrations missing);

/// Checks that the key service wraps and unwraps keys. Also checks that it can decrypt the keys
/// stored in `database`, unless that is nullptr. Throws StorageError.
void checkKeyService(CheckReport &report, const config::ServerConfig &config,
                     const storage::Database *database);

/// Briefly listens on `address` as the current user, which should be the service's user. Returns
/// the error if that fails.
[[nodiscard]] std::optional<QAbstractSocket::SocketError>
refusalToListen(const process::ListenAddress &address);

/// Reports the result of refusalToListen(). Only root can see which process uses the port.
void reportListener(CheckReport &report, const process::ListenAddress &address,
                    std::optional<QAbstractSocket::SocketError> refusal,
                    const std::optional<ServiceState> &service);

} // namespace sb::app
