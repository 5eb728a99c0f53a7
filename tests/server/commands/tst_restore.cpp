// Backup of a running server with scripts/backup, and restore into an empty cluster with
// scripts/restore. The server then starts only after `migrate` and with the original KMS key, and
// open requests have ended. A database that is moved to that cluster with pg_dump and psql loses no
// audit event.
#include "server/commands/private_cluster.h"
#include "tests/support/broker/event_reader.h"
#include "tests/support/programs/agent_process.h"
#include "tests/support/programs/people.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/serve_process.h"
#include "tests/support/services/own_cluster.h"
#include "tests/support/services/postgres_fixture.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using cluster::PrivateCluster;
using test::AgentProcess;
using test::People;
using test::PostgresFixture;
using test::Reply;
using test::ServeProcess;

namespace {

struct Ended
{
    int exitCode = -1;
    QByteArray output = {};
};

Ended runOn(const QString &program, const QStringList &arguments, const QString &databaseUrl)
{
    QProcess process;
    QProcessEnvironment environment = test::environmentWithoutSettings();
    environment.insert(u"DATABASE_URL"_s, databaseUrl);
    process.setProcessEnvironment(environment);
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(program, arguments);
    if (!process.waitForFinished(test::deadlineMs))
        process.kill();
    return {.exitCode = process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1,
            .output = process.readAll()};
}

Ended script(const QString &name, const QString &file, const QString &databaseUrl)
{
    return runOn(qEnvironmentVariable("SB_SOURCE_DIR") + u"/scripts/"_s + name, {file},
                 databaseUrl);
}

void useTransactions(const QString &url, int count)
{
    test::runSql(url, "DO $$ BEGIN FOR at IN 1.." + QByteArray::number(count) +
                          " LOOP PERFORM pg_current_xact_id(); COMMIT; END LOOP; END $$");
}

Ended serverCommand(const QStringList &arguments, const QString &databaseUrl)
{
    return runOn(u"env"_s,
                 QStringList{u"SB_ENV=dev"_s, u"API_ADDR=127.0.0.1:0"_s,
                             u"SB_JWT_SECRET=0123456789abcdef0123456789abcdef"_s,
                             u"SB_WRAP_MASTER_KEY=AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="_s,
                             test::programPath(u"sb-server"_s)} +
                     arguments,
                 databaseUrl);
}

QString asAppRole(const QString &ownerUrl)
{
    return QString(ownerUrl).replace(PrivateCluster::owner() + u'@', u"sb_app@"_s);
}

/// Returns the IDs of the exported events, separated by blanks.
QString exportedIds(People &people, const QString &query = {})
{
    const Reply reply = people.call("GET", u"/api/v1/audit-events"_s + query, u"admin"_s, {},
                                    {{"Accept"_ba, "application/x-ndjson"_ba}});
    QStringList ids;
    for (const QByteArray &line : reply.body.trimmed().split('\n'))
        ids.append(QJsonDocument::fromJson(line).object().value("id"_L1).toString());
    return ids.join(u' ');
}

} // namespace

class TestRestore : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void backupIsPrivateAndNeverPartialOrOverwritten();
    void invalidBackupOrNonEmptyDatabaseIsRefused();
    void damagedBackupLeavesDatabaseEmpty();
    void restoreWorksWithNewerPostgresClient();
    void passwordIsMovedFromUrlToEnvironment_data();
    void passwordIsMovedFromUrlToEnvironment();
    void noServerStartsBeforeTheRestoreIsFinished();
    void restoreIsRefusedWhileServerIsRunning();
    void serverWorksNormallyAfterRestore();
    void movedDatabaseExportsEveryAuditEvent_data();
    void movedDatabaseExportsEveryAuditEvent();
    void restoresBackupFromFirstVersion();
    void cleanupTestCase();

private:
    /// Creates a database in the second cluster and returns its URL for the owner.
    QString emptyDatabase();
    void startAgent(const QUrl &server);
    QString ask(People &people, const QString &type, const QByteArray &rest);
    QByteArray reveal(People &people, const QString &request);

    QTemporaryDir m_dir;
    QString m_file = m_dir.filePath(u"secret-broker.dump"_s);
    QString m_url;
    std::unique_ptr<ServeProcess> m_server;
    std::unique_ptr<AgentProcess> m_agent;
    std::unique_ptr<PrivateCluster> m_empty;
    int m_databases = 0;
    QByteArray m_agentId;
    QByteArray m_agentSecret;
    /// Requests from before the backup: one waits for approval, the other for the reveal of its
    /// value.
    QString m_pending;
    QString m_unseen;
};

