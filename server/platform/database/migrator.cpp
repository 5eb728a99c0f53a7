#include "server/platform/database/migrator.h"

#include "server/platform/database/connection.h"
#include "server/platform/database/provisioning.h"
#include "server/platform/database/transaction.h"

#include <chrono>
#include <stdexcept>
#include <thread>

#include <QCryptographicHash>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

QString checksumOf(const Migration &migration)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(migration.sql, QCryptographicHash::Sha256).toHex());
}

bool hasTable(Transaction &tx, const QString &name)
{
    static const QString findTable = u"SELECT to_regclass(?) IS NOT NULL AS present"_s;

    return tx.queryRow(findTable, {name}).value().flag("present"_L1);
}

/// Returns the applied migrations in order of number.
std::vector<Row> appliedIn(Transaction &tx)
{
    static const QString listApplied =
        u"SELECT number, name, sha256, true AS all_must_know FROM schema_migrations ORDER BY number"_s;
    static const QString listAll = uR"(
        SELECT number, name, sha256, true AS all_must_know FROM schema_migrations
        UNION ALL
        SELECT number, name, sha256, false FROM schema_additions
        ORDER BY number)"_s;

    return tx.query(hasTable(tx, u"schema_additions"_s) ? listAll : listApplied);
}

/// Returns why schema_migrations can't be read, or an empty string. The table may belong to another
/// application that uses the same name, or a new role may not have access yet.
QString validateTable(Transaction &tx)
{
    static const QString findColumns = uR"(
        SELECT count(*) = 3 AS ours, current_database() AS database, current_user AS role,
               has_table_privilege('schema_migrations', 'SELECT')
                   AND coalesce(has_table_privilege(to_regclass('schema_additions'), 'SELECT'), true) AS readable
        FROM pg_attribute
        WHERE attrelid = to_regclass('schema_migrations') AND NOT attisdropped
          AND attname IN ('number', 'name', 'sha256'))"_s;

    const Row row = tx.queryRow(findColumns).value();
    if (!row.flag("ours"_L1))
        return u"The database “%1” belongs to another application: its schema_migrations table was "
               u"not created by this server. Use a different database."_s.arg(
                   row.text("database"_L1));
    if (!row.flag("readable"_L1))
        return u"The role “%1” cannot access the server's tables. Run this as the table owner: "
               u"sb-server migrate --app-role %1"_s.arg(row.text("role"_L1));
    return {};
}

QString encodingOf(Transaction &tx)
{
    static const QString showEncoding = u"SELECT current_setting('server_encoding') AS encoding"_s;

    return tx.queryRow(showEncoding).value().text("encoding"_L1);
}

std::int64_t versionOf(Transaction &tx)
{
    static const QString showVersion =
        u"SELECT current_setting('server_version_num')::integer AS number"_s;

    return tx.queryRow(showVersion).value().integer("number"_L1);
}

bool isMoved(Transaction &tx)
{
    static const QString checkAccess = uR"(
        SELECT to_regproc('sb_position') IS NOT NULL AND has_table_privilege(to_regclass('audit_events'), 'SELECT') AS may)"_s;

    return tx.queryRow(checkAccess).value().flag("may"_L1) && isAuditTrailAheadOfCluster(tx);
}

/// Makes new audit rows sort after those from the previous cluster. The offset is based on the
/// clock in microseconds, which advances faster than transaction IDs. So new rows also sort after
/// any position that a reader received from the old cluster after the dump.
/// Rows written since the move have a position that is too low, so they get a new one.
const QString continueAuditTrail = uR"(
    DO $$
    DECLARE
        last audit_events := (SELECT e FROM audit_events e ORDER BY xid DESC, seq DESC LIMIT 1);
        reached xid8 := sb_position(pg_current_xact_id());
    BEGIN
        EXECUTE format('CREATE OR REPLACE FUNCTION sb_position(transaction_id xid8) RETURNS xid8 LANGUAGE sql STABLE '
                       'RETURN (transaction_id::text::bigint + %s)::text::xid8',
                       greatest(last.xid::text::bigint + 1, (extract(epoch FROM now()) * 1000000)::bigint));
        ALTER TABLE audit_events DISABLE TRIGGER audit_events_no_change;
        -- Logical replication copies no sequences, so `seq` may have begun again.
        UPDATE audit_events SET xid = DEFAULT WHERE xid < reached AND (seq > last.seq OR occurred_at > last.occurred_at);
        ALTER TABLE audit_events ENABLE TRIGGER audit_events_no_change;
    END $$)"_s;

