// Migrations run forward only, each one completely or not at all, and never on a database of
// another program.
#include "server/platform/database/connection.h"
#include "server/platform/database/conninfo.h"
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/database/migrator.h"
#include "tests/support/services/postgres_fixture.h"

#include <algorithm>
#include <atomic>
#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using storage::Migration;
using storage::Migrator;
using storage::SchemaFit;
using storage::StorageError;
using test::PostgresFixture;

namespace {

struct EmptyDatabase
{
    QString url = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
    storage::Database database{{.url = url}};

    EmptyDatabase()
    {
        test::runSql(
            url,
            "SET client_min_messages = warning; DROP SCHEMA public CASCADE; CREATE SCHEMA public");
    }

    [[nodiscard]] QString value(const QByteArray &sql) const { return test::sqlValue(url, sql); }
};

const Migration first{1, u"0001_a.sql"_s, "CREATE TABLE a (x int); INSERT INTO a VALUES (1)"};
const Migration second{2, u"0002_b.sql"_s, "CREATE TABLE b (x int)"};

} // namespace

class TestMigrator : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void appliesEachMigrationOnlyOnce();
    void embeddedMigrationsApplyToEmptyDatabase();
    void appliesOnlyNewMigrations();
    void failedMigrationIsRolledBack();
    void editedMigrationIsIncompatible();
    void newerSchemaIsIncompatible();
    void gapInAppliedMigrationsIsIncompatible();
    void nonUtf8DatabaseIsIncompatible();
    void refusesToMigrateOnOldPostgres();
    void concurrentMigratorsApplyEachMigrationOnce();
    void runningTransactionDoesNotDeadlockWithMigration();
    void migrationWaitingForLockDoesNotBlockQueries();
    void gapOrDuplicateInMigrationListThrows();
    void olderServersAcceptAdditiveMigrations();
    void noTableIsRewritten();
};

void TestMigrator::appliesEachMigrationOnlyOnce()
{
    const EmptyDatabase db;
    const Migrator migrator(db.database, {first, second});
    QCOMPARE(migrator.state().fit, SchemaFit::Behind);
    QCOMPARE(migrator.apply(), 2);
    QCOMPARE(migrator.state().fit, SchemaFit::Current);
    QCOMPARE(migrator.apply(), 0);
    QCOMPARE(db.value("SELECT count(*) FROM a"), u"1"_s);
}

void TestMigrator::embeddedMigrationsApplyToEmptyDatabase()
{
    const EmptyDatabase db;
    const auto migrations = storage::embeddedMigrations();
    const Migrator migrator(db.database, migrations);
    QCOMPARE(migrator.apply(), int(migrations.size()));
    QCOMPARE(migrator.state().fit, SchemaFit::Current);
    QCOMPARE(db.value("SELECT count(*) FROM roles WHERE is_system"), u"4"_s);
    QCOMPARE(db.value("SELECT name FROM workflow_definitions WHERE is_default"), u"standard"_s);
    QCOMPARE(db.value("SELECT name FROM policy_rules"), u"match-all (system default)"_s);
}

void TestMigrator::appliesOnlyNewMigrations()
{
    const EmptyDatabase db;
    QCOMPARE(Migrator(db.database, {first}).apply(), 1);
    const Migrator migrator(db.database, {first, second});
    const auto state = migrator.state();
    QCOMPARE(state.fit, SchemaFit::Behind);
    QCOMPARE(state.applied, 1);
    QCOMPARE(migrator.apply(), 1);
}

void TestMigrator::failedMigrationIsRolledBack()
{
    const EmptyDatabase db;
    const Migration faulty{2, u"0002_b.sql"_s, "CREATE TABLE half (x int); SELECT 1/0"};
    QVERIFY_THROWS_EXCEPTION(StorageError, Migrator(db.database, {first, faulty}).apply());
    QCOMPARE(db.value("SELECT to_regclass('half') IS NULL"), u"t"_s);
    // Earlier migrations stay applied, and the corrected one succeeds.
    QCOMPARE(db.value("SELECT count(*) FROM a"), u"1"_s);
    QCOMPARE(Migrator(db.database, {first, second}).apply(), 1);
}

void TestMigrator::editedMigrationIsIncompatible()
{
    const EmptyDatabase db;
    Migrator(db.database, {first}).apply();
    const Migration changed{1, u"0001_a.sql"_s, "CREATE TABLE other (x int)"};
    const Migrator migrator(db.database, {changed, second});
    const auto state = migrator.state();
    QCOMPARE(state.fit, SchemaFit::Foreign);
    QVERIFY2(state.fault.contains(u"0001"_s), qPrintable(state.fault));
    QVERIFY_THROWS_EXCEPTION(StorageError, migrator.apply());
    QCOMPARE(db.value("SELECT to_regclass('b') IS NULL"), u"t"_s);
}

