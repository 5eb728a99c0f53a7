// Creation of the database and its roles in a PostgreSQL cluster.
#pragma once

#include "server/platform/database/database.h"
#include "shared/core/secret_bytes.h"

namespace sb::storage {

/// Creates the login role and the database if they do not exist. `maintenance` connects to another
/// database of the cluster, as a role that may create both. The program chooses both names. Throws
/// StorageError.
void provision(const Database &maintenance, const QString &databaseName, const QString &roleName);

/// Returns why this program cannot use PostgreSQL in the version `number` (150004 for 15.4), or an
/// empty string.
[[nodiscard]] QString validateVersion(std::int64_t number);

/// Same for the version of this cluster. Throws StorageError.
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

/// Returns the statement without which `role` cannot create tables in this database, or an empty
/// string. On Azure, the schema `public` does not belong to the owner of the database.
[[nodiscard]] QString missingSchemaGrant(const Database &database, const QString &role);

/// Runs that statement, if it is needed. Throws StorageError.
void openSchemaTo(const Database &database, const QString &role);

struct ConnectedRole
{
    QString name = {};
    /// Whether it has the rights of the database's owner.
    bool isOwner = false;
    /// Where its new tables go. Empty if its search_path has no usable schema.
    QString schema = {};
};

/// Throws StorageError.
[[nodiscard]] ConnectedRole connectedRole(const Database &database);

struct DatabaseSummary
{
    QString name = {};
    /// It has tables, and none of this product. Tables that belong to extensions don't count.
    bool hasOnlyForeignTables = false;
};

/// Throws StorageError.
[[nodiscard]] DatabaseSummary summaryOf(const Database &database);

/// Returns the reason why a login with `url` fails, or an empty string.
[[nodiscard]] QString loginErrorOf(const QString &url);

} // namespace sb::storage
