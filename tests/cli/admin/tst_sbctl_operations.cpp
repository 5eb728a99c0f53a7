// Commands for server operation.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/services/postgres_fixture.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::SbctlFixture;
using test::SbctlRun;

class TestSbctlOperations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void doctorPassesOnHealthyServer();
    void doctorWarnsAboutInconsistentStoreNames();
    void doctorSkipsChecksWhenNotLoggedIn();
    void doctorSkipsChecksWithoutPermission();
    void overviewShowsOneRowPerDay();
    void kmsStatusAndRewrapSucceed();
    void kmsRewrapReportsUndecryptableValues();
    void agentRotateIssuesNewSecret();
    void doctorFailsWhenServerIsDown();

    void cleanupTestCase() { m_fixture.reset(); }

private:
    std::unique_ptr<SbctlFixture> m_fixture;
};

void TestSbctlOperations::initTestCase()
{
    m_fixture = std::make_unique<SbctlFixture>();
    m_fixture->login(u"admin"_s);
}

void TestSbctlOperations::doctorPassesOnHealthyServer()
{
    const SbctlRun run = m_fixture->run(u"admin"_s, {u"doctor"_s});
    QVERIFY2(run.exitCode == 0, run.out.constData());
    for (const char *check : {"server:", "clock:", "readiness:", "agents:"})
        QVERIFY2(run.out.contains(check), run.out.constData());
    QVERIFY(!run.out.contains("FAIL"));
    const SbctlRun json = m_fixture->run(u"admin"_s, {u"doctor"_s, u"-o"_s, u"json"_s});
    QCOMPARE(json.json()[1][u"check"].toString(), u"server"_s);
    QCOMPARE(json.json()[1][u"result"].toString(), u"ok"_s);
}

void TestSbctlOperations::doctorWarnsAboutInconsistentStoreNames()
{
    const auto afterwards = [&](const QByteArray &sql) {
        test::runSql(m_fixture->programs.databaseUrl(), sql);
        return QString::fromUtf8(m_fixture->run(u"admin"_s, {u"doctor"_s}).out);
    };
    const QString two = afterwards(R"(
        INSERT INTO agents (name, secret_hash, stores)
        VALUES ('v1', sha256('1'), '[{"provider_type":"vault","cluster_name":"eu"}]'),
               ('v2', sha256('2'), '[{"provider_type":"vault"}]'))");
    QVERIFY2(two.contains(u"The vault agents report 2 stores: “default” (v2) and “eu” (v1). Use "
                          u"the same SB_CLUSTER_NAME for all agents that serve the same store."),
             qPrintable(two));
    QVERIFY2(two.contains(u"create each agent with --store."), qPrintable(two));
    QVERIFY(afterwards(R"(UPDATE agents SET scope = '{"cluster":"us"}' WHERE name = 'v2')")
                .contains(u"“eu” (v1) and “us” (v2)"));
    for (const QByteArray &change :
         {R"(scope = '{"clusters":["eu"]}')"_ba, "scope = '{}', status = 'revoked'"_ba})
        QVERIFY(!afterwards("UPDATE agents SET " + change + " WHERE name IN ('v1', 'v2')")
                     .contains(u"SB_CLUSTER_NAME"));
}

void TestSbctlOperations::doctorSkipsChecksWhenNotLoggedIn()
{
    const SbctlRun run = m_fixture->run(u"nobody"_s, {u"doctor"_s});
    QCOMPARE(run.exitCode, 0);
    QVERIFY2(run.out.contains("Not checked: you are not logged in"), run.out.constData());
}

void TestSbctlOperations::doctorSkipsChecksWithoutPermission()
{
    const QTemporaryDir directory;
    const QString token = directory.filePath(u"token"_s);
    const SbctlRun made =
        m_fixture->run(u"admin"_s, {u"token"_s, u"create"_s, u"me"_s, u"narrow"_s,
                                    u"--permission"_s, u"secret.list"_s, u"--token-file"_s, token});
    QVERIFY2(made.exitCode == 0, made.error.constData());
    m_fixture->variables[u"SB_TOKEN_FILE"_s] = token;
    const SbctlRun run = m_fixture->run(u"nobody"_s, {u"doctor"_s});
    m_fixture->variables.clear();
    QCOMPARE(run.exitCode, 0);
    QVERIFY2(run.out.contains("you don't have permission to list agents"), run.out.constData());
    // The server audits each rejected call.
    const SbctlRun trail =
        m_fixture->run(u"admin"_s, {u"audit"_s, u"--limit"_s, u"1000"_s, u"-o"_s, u"json"_s});
    for (const QJsonValue &event : trail.json().toArray())
        QVERIFY2(event[u"status"].toString() != u"denied"_s,
                 qPrintable(event[u"action"].toString()));
}

