// Commands of `sb-server`. Each returns the exit code of the program and prints errors to standard
// error.
#pragma once

#include "server/commands/command_line.h"
#include "server/config/server_config.h"
#include "shared/core/result.h"

namespace sb::storage {
class Database;
}

namespace sb::app {

namespace exit_codes {
inline constexpr int done = 0;
/// A retry may succeed.
inline constexpr int failed = 1;
inline constexpr int usage = 2;
/// EX_CONFIG from sysexits.h: the settings are well-formed, but failed when the server used them. A
/// restart would fail again and can do harm, because HSM tokens count wrong PINs.
inline constexpr int refused = 78;
} // namespace exit_codes

/// Reads the configuration from the environment and prints any problems. Returns Unavailable if the
/// problem is in a file that a setting refers to, because that can be temporary. Returns
/// InvalidValue for all other problems.
[[nodiscard]] core::Result<config::ServerConfig> readConfiguration();
/// Like readConfiguration(), but for commands that only use the database.
[[nodiscard]] core::Result<config::ServerConfig> readDatabaseConfiguration();
/// Reads the configuration for `serve`. When some settings are malformed, it also prints the other
/// reasons why the server would not start.
[[nodiscard]] core::Result<config::ServerConfig> readConfigurationToServe();
/// Returns whether DATABASE_URL is a valid connection string, and prints the error if it is not.
/// The URL itself is never printed, because it may contain a password.
[[nodiscard]] bool hasDatabase(const config::ServerConfig &config);
/// In production, requires TLS for a remote database at `url`, unless an sslmode was chosen.
void applyTlsDefault(const config::ServerConfig &config, const QString &url);
/// If the database at `url` belongs to another application, prints that and returns true. Throws
/// StorageError.
[[nodiscard]] bool refusesForeignDatabase(const QString &url);
/// Returns `done` if a server would start with this configuration. Otherwise, prints why not and
/// returns the server's exit code. Problems with files return `failed`, because a restart may
/// succeed: a certificate may get renewed, or a secret may only be written after the machine has
/// booted.
[[nodiscard]] int exitCodeBeforeServing(const core::Result<config::ServerConfig> &config);
/// If we're connected as the database owner but aren't allowed to create tables, prints how to
/// grant that privilege and returns true.
[[nodiscard]] bool lacksSchemaGrant(const storage::Database &database);
/// Does the work of `migrate` with this URL, and returns its exit code.
[[nodiscard]] int migrateDatabase(const QString &url, const QString &appRole);
/// Closes everything that was open in a restored and migrated backup, such as requests and logins,
/// and prints the counts. Does nothing unless scripts/restore has marked the database as restored.
void finishRestore(const storage::Database &database);
/// Returns the first line of standard input.
[[nodiscard]] core::SecretBytes passwordFromStdin();
/// Prints one line to standard error.
void printError(const QString &text);
/// Prints one line to standard output.
void print(const QString &text);

[[nodiscard]] int runServe(const CommandLine &line);
[[nodiscard]] int runDev(const CommandLine &line);
[[nodiscard]] int runMigrate(const CommandLine &line);
[[nodiscard]] int runCheckConfig(const CommandLine &line);
[[nodiscard]] int runUserAdd(const CommandLine &line);
[[nodiscard]] int runDoctor(const CommandLine &line);
[[nodiscard]] int runInit(const CommandLine &line);
[[nodiscard]] int runOpenApi(const CommandLine &line);
[[nodiscard]] int runWebhookSecret(const CommandLine &line);
[[nodiscard]] int runArchive(const CommandLine &line);
[[nodiscard]] int runBackup(const CommandLine &line);
[[nodiscard]] int runRestore(const CommandLine &line);
[[nodiscard]] int runRecover(const CommandLine &line);
[[nodiscard]] int runMoveIdentities(const CommandLine &line);

} // namespace sb::app