/// Prepares a migration's transaction, and keeps other programs from migrating until it ends. There
/// is no statement timeout, because a migration may run longer than a request's statement. The lock
/// timeout is short, because while the migration waits for a table, all later calls queue behind
/// it.
void beginMigrating(Connection &connection)
{
    connection.run(u"SET LOCAL statement_timeout = 0"_s);
    connection.run(u"SELECT pg_advisory_xact_lock(hashtextextended('sb-migrate', 0))"_s);
    connection.run(u"SET LOCAL lock_timeout = '2s'"_s);
}

/// Returns whether the migration was rolled back because of a lock conflict with a call, and can be
/// retried.
bool isLockConflict(const StorageError &error)
{
    return error.isRetryable() || error.sqlState() == "55P03"_L1;
}

/// Returns why a new installation can't use the database, or an empty string.
QString newDatabaseFault(Transaction &tx)
{
    if (const QString fault = foreignTablesFault(tx); !fault.isEmpty())
        return fault;
    const QString encoding = encodingOf(tx);
    return encoding == u"UTF8"_s
               ? QString()
               : u"The database uses the %1 encoding. Create it with: ENCODING 'UTF8' TEMPLATE template0"_s
                     .arg(encoding);
}

} // namespace

Migrator::Migrator(const Database &database, std::vector<Migration> migrations)
    : m_database(database), m_migrations(std::move(migrations))
{
    int expected = 0;
    for (const Migration &migration : m_migrations) {
        if (migration.number != ++expected)
            throw std::logic_error("migrations are not numbered from 1 without gaps");
    }
}

SchemaState Migrator::state() const
{
    Transaction tx(m_database.connection(), Access::ReadOnly);
    SchemaState state = stateIn(tx);
    tx.commit();
    return state;
}

SchemaState Migrator::stateIn(Transaction &tx) const
{
    SchemaState state;
    const auto foreign = [&](const QString &fault) {
        state.fit = SchemaFit::Foreign;
        state.fault = fault;
        return state;
    };
    const auto known = static_cast<std::int64_t>(m_migrations.size());
    if (hasTable(tx, u"schema_migrations"_s)) {
        if (const QString fault = validateTable(tx); !fault.isEmpty())
            return foreign(fault);
        for (const Row &row : appliedIn(tx)) {
            const std::int64_t number = row.integer("number"_L1);
            const QString name = row.text("name"_L1);
            if (number > known && !row.flag("all_must_know"_L1))
                break;
            if (number < 1 || number > known)
                return foreign(u"The database contains migration %1 from a newer version. Install "
                               u"that version."_s.arg(name));
            if (number != state.applied + 1)
                return foreign(
                    u"Migration %1 is missing from the database, but %2 was applied. Restore a "
                    u"backup."_s.arg(m_migrations[static_cast<std::size_t>(state.applied)].name,
                                     name));
            if (row.text("sha256"_L1) !=
                checksumOf(m_migrations[static_cast<std::size_t>(number) - 1]))
                return foreign(u"Migration %1 in the database differs from the one in this "
                               u"version. Install the version that applied it."_s.arg(name));
            ++state.applied;
        }
    }
    if (const QString fault = state.applied == 0 ? newDatabaseFault(tx) : QString();
        !fault.isEmpty())
        return foreign(fault);
    if (state.applied == known && isMoved(tx)) {
        state.fault = u"The database was moved from another PostgreSQL instance, so exports would "
                      u"miss audit events. Run: sb-server migrate"_s;
        return state;
    }
    if (state.applied == known) {
        state.fit = SchemaFit::Current;
        return state;
    }
    const QString oldVersion = validateVersion(versionOf(tx));
    return oldVersion.isEmpty() ? state : foreign(oldVersion);
}

bool Migrator::mayMigrate() const
{
    static const QString mayCreate = uR"(
        SELECT has_schema_privilege(current_schema(), 'CREATE')
           AND coalesce((SELECT pg_has_role(relowner, 'USAGE') FROM pg_class
                         WHERE oid = to_regclass('schema_migrations')), true) AS may)"_s;

    Transaction tx(m_database.connection(), Access::ReadOnly);
    const bool may = tx.queryRow(mayCreate).value().flag("may"_L1);
    tx.commit();
    return may;
}

