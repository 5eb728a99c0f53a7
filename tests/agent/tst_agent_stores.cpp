// sb-agent as a process with failing stores. Approved work waits for them.
#include "tests/agent/agent_fixture.h"
#include "tests/support/fakes/kv2_server.h"

#include <atomic>

#include <QDeadlineTimer>
#include <QDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

namespace {

const ScriptedResponse sealedResponse{.status = 503, .body = "{\"errors\":[\"Vault is sealed\"]}"};

const QByteArray notReady = "\"status\":\"not_ready\"";
const QByteArray fileTrouble = "\"file\":\"SB_FILE_ROOT";
const QByteArray vaultTrouble = "\"vault\":";
const QByteArray fileGauge = "sb_agent_store_ready{store=\"file\"} ";
const QByteArray writtenBundle = "{\"K\":\"v\"}";

} // namespace

class TestAgentStores : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<AgentFixture> m_fixture;

    /// A missing root blocks writing even for the root user.
    void takeRootAway() const
    {
        if (!QDir().rename(m_fixture->root.path(), m_fixture->root.path() + u".away"_s))
            qFatal("cannot move the root");
    }

    void bringRootBack() const
    {
        if (!QDir().rename(m_fixture->root.path() + u".away"_s, m_fixture->root.path()))
            qFatal("cannot move the root back");
    }

    [[nodiscard]] QUuid addPatch(const QString &provider) const
    {
        return m_fixture->plane.addPatch(provider, u"app"_s, {{.key = u"K"_s, .value = "v"}});
    }

    [[nodiscard]] std::pair<int, QByteArray> readiness() const
    {
        return m_fixture->agent->probe(u"/readyz"_s);
    }

    /// Gives the agent time by its own clock: it may claim four times between two heartbeats.
    [[nodiscard]] bool awaitHeartbeats(int count) const
    {
        const int wanted = m_fixture->plane.count("/heartbeat") + count;
        return waitUntil([&] { return m_fixture->plane.count("/heartbeat") >= wanted; });
    }

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<AgentFixture>(); }

    void cleanup() { m_fixture.reset(); }

    void jobsWaitWhileFileRootIsMissing()
    {
        m_fixture->start();
        QTRY_COMPARE(readiness().first, 200);
        takeRootAway();
        const QUuid job = addPatch(u"file"_s);
        QTRY_COMPARE(readiness().first, 503);
        const QByteArray readyBody = readiness().second;
        QVERIFY2(readyBody.contains(notReady) && readyBody.contains(fileTrouble),
                 readyBody.constData());
        QVERIFY(m_fixture->agent->probe(u"/metrics"_s).second.contains(fileGauge + '0'));
        QTRY_VERIFY(!m_fixture->plane.storeTroubles().empty());
        // A claim that was already on its way may get the job once more.
        QVERIFY(awaitHeartbeats(8));
        const auto troubles = m_fixture->plane.storeTroubles().size();
        QVERIFY(troubles <= 2);
        // The agent claims no further job for the store, and no value has left the server.
        QVERIFY(awaitHeartbeats(8));
        QCOMPARE(m_fixture->plane.storeTroubles().size(), troubles);
        QVERIFY(!m_fixture->plane.endOf(job));
        for (const ScriptedRequest &request : m_fixture->plane.server().requests())
            QVERIFY(!request.target.endsWith("/write") && !request.target.endsWith("/values"));

        bringRootBack();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QCOMPARE(readiness().first, 200);
        QVERIFY(m_fixture->agent->probe(u"/metrics"_s).second.contains(fileGauge + '1'));
        QCOMPARE(m_fixture->secret(u"app"_s), writtenBundle);
    }

    /// A read-only mount can be intended. Only patches wait, and only they cause a report.
    void readOnlyFileRootStillServesReads()
    {
        m_fixture->variables[u"SB_CLUSTER_NAME"_s] = u"eu"_s;
        m_fixture->writeSecret(u"db"_s, writtenBundle);
        // A directory in place of the lock file blocks writing, even for the root user.
        QVERIFY(QDir(m_fixture->root.path()).mkdir(u".lock"_s));
        m_fixture->start();
        const auto readAll = [this] {
            const QUuid read = m_fixture->plane.addRead(u"file"_s, u"db"_s, {});
            const QUuid discovery =
                m_fixture->plane.addJob(u"discover"_s, {{u"target_provider_type"_s, u"file"_s}});
            return m_fixture->endOf(read).error + m_fixture->endOf(discovery).error;
        };
        QCOMPARE(readAll(), QString());
        QCOMPARE(readiness().first, 200);
        QVERIFY(m_fixture->agent->probe(u"/metrics"_s).second.contains(fileGauge + '1'));

        const QUuid patch = addPatch(u"file"_s);
        QTRY_COMPARE(readiness().first, 503);
        QVERIFY(readiness().second.contains(fileTrouble));
        QVERIFY(m_fixture->agent->probe(u"/metrics"_s).second.contains(fileGauge + '0'));
        QCOMPARE(readAll(), QString());
        // Still true after the next check.
        QVERIFY(awaitHeartbeats(4));
        QCOMPARE(readAll(), QString());
        QCOMPARE(readiness().first, 503);
        // A claim that was already on its way may get the job once more.
        QVERIFY(m_fixture->plane.storeTroubles().size() <= 2);

        QVERIFY(QDir(m_fixture->root.path()).rmdir(u".lock"_s));
        QCOMPARE(m_fixture->endOf(patch).status, u"succeeded"_s);
        QTRY_COMPARE(readiness().first, 200);
    }

    /// Otherwise the server would show users for a while that no agent is online.
    void storeHealthChangeTriggersImmediateHeartbeat()
    {
        m_fixture->variables[u"SB_HEARTBEAT_INTERVAL"_s] = u"10m"_s;
        const auto lastBeat = [this] {
            QByteArray last;
            for (const ScriptedRequest &request : m_fixture->plane.server().requests()) {
                if (request.target.endsWith("/heartbeat"))
                    last = request.body;
            }
            return last;
        };
        const auto isWell = [&] {
            const QByteArray beat = lastBeat();
            return !beat.isEmpty() && !beat.contains("trouble");
        };
        m_fixture->start();
        QTRY_VERIFY(isWell());
        takeRootAway();
        const QUuid job = addPatch(u"file"_s);
        QTRY_VERIFY(lastBeat().contains("\"trouble\":\"SB_FILE_ROOT"));
        // Its jobs wait for this agent.
        QVERIFY(!lastBeat().contains("paused"));
        bringRootBack();
        QTRY_VERIFY(isWell());
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
    }

    /// The server keeps what it handles last, and might handle two at once in either order.
    void heartbeatsDoNotOverlap()
    {
        m_fixture->variables[u"SB_HEARTBEAT_INTERVAL"_s] = u"10m"_s;

        struct Seen
        {
            QDeadlineTimer open{0};
            std::atomic<bool> hasOverlap = false;
            std::atomic<bool> hasFault = false;
        };

        const auto seen = std::make_shared<Seen>();
        m_fixture->plane.intercept(
            [seen](const ScriptedRequest &request) -> std::optional<ScriptedResponse> {
                if (!request.target.endsWith("/heartbeat"))
                    return std::nullopt;
                if (!seen->open.hasExpired())
                    seen->hasOverlap = true;
                seen->open.setRemainingTime(std::chrono::seconds(2));
                seen->hasFault = request.body.contains("\"trouble\":\"SB_FILE_ROOT");
                return ScriptedResponse{.status = 204, .delay = std::chrono::seconds(3)};
            });
        m_fixture->start();
        QTRY_VERIFY(m_fixture->plane.count("/heartbeat") > 0);
        takeRootAway();
        const QUuid job = addPatch(u"file"_s);
        QTRY_VERIFY(seen->hasFault);
        QVERIFY(!seen->hasOverlap);
        bringRootBack();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
    }

    void otherStoresAreServedWhileVaultIsSealed()
    {
        Kv2Server vault;
        m_fixture->variables[u"SB_VAULT_ADDR"_s] = vault.url().toString();
        m_fixture->variables[u"SB_VAULT_TOKEN"_s] = QString::fromLatin1(vault.token());
        m_fixture->start();
        QTRY_COMPARE(readiness().first, 200);
        const auto isSealed = std::make_shared<std::atomic<bool>>(true);
        vault.intercept([isSealed](const ScriptedRequest &) {
            return *isSealed ? std::optional(sealedResponse) : std::nullopt;
        });
        const QUuid sealed = addPatch(u"vault"_s);
        QTRY_VERIFY(readiness().second.contains(vaultTrouble));
        const QUuid open = addPatch(u"file"_s);
        QCOMPARE(m_fixture->endOf(open).status, u"succeeded"_s);
        // Time for an agent that goes on claiming the job to show it.
        QVERIFY(awaitHeartbeats(8));
        QVERIFY(!m_fixture->plane.endOf(sealed));
        QCOMPARE(readiness().first, 503);
        // A claim that was already on its way may get the job once more.
        const auto troubles = m_fixture->plane.storeTroubles().size();
        QVERIFY2(troubles <= 2, QByteArray::number(troubles).constData());
        *isSealed = false;
        QCOMPARE(m_fixture->endOf(sealed).status, u"succeeded"_s);
        QCOMPARE(m_fixture->endOf(open).status, u"succeeded"_s);
        QTRY_COMPARE(readiness().first, 200);
    }
};

QTEST_GUILESS_MAIN(TestAgentStores)
#include "tst_agent_stores.moc"