void TestRestore::initTestCase()
{
    test::useOwnCluster();
    QDir(m_dir.path()).mkdir(u"files"_s);
    m_url = PostgresFixture::instance().freshDatabase();
    // The old cluster has a higher transaction number, as after years of use.
    useTransactions(PostgresFixture::ownerUrl(m_url), 20'000);
    test::addPeople(PostgresFixture::ownerUrl(m_url));
    m_server = std::make_unique<ServeProcess>(m_url, test::freePort());
    m_server->start();
    People people(m_server->url());
    const Reply minted =
        people.call("POST", u"/api/v1/agents"_s, u"admin"_s, R"({"name":"files"})");
    QCOMPARE(minted.status, 201);
    m_agentId = minted.object().value("id"_L1).toString().toLatin1();
    m_agentSecret = minted.object().value("agent_secret"_L1).toString().toLatin1();
    startAgent(m_server->url());

    const QString written =
        ask(people, u""_s, R"("target_secret_ref":"a","key_values":{"K":"one"}})");
    QCOMPARE(
        people.call("POST", u"/api/v1/requests/"_s + written + u"/approve"_s, u"approver"_s, "{}")
            .status,
        200);
    QCOMPARE(people.waitForStatus(written, {u"executed"_s, u"failed"_s}), u"executed"_s);
    m_unseen = ask(people, u"/read"_s, R"("target_secret_ref":"a","target_keys":["K"]})");
    QCOMPARE(
        people.call("POST", u"/api/v1/requests/"_s + m_unseen + u"/approve"_s, u"approver"_s, "{}")
            .status,
        200);
    QCOMPARE(people.waitForStatus(m_unseen, {u"executed"_s, u"failed"_s}), u"executed"_s);
    m_pending = ask(people, u""_s, R"("target_secret_ref":"b","key_values":{"K":"two"}})");

    const Ended made = script(u"backup"_s, m_file, PostgresFixture::ownerUrl(m_url));
    QVERIFY2(made.exitCode == 0, made.output.constData());
    m_agent.reset();
    m_server->terminate();
    QCOMPARE(m_server->exitCode(), 0);

    m_empty = std::make_unique<PrivateCluster>(m_dir.filePath(u"cluster"_s));
    m_empty->start();
    test::runSql(m_empty->url(PrivateCluster::owner(), u"postgres"_s), "CREATE ROLE sb_app LOGIN");
}

QString TestRestore::emptyDatabase()
{
    const QString name = u"restored%1"_s.arg(++m_databases);
    test::runSql(m_empty->url(PrivateCluster::owner(), u"postgres"_s),
                 "CREATE DATABASE " + name.toLatin1());
    return m_empty->url(PrivateCluster::owner(), name);
}

void TestRestore::startAgent(const QUrl &server)
{
    m_agent = std::make_unique<AgentProcess>(
        std::map<QString, QString>{{u"SB_CP_ENDPOINT"_s, server.toString()},
                                   {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                                   {u"SB_AGENT_ID"_s, QString::fromLatin1(m_agentId)},
                                   {u"SB_AGENT_SECRET"_s, QString::fromLatin1(m_agentSecret)},
                                   {u"SB_AGENT_PRIVATE_KEY_FILE"_s, m_dir.filePath(u"agent.key"_s)},
                                   {u"SB_FILE_ROOT"_s, m_dir.filePath(u"files"_s)},
                                   {u"SB_CLAIM_INTERVAL"_s, u"100ms"_s},
                                   {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s}});
}

QString TestRestore::ask(People &people, const QString &type, const QByteArray &rest)
{
    const Reply made =
        people.call("POST", u"/api/v1/requests"_s + type, u"developer"_s,
                    R"({"target_provider_type":"file","justification":"restore drill",)" + rest);
    return made.object().value("id"_L1).toString();
}

QByteArray TestRestore::reveal(People &people, const QString &request)
{
    const QString path = u"/api/v1/requests/"_s + request + u"/wraps"_s;
    const QJsonArray wraps = people.call("GET", path, u"developer"_s).json().toArray();
    const Reply value =
        people.call("POST", path + u'/' + wraps.at(0)[u"id"_s].toString() + u"/consume"_s,
                    u"developer"_s, "{}");
    return QByteArray::fromBase64(value.object().value("value"_L1).toString().toLatin1());
}

void TestRestore::backupIsPrivateAndNeverPartialOrOverwritten()
{
    QCOMPARE(QFile::permissions(m_file) & (QFile::ReadGroup | QFile::ReadOther),
             QFile::Permissions());
    const Ended again = script(u"backup"_s, m_file, PostgresFixture::ownerUrl(m_url));
    QCOMPARE(again.exitCode, 1);
    QVERIFY2(again.output.contains("already exists"), again.output.constData());
    // A failed backup must not leave a file with the given name.
    const QString other = m_dir.filePath(u"other.dump"_s);
    QString maintenance = PostgresFixture::ownerUrl(m_url);
    maintenance.replace(QRegularExpression(u"/t\\d+\\?"_s), u"/postgres?"_s);
    const Ended wrong = script(u"backup"_s, other, maintenance);
    QVERIFY(wrong.exitCode != 0);
    QVERIFY2(wrong.output.contains("is the Secret Broker database"), wrong.output.constData());
    QCOMPARE(QDir(m_dir.path()).entryList({u"other*"_s}), QStringList());
}

void TestRestore::invalidBackupOrNonEmptyDatabaseIsRefused()
{
    const QString text = m_dir.filePath(u"text"_s);
    QFile file(text);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("no dump");
    file.close();
    const QString database = emptyDatabase();
    QVERIFY(script(u"restore"_s, text, database).exitCode != 0);
    QVERIFY(script(u"restore"_s, m_dir.filePath(u"missing"_s), database).exitCode != 0);
    // A restore must not overwrite existing tables.
    test::runSql(database, "CREATE TABLE somebodys (id integer)");
    const Ended full = script(u"restore"_s, m_file, database);
    QCOMPARE(full.exitCode, 1);
    QVERIFY2(full.output.contains("belongs to another application"), full.output.constData());
    test::runSql(database, "DROP TABLE somebodys; CREATE VIEW somebodys AS SELECT 1");
    QVERIFY(script(u"restore"_s, m_file, database).output.contains("not empty"));
    QCOMPARE(test::sqlValue(database, "SELECT count(*) FROM pg_class WHERE relname = 'users'"),
             u"0"_s);
}

/// The table of contents is intact, but the data is damaged.
void TestRestore::damagedBackupLeavesDatabaseEmpty()
{
    QFile whole(m_file);
    QVERIFY(whole.open(QIODevice::ReadOnly));
    QByteArray content = whole.readAll();
    // The data begins with the first header of zlib. pg_dump 17 writes more after the data.
    const qsizetype data = content.indexOf("\x78\x9c");
    QVERIFY(data > 0);
    content.replace(data + 2000, 2000, QByteArray(2000, 'x'));
    const QString damaged = m_dir.filePath(u"damaged.dump"_s);
    QFile file(damaged);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(content);
    file.close();
    const QString database = emptyDatabase();
    const Ended ended = script(u"restore"_s, damaged, database);
    QVERIFY2(ended.exitCode != 0, ended.output.constData());
    QCOMPARE(test::sqlValue(database,
                            "SELECT count(*) FROM pg_class c JOIN pg_namespace n ON n.oid = "
                            "relnamespace WHERE nspname = 'public'"),
             u"0"_s);
}

/// From version 17 on, pg_restore sets a parameter that older servers do not know.
void TestRestore::restoreWorksWithNewerPostgresClient()
{
    const QString folder = m_dir.filePath(u"newer"_s);
    QVERIFY(QDir().mkdir(folder));
    QFile client(folder + u"/pg_restore"_s);
    QVERIFY(client.open(QIODevice::WriteOnly));
    client.write("#!/bin/sh\n" + QStandardPaths::findExecutable(u"pg_restore"_s).toUtf8() +
                 " \"$@\" | sed 's/^SET client_encoding /SET transaction_timeout = 0;\\n&/'\n");
    client.close();
    QVERIFY(client.setPermissions(QFile::ReadOwner | QFile::ExeOwner));
    const Ended restored =
        runOn(u"env"_s,
              {u"PATH=%1:%2"_s.arg(folder, qEnvironmentVariable("PATH")),
               qEnvironmentVariable("SB_SOURCE_DIR") + u"/scripts/restore"_s, m_file},
              emptyDatabase());
    QVERIFY2(restored.exitCode == 0, restored.output.constData());
}

void TestRestore::passwordIsMovedFromUrlToEnvironment_data()
{
    QTest::addColumn<QString>("given");
    QTest::addColumn<QByteArray>("expected");
    const auto row = [](const char *given, const char *expected) {
        QTest::newRow(given) << QString::fromLatin1(given) << QByteArray(expected);
    };
    row("postgresql://u:p%40s%20s@h:1/db?x=1", "postgresql://u@h:1/db?x=1|p@s s");
    row("postgresql://u@h/db?password=a%26b&sslmode=on", "postgresql://u@h/db?sslmode=on|a&b");
    row("postgresql:///db?host=/x&password=q", "postgresql:///db?host=/x|q");
    row("postgresql://h1:5,h2:6/db", "postgresql://h1:5,h2:6/db|unset");
    row("host=h password='a b\\'c\\\\d' user=u", "host=h  user=u|a b'c\\d");
    row("password = zz dbname=x", " dbname=x|zz");
    row("host=h password='' user=u", "host=h  user=u|");
    row("dbname=x", "dbname=x|unset");
}

/// All users of a machine can see the arguments of programs.
void TestRestore::passwordIsMovedFromUrlToEnvironment()
{
    QFETCH(QString, given);
    QFETCH(QByteArray, expected);
    const Ended ended =
        runOn(u"bash"_s,
              {u"-euc"_s, u". \"$0\"; printf '%s|%s' \"$DATABASE_URL\" \"${PGPASSWORD-unset}\""_s,
               qEnvironmentVariable("SB_SOURCE_DIR") + u"/scripts/database-login"_s},
              given);
    QCOMPARE(ended.output, expected);
    QCOMPARE(ended.exitCode, 0);
}

/// Even a server that may migrate by itself.
void TestRestore::noServerStartsBeforeTheRestoreIsFinished()
{
    const QString owner = emptyDatabase();
    QCOMPARE(script(u"restore"_s, m_file, owner).exitCode, 0);
    for (const QString &command : {u"serve"_s, u"check-config"_s, u"doctor"_s}) {
        const Ended refused = serverCommand({command}, owner);
        QVERIFY2(refused.output.contains("has not been fully restored. Run: sb-server migrate"),
                 refused.output.constData());
        QCOMPARE(refused.exitCode, 1);
    }
    QCOMPARE(serverCommand({u"migrate"_s, u"--app-role"_s, u"nobody"_s}, owner).exitCode, 1);
    QVERIFY(serverCommand({u"serve"_s}, owner).output.contains("has not been fully restored"));

    QVERIFY(
        serverCommand({u"migrate"_s}, owner).output.contains("Closed all open items: 1 request"));
    QVERIFY(!serverCommand({u"migrate"_s}, owner).output.contains("Ended"));
    QCOMPARE(serverCommand({u"check-config"_s}, owner).exitCode, 0);
    QCOMPARE(test::sqlValue(owner,
                            "SELECT count(*) FROM audit_events WHERE action = 'database.restore'"),
             u"1"_s);
}

/// A server looks for an unfinished restore only at its start. As the owner, it needs no grant.
void TestRestore::restoreIsRefusedWhileServerIsRunning()
{
    const QString owner = emptyDatabase();
    ServeProcess server(owner, test::freePort());
    server.start();
    test::runSql(owner, "DROP SCHEMA public CASCADE; CREATE SCHEMA public");

    const Ended refused = script(u"restore"_s, m_file, owner);
    QVERIFY2(refused.output.contains("Stop all servers"), refused.output.constData());
    QCOMPARE(refused.exitCode, 1);
    QCOMPARE(test::sqlValue(owner, "SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"),
             u"0"_s);
}

void TestRestore::serverWorksNormallyAfterRestore()
{
    const QString owner = emptyDatabase();
    const Ended restored = script(u"restore"_s, m_file, owner);
    // The output must contain no irrelevant warnings that distract from real problems.
    QVERIFY2(!restored.output.contains("WARNING"), restored.output.constData());
    QVERIFY2(restored.exitCode == 0, restored.output.constData());
    QVERIFY2(restored.output.contains("3 users, 3 requests"), restored.output.constData());
    const QByteArray lastRestored =
        test::sqlValue(owner, "SELECT max(seq) FROM audit_events").toLatin1();
    const Ended migrated = runOn(test::programPath(u"sb-server"_s),
                                 {u"migrate"_s, u"--app-role"_s, u"sb_app"_s}, owner);
    QVERIFY2(migrated.exitCode == 0, migrated.output.constData());
    const QString app = asAppRole(owner);

    // With a wrong key the server refuses to start and changes nothing.
    QProcess wrongKey;
    QProcessEnvironment environment = test::environmentWithoutSettings();
    for (const auto &[name, value] : std::map<QString, QString>{
             {u"SB_ENV"_s, u"dev"_s},
             {u"DATABASE_URL"_s, app},
             {u"API_ADDR"_s, u"127.0.0.1:0"_s},
             {u"SB_JWT_SECRET"_s, u"0123456789abcdef0123456789abcdef"_s},
             {u"SB_WRAP_MASTER_KEY"_s, u"//////////////////////////////////////////8="_s}})
        environment.insert(name, value);
    wrongKey.setProcessEnvironment(environment);
    wrongKey.start(test::programPath(u"sb-server"_s), {u"serve"_s});
    QVERIFY(wrongKey.waitForFinished(test::deadlineMs));
    QCOMPARE(wrongKey.exitCode(), 78);

    ServeProcess server(app, test::freePort());
    server.start();
    startAgent(server.url());
    People people(server.url());
    QTRY_COMPARE(people.call("GET", u"/readyz"_s, {}).status, 200);
    // The waiting value is gone, and the pending request has expired. A new one is executed.
    QCOMPARE(reveal(people, m_unseen), "");
    QCOMPARE(people.waitForStatus(m_pending, {u"expired"_s, u"pending"_s}), u"expired"_s);
    const QString change =
        ask(people, u""_s, R"("target_secret_ref":"b","key_values":{"K":"two"}})");
    QCOMPARE(
        people.call("POST", u"/api/v1/requests/"_s + change + u"/approve"_s, u"approver"_s, "{}")
            .status,
        200);
    QCOMPARE(people.waitForStatus(change, {u"executed"_s, u"failed"_s}), u"executed"_s);
    const QString read = ask(people, u"/read"_s, R"("target_secret_ref":"b","target_keys":["K"]})");
    QCOMPARE(people.call("POST", u"/api/v1/requests/"_s + read + u"/approve"_s, u"approver"_s, "{}")
                 .status,
             200);
    QCOMPARE(people.waitForStatus(read, {u"executed"_s, u"failed"_s}), u"executed"_s);
    QCOMPARE(reveal(people, read), "two");
    // New audit rows follow the restored ones, and the protection of the audit table works again.
    // With xmin, an open transaction of the agent or of autovacuum would count.
    QCOMPARE(test::sqlValue(owner, "SELECT count(*) FROM audit_events WHERE xid >= "
                                   "sb_position(pg_snapshot_xmax(pg_current_snapshot()))"),
             u"0"_s);
    QCOMPARE(test::sqlValue(owner, "SELECT string_agg(DISTINCT tgenabled::text, '') FROM "
                                   "pg_trigger WHERE NOT tgisinternal"),
             u"O"_s);
    QCOMPARE(test::sqlValue(owner, "SELECT (max(xid) FILTER (WHERE seq <= " + lastRestored +
                                       ") < min(xid) FILTER (WHERE seq > " + lastRestored +
                                       "))::text FROM audit_events"),
             u"true"_s);
    QVERIFY(test::sqlValue(
                app, "SELECT has_table_privilege('sb_app', 'audit_events', 'UPDATE')::text") ==
            u"false"_s);
}

void TestRestore::movedDatabaseExportsEveryAuditEvent_data()
{
    QTest::addColumn<bool>("isLower");
    QTest::addColumn<int>("rowsBeforeMigration");
    QTest::newRow("to lower transaction IDs") << true << 0;
    QTest::newRow("and an older server has gone on") << true << 3;
    // Last, because the second cluster stays ahead.
    QTest::newRow("to higher transaction IDs") << false << 3;
}

void TestRestore::movedDatabaseExportsEveryAuditEvent()
{
    QFETCH(bool, isLower);
    QFETCH(int, rowsBeforeMigration);
    const QString source = PostgresFixture::ownerUrl(m_url);
    const QString owner = emptyDatabase();
    const auto nextId = [](const QString &url) {
        return test::sqlValue(url, "SELECT pg_current_xact_id()").toInt();
    };
    if (!isLower)
        useTransactions(owner, nextId(source));
    const Ended moved = runOn(
        u"bash"_s,
        {u"-c"_s,
         u"set -o pipefail; pg_dump \"$0\" | psql --no-psqlrc --single-transaction --set ON_ERROR_STOP=1 \"$DATABASE_URL\""_s,
         source},
        owner);
    QVERIFY2(moved.exitCode == 0, moved.output.constData());
    const QString oldIds = test::sqlValue(
        source, "SELECT string_agg(id::text, ' ' ORDER BY xid, seq) FROM audit_events");
    const QString cursor = test::sqlValue(
        source, "SELECT xid || '-' || seq FROM audit_events ORDER BY xid DESC, seq DESC");
    for (int row = 0; row < rowsBeforeMigration; ++row)
        test::runSql(owner,
                     "INSERT INTO audit_events (actor, action, resource, status, correlation_id) "
                     "VALUES ('system', 'test.row', 'test:x', 'success', gen_random_uuid())");

    if (isLower) {
        for (const QString &command : {u"doctor"_s, u"check-config"_s, u"serve"_s}) {
            const Ended refused = serverCommand({command}, asAppRole(owner));
            QVERIFY2(refused.output.contains("was moved") &&
                         refused.output.contains("sb-server migrate"),
                     refused.output.constData());
            QCOMPARE(refused.exitCode, 1);
        }
    }
    const Ended migrated = serverCommand({u"migrate"_s}, owner);
    QVERIFY2(migrated.exitCode == 0, migrated.output.constData());
    QCOMPARE(migrated.output.contains("was moved"), isLower);
    QVERIFY(!serverCommand({u"migrate"_s}, owner).output.contains("was moved"));

    ServeProcess server(asAppRole(owner), test::freePort());
    server.start();
    People people(server.url());
    const QByteArray token = people.tokenOf(u"admin"_s);
    test::EventReader events(server.url().toString(), token, cursor.toLatin1());
    const auto first = events.next();
    QVERIFY(first);
    QCOMPARE(first->type, isLower ? "reset"_ba : "test.row"_ba);
    test::EventReader live(server.url().toString(), token);
    QVERIFY(live.isOpen());
    QCOMPARE(people.call("POST", u"/api/v1/agents"_s, u"admin"_s, R"({"name":"new"})").status, 201);
    // Other events can come first: a sweeper's, or the login if a transaction has held it back.
    auto minted = live.next();
    while (minted && minted->type != "agent.mint")
        minted = live.next();
    QVERIFY(minted);

    const auto newIds = [&] {
        return test::sqlValue(
            owner, "SELECT string_agg(id::text, ' ' ORDER BY xid, seq) FROM audit_events WHERE '" +
                       oldIds.toLatin1() + "' NOT LIKE '%' || id || '%'");
    };
    QVERIFY(test::waitUntil([&] { return exportedIds(people) == oldIds + u' ' + newIds(); }));
    QVERIFY(
        test::waitUntil([&] { return exportedIds(people, u"?cursor="_s + cursor) == newIds(); }));
}

void TestRestore::restoresBackupFromFirstVersion()
{
    const QString old = emptyDatabase();
    const QString file = m_dir.filePath(u"first.dump"_s);
    const Ended dumped = runOn(
        u"bash"_s,
        {u"-ec"_s,
         u"psql --no-psqlrc --single-transaction --set ON_ERROR_STOP=1 --file "
         u"\"$1/tests/e2e/released/database.sql\" "
         "--command \"SET session_replication_role = replica; UPDATE public.audit_events SET xid = "
         "(xid::text::int + 9000000)::text::xid8\" "
         "\"$DATABASE_URL\"; pg_dump --format custom --no-owner --no-acl --file \"$0\" \"$DATABASE_URL\""_s,
         file, qEnvironmentVariable("SB_SOURCE_DIR")},
        old);
    QVERIFY2(dumped.exitCode == 0, dumped.output.constData());
    const QString owner = emptyDatabase();
    const Ended restored =
        serverCommand({u"restore"_s, u"--file"_s, file, u"--app-role"_s, u"sb_app"_s}, owner);
    QVERIFY2(restored.exitCode == 0, restored.output.constData());
    for (const char *expectedText :
         {"schema 25", "was moved", "Closed all open items", "Access granted to sb_app"})
        QVERIFY2(restored.output.contains(expectedText), restored.output.constData());
    QVERIFY2(!restored.output.contains("Next, run"), restored.output.constData());
    const Ended doctor = serverCommand({u"doctor"_s}, asAppRole(owner));
    QVERIFY2(doctor.output.contains("ok    schema"), doctor.output.constData());
}

void TestRestore::cleanupTestCase()
{
    m_agent.reset();
    m_server.reset();
    m_empty.reset();
}

QTEST_GUILESS_MAIN(TestRestore)
#include "tst_restore.moc"