void TestMigrator::newerSchemaIsIncompatible()
{
    const EmptyDatabase db;
    Migrator(db.database, {first, second}).apply();
    const Migrator older(db.database, {first});
    QCOMPARE(older.state().fit, SchemaFit::Foreign);
    QVERIFY_THROWS_EXCEPTION(StorageError, older.apply());
}

void TestMigrator::gapInAppliedMigrationsIsIncompatible()
{
    const EmptyDatabase db;
    Migrator(db.database, {first, second}).apply();
    test::runSql(db.url, "DELETE FROM schema_migrations WHERE number = 1");
    QCOMPARE(Migrator(db.database, {first, second}).state().fit, SchemaFit::Foreign);
}

/// Debian creates databases with this encoding when no locale is set.
void TestMigrator::nonUtf8DatabaseIsIncompatible()
{
    const EmptyDatabase db;
    // Other test programs may use the same PostgreSQL.
    const QString name = u"ascii_"_s + QUuid::createUuid().toString(QUuid::Id128);
    test::runSql(db.url,
                 "CREATE DATABASE " + name.toLatin1() + " ENCODING 'SQL_ASCII' TEMPLATE template0");
    const storage::Database ascii({.url = storage::conninfoWith(db.url, {{u"dbname"_s, name}})});
    const auto state = Migrator(ascii, {first}).state();
    QCOMPARE(state.fit, SchemaFit::Foreign);
    QVERIFY2(state.fault.contains(u"ENCODING 'UTF8'"_s), qPrintable(state.fault));
}

/// A function of the same name pretends the version.
void TestMigrator::refusesToMigrateOnOldPostgres()
{
    const EmptyDatabase db;
    Migrator(db.database, {first}).apply();
    test::runSql(db.url,
                 "CREATE SCHEMA old; CREATE FUNCTION old.current_setting(name text) RETURNS text "
                 "LANGUAGE sql AS $$ SELECT CASE name WHEN 'server_version_num' THEN '140010' "
                 "ELSE pg_catalog.current_setting(name) END $$");
    const storage::Database old(
        {.url = storage::conninfoWith(
             db.url, {{u"options"_s, u"-c search_path=old,pg_catalog,public"_s}})});
    const Migrator migrator(old, {first, second});
    QCOMPARE(migrator.state().fault,
             u"PostgreSQL 14 is too old. Use version 15 or newer. Nothing was changed."_s);
    QVERIFY_THROWS_EXCEPTION(StorageError, migrator.apply());
    QCOMPARE(db.value("SELECT to_regclass('b') IS NULL"), u"t"_s);
    // Servers go on with a schema that lacks nothing.
    QCOMPARE(Migrator(old, {first}).state().fit, SchemaFit::Current);
}

void TestMigrator::concurrentMigratorsApplyEachMigrationOnce()
{
    const EmptyDatabase db;
    const Migration slow{1, u"0001_a.sql"_s, "SELECT pg_sleep(0.3); CREATE TABLE a (x int)"};
    std::atomic<int> applied = 0;
    std::vector<std::thread> programs;
    for (int program = 0; program < 4; ++program)
        programs.emplace_back([&] {
            const storage::Database own({.url = db.url});
            applied += Migrator(own, {slow, second}).apply();
            own.closeThreadConnection();
        });
    for (std::thread &program : programs)
        program.join();
    QCOMPARE(applied.load(), 2);
    QCOMPARE(db.value("SELECT count(*) FROM schema_migrations"), u"2"_s);
}

/// A claim locks its job and then writes its audit row. A migration locks both tables. They must
/// not deadlock.
void TestMigrator::runningTransactionDoesNotDeadlockWithMigration()
{
    const EmptyDatabase db;
    const std::vector<Migration> all = storage::embeddedMigrations();
    std::vector<Migration> older = all;
    older.erase(std::find_if(older.begin(), older.end(),
                             [](const Migration &one) { return one.name.startsWith(u"0018"_s); }),
                older.end());
    Migrator(db.database, older).apply();

    storage::Transaction call(db.database.connection());
    db.database.connection().run(u"LOCK TABLE sync_jobs IN ROW EXCLUSIVE MODE"_s);
    std::atomic<int> applied = -1;
    std::thread upgrade([&] {
        try {
            applied = Migrator(db.database, all).apply();
        } catch (const StorageError &error) {
            qWarning("%s", error.what());
        }
    });
    const bool isWaiting = test::waitUntil([&] {
        return db.value("SELECT count(*) > 0 FROM pg_locks JOIN pg_stat_activity USING (pid) "
                        "WHERE NOT granted AND datname = current_database()") == u"t";
    });
    call.execute(uR"(
        INSERT INTO audit_events (actor, action, resource, status, correlation_id)
        VALUES ('system', 'job.claim', 'job:1', 'success', gen_random_uuid()))"_s,
                 {});
    call.commit();
    upgrade.join();
    QVERIFY(isWaiting);
    QCOMPARE(applied, int(all.size() - older.size()));
    QCOMPARE(db.value("SELECT count(*) FROM audit_events"), u"1"_s);
}

