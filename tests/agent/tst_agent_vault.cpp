// sb-agent as a process: writes to a KV version 2 store with concurrent writers.
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/kv2_server.h"

#include <atomic>
#include <csignal>
#include <sys/wait.h>
#include <utility>

#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb::test;

namespace {

const QByteArray path = "kv/data/apps/app";

} // namespace

class TestAgentVault : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<Kv2Server> m_vault;
    std::unique_ptr<AgentFixture> m_fixture;

    QUuid addPatch(const QByteArray &value = "v")
    {
        return m_fixture->plane.addPatch(u"vault"_s, u"app"_s, {{.key = u"K"_s, .value = value}},
                                         {{u"kvPrefix"_s, u"apps"_s}});
    }

private Q_SLOTS:

    void init()
    {
        m_vault = std::make_unique<Kv2Server>();
        m_fixture = std::make_unique<AgentFixture>();
        m_fixture->variables[u"SB_VAULT_ADDR"_s] = m_vault->url().toString();
        m_fixture->variables[u"SB_VAULT_TOKEN"_s] = QString::fromLatin1(m_vault->token());
    }

    void cleanup()
    {
        m_fixture.reset();
        m_vault.reset();
    }

    void aPatchIsWrittenOnce()
    {
        m_vault->put(path, R"({"n":1.50,"K":"old"})");
        const QUuid first = addPatch();
        const QUuid again = addPatch();
        m_fixture->variables[u"SB_CLAIM_CONCURRENCY"_s] = u"1"_s;
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(first).status, u"succeeded"_s);
        QCOMPARE(m_fixture->endOf(again).status, u"succeeded"_s);
        QCOMPARE(m_vault->content(path), R"({"n":1.50,"K":"v"})"_ba);
        QCOMPARE(m_vault->version(path), 2);
        QVERIFY(!m_fixture->agent->output().contains("hvs."));
    }

    void writeConflictIsRetriedWithFreshData()
    {
        m_vault->put(path, R"({"K":"old"})");
        const auto writes = std::make_shared<std::atomic<int>>(0);
        m_vault->intercept([this, writes](const ScriptedRequest &request) {
            // Another client writes between the agent's read and write, repeatedly.
            if (request.method == "POST" && ++*writes <= 12)
                m_vault->put(path, "{\"K\":\"old\",\"other\":" + QByteArray::number(*writes) + "}");
            return std::optional<ScriptedResponse>();
        });
        const QUuid job = addPatch();
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QCOMPARE(m_vault->content(path), R"({"K":"v","other":12})"_ba);
        QCOMPARE(writes->load(), 13);
    }

    void jobFailsAfterRepeatedWriteConflicts()
    {
        m_vault->put(path, "{}");
        const auto writes = std::make_shared<std::atomic<int>>(0);
        m_vault->intercept([this, writes](const ScriptedRequest &request) {
            if (request.method == "POST")
                m_vault->put(path, "{\"other\":" + QByteArray::number(++*writes) + "}");
            return std::optional<ScriptedResponse>();
        });
        const QUuid job = addPatch();
        m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        QCOMPARE(end.status, u"failed"_s);
        QVERIFY2(end.error.contains("Nothing was written"_L1), qPrintable(end.error));
        QVERIFY(!m_vault->content(path).contains("\"K\""));
    }

    void aWriteWhoseResponseIsLostIsNotRepeated()
    {
        m_vault->put(path, "{}");
        const auto isLost = std::make_shared<std::atomic<bool>>(false);
        m_vault->intercept([this, isLost](const ScriptedRequest &request) {
            std::optional<ScriptedResponse> response;
            if (request.method == "POST" && !isLost->exchange(true)) {
                m_vault->put(path, R"({"K":"v"})");
                response = ScriptedResponse{.cut = true};
            }
            return response;
        });
        const QUuid job = addPatch();
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QCOMPARE(m_vault->version(path), 2);
    }

    /// The write of the earlier claim was on its way when the claim ended. Somebody has changed the
    /// value since, and that must stay.
    void delayedWriteFromEarlierClaimCountsAsSuccess()
    {
        m_vault->put(path, R"({"K":"old"})");
        m_vault->intercept([this, isLate = true](const ScriptedRequest &request) mutable {
            if (request.method == "POST" && std::exchange(isLate, false)) {
                m_vault->put(path, R"({"K":"v"})");
                m_vault->put(path, R"({"K":"later"})");
            }
            return std::optional<ScriptedResponse>();
        });
        const QUuid job = addPatch();
        m_fixture->plane.setRecord(job, {{u"version"_s, u"1"_s}});
        m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        QVERIFY2(end.status == "succeeded"_L1, qPrintable(end.error));
        QCOMPARE(end.versionAfter, u"2"_s);
        QCOMPARE(m_vault->content(path), R"({"K":"later"})"_ba);
    }

    /// Another agent has the job by the time this one wakes up, for example with its virtual
    /// machine. It freezes while it waits for the answer to a write. Frozen later, between its look
    /// at the lease and a write, only the version of the secret stops it.
    void suspendedAgentDoesNotWriteAfterLeaseExpires()
    {
        constexpr auto lease = 4s;
        m_vault->put(path, R"({"K":"old"})");
        const auto agent = std::make_shared<std::atomic<pid_t>>(0);
        const auto writes = std::make_shared<std::atomic<int>>(0);
        const auto isFrozen = std::make_shared<std::atomic<bool>>(false);
        m_vault->intercept([=](const ScriptedRequest &request) {
            if (request.method != "POST" || ++*writes > 1)
                return std::optional<ScriptedResponse>();
            ::kill(*agent, SIGSTOP);
            // The signal needs a moment, and the answer must not be faster.
            siginfo_t stopped;
            ::waitid(P_PID, static_cast<id_t>(agent->load()), &stopped, WSTOPPED | __WALL);
            *isFrozen = true;
            return std::optional(ScriptedResponse{.status = 503, .body = "{}"});
        });
        m_fixture->plane.setLease(lease);
        m_fixture->start();
        *agent = static_cast<pid_t>(m_fixture->agent->pid());
        // A frozen agent does not serve its metrics, so its log tells.
        const auto lostJobs = [&] { return m_fixture->agent->output().count(R"(:"lost")"); };
        // On a busy machine, the short lease can end before the write. Then the next job is frozen.
        QUuid job;
        qsizetype jobs = 0;
        while (!*isFrozen) {
            job = addPatch();
            QVERIFY(++jobs <= 10);
            QTRY_VERIFY(*isFrozen || lostJobs() == jobs);
        }
        m_fixture->plane.takeAway(job);
        QTest::qWait(std::chrono::milliseconds(lease).count());
        ::kill(*agent, SIGCONT);
        QTRY_COMPARE(lostJobs(), jobs);
        QCOMPARE(writes->load(), 1);
        QCOMPARE(m_vault->content(path), R"({"K":"old"})"_ba);
    }

    void patchIsRetriedWhileVaultIsUnavailable()
    {
        // An approved job must not fail because the provider restarts.
        m_vault->put(path, "{}");
        const auto calls = std::make_shared<std::atomic<int>>(0);
        m_vault->intercept([calls](const ScriptedRequest &) {
            return ++*calls <= 6 ? std::optional(ScriptedResponse{.status = 503}) : std::nullopt;
        });
        const QUuid job = addPatch();
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QCOMPARE(m_vault->content(path), R"({"K":"v"})"_ba);
    }

    void leaseExpiryDuringVaultOutageCountsJobAsLostNotFailed()
    {
        m_fixture->plane.setLease(3s);
        m_fixture->plane.intercept([](const ScriptedRequest &request) {
            return request.target.endsWith("/renew")
                       ? std::optional(ScriptedResponse{.status = 503, .body = "{}"})
                       : std::nullopt;
        });
        m_vault->intercept([](const ScriptedRequest &request) {
            return request.target.contains("/data/")
                       ? std::optional(ScriptedResponse{.status = 503})
                       : std::nullopt;
        });
        addPatch();
        m_fixture->start();
        QTRY_VERIFY(m_fixture->agent->probe(u"/metrics"_s)
                        .second.contains(R"(sb_agent_jobs_total{outcome="lost",type="patch"} 1)"));
        QCOMPARE(m_fixture->plane.count("/complete"), 0);
        QVERIFY(m_fixture->agent->output().contains("The secret store is not responding"));
    }

    void vaultPermissionErrorFailsJobAndNamesCapability()
    {
        m_vault->intercept([](const ScriptedRequest &request) {
            return request.target.contains("/data/")
                       ? std::optional(ScriptedResponse{.status = 403})
                       : std::nullopt;
        });
        const QUuid job = addPatch();
        m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        QCOMPARE(end.status, u"failed"_s);
        QVERIFY2(end.error.contains(u"“read” capability"), qPrintable(end.error));
        // The agent retries once after it has confirmed that the token is valid.
        QCOMPARE(m_vault->requests("/data/").size(), 2U);
        QVERIFY(!m_fixture->agent->output().contains("hvs."));
    }

    void leaseIsRenewedWhileVaultIsSlow()
    {
        m_fixture->plane.setLease(3s);
        m_vault->put(path, "{}");
        m_vault->intercept([](const ScriptedRequest &request) {
            return request.method == "GET"
                       ? std::optional(ScriptedResponse{
                             .body = R"({"data":{"data":{},"metadata":{"version":1}}})",
                             .delay = 5s})
                       : std::nullopt;
        });
        const QUuid job = addPatch();
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QVERIFY(m_fixture->plane.count("/renew") >= 2);
        QCOMPARE(m_vault->content(path), R"({"K":"v"})"_ba);
    }
};

QTEST_GUILESS_MAIN(TestAgentVault)
#include "tst_agent_vault.moc"