int Migrator::apply(const std::function<void()> &onMoved) const
{
    constexpr std::chrono::seconds timeout{60};
    constexpr std::chrono::milliseconds pause{200};
    using Clock = std::chrono::steady_clock;
    int applied = 0;
    for (auto since = Clock::now();;) {
        try {
            const Step step = applyNext();
            if (step == Step::None)
                return applied;
            if (step == Step::Migration)
                ++applied;
            else if (onMoved)
                onMoved();
            since = Clock::now();
        } catch (const StorageError &error) {
            if (!isLockConflict(error) || Clock::now() - since > timeout)
                throw;
            std::this_thread::sleep_for(pause);
        }
    }
}

Migrator::Step Migrator::applyNext() const
{
    // Locks the tables that every API call writes, in the same order as the calls do, and before
    // any other table. Otherwise, a migration and a call could each hold a table that the other
    // needs.
    static const QString lockBusyTables = uR"(
        DO $$ BEGIN
            IF to_regclass('notification_outbox') IS NOT NULL THEN
                LOCK TABLE access_requests, sync_jobs, notification_outbox, audit_events IN ACCESS EXCLUSIVE MODE;
            END IF;
        END $$)"_s;

    Transaction tx(m_database.connection());
    beginMigrating(m_database.connection());
    const SchemaState state = stateIn(tx);
    if (state.fit == SchemaFit::Foreign)
        throw StorageError(u"55000"_s, state.fault);
    if (state.fit == SchemaFit::Current)
        return Step::None;
    m_database.connection().run(lockBusyTables);
    const bool isMissing = state.applied < std::ssize(m_migrations);
    if (isMissing)
        applyOne(tx, m_migrations[static_cast<std::size_t>(state.applied)]);
    else
        m_database.connection().run(continueAuditTrail);
    tx.commit();
    return isMissing ? Step::Migration : Step::Move;
}

void Migrator::applyOne(Transaction &tx, const Migration &migration) const
{
    static const QString rememberForAll =
        u"INSERT INTO schema_migrations (number, name, sha256) VALUES (?, ?, ?)"_s;
    static const QString rememberAddition =
        u"INSERT INTO schema_additions (number, name, sha256) VALUES (?, ?, ?)"_s;

    Connection &connection = m_database.connection();
    if (!hasTable(tx, u"schema_migrations"_s)) {
        connection.run(
            u"CREATE TABLE schema_migrations (number integer PRIMARY KEY, name text NOT NULL, "
            "sha256 text NOT NULL, applied_at timestamptz NOT NULL DEFAULT now())"_s);
    }
    // Record the migration before running it, so that a migration that moves the rows of
    // schema_additions also moves its own row.
    tx.execute(hasTable(tx, u"schema_additions"_s) ? rememberAddition : rememberForAll,
               {migration.number, migration.name, checksumOf(migration)});
    try {
        connection.run(QString::fromUtf8(migration.sql));
    } catch (const StorageError &error) {
        throw StorageError(error.sqlState(), migration.name + u": "_s + error.text());
    }
}

QStringList Migrator::appRoles() const
{
    static const QString findRoles = uR"(
        SELECT r.rolname AS name
        FROM pg_class c CROSS JOIN LATERAL aclexplode(c.relacl) a JOIN pg_roles r ON r.oid = a.grantee
        WHERE c.oid = to_regclass('audit_events') AND a.privilege_type = 'INSERT' AND r.oid <> c.relowner
        ORDER BY r.rolname)"_s;

    Transaction tx(m_database.connection(), Access::ReadOnly);
    QStringList roles;
    for (const Row &row : tx.query(findRoles))
        roles.append(row.text("name"_L1));
    tx.commit();
    return roles;
}

void Migrator::grant(const QString &role, const QByteArray &grants) const
{
    static const QString quoteRole =
        u"SELECT quote_ident(rolname) AS quoted FROM pg_roles WHERE rolname = ?"_s;

    Transaction tx(m_database.connection());
    beginMigrating(m_database.connection());
    const auto row = tx.queryRow(quoteRole, {role});
    if (!row)
        throw StorageError(u"42704"_s, u"The role %1 does not exist."_s.arg(role));
    QByteArray statements = grants;
    statements.replace(":app_role", row->text("quoted"_L1).toUtf8());
    m_database.connection().run(QString::fromUtf8(statements));
    tx.commit();
}

bool isAuditTrailAheadOfCluster(Transaction &tx)
{
    static const QString compareLast = uR"(
        SELECT coalesce(max(xid) >= sb_position(pg_snapshot_xmax(pg_current_snapshot())), false) AS ahead
        FROM audit_events)"_s;

    return tx.queryRow(compareLast).value().flag("ahead"_L1);
}

} // namespace sb::storage