/// A migration that waits for a table holds up all later calls.
void TestMigrator::migrationWaitingForLockDoesNotBlockQueries()
{
    const EmptyDatabase db;
    Migrator(db.database, {first}).apply();
    storage::Transaction report(db.database.connection());
    report.query(u"SELECT x FROM a"_s);
    std::atomic<int> applied = -1;
    std::thread upgrade([&] {
        const storage::Database own({.url = db.url});
        applied =
            Migrator(own, {first, {2, u"0002_b.sql"_s, "ALTER TABLE a ADD COLUMN y int"}}).apply();
        own.closeThreadConnection();
    });
    const bool isWaiting = test::waitUntil(
        [&] { return db.value("SELECT count(*) > 0 FROM pg_locks WHERE NOT granted") == u"t"; });
    // Returns although the report still holds the table.
    const QString seen = db.value("SELECT count(*) FROM a");
    const int appliedMeanwhile = applied;
    report.commit();
    upgrade.join();
    QVERIFY(isWaiting);
    QCOMPARE(seen, u"1"_s);
    QCOMPARE(appliedMeanwhile, -1);
    QCOMPARE(applied, 1);
}

void TestMigrator::gapOrDuplicateInMigrationListThrows()
{
    const EmptyDatabase db;
    QVERIFY_THROWS_EXCEPTION(std::logic_error, Migrator(db.database, {second}));
    QVERIFY_THROWS_EXCEPTION(std::logic_error, Migrator(db.database, {first, first}));
}

/// In a release without a pause, a server serves calls until it is its turn to be replaced.
void TestMigrator::olderServersAcceptAdditiveMigrations()
{
    const EmptyDatabase db;
    const std::vector<Migration> today = storage::embeddedMigrations();
    std::vector<Migration> next = today;
    next.push_back({int(today.size()) + 1, u"9999_next.sql"_s, "CREATE TABLE next (x int)"});
    Migrator(db.database, next).apply();
    const Migrator older(db.database, today);
    QCOMPARE(older.state().fit, SchemaFit::Current);
    QCOMPARE(older.apply(), 0);

    // The first migration of a release with a pause.
    const Migrator previous(db.database, next);
    next.push_back({int(next.size()) + 1, u"9999_pause.sql"_s, R"(
        WITH moved AS (DELETE FROM schema_additions RETURNING *) INSERT INTO schema_migrations SELECT * FROM moved)"});
    QCOMPARE(Migrator(db.database, next).apply(), 1);
    QCOMPARE(previous.state().fit, SchemaFit::Foreign);
    QCOMPARE(older.state().fit, SchemaFit::Foreign);
    QCOMPARE(Migrator(db.database, next).state().fit, SchemaFit::Current);
}

/// PostgreSQL gives a table a new file when it rewrites it. Calls would wait that long, and those
/// with an older snapshot would see no rows.
void TestMigrator::noTableIsRewritten()
{
    // Migration 0049 rewrites the users.
    constexpr int lastRewrite = 49;
    // These belong to a release with a pause, where an UPDATE of each row would take longer.
    const QStringList duringAPause{u"0085_one_identity.sql: access_requests "_s,
                                   u"0102_stores_as_rows.sql: access_requests "_s,
                                   u"0087_known_keys.sql: secrets "_s};
    const QByteArray readFiles = "SELECT string_agg(relname || ' ' || relfilenode, ',' ORDER BY "
                                 "relname) FROM pg_class WHERE relkind = 'r' AND relnamespace = "
                                 "'public'::regnamespace";
    const EmptyDatabase db;
    std::vector<Migration> applied;
    QStringList before;
    for (const Migration &migration : storage::embeddedMigrations()) {
        applied.push_back(migration);
        if (migration.number < lastRewrite)
            continue;
        Migrator(db.database, applied).apply();
        const QStringList after = db.value(readFiles).split(u',');
        for (const QString &table : before) {
            const QString name = table.section(u' ', 0, 0) + u' ';
            const bool isDropped =
                std::none_of(after.begin(), after.end(),
                             [&](const QString &one) { return one.startsWith(name); });
            const QString what = migration.name + u": "_s + name;
            QVERIFY2(isDropped || after.contains(table) || duringAPause.contains(what),
                     qPrintable(what));
        }
        before = after;
    }
}

QTEST_GUILESS_MAIN(TestMigrator)
#include "tst_migrator.moc"
