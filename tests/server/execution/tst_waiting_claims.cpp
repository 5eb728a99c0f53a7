// What wakes an agent that waits for work. Most tests have no periodic retry, so a job that arrives
// shows a wake-up.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/metric_value.h"
#include "tests/support/server_loop.h"

#include <algorithm>
#include <chrono>
#include <limits>
#include <memory>
#include <vector>

#include <QJsonDocument>
#include <QTcpSocket>
#include <QTest>
#include <QUrl>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::BrokerFixture;

namespace {

const QByteArray fileStore = R"({"stores":[{"provider_type":"file"}]})";
/// Older agents do not name their stores.
const QByteArray noStores = "{}";

QByteArray vaultCalled(const QByteArray &name)
{
    return R"({"stores":[{"provider_type":"vault","cluster_name":")" + name + "\"}]}";
}

struct WaitingAgent
{
    /// Returns whether the claim's response contains that job. The wait is shorter than the 30 s
    /// after which the claim would poll again on its own.
    [[nodiscard]] bool gets(const QString &jobId) const
    {
        QByteArray response;
        return !jobId.isEmpty() && QTest::qWaitFor(
                                       [&] {
                                           response += socket->readAll();
                                           return response.contains(jobId.toLatin1());
                                       },
                                       20'000);
    }

    BrokerFixture::BenchAgent login = {};
    /// The body of its heartbeats and claims.
    QByteArray stores = {};
    std::unique_ptr<QTcpSocket> socket = {};
};

struct WaitingFixture : BrokerFixture
{
    explicit WaitingFixture(std::chrono::milliseconds retry = 1h)
        : BrokerFixture([retry](config::ServerConfig &config) {
              config.waitingCallsRetry = retry;
              // The count of calls is a write of its own.
              config.requestsPerMinute = 0;
          })
    {}

    WaitingAgent started(const QByteArray &stores)
    {
        const QJsonValue store = QJsonDocument::fromJson(stores)[u"stores"][0];
        const QString name = store[u"cluster_name"].toString();
        WaitingAgent one{.login = name.isEmpty()
                                      ? mintAgent()
                                      : mintAgentFor(store[u"provider_type"].toString(), name),
                         .stores = stores};
        if (asAgent(one.login, "POST", u"/heartbeat"_s, stores).status / 100 != 2)
            qFatal("the heartbeat has failed");
        return one;
    }

    void sendClaim(WaitingAgent &one) const
    {
        const QUrl server(application->url());
        one.socket = std::make_unique<QTcpSocket>();
        one.socket->connectToHost(server.host(), static_cast<quint16>(server.port()));
        one.socket->write("POST /api/v1/agents/" + one.login.id.toLatin1() +
                          "/jobs/claim HTTP/1.1\r\nHost: a\r\nX-Agent-Secret: " + one.login.secret +
                          "\r\nPrefer: wait=30\r\nContent-Type: application/json\r\n"
                          "Content-Length: " +
                          QByteArray::number(one.stores.size()) + "\r\n\r\n" + one.stores);
    }

    /// Returns the ID of a new discovery of a store of files.
    QString discover(const QByteArray &agentScope)
    {
        const QByteArray body =
            R"({"job_type":"discover","payload":{"target_provider_type":"file"},"agent_scope":)" +
            agentScope + '}';
        return post(u"/api/v1/jobs"_s, u"admin"_s, body).object().value(u"id").toString();
    }

    QString discoverBy(const WaitingAgent &one)
    {
        return discover(R"({"agent_id":")" + one.login.id.toLatin1() + "\"}");
    }

    /// Returns the ID of the job of a new change.
    QString approveChange()
    {
        const QString request = submitPatch();
        approve(request);
        return value("SELECT id FROM sync_jobs WHERE store_id IS NOT NULL AND request_id = '" +
                     request.toLatin1() + "'");
    }
};

} // namespace

class TestWaitingClaims : public QObject
{
    Q_OBJECT

public:
    static void initMain() { test::useServerLoop(); }

private Q_SLOTS:

    void idleAgentsAddLessThanOneDatabaseRoundTripEachPerJob()
    {
        constexpr int bystanders = 10;
        WaitingFixture fixture;
        WaitingAgent busy = fixture.started(fileStore);
        std::vector<WaitingAgent> others(bystanders);
        for (int number = 0; WaitingAgent & other : others)
            other = fixture.started(vaultCalled("other" + QByteArray::number(++number)));

        // The lowest of three counts leaves out what only happens once, such as connecting.
        const auto countJob = [&](int waiting, int &lowest) {
            for (int round = 0; round < 3; ++round) {
                fixture.sendClaim(busy);
                QVERIFY(test::awaitWaitingCalls(fixture, waiting + 1));
                const int before = test::roundTripsOf(fixture);
                QVERIFY(busy.gets(fixture.discoverBy(busy)));
                QVERIFY(test::awaitWaitingCalls(fixture, waiting));
                lowest = std::min(lowest, test::roundTripsOf(fixture) - before);
            }
        };
        int alone = std::numeric_limits<int>::max();
        int amongOthers = alone;
        countJob(0, alone);
        for (WaitingAgent &other : others)
            fixture.sendClaim(other);
        countJob(bystanders, amongOthers);
        // All of them share one read after each commit.
        QVERIFY2(alone > 0 && amongOthers - alone < bystanders,
                 qPrintable(u"%1 instead of %2"_s.arg(amongOthers).arg(alone)));
    }

