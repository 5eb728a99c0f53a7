// PostgreSQL runs but is read-only, has a full disk, does not respond, or has the schema of a newer
// release. Callers get 503, /readyz reports the reason, and the server recovers without a restart.
#include "server/platform/database/connection.h"
#include "tests/support/broker/broker_fixture.h"

#include <QTcpSocket>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QByteArray patchBody =
    R"({"target_provider_type":"file","target_secret_ref":"a","justification":"j","key_values":{"K":"v"}})";

QJsonObject failuresOf(BrokerFixture &fixture)
{
    return fixture.get(u"/readyz"_s, {}).object().value("failures"_L1).toObject();
}

/// Waits until /readyz reports `reason` for the check. The server caches each result for 1 s.
bool says(BrokerFixture &fixture, const QString &check, const QString &reason)
{
    return test::waitUntil([&] { return failuresOf(fixture).value(check).toString() == reason; });
}

bool becomesReady(BrokerFixture &fixture)
{
    return test::waitUntil([&] { return fixture.get(u"/readyz"_s, {}).status == 200; });
}

} // namespace

class TestDatabaseTroubles : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void writesReturn503WhileDatabaseIsReadOnly();
    void writesReturn503WhileDiskIsFull();
    void hangingReadinessCheckDoesNotBlockOtherCalls();
    void schemaFromNewerReleaseFailsReadiness();
};

/// Happens after a failover to a standby, or when an administrator sets it.
void TestDatabaseTroubles::writesReturn503WhileDatabaseIsReadOnly()
{
    BrokerFixture fixture(test::withPeriodicWork);
    fixture.tokenOf(u"developer"_s);
    const auto setReadOnly = [&](const char *value) {
        fixture.sql(
            QByteArray("BEGIN READ WRITE; DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET "
                       "default_transaction_read_only = ") +
            value + "', current_database()); END $$; COMMIT;");
    };
    setReadOnly("on");
    fixture.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = "
                "current_database() AND usename = 'sb_app'");
    Reply refused;
    QVERIFY(test::waitUntil([&] {
        refused = fixture.post(u"/api/v1/requests"_s, u"developer"_s, patchBody);
        return refused.status != 201;
    }));
    QCOMPARE(refused.status, 503);
    QCOMPARE(refused.error(), u"unavailable"_s);
    QVERIFY(refused.header("retry-after").toInt() >= 1);
    QVERIFY(says(fixture, u"postgres"_s, u"is read-only"_s));

    // Connections that were opened in that time stay read-only, so the server must close them.
    setReadOnly("off");
    QVERIFY(becomesReady(fixture));
    for (int call = 0; call < 20; ++call) {
        const Reply made = fixture.post(u"/api/v1/requests"_s, u"developer"_s, patchBody);
        QVERIFY2(made.status == 201 || made.status == 503, made.body.constData());
    }
    for (int call = 0; call < 20; ++call)
        QCOMPARE(fixture.post(u"/api/v1/requests"_s, u"developer"_s, patchBody).status, 201);
}

void TestDatabaseTroubles::writesReturn503WhileDiskIsFull()
{
    BrokerFixture fixture(test::withPeriodicWork);
    fixture.tokenOf(u"developer"_s);
    // The periodic check of readiness is refused, too. A sequence counts despite the rollbacks.
    fixture.sql(R"(
        CREATE SEQUENCE refusals;
        CREATE FUNCTION no_room() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$ BEGIN
            PERFORM nextval('refusals');
            RAISE EXCEPTION 'could not extend file' USING ERRCODE = 'disk_full';
        END $$;
        CREATE TRIGGER no_room BEFORE INSERT ON audit_events FOR EACH ROW EXECUTE FUNCTION no_room())");
    const Reply refused = fixture.post(u"/api/v1/requests"_s, u"developer"_s, patchBody);
    QCOMPARE(refused.status, 503);
    QVERIFY(!refused.body.contains("extend"));
    // The message names the cause, because a retry alone does not help.
    QCOMPARE(refused.object().value("message"_L1).toString(),
             u"The database cannot save changes because its disk is full. An administrator needs "
             u"to free up space."_s);
    QVERIFY(says(fixture, u"postgres"_s, u"is out of disk space"_s));
    QCOMPARE(fixture.get(u"/api/v1/requests"_s, u"developer"_s).status, 200);
    fixture.sql("DROP TRIGGER no_room ON audit_events");
    QVERIFY(becomesReady(fixture));
    const QByteArray counted = "\nsb_database_full_total " +
                               fixture.value("SELECT last_value FROM refusals").toLatin1() + '\n';
    QTRY_VERIFY(fixture.get(u"/metrics"_s, {}).body.contains(counted));
    QCOMPARE(fixture.post(u"/api/v1/requests"_s, u"developer"_s, patchBody).status, 201);
    QCOMPARE(fixture.count("access_requests"), 1);
}

/// One probe runs the check and waits. The others get a response at once, and other requests still
/// work.
void TestDatabaseTroubles::hangingReadinessCheckDoesNotBlockOtherCalls()
{
    BrokerFixture fixture(test::withPeriodicWork);
    fixture.tokenOf(u"developer"_s);
    QVERIFY(becomesReady(fixture));
    QTest::qWait(1'100);
    storage::Database owner({.url = test::PostgresFixture::ownerUrl(fixture.db.url)});
    {
        const storage::Transaction lock(owner.connection());
        owner.connection().run(u"LOCK TABLE audit_events IN EXCLUSIVE MODE"_s);
        std::vector<std::unique_ptr<QTcpSocket>> probes;
        for (int i = 0; i < 40; ++i) {
            auto &socket = probes.emplace_back(std::make_unique<QTcpSocket>());
            const QUrl url(fixture.application->url());
            socket->connectToHost(url.host(), static_cast<quint16>(url.port()));
            socket->write("GET /readyz HTTP/1.1\r\nHost: a\r\n\r\n");
        }
        const auto okResponses = [&] {
            return std::count_if(probes.begin(), probes.end(), [](const auto &socket) {
                return socket->peek(12) == "HTTP/1.1 200";
            });
        };
        QVERIFY(test::waitUntil([&] { return okResponses() == 39; }));
        QCOMPARE(fixture.get(u"/api/v1/requests"_s, u"developer"_s).status, 200);
        // A check that times out counts as failed.
        QVERIFY(says(fixture, u"postgres"_s, u"is not responding"_s));
    }
    QVERIFY(becomesReady(fixture));
}

void TestDatabaseTroubles::schemaFromNewerReleaseFailsReadiness()
{
    BrokerFixture fixture(test::withPeriodicWork);
    QVERIFY(becomesReady(fixture));
    fixture.sql("INSERT INTO schema_migrations (number, name, sha256) VALUES (9999, "
                "'9999_of_tomorrow.sql', 'ab')");
    QVERIFY(says(fixture, u"schema"_s, u"was created by a different server version"_s));
    QTRY_VERIFY(fixture.get(u"/routez"_s, {}).body.contains("\"schema\""));
    fixture.sql("DELETE FROM schema_migrations WHERE number = 9999");
    QVERIFY(becomesReady(fixture));
}

QTEST_GUILESS_MAIN(TestDatabaseTroubles)
#include "tst_database_troubles.moc"
