#include "server/platform/database/provisioning.h"

#include "server/platform/database/connection.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString findDatabaseRole =
    u"SELECT EXISTS (SELECT FROM pg_roles WHERE rolname = ?) AS there, quote_ident(?) AS quoted"_s;
const QString findDatabase =
    u"SELECT EXISTS (SELECT FROM pg_database WHERE datname = ?) AS there, quote_ident(?) AS quoted"_s;

struct Found
{
    bool isThere = false;
    /// The name as quoted by PostgreSQL.
    QString quoted = {};
};

Found find(Connection &connection, const QString &statement, const QString &name)
{
    Transaction tx(connection, Access::ReadOnly);
    const Row row = tx.queryRow(statement, {name, name}).value();
    tx.commit();
    return {.isThere = row.flag("there"_L1), .quoted = row.text("quoted"_L1)};
}

bool isSuperuser(Connection &connection)
{
    static const QString sql = u"SELECT rolsuper FROM pg_roles WHERE rolname = current_user"_s;
    Transaction tx(connection, Access::ReadOnly);
    const Row row = tx.queryRow(sql).value();
    tx.commit();
    return row.flag("rolsuper"_L1);
}

/// Sets the encoding explicitly: without a locale, Debian creates clusters with SQL_ASCII.
const QString createDatabase =
    QStringLiteral("CREATE DATABASE %1 ENCODING 'UTF8' TEMPLATE template0");

/// Runs `statement` with the quoted name, unless the object exists. We don't use a transaction,
/// because CREATE DATABASE can't run in one. We insert the name as text, because neither CREATE
/// DATABASE nor CREATE ROLE accepts bound values.
void createIfMissing(Connection &connection, const QString &findStatement, const QString &name,
                     const QString &statement)
{
    const Found found = find(connection, findStatement, name);
    if (!found.isThere)
        connection.run(statement.arg(found.quoted));
}

} // namespace

void provision(const Database &maintenance, const QString &databaseName, const QString &roleName)
{
    Connection &connection = maintenance.connection();
    createIfMissing(connection, findDatabaseRole, roleName, u"CREATE ROLE %1 LOGIN"_s);
    createIfMissing(connection, findDatabase, databaseName, createDatabase);
}

QString validateVersion(std::int64_t number)
{
    // Version 15 is required because the schema has unique constraints with NULLS NOT DISTINCT.
    constexpr int oldest = 15;
    const std::int64_t version = number / 10'000;
    return version >= oldest
               ? QString()
               : u"PostgreSQL %1 is too old. Use version %2 or newer. Nothing was changed."_s
                     .arg(version)
                     .arg(oldest);
}

QString validateVersion(const Database &database)
{
    static const QString sql = u"SELECT current_setting('server_version_num')::integer AS number"_s;

    Transaction tx(database.connection(), Access::ReadOnly);
    const Row row = tx.queryRow(sql).value();
    tx.commit();
    return validateVersion(row.integer("number"_L1));
}

bool hasRole(const Database &maintenance, const QString &name)
{
    return find(maintenance.connection(), findDatabaseRole, name).isThere;
}

bool hasDatabase(const Database &maintenance, const QString &name)
{
    return find(maintenance.connection(), findDatabase, name).isThere;
}

void provision(const Database &maintenance, const ProvisionNames &names,
               const core::SecretBytes &appPassword)
{
    Connection &connection = maintenance.connection();
    createIfMissing(connection, findDatabaseRole, names.owner, u"CREATE ROLE %1 NOLOGIN"_s);
    createIfMissing(connection, findDatabaseRole, names.app, u"CREATE ROLE %1 LOGIN"_s);
    createIfMissing(connection, findDatabase, names.database, createDatabase);
    const QString owner = find(connection, findDatabaseRole, names.owner).quoted;
    const QString app = find(connection, findDatabaseRole, names.app).quoted;
    const QString database = find(connection, findDatabase, names.database).quoted;
    // Unless we're a superuser, we must be a member of the owner role to transfer the database to
    // it.
    if (!isSuperuser(connection))
        connection.run(u"GRANT %1 TO CURRENT_USER"_s.arg(owner));
    connection.run(u"ALTER DATABASE %1 OWNER TO %2"_s.arg(database, owner));
    connection.run(u"ALTER ROLE %1 PASSWORD '%2'"_s.arg(
        app, QString::fromLatin1(connection.passwordVerifier(names.app, appPassword))));
}

QString missingSchemaGrant(const Database &database, const QString &role)
{
    // WITH GRANT OPTION lets the owner pass USAGE on to the server's role.
    static const QString sql = uR"(
        SELECT format('GRANT USAGE, CREATE ON SCHEMA public TO %I WITH GRANT OPTION', r.rolname) AS statement
        FROM pg_roles r, pg_namespace n
        WHERE r.rolname = ? AND n.nspname = 'public' AND NOT has_schema_privilege(r.oid, n.oid, 'CREATE'))"_s;

    Transaction tx(database.connection(), Access::OneSelect);
    const auto row = tx.queryRow(sql, {role});
    return row ? row->text("statement"_L1) : QString();
}

void openSchemaTo(const Database &database, const QString &role)
{
    if (const QString grant = missingSchemaGrant(database, role); !grant.isEmpty())
        database.connection().run(grant);
}

ConnectedRole connectedRole(const Database &database)
{
    static const QString sql = uR"(
        SELECT current_user AS name, pg_has_role(datdba, 'USAGE') AS is_owner, coalesce(current_schema(), '') AS schema
        FROM pg_database WHERE datname = current_database())"_s;

    Transaction tx(database.connection(), Access::OneSelect);
    const Row row = tx.queryRow(sql).value();
    return {.name = row.text("name"_L1),
            .isOwner = row.flag("is_owner"_L1),
            .schema = row.text("schema"_L1)};
}

QString foreignTablesFault(Transaction &tx)
{
    // Rails and others also have a schema_migrations table, but without a sha256 column.
    // scripts/restore makes the same check.
    static const QString sql = uR"(
        SELECT current_database() AS name
        WHERE EXISTS (SELECT FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
                      WHERE c.relkind IN ('r', 'p') AND n.nspname !~ '^pg_' AND n.nspname <> 'information_schema'
                        AND NOT EXISTS (SELECT FROM pg_depend d WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid AND d.deptype = 'e'))
          AND NOT EXISTS (SELECT FROM pg_class c JOIN pg_attribute a ON a.attrelid = c.oid
                          WHERE c.relname = 'schema_migrations' AND a.attname = 'sha256'))"_s;

    const auto row = tx.queryRow(sql);
    return row ? u"The database “%1” belongs to another application: it has tables, but none of "
                 u"Secret Broker's. Use Secret Broker's own database, or an empty one."_s.arg(
                     row->text("name"_L1))
               : QString();
}

QString foreignTablesFault(const Database &database)
{
    Transaction tx(database.connection(), Access::OneSelect);
    return foreignTablesFault(tx);
}

QString loginErrorOf(const QString &url)
{
    const Database database({.url = url, .applicationName = u"sb-server init"_s});
    try {
        database.connection().ensureOpen();
    } catch (const StorageError &error) {
        return error.text().trimmed();
    }
    return {};
}

} // namespace sb::storage
