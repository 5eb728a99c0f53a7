// sb-agent as a process: how many jobs it runs at once, and how it reuses connections.
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/kv2_server.h"

#include <atomic>
#include <csignal>

#include <QSet>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestAgentSlots : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<Kv2Server> m_vault;
    std::unique_ptr<AgentFixture> m_fixture;

    QUuid addPatch(const QString &ref, const QByteArray &value = "new")
    {
        return m_fixture->plane.addPatch(u"vault"_s, ref, {{.key = u"K"_s, .value = value}});
    }

    QUuid addRead() { return m_fixture->plane.addRead(u"vault"_s, u"app"_s, {}); }

    [[nodiscard]] bool succeeds(const QUuid &job) const
    {
        return m_fixture->endOf(job).status == u"succeeded";
    }

    /// Waits until the agent has no job, which is a little later than the job's report.
    [[nodiscard]] bool becomesIdle() const
    {
        return waitUntil([&] {
            return m_fixture->agent->probe(u"/metrics"_s)
                .second.contains("sb_agent_running_jobs 0");
        });
    }

    /// Starts the agent and waits for its first heartbeats, which would occupy a worker.
    [[nodiscard]] bool startsAndSettles()
    {
        m_fixture->start();
        return waitUntil([&] {
            const QByteArray metrics = m_fixture->agent->probe(u"/metrics"_s).second;
            const int beats = m_fixture->plane.count("/heartbeat");
            return m_fixture->plane.count("/claim") > 2 && beats > 0 &&
                   metrics.contains(R"(sb_agent_heartbeats_total{outcome="ok"} )" +
                                    QByteArray::number(beats));
        });
    }

    [[nodiscard]] qsizetype claimedOf(const std::vector<QUuid> &jobs) const
    {
        return std::ranges::count_if(
            jobs, [&](const QUuid &job) { return m_fixture->plane.isClaimed(job); });
    }

    /// Makes jobs retry this call to the server, until the returned flag is cleared.
    std::shared_ptr<std::atomic<bool>> hold(const QByteArray &suffix)
    {
        const auto isHeld = std::make_shared<std::atomic<bool>>(true);
        m_fixture->plane.intercept([isHeld, suffix](const ScriptedRequest &request) {
            std::optional<ScriptedResponse> response;
            if (*isHeld && request.target.endsWith(suffix))
                response = ScriptedResponse{.status = 503, .body = R"({"error":"unavailable"})"};
            return response;
        });
        return isHeld;
    }

    static QSet<int> connectionsOf(const ScriptedHttpServer &server, const QByteArray &part)
    {
        QSet<int> connections;
        for (const ScriptedRequest &request : server.requests()) {
            if (request.target.contains(part))
                connections.insert(request.connection);
        }
        return connections;
    }

