// Updates a database to this program's schema. Migrations are numbered files and can't be rolled
// back. Each runs in one transaction and is recorded with its checksum.
//
// They are recorded in two tables. Every server must know all migrations in schema_migrations.
// Those in schema_additions may be newer than a server, so that it keeps working while other
// servers are upgraded.
#pragma once

#include "server/platform/database/database.h"

#include <functional>
#include <vector>

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace sb::storage {

class Transaction;

struct Migration
{
    /// Starts at 1, without gaps.
    int number = 0;
    /// Name of the file, for example `0001_foundation.sql`.
    QString name = {};
    QByteArray sql = {};
};

enum class SchemaFit {
    /// This program can work with the schema, which may be newer.
    Current,
    /// Migrations are pending, or the database was moved to another PostgreSQL instance and the
    /// positions in its audit trail must be adjusted.
    Behind,
    /// This program can't use or migrate the schema, for one of these reasons: the database belongs
    /// to another application; an applied migration differs from this program's copy;
    /// schema_migrations lists one that this program doesn't know; the applied migrations have a
    /// gap; or migrations are pending, but PostgreSQL is too old for them.
    Foreign,
};

struct SchemaState
{
    SchemaFit fit = SchemaFit::Behind;
    /// How many of this program's migrations are applied, counting from the first up to any gap.
    int applied = 0;
    /// An explanation for the operator. Set for `Foreign`, and for `Behind` if the database was
    /// moved.
    QString fault = {};
};

class Migrator
{
public:
    /// `migrations` must be ordered by number. Except in tests, pass embeddedMigrations().
    /// `database` must outlive this object. Throws std::logic_error if the numbers have gaps.
    Migrator(const Database &database, std::vector<Migration> migrations);

    /// Reads the state for the readiness check and changes nothing. Works for any role that may
    /// read schema_migrations. Throws StorageError if the database cannot be queried.
    [[nodiscard]] SchemaState state() const;
    /// Returns whether the connected role may create tables in this database.
    [[nodiscard]] bool mayMigrate() const;
    /// Applies pending migrations and returns how many. If several programs call this at once, one
    /// does the work and the others wait. Throws StorageError on failure, with SQLSTATE 55000 and
    /// the reason if the schema is Foreign. Migrations applied before an error remain applied.
    /// If the database was moved, also makes new audit rows sort after the existing ones, and calls
    /// `onMoved`.
    int apply(const std::function<void()> &onMoved = {}) const;
    /// Returns the roles that servers connect as: those that may write the audit trail but do not
    /// own it.
    [[nodiscard]] QStringList appRoles() const;
    /// Runs `grants` with `:app_role` replaced by the quoted name of an existing role. Throws
    /// StorageError with SQLSTATE 42704 if the role does not exist.
    void grant(const QString &role, const QByteArray &grants) const;

private:
    enum class Step { None, Migration, Move };

    [[nodiscard]] SchemaState stateIn(Transaction &tx) const;
    Step applyNext() const;
    void applyOne(Transaction &tx, const Migration &migration) const;

    const Database &m_database;
    std::vector<Migration> m_migrations;
};

/// Returns whether the audit rows come from a cluster with higher transaction IDs. In that case,
/// readers would miss them, and new rows would be positioned before them.
[[nodiscard]] bool isAuditTrailAheadOfCluster(Transaction &tx);

} // namespace sb::storage
