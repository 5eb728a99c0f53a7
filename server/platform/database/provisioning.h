// Creation of the database and its roles in a PostgreSQL cluster.
#pragma once

#include "server/platform/database/database.h"
#include "shared/core/secret_bytes.h"

namespace sb::storage {

/// Creates the login role and the database if they don't exist. `maintenance` connects to another
/// database in the cluster, as a role that may create both. Both names are chosen by this program.
/// Throws StorageError.
void provision(const Database &maintenance, const QString &databaseName, const QString &roleName);

/// Returns why this program can't use PostgreSQL version `number` (150004 for 15.4), or an empty
/// string.
[[nodiscard]] QString validateVersion(std::int64_t number);

/// Validates the version of the cluster that `database` connects to. Throws StorageError.
[[nodiscard]] QString validateVersion(const Database &database);

/// Returns whether the role exists in the cluster. Throws StorageError.
[[nodiscard]] bool hasRole(const Database &maintenance, const QString &name);

/// Returns whether the database exists in the cluster. Throws StorageError.
[[nodiscard]] bool hasDatabase(const Database &maintenance, const QString &name);

struct ProvisionNames
{
    QString database = {};
    /// Owns the database and its tables. Cannot log in.
    QString owner = {};
    /// The server's role. Owns nothing (invariant S6).
    QString app = {};
};

/// Creates both roles and the database if they do not exist. `owner` owns the database. Sets the
/// password of the server's role without sending it in plain text. Throws StorageError.
void provision(const Database &maintenance, const ProvisionNames &names,
               const core::SecretBytes &appPassword);

/// Returns the GRANT statement that `role` needs to create tables in this database, or an empty
/// string if it already can. This is needed on Azure, where the `public` schema doesn't belong to
/// the database owner.
[[nodiscard]] QString missingSchemaGrant(const Database &database, const QString &role);

/// Runs the statement from missingSchemaGrant(), if any. Throws StorageError.
void openSchemaTo(const Database &database, const QString &role);

struct ConnectedRole
{
    QString name = {};
    /// Whether the role has the privileges of the database's owner.
    bool isOwner = false;
    /// The schema in which the role creates tables. Empty if its search_path has no usable schema.
    QString schema = {};
};

/// Throws StorageError.
[[nodiscard]] ConnectedRole connectedRole(const Database &database);

/// Returns why the database must not be used if it has tables, but none of Secret Broker's.
/// Otherwise returns an empty string. Tables that belong to extensions don't count. Throws
/// StorageError.
[[nodiscard]] QString foreignTablesFault(Transaction &tx);
[[nodiscard]] QString foreignTablesFault(const Database &database);

/// Returns the reason why a login with `url` fails, or an empty string.
[[nodiscard]] QString loginErrorOf(const QString &url);

} // namespace sb::storage