private Q_SLOTS:

    void init()
    {
        m_vault = std::make_unique<Kv2Server>();
        m_vault->put("kv/data/app", R"({"K":"old"})");
        m_fixture = std::make_unique<AgentFixture>();
        m_fixture->variables.erase(u"SB_FILE_ROOT"_s);
        m_fixture->variables[u"SB_VAULT_ADDR"_s] = m_vault->url().toString();
        m_fixture->variables[u"SB_VAULT_TOKEN"_s] = QString::fromLatin1(m_vault->token());
        m_fixture->variables[u"SB_HEARTBEAT_INTERVAL"_s] = u"10m"_s;
    }

    void cleanup()
    {
        m_fixture.reset();
        m_vault.reset();
    }

    void readFinishesWhileWritesFillTheirSlots_data()
    {
        QTest::addColumn<QString>("setting");
        QTest::addColumn<int>("writes");
        QTest::newRow("default") << QString() << 4;
        QTest::newRow("SB_WRITE_CONCURRENCY") << u"2"_s << 2;
    }

    void readFinishesWhileWritesFillTheirSlots()
    {
        QFETCH(const QString, setting);
        QFETCH(const int, writes);
        if (!setting.isEmpty())
            m_fixture->variables[u"SB_WRITE_CONCURRENCY"_s] = setting;
        const auto isHeld = hold("/write");
        std::vector<QUuid> patches(20);
        for (int number = 0; QUuid & patch : patches)
            patch = addPatch(u"set/%1"_s.arg(++number));
        m_fixture->start();
        QTRY_COMPARE(claimedOf(patches), writes);
        QVERIFY(succeeds(addRead()));
        QCOMPARE(claimedOf(patches), writes);
        *isHeld = false;
        for (const QUuid &patch : patches)
            QVERIFY(succeeds(patch));
    }

    void oneClaimFillsAllSlotsAndAKilledAgentsJobsRunAgain()
    {
        const auto isHeld = hold("/complete");
        std::vector<QUuid> reads(20);
        std::ranges::generate(reads, [this] { return addRead(); });
        m_fixture->start();
        QTRY_COMPARE(m_vault->requests("/data/").size(), 16U);
        QCOMPARE(claimedOf(reads), 16);
        QCOMPARE(m_fixture->plane.count("/claim"), 1);

        QVERIFY(m_fixture->agent->pid() > 0);
        QCOMPARE(::kill(static_cast<pid_t>(m_fixture->agent->pid()), SIGKILL), 0);
        QCOMPARE(m_fixture->agent->exitCode(), -1);
        m_fixture->plane.lapse();
        *isHeld = false;
        m_fixture->start();
        for (const QUuid &read : reads)
            QVERIFY(succeeds(read));
    }

    void shutdownReleasesEveryJobOfAClaim()
    {
        m_fixture->variables[u"SB_SHUTDOWN_GRACE"_s] = u"0s"_s;
        m_vault->intercept([](const ScriptedRequest &request) {
            return request.target.contains("/data/")
                       ? std::optional(ScriptedResponse{.silent = true})
                       : std::nullopt;
        });
        std::vector<QUuid> reads(16);
        std::ranges::generate(reads, [this] { return addRead(); });
        m_fixture->start();
        QTRY_COMPARE(m_vault->requests("/data/").size(), 16U);
        m_fixture->agent->terminate();
        QCOMPARE(m_fixture->agent->exitCode(), 0);
        QCOMPARE(claimedOf(reads), 0);
    }

    void jobsInARowShareTheirConnectionsUntilTheyAreIdle()
    {
        QVERIFY(startsAndSettles());
        for (const QByteArray &value : {"one"_ba, "two"_ba}) {
            QVERIFY(succeeds(addPatch(u"app"_s, value)) && becomesIdle());
            const std::size_t callsBefore = m_vault->requests("/v1/").size();
            QVERIFY(succeeds(addRead()) && becomesIdle());
            QCOMPARE(m_vault->requests("/v1/").size(), callsBefore + 1);
        }
        const QSet<int> toServer = connectionsOf(m_fixture->plane.server(), "/complete");
        QCOMPARE(toServer.size(), 1);
        QCOMPARE(connectionsOf(m_fixture->plane.server(), "/heartbeat"), toServer);
        const QSet<int> toVault = connectionsOf(m_vault->server(), "/data/");
        QCOMPARE(toVault.size(), 1);
        QTRY_VERIFY(!m_vault->server().isOpen(*toVault.begin()));
        QVERIFY(succeeds(addRead()));
    }

    void retryAfterAStoreFaultUsesANewConnection()
    {
        // Like a load balancer that has sent the first job's connection to a failing node.
        m_vault->intercept([broken = 0](const ScriptedRequest &request) mutable {
            if (broken == 0 && request.target.contains("/data/"))
                broken = request.connection;
            return request.connection == broken ? std::optional(ScriptedResponse{.status = 502})
                                                : std::nullopt;
        });
        m_fixture->start();
        QVERIFY(succeeds(addRead()));
        QCOMPARE(m_vault->requests("/data/").size(), 2U);
    }

    void writeOnAReusedConnectionIsNotResentSilently()
    {
        QVERIFY(startsAndSettles());
        QVERIFY(succeeds(addRead()) && becomesIdle());
        m_vault->loseResponses([writes = 0]() mutable { return ++writes == 1; });
        QVERIFY(succeeds(addPatch(u"app"_s)));
        const auto calls = m_vault->requests("/data/");
        const auto write = std::ranges::find(calls, "POST"_ba, &ScriptedRequest::method);
        QCOMPARE(write->connection, calls.front().connection);
        // After a resend by Qt, the job would only have seen the conflict with its own write.
        QTRY_VERIFY(m_fixture->agent->output().contains("not responding. Retrying."));
        QCOMPARE(m_vault->version("kv/data/app"), 2);
    }
};

QTEST_GUILESS_MAIN(TestAgentSlots)
#include "tst_agent_slots.moc"