    void agentWakesForJobInItsStore()
    {
        WaitingFixture fixture;
        WaitingAgent waiter = fixture.started(fileStore);
        fixture.sendClaim(waiter);
        QVERIFY(test::awaitWaitingCalls(fixture, 1));
        QVERIFY(waiter.gets(fixture.approveChange()));
    }

    void waitingClaimGetsAChangeOnceARunningOneEnds()
    {
        WaitingFixture fixture;
        WaitingAgent waiter = fixture.started(fileStore);
        const QString first = fixture.approveChange();
        const QString second = fixture.approveChange();
        fixture.sql("UPDATE sync_jobs SET secret_id = NULL WHERE id = '" + second.toLatin1() + "'");
        const QByteArray room = fileStore.chopped(1) + R"(,"max_jobs":16,"max_patches":1)";
        const QJsonObject claimed =
            fixture.asAgent(waiter.login, "POST", u"/jobs/claim"_s, room + '}').object();
        QCOMPARE(claimed[u"jobs"].toArray().size(), 1);
        QCOMPARE(claimed[u"jobs"][0][u"id"].toString(), first);

        waiter.stores = room + R"(,"running_patches":[")" + first.toLatin1() + "\"]}";
        fixture.sendClaim(waiter);
        QVERIFY(test::awaitWaitingCalls(fixture, 1));
        QCOMPARE(fixture
                     .asAgent(waiter.login, "POST", u"/jobs/%1/complete"_s.arg(first),
                              R"({"status":"failed","error":"refused"})")
                     .status,
                 204);
        QVERIFY(waiter.gets(second));
    }

    void invalidRoomIsRefused()
    {
        WaitingFixture fixture;
        const WaitingAgent agent = fixture.started(fileStore);
        for (const char *body : {R"({"max_jobs":0})", R"({"max_jobs":65})", R"({"max_patches":1})",
                                 R"({"max_jobs":1,"running_patches":["first"]})"})
            QCOMPARE(fixture.asAgent(agent.login, "POST", u"/jobs/claim"_s, body).status, 400);
    }

    void discoveriesWithoutAStoreWakeAnAgent()
    {
        WaitingFixture fixture;
        WaitingAgent waiter = fixture.started(fileStore);
        for (const bool isPinned : {true, false}) {
            fixture.sendClaim(waiter);
            QVERIFY(test::awaitWaitingCalls(fixture, 1));
            QVERIFY(waiter.gets(isPinned ? fixture.discoverBy(waiter) : fixture.discover("{}")));
        }
    }

    void jobWithoutAStoreWakesAnOlderAgent()
    {
        WaitingFixture fixture;
        WaitingAgent waiter = fixture.started(noStores);
        fixture.sendClaim(waiter);
        QVERIFY(test::awaitWaitingCalls(fixture, 1));
        // A new discovery would wake every agent.
        const QString job = fixture.value(R"(
            INSERT INTO sync_jobs (job_type, scope_provider, scope_cluster, payload, correlation_id, updated_at)
            VALUES ('discover', 'vault', 'unknown', '{"target_provider_type":"vault"}', gen_random_uuid(), now() - interval '1 minute')
            RETURNING id)");
        // Any audited commit is a wake-up.
        (void)fixture.mintAgent();
        QVERIFY(waiter.gets(job));
    }

    void completionWakesAnAgentForTheNextChange()
    {
        WaitingFixture fixture;
        WaitingAgent first = fixture.started(fileStore);
        WaitingAgent second = fixture.started(fileStore);
        const QString earlier = fixture.approveChange();
        const QString later = fixture.approveChange();
        fixture.sendClaim(first);
        QVERIFY(first.gets(earlier));
        fixture.sendClaim(second);
        QVERIFY(test::awaitWaitingCalls(fixture, 1));
        const test::Reply completed = fixture.asAgent(
            first.login, "POST", u"/jobs/%1/complete"_s.arg(earlier), R"({"status":"succeeded"})");
        QCOMPARE(completed.status, 204);
        QVERIFY(second.gets(later));
    }

    void agentWakesWhenJobBecomesDueOrClaimExpires_data()
    {
        QTest::addColumn<bool>("hasStore");
        QTest::addColumn<QByteArray>("change");
        for (const bool hasStore : {true, false}) {
            const char *job = hasStore ? "a change" : "an old discovery";
            QTest::addRow("%s becomes due", job)
                << hasStore
                << QByteArray("status = 'queued', claim_expires_at = NULL, not_before = now() + "
                              "interval '2 s'");
            QTest::addRow("the claim of %s lapses", job)
                << hasStore << QByteArray("claim_expires_at = now() + interval '2 s'");
        }
    }

    void agentWakesWhenJobBecomesDueOrClaimExpires()
    {
        QFETCH(bool, hasStore);
        QFETCH(QByteArray, change);
        WaitingFixture fixture(100ms);
        WaitingAgent first = fixture.started(fileStore);
        WaitingAgent second = fixture.started(fileStore);
        const QString job = hasStore ? fixture.approveChange() : fixture.discover("{}");
        fixture.sendClaim(first);
        QVERIFY(first.gets(job));
        fixture.sendClaim(second);
        QVERIFY(test::awaitWaitingCalls(fixture, 1));
        fixture.sql("UPDATE sync_jobs SET created_at = now() - interval '1 minute', " + change +
                    " WHERE id = '" + job.toLatin1() + "'");
        QVERIFY(second.gets(job));
    }
};

QTEST_GUILESS_MAIN(TestWaitingClaims)
#include "tst_waiting_claims.moc"
