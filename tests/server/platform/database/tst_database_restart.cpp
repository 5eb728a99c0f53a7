// PostgreSQL restarts while the server runs: callers get 503 with Retry-After and no internal
// details. /readyz reports the outage. The server recovers without a restart.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/services/own_cluster.h"

#include <QElapsedTimer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::PostgresFixture;
using test::Reply;

class TestDatabaseRestart : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void serverRecoversAfterDatabaseRestart();
    void serverRecoversAfterDatabaseCrash();
    void serverReconnectsAfterConnectionsAreTerminated();

    void initTestCase() { test::useOwnCluster(); }

private:
    static void waitUntilReady(BrokerFixture &fixture);
};

void TestDatabaseRestart::waitUntilReady(BrokerFixture &fixture)
{
    QVERIFY(test::waitUntil([&] { return fixture.get(u"/readyz"_s, {}).status == 200; }));
}

void TestDatabaseRestart::serverRecoversAfterDatabaseRestart()
{
    BrokerFixture fixture(test::withPeriodicWork);
    const auto agent = fixture.mintAgent();
    const QString request = fixture.submitPatch();
    fixture.tokenOf(u"approver"_s);
    QCOMPARE(fixture.get(u"/readyz"_s, {}).status, 200);

    PostgresFixture::instance().stop();
    const std::vector<std::pair<const char *, Reply>> refused{
        {"read", fixture.get(u"/api/v1/requests"_s, u"developer"_s)},
        {"write", fixture.post(u"/api/v1/requests/"_s + request + u"/approve"_s, u"approver"_s)},
        {"under a key", fixture.post(u"/api/v1/requests/"_s + request + u"/approve"_s,
                                     u"approver"_s, "{}", {{"Idempotency-Key"_ba, "k"_ba}})},
        {"login", fixture.post(u"/api/v1/auth/login"_s, {},
                               R"({"email":"developer@example.org","password":"x"})")},
        {"agent", fixture.asAgent(agent, "POST", u"/jobs/claim"_s)},
    };
    for (const auto &[what, reply] : refused) {
        QVERIFY2(reply.status == 503, what);
        QVERIFY2(reply.header("retry-after").toInt() >= 1, what);
        QVERIFY2(reply.header("content-type") == "application/problem+json", what);
        QVERIFY2(reply.error() == u"unavailable"_s, what);
        for (const char *inside : {"libpq", "socket", "SQL", "sbt-", "SELECT", "connection"})
            QVERIFY2(!reply.body.contains(inside), reply.body.constData());
    }
    Reply ready;
    QVERIFY(test::waitUntil([&] {
        ready = fixture.get(u"/readyz"_s, {});
        return ready.status == 503;
    }));
    QCOMPARE(ready.object().value("status"_L1).toString(), u"not_ready"_s);
    const QJsonObject failures = ready.object().value("failures"_L1).toObject();
    QVERIFY(failures.contains(u"postgres"_s));
    QVERIFY(!ready.body.contains("socket"));
    QVERIFY(fixture.get(u"/routez"_s, {}).body.contains("\"postgres\""));
    // Routes that need no database still work.
    QCOMPARE(fixture.get(u"/healthz"_s, {}).status, 200);
    QCOMPARE(fixture.get(u"/metrics"_s, {}).status, 200);

    PostgresFixture::instance().start();
    waitUntilReady(fixture);
    QCOMPARE(fixture.get(u"/api/v1/requests"_s, u"developer"_s).status, 200);
    QCOMPARE(fixture.statusOf(request), u"pending"_s);
    QCOMPARE(fixture.count("approvals"), 0);
    fixture.approve(request);
    QCOMPARE(fixture.asAgent(agent, "POST", u"/jobs/claim"_s).status, 200);
}

void TestDatabaseRestart::serverRecoversAfterDatabaseCrash()
{
    BrokerFixture fixture(test::withPeriodicWork);
    const QString request = fixture.submitPatch();
    PostgresFixture::instance().crash();
    waitUntilReady(fixture);
    QCOMPARE(fixture.statusOf(request), u"pending"_s);
    fixture.approve(request);
    QCOMPARE(fixture.statusOf(request), u"approved"_s);
}

/// A failover or an administrator ends connections like this. Few calls fail.
void TestDatabaseRestart::serverReconnectsAfterConnectionsAreTerminated()
{
    BrokerFixture fixture(test::withPeriodicWork);
    const QString request = fixture.submitPatch();
    QCOMPARE(fixture.statusOf(request), u"pending"_s);
    // With a timeout, the function waits for the end of the process.
    fixture.sql(
        "SELECT pg_terminate_backend(pid, " + QByteArray::number(test::deadlineMs) +
        ") FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()");
    QElapsedTimer since;
    since.start();
    int refused = 0;
    int served = 0;
    while (served < 30 && since.elapsed() < test::deadlineMs) {
        const Reply reply = fixture.get(u"/api/v1/requests/"_s + request, u"developer"_s);
        QVERIFY2(reply.status == 200 || reply.status == 503, reply.body.constData());
        ++(reply.status == 200 ? served : refused);
    }
    QCOMPARE(served, 30);
    // Each worker's broken connection fails at most one call.
    QVERIFY2(refused <= 20, qPrintable(QString::number(refused)));
}

QTEST_GUILESS_MAIN(TestDatabaseRestart)
#include "tst_database_restart.moc"