void TestSbctlOperations::overviewShowsOneRowPerDay()
{
    const SbctlRun json = m_fixture->run(u"admin"_s, {u"overview"_s, u"-o"_s, u"json"_s});
    QCOMPARE(json.exitCode, 0);
    QCOMPARE(json.json().toObject().value("days"_L1).toArray().size(), 14);
    const SbctlRun table = m_fixture->run(u"admin"_s, {u"overview"_s, u"--days"_s, u"3"_s});
    QCOMPARE(table.exitCode, 0);
    QVERIFY2(table.out.contains("pending requests"), table.out.constData());
    // One line for each day, and the heading.
    QCOMPARE(table.out.trimmed().mid(table.out.indexOf("DAY")).count('\n'), 3);
    QCOMPARE(m_fixture->run(u"admin"_s, {u"overview"_s, u"--days"_s, u"99"_s}).exitCode, 1);
}

void TestSbctlOperations::kmsStatusAndRewrapSucceed()
{
    const SbctlRun status = m_fixture->run(u"admin"_s, {u"kms"_s, u"status"_s, u"-o"_s, u"json"_s});
    QCOMPARE(status.exitCode, 0);
    QVERIFY(status.json().toObject().value("kms_key_id"_L1).toString().startsWith(u"local:"_s));
    const SbctlRun moved = m_fixture->run(u"admin"_s, {u"kms"_s, u"rewrap"_s, u"-o"_s, u"json"_s});
    QCOMPARE(moved.exitCode, 0);
    QCOMPARE(moved.json().toObject(), (QJsonObject{{u"wraps"_s, 0},
                                                   {u"endpoint_tokens"_s, 0},
                                                   {u"second_factors"_s, 0},
                                                   {u"fingerprint_keys"_s, 0},
                                                   {u"failed"_s, 0},
                                                   {u"remaining"_s, 0}}));
}

void TestSbctlOperations::kmsRewrapReportsUndecryptableValues()
{
    const SbctlRun submitted =
        m_fixture->run(u"admin"_s,
                       {u"request"_s, u"patch"_s, u"file"_s, u"app/db"_s, u"--value-stdin"_s,
                        u"K"_s, u"--justification"_s, u"rotation"_s},
                       "v");
    QVERIFY2(submitted.exitCode == 0, submitted.error.constData());
    QString owner = m_fixture->programs.databaseUrl();
    test::runSql(owner.replace(u"sb_app"_s, u"sb_owner"_s),
                 "UPDATE secret_wraps SET kms_key_id = 'local:another'");
    const SbctlRun moved = m_fixture->run(u"admin"_s, {u"kms"_s, u"rewrap"_s, u"-o"_s, u"json"_s});
    QCOMPARE(moved.exitCode, 1);
    QCOMPARE(moved.json().toObject().value("failed"_L1).toInt(), 1);
    QCOMPARE(moved.json().toObject().value("remaining"_L1).toInt(), 1);
    QVERIFY2(moved.error.contains("could not be decrypted"), moved.error.constData());
    QVERIFY2(!moved.error.contains("Run the command again"), moved.error.constData());
}

void TestSbctlOperations::agentRotateIssuesNewSecret()
{
    const SbctlRun minted = m_fixture->run(
        u"admin"_s, {u"agent"_s, u"create"_s, u"turning"_s, u"--store=eu"_s, u"-o"_s, u"json"_s});
    QCOMPARE(minted.exitCode, 0);
    const SbctlRun agents = m_fixture->run(u"admin"_s, {u"agent"_s, u"list"_s, u"-o"_s, u"json"_s});
    const QString id = agents.json().toArray().last()[u"id"].toString();
    const SbctlRun rotated = m_fixture->run(
        u"admin"_s, {u"agent"_s, u"rotate"_s, id, u"--grace"_s, u"60"_s, u"-o"_s, u"json"_s});
    QCOMPARE(rotated.exitCode, 0);
    QCOMPARE(rotated.json().toObject().value("agent_secret"_L1).toString().size(), 43);
    QCOMPARE(
        m_fixture->run(u"admin"_s, {u"agent"_s, u"rotate"_s, id, u"--grace"_s, u"soon"_s}).exitCode,
        2);
    // The identity file can be copied to the agent's machine unchanged.
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"identity.json"_s);
    const SbctlRun written = m_fixture->run(
        u"admin"_s, {u"agent"_s, u"rotate"_s, id, u"--identity-file"_s, file, u"-o"_s, u"json"_s});
    QCOMPARE(written.exitCode, 0);
    QFile identity(file);
    QVERIFY(identity.open(QIODevice::ReadOnly));
    const QJsonObject content = QJsonDocument::fromJson(identity.readAll()).object();
    QCOMPARE(content.value("agent_id"_L1).toString(), id);
    const QString secret = content.value("agent_secret"_L1).toString();
    QCOMPARE(secret.size(), 43);
    QVERIFY(!written.out.contains(secret.toLatin1()));
}

void TestSbctlOperations::doctorFailsWhenServerIsDown()
{
    m_fixture->programs.stopServer();
    const SbctlRun run = m_fixture->run(u"admin"_s, {u"doctor"_s});
    QCOMPARE(run.exitCode, 7);
    QVERIFY2(run.out.contains("FAIL") && run.out.contains("server:"), run.out.constData());
}

QTEST_GUILESS_MAIN(TestSbctlOperations)
#include "tst_sbctl_operations.moc"
