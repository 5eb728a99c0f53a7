// sb-agent as a process: leases, lost replies, unreachable servers and shutdown.
#include "shared/core/uuid_text.h"
#include "tests/agent/agent_fixture.h"

#include <algorithm>
#include <atomic>

#include <QElapsedTimer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb::test;

namespace {

const ScriptedResponse unavailable{.status = 503, .body = R"({"error":"unavailable"})"};

} // namespace

class TestAgentLife : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<AgentFixture> m_fixture;

    QUuid addPatch(const QByteArray &value = "v")
    {
        return m_fixture->plane.addPatch(u"file"_s, u"app"_s, {{.key = u"K"_s, .value = value}});
    }

    /// While `isOn` is true, calls whose path contains `part` receive `response`.
    void respondWith(const QByteArray &part, const ScriptedResponse &response,
                     const std::shared_ptr<std::atomic<bool>> &isOn)
    {
        m_fixture->plane.intercept([part, response, isOn](const ScriptedRequest &request) {
            return *isOn && request.target.contains(part) ? std::optional(response) : std::nullopt;
        });
    }

    [[nodiscard]] bool hasAskedFor(const QByteArray &part) const
    {
        const auto requests = m_fixture->plane.server().requests();
        return std::any_of(requests.begin(), requests.end(), [&](const ScriptedRequest &request) {
            return request.target.contains(part);
        });
    }

    /// A claim on the server does not prove that the agent has received it.
    [[nodiscard]] bool runsJobs(int count) const
    {
        return m_fixture->agent->probe(u"/metrics"_s)
            .second.contains("sb_agent_running_jobs " + QByteArray::number(count));
    }

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<AgentFixture>(); }

    void cleanup() { m_fixture.reset(); }

    void leaseIsRenewedWhileJobIsRunning()
    {
        // A lease of 3 s is renewed after 1 s. The job takes longer than two leases.
        m_fixture->plane.setLease(3s);
        const auto isHeld = std::make_shared<std::atomic<bool>>(true);
        respondWith("/write", unavailable, isHeld);
        const QUuid job = addPatch();
        m_fixture->start();
        QTRY_VERIFY(m_fixture->plane.count("/renew") >= 7);
        *isHeld = false;
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QCOMPARE(m_fixture->secret(u"app"_s), R"({"K":"v"})"_ba);
    }

    void jobStopsWhenClaimIsRevoked()
    {
        m_fixture->plane.setLease(3s);
        const auto isHeld = std::make_shared<std::atomic<bool>>(true);
        respondWith("/write", unavailable, isHeld);
        const QUuid job = addPatch();
        m_fixture->start();
        QTRY_VERIFY(m_fixture->plane.count("/renew") >= 1);
        m_fixture->plane.takeAway(job);
        QTRY_VERIFY(m_fixture->agent->probe(u"/metrics"_s)
                        .second.contains(R"(sb_agent_jobs_total{outcome="lost",type="patch"} 1)"));
        QCOMPARE(m_fixture->plane.count("/complete"), 0);
        QCOMPARE(m_fixture->plane.count("/release"), 0);
        QCOMPARE(m_fixture->secret(u"app"_s), ""_ba);
    }

    void lostClaimIsNotReportedAsFailure_data()
    {
        QTest::addColumn<QByteArray>("part");
        QTest::newRow("fetch") << "/write"_ba;
        QTest::newRow("part of a read") << "/values"_ba;
    }

    void lostClaimIsNotReportedAsFailure()
    {
        // After a lost claim, the agent must not report `failed`. The server would accept that
        // until another agent claims the job, and `failed` is final.
        QFETCH(QByteArray, part);
        respondWith(part, {.status = 409, .body = R"({"error":"claim_lost"})"},
                    std::make_shared<std::atomic<bool>>(true));
        const QByteArray secret = R"({"K":")" + QByteArray(700 * 1024, 'v') + "\"}";
        m_fixture->writeSecret(u"app"_s, secret);
        if (part == "/write")
            addPatch("w");
        else
            m_fixture->plane.addRead(u"file"_s, u"app"_s, {});
        m_fixture->start();
        QTRY_VERIFY(m_fixture->agent->probe(u"/metrics"_s).second.contains(R"({outcome="lost",)"));
        QCOMPARE(m_fixture->plane.count("/complete"), 0);
        QVERIFY(m_fixture->secret(u"app"_s) == secret);
    }

    void twoProcessesMayShareAnIdentity()
    {
        // Each process has its own key. The server seals values for the latest one.
        m_fixture->start();
        QTRY_COMPARE(m_fixture->plane.count("/public-key"), 1);
        AgentProcess second(m_fixture->variables);
        QTRY_COMPARE(m_fixture->plane.count("/public-key"), 2);
        second.terminate();
        QCOMPARE(second.exitCode(), 0);
        m_fixture->writeSecret(u"app"_s, R"({"K":"old"})");
        QCOMPARE(m_fixture->endOf(m_fixture->plane.addRead(u"file"_s, u"app"_s, {})).status,
                 u"succeeded"_s);
        QCOMPARE(m_fixture->endOf(addPatch()).status, u"succeeded"_s);
        QCOMPARE(m_fixture->plane.count("/public-key"), 3);
    }

    void jobStopsWhenLeaseExpires()
    {
        // The lease cannot be renewed and the wrap arrives late. Another agent may have the job by
        // then.
        m_fixture->plane.setLease(3s);
        m_fixture->plane.intercept([](const ScriptedRequest &request) {
            std::optional<ScriptedResponse> response;
            if (request.target.endsWith("/renew") || request.target.contains("/write"))
                response = unavailable;
            return response;
        });
        addPatch();
        m_fixture->start();
        QTRY_VERIFY(m_fixture->agent->probe(u"/metrics"_s)
                        .second.contains(R"(sb_agent_jobs_total{outcome="lost",type="patch"} 1)"));
        QCOMPARE(m_fixture->plane.count("/complete"), 0);
        QCOMPARE(m_fixture->secret(u"app"_s), ""_ba);
    }

    void jobCompletionCallIsRetriedUntilItSucceeds()
    {
        const auto attempts = std::make_shared<std::atomic<int>>(0);
        m_fixture->plane.intercept([attempts](const ScriptedRequest &request) {
            std::optional<ScriptedResponse> response;
            if (!request.target.endsWith("/complete"))
                return response;
            const int attempt = ++*attempts;
            if (attempt <= 2)
                response = unavailable;
            else if (attempt <= 4)
                response = ScriptedResponse{.cut = true};
            return response;
        });
        const QUuid job = addPatch();
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QVERIFY(attempts->load() >= 4);
    }

    void completionIsStillSentAfterLeaseExpires()
    {
        // The work ended within the lease, only its report is late. The server accepts it until
        // another agent claims the job.
        m_fixture->plane.setLease(2s);
        QElapsedTimer since;
        m_fixture->plane.intercept([&since](const ScriptedRequest &request) {
            std::optional<ScriptedResponse> response;
            if (request.target.endsWith("/renew"))
                response = ScriptedResponse{.status = 409, .body = R"({"error":"claim_lost"})"};
            if (!request.target.endsWith("/complete"))
                return response;
            if (!since.isValid())
                since.start();
            if (since.elapsed() < 4000)
                response = unavailable;
            return response;
        });
        const QUuid job = addPatch();
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
    }

    void readSucceedsIfRenewalIsRefusedAfterItsCompletion()
    {
        // The first renewal is due within a second, long before the completion's response.
        m_fixture->plane.setLease(3s);
        const auto isComplete = std::make_shared<bool>(false);
        m_fixture->plane.intercept([isComplete](const ScriptedRequest &request) {
            std::optional<ScriptedResponse> response;
            if (request.target.endsWith("/complete")) {
                *isComplete = true;
                response = ScriptedResponse{.status = 204, .delay = 3s};
            }
            if (request.target.endsWith("/renew") && *isComplete)
                response = ScriptedResponse{.status = 409, .body = R"({"error":"claim_lost"})"};
            return response;
        });
        m_fixture->writeSecret(u"app"_s, R"({"K":"v"})");
        m_fixture->plane.addRead(u"file"_s, u"app"_s, {});
        m_fixture->start();
        QTRY_VERIFY(
            m_fixture->agent->probe(u"/metrics"_s)
                .second.contains(R"(sb_agent_jobs_total{outcome="succeeded",type="read"} 1)"));
        QVERIFY(m_fixture->plane.count("/renew") >= 1);
    }

    void valueTransfersAreRetriedAfterDroppedConnection()
    {
        const auto seen = std::make_shared<std::map<QByteArray, int>>();
        m_fixture->plane.intercept([seen](const ScriptedRequest &request) {
            std::optional<ScriptedResponse> response;
            const bool isValue =
                request.target.endsWith("/write") || request.body.contains(R"("values":)");
            if (isValue && ++(*seen)[request.method + request.target] == 1)
                response = ScriptedResponse{.cut = true};
            return response;
        });
        const QUuid patched = addPatch();
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(patched).status, u"succeeded"_s);
        const QUuid read = m_fixture->plane.addRead(u"file"_s, u"app"_s, {});
        QCOMPARE(m_fixture->endOf(read).status, u"succeeded"_s);
        QCOMPARE(m_fixture->plane.postedFor(read).at(u"K"_s), "v"_ba);
    }

    void readOfKilledAgentIsSentAgainByAnother_data()
    {
        QTest::addColumn<QByteArray>("part");
        QTest::newRow("values") << "/values"_ba;
        QTest::newRow("complete") << "/complete"_ba;
    }

    void readOfKilledAgentIsSentAgainByAnother()
    {
        QFETCH(QByteArray, part);
        const QByteArray large(700 * 1024, 'v');
        m_fixture->writeSecret(u"app"_s, R"({"A":")" + large + R"(","B":"b"})");
        const auto isHeld = std::make_shared<std::atomic<bool>>(true);
        respondWith(part, ScriptedResponse{.silent = true}, isHeld);
        const QUuid job = m_fixture->plane.addRead(u"file"_s, u"app"_s, {});
        m_fixture->start();
        QTRY_VERIFY(hasAskedFor(part));
        m_fixture->agent.reset();
        m_fixture->plane.lapse();
        *isHeld = false;
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        const std::map<QString, QByteArray> expected{{u"A"_s, large}, {u"B"_s, "b"}};
        QVERIFY(m_fixture->plane.postedFor(job) == expected);
    }

    void readWaitsForKeyServiceAndIsReleasedAtShutdown()
    {
        m_fixture->variables[u"SB_SHUTDOWN_GRACE"_s] = u"300ms"_s;
        respondWith("/complete", unavailable, std::make_shared<std::atomic<bool>>(true));
        m_fixture->writeSecret(u"app"_s, R"({"K":"v"})");
        const QUuid job = m_fixture->plane.addRead(u"file"_s, u"app"_s, {});
        m_fixture->start();
        QTRY_VERIFY(m_fixture->plane.count("/complete") >= 3);
        m_fixture->agent->terminate();
        QCOMPARE(m_fixture->agent->exitCode(), 0);
        QCOMPARE(m_fixture->plane.count("/release"), 1);
        QVERIFY(!m_fixture->plane.endOf(job));
    }

    void severalJobsRunAtOnce()
    {
        // No wrap is delivered before both jobs have requested theirs.
        const auto asked = std::make_shared<std::map<QByteArray, bool>>();
        m_fixture->plane.intercept([asked](const ScriptedRequest &request) {
            std::optional<ScriptedResponse> response;
            if (request.target.contains("/write")) {
                (*asked)[request.header("x-claim-id")] = true;
                if (asked->size() < 2)
                    response = unavailable;
            }
            return response;
        });
        const QUuid first = addPatch();
        const QUuid second =
            m_fixture->plane.addPatch(u"file"_s, u"other"_s, {{.key = u"K"_s, .value = "w"}});
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(first).status, u"succeeded"_s);
        QCOMPARE(m_fixture->endOf(second).status, u"succeeded"_s);
    }

    void claimsRespectConcurrencyLimit()
    {
        m_fixture->variables[u"SB_CLAIM_CONCURRENCY"_s] = u"1"_s;
        const auto isHeld = std::make_shared<std::atomic<bool>>(true);
        respondWith("/write", unavailable, isHeld);
        const QUuid first = addPatch();
        const QUuid second = addPatch();
        m_fixture->start();
        QTRY_VERIFY(m_fixture->plane.isClaimed(first));
        QTRY_VERIFY(runsJobs(1));
        const int beats = m_fixture->plane.count("/heartbeat");
        QTRY_VERIFY(m_fixture->plane.count("/heartbeat") > beats + 3);
        QVERIFY(!m_fixture->plane.isClaimed(second));
        *isHeld = false;
        QCOMPARE(m_fixture->endOf(second).status, u"succeeded"_s);
    }

    void shutdownFinishesRunningJobsAndClaimsNoNewOnes()
    {
        const auto isHeld = std::make_shared<std::atomic<bool>>(true);
        respondWith("/write", unavailable, isHeld);
        const QUuid job = addPatch();
        m_fixture->start();
        QTRY_VERIFY(m_fixture->plane.isClaimed(job));
        const QUuid next = addPatch();
        QTRY_VERIFY(m_fixture->plane.isClaimed(next));
        QTRY_VERIFY(runsJobs(2));
        const QUuid left = [&] {
            m_fixture->agent->terminate();
            const bool isKnown =
                waitUntil([&] { return m_fixture->agent->probe(u"/readyz"_s).first == 503; });
            return isKnown ? addPatch() : QUuid();
        }();
        QVERIFY(!left.isNull());
        *isHeld = false;
        QCOMPARE(m_fixture->agent->exitCode(), 0);
        QCOMPARE(m_fixture->plane.endOf(job)->status, u"succeeded"_s);
        QCOMPARE(m_fixture->plane.endOf(next)->status, u"succeeded"_s);
        QVERIFY(!m_fixture->plane.isClaimed(left));
    }

    void shutdownReleasesUnfinishedJobAfterGracePeriod()
    {
        m_fixture->variables[u"SB_SHUTDOWN_GRACE"_s] = u"300ms"_s;
        const auto isHeld = std::make_shared<std::atomic<bool>>(true);
        respondWith("/write", ScriptedResponse{.silent = true}, isHeld);
        const QUuid job = addPatch();
        m_fixture->start();
        // A claim on the server does not prove that the agent has received it. The first fetch
        // does.
        QTRY_VERIFY(hasAskedFor("/write"));
        m_fixture->agent->terminate();
        QCOMPARE(m_fixture->agent->exitCode(), 0);
        QCOMPARE(m_fixture->plane.count("/release"), 1);
        QVERIFY(!m_fixture->plane.isClaimed(job));
        QCOMPARE(m_fixture->plane.count("/complete"), 0);
        QCOMPARE(m_fixture->secret(u"app"_s), ""_ba);
    }

    void secondStopSignalSkipsGracePeriod()
    {
        m_fixture->variables[u"SB_SHUTDOWN_GRACE"_s] = u"1h"_s;
        const auto isHeld = std::make_shared<std::atomic<bool>>(true);
        respondWith("/write", unavailable, isHeld);
        const QUuid job = addPatch();
        m_fixture->start();
        QTRY_VERIFY(m_fixture->plane.isClaimed(job));
        QTRY_VERIFY(runsJobs(1));
        m_fixture->agent->terminate();
        QTRY_COMPARE(m_fixture->agent->probe(u"/readyz"_s).first, 503);
        m_fixture->agent->terminate();
        QCOMPARE(m_fixture->agent->exitCode(), 0);
        QCOMPARE(m_fixture->plane.count("/release"), 1);
    }

    void idleAgentShutsDownImmediately()
    {
        m_fixture->start();
        QTRY_VERIFY(m_fixture->plane.count("/jobs/claim") > 0);
        m_fixture->agent->terminate();
        QCOMPARE(m_fixture->agent->exitCode(), 0);
    }

    void agentRecoversAfterServerOutage()
    {
        m_fixture->plane.server().goAway();
        m_fixture->start();
        QCOMPARE(m_fixture->agent->probe(u"/healthz"_s).first, 200);
        QCOMPARE(m_fixture->agent->probe(u"/readyz"_s).first, 503);
        m_fixture->plane.server().comeBack();
        QTRY_COMPARE(m_fixture->agent->probe(u"/readyz"_s).first, 200);
        QCOMPARE(m_fixture->endOf(addPatch()).status, u"succeeded"_s);

        m_fixture->plane.server().goAway();
        const QUuid job = addPatch("w");
        QTRY_VERIFY(m_fixture->agent->probe(u"/metrics"_s)
                        .second.contains(R"(sb_agent_claims_total{outcome="error"})"));
        m_fixture->plane.server().comeBack();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QCOMPARE(m_fixture->secret(u"app"_s), R"({"K":"w"})"_ba);
    }

    void completionIsDeliveredAfterServerRestart()
    {
        const auto isHeld = std::make_shared<std::atomic<bool>>(true);
        respondWith("/complete", ScriptedResponse{.silent = true}, isHeld);
        const QUuid job = addPatch();
        m_fixture->start();
        QTRY_VERIFY(m_fixture->plane.count("/complete") > 0);
        m_fixture->plane.server().goAway();
        *isHeld = false;
        m_fixture->plane.server().comeBack();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
    }

    void agentIsUnreadyAndRetriesWhileCredentialIsRejected()
    {
        m_fixture->start();
        QTRY_COMPARE(m_fixture->agent->probe(u"/readyz"_s).first, 200);
        const auto isOn = std::make_shared<std::atomic<bool>>(true);
        // The 401 of a gateway says nothing about the secret.
        respondWith("/api/", ScriptedResponse{.status = 401, .body = "{}"}, isOn);
        const int before = m_fixture->plane.count("/heartbeat");
        QTRY_VERIFY(m_fixture->plane.count("/heartbeat") > before + 2);
        QCOMPARE(m_fixture->agent->probe(u"/readyz"_s).first, 200);
        respondWith("/api/", {.status = 401, .body = R"({"error":"agent_auth_rejected"})"}, isOn);
        QTRY_COMPARE(m_fixture->agent->probe(u"/readyz"_s).first, 503);
        // An error 503 does not mean that the server accepts the secret again.
        respondWith("/api/", unavailable, isOn);
        const int beats = m_fixture->plane.count("/heartbeat");
        QTRY_VERIFY(m_fixture->plane.count("/heartbeat") > beats + 2);
        QCOMPARE(m_fixture->agent->probe(u"/readyz"_s).first, 503);
        *isOn = false;
        QTRY_COMPARE(m_fixture->agent->probe(u"/readyz"_s).first, 200);
        QCOMPARE(m_fixture->endOf(addPatch()).status, u"succeeded"_s);
    }

    void serverCanOverrideHeartbeatInterval()
    {
        m_fixture->variables[u"SB_HEARTBEAT_INTERVAL"_s] = u"10m"_s;
        m_fixture->plane.intercept([](const ScriptedRequest &request) {
            return request.target.endsWith("/heartbeat")
                       ? std::optional(ScriptedResponse{.body = R"({"next_heartbeat_seconds":1})"})
                       : std::nullopt;
        });
        m_fixture->start();
        QTRY_VERIFY(m_fixture->plane.count("/heartbeat") >= 3);
    }
};

QTEST_GUILESS_MAIN(TestAgentLife)
#include "tst_agent_life.moc"
