// Checks that need a clock, because a fixed timer of the product would lead to the same result a
// little later. No other test runs beside this one.
#include "agent/file/file_provider.h"
#include "agent/vault/vault_provider.h"
#include "server/execution/idle_agents.h"
#include "server/kms/vault_transit_kms.h"
#include "tests/agent/vault_fixture.h"
#include "tests/support/broker/event_reader.h"
#include "tests/support/broker/gitops_fixture.h"
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/fakes/fake_vault.h"
#include "tests/support/services/own_cluster.h"

#include <algorithm>
#include <sys/file.h>
#include <thread>

#include <QElapsedTimer>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using namespace sb::test;
using core::ErrorCode;
using core::SecretBytes;

namespace {

/// Listeners also poll every 2 s. Notifications between servers take milliseconds.
constexpr qint64 muchSoonerThanAPoll = 1000;

/// Connections over which servers notify each other of changes.
const QByteArray channels = "pg_stat_activity WHERE application_name = 'sb-server' AND datname = "
                            "current_database() AND (query LIKE '%sb_changes' OR query = 'SELECT "
                            "1')";

/// Returns the median time in milliseconds from an event on one server to a listener on another.
/// Returns -1 if an event is missing. Each event is written right after the previous one arrived.
/// Without notifications, each would take almost 2 s.
qint64 usualDelay(BrokerFixture &fixture, EventReader &elsewhere)
{
    std::vector<qint64> delays;
    for (int i = 0; i < 7; ++i) {
        const QString id = fixture.submitRead(R"(["K"])");
        QElapsedTimer timer;
        timer.start();
        const auto event = elsewhere.next();
        if (!event || event->data.value("request_id"_L1).toString() != id)
            return -1;
        delays.push_back(timer.elapsed());
    }
    const auto middle = delays.begin() + std::ssize(delays) / 2;
    std::nth_element(delays.begin(), middle, delays.end());
    return *middle;
}

} // namespace

class TestTimeLimits : public QObject
{
    Q_OBJECT

private:
    crypto::SystemRandom m_random;

private Q_SLOTS:

    /// Events wait for open transactions of the whole cluster.
    void initTestCase() { useOwnCluster(); }

    void rapidlyPollingIdleAgentIsThrottled()
    {
        BrokerFixture fixture;
        const auto agent = fixture.mintAgent();
        const auto other = fixture.mintAgent();
        const auto claim = [&](const BrokerFixture::BenchAgent &asking) {
            return fixture.asAgent(asking, "POST", u"/jobs/claim"_s).status;
        };
        QCOMPARE(claim(agent), 204);
        QElapsedTimer timer;
        timer.start();
        // Others are not slowed down. Without `Prefer`, a claim does not wait for work.
        QCOMPARE(claim(other), 204);
        QCOMPARE_LT(timer.elapsed(), services::IdleAgents::soon.count());
        timer.restart();
        QCOMPARE(claim(agent), 204);
        QVERIFY(std::chrono::milliseconds(timer.elapsed()) >= services::IdleAgents::soon);
        // Work never waits.
        fixture.approve(fixture.submitPatch());
        timer.restart();
        QCOMPARE(claim(agent), 200);
        QCOMPARE_LT(timer.elapsed(), services::IdleAgents::soon.count());
    }

    void eventsReachListenersOnOtherServersImmediately()
    {
        BrokerFixture fixture;
        const auto another = fixture.startAnother();
        EventReader reader(another->url(), fixture.tokenOf(u"developer"_s));
        QVERIFY(reader.isOpen());
        QTRY_COMPARE(fixture.count(channels), 2);
        qint64 delay = usualDelay(fixture, reader);
        QVERIFY(delay >= 0);
        QCOMPARE_LT(delay, muchSoonerThanAPoll);

        // The servers reopen a closed notification connection.
        const QByteArray closedAt = fixture.value("SELECT now()").toLatin1();
        QCOMPARE(fixture.value("SELECT count(pg_terminate_backend(pid)) FROM " + channels), u"2"_s);
        QTRY_COMPARE(fixture.count(channels + " AND backend_start > '" + closedAt + "'"), 2);
        delay = usualDelay(fixture, reader);
        QVERIFY(delay >= 0);
        QCOMPARE_LT(delay, muchSoonerThanAPoll);
    }

    void idleStreamSendsHeartbeatAndDropsRevokedListener()
    {
        BrokerFixture fixture;
        EventReader listener(fixture.application->url(), fixture.tokenOf(u"developer"_s));
        EventReader revoked(fixture.application->url(), fixture.tokenOf(u"nobody"_s));
        QVERIFY(listener.isOpen() && revoked.isOpen());
        fixture.sql("UPDATE sessions SET revoked_at = now() WHERE user_id = (SELECT id FROM users "
                    "WHERE email LIKE 'nobody@%')");
        QElapsedTimer timer;
        timer.start();
        // Without any event, one listener gets a heartbeat and the revoked one is disconnected.
        QVERIFY(revoked.hasEnded());
        while (listener.heartbeats() == 0 && timer.elapsed() < deadlineMs)
            QVERIFY(!listener.next(100));
        QVERIFY(listener.heartbeats() > 0);
        QCOMPARE_LT(timer.elapsed(), 15'500);
    }

    void backlogForUnresponsiveWebhookDoesNotDelayOthers()
    {
        ScriptedHttpServer silent(neverResponds(), receiverIdentity().configuration);
        ScriptedHttpServer receiver(always(200), receiverIdentity().configuration);
        BrokerFixture fixture(allowReceivers);
        setChannels(fixture, hookAt(silent));
        for (int i = 0; i < 40; ++i)
            (void)fixture.submitRead(R"(["K"])");
        setChannels(fixture, hookAt(receiver));
        (void)fixture.submitRead(R"(["K"])");
        // An attempt at the silent receiver takes 20 s. It does not delay the shutdown, either.
        QElapsedTimer timer;
        timer.start();
        QTRY_COMPARE(receiver.requests().size(), std::size_t(1));
        QTRY_VERIFY(!silent.requests().empty());
        fixture.application.reset();
        QCOMPARE_LT(timer.elapsed(), 10'000);
    }

    void unresponsiveArgocdTimesOutAsConfigured()
    {
        GitopsFixture fixture(
            [](config::ServerConfig &config) { config.gitops.httpTimeout = 300ms; });
        const QString path =
            u"/api/v1/argocd-endpoints/%1/discovered-apps"_s.arg(fixture.addEndpoint());
        fixture.argocd.setMood(ArgocdMood::Silent);
        QElapsedTimer timer;
        timer.start();
        QCOMPARE(fixture.get(path, u"admin"_s).status, 503);
        // A call without a timeout of its own takes 10 s.
        QCOMPARE_LT(timer.elapsed(), 8'000);
    }

    void unresponsiveKeyServiceTimesOutAsConfigured()
    {
        FakeVault vault;
        config::VaultTransitSettings settings{.address = vault.url(), .key = u"broker"_s};
        settings.login.token = SecretBytes::copyOf("s.token");
        kms::VaultTransitKms kms(std::move(settings), {.oneTry = 300ms, .deadline = 700ms});
        auto made = kms.generateDataKey();
        QTRY_VERIFY(made || (made = kms.generateDataKey()));
        vault.mood = FakeVault::Mood::Mute;
        QElapsedTimer timer;
        timer.start();
        QVERIFY(!kms.generateDataKey());
        QVERIFY(!kms.decryptDataKey(made->wrapped, made->keyId));
        // With the usual times, each call takes 5 s.
        QCOMPARE_LT(timer.elapsed(), 5'000);
    }

    void heldFileLockDoesNotDelayStop()
    {
        const QTemporaryDir root;
        QFile lock(root.filePath(u".lock"_s));
        QVERIFY(lock.open(QIODevice::ReadWrite) && ::flock(lock.handle(), LOCK_EX) == 0);
        agent::FileProvider provider(root.path());
        std::stop_source stop;
        QElapsedTimer timer;
        timer.start();
        const std::jthread stopper([&] {
            QTest::qSleep(100);
            stop.request_stop();
        });
        const auto written =
            provider.write({.secretRef = u"app"_s}, {}, SecretBytes::copyOf("1"), stop.get_token());
        QCOMPARE(written.error().code, ErrorCode::Unavailable);
        // The agent waits 10 s for the lock.
        QCOMPARE_LT(timer.elapsed(), 8'000);
        QVERIFY(!QFile::exists(root.filePath(u"app.json"_s)));
    }

    void unresponsiveVaultDoesNotDelayStop()
    {
        Kv2Server vault;
        vault.intercept([](const ScriptedRequest &) {
            return std::optional(ScriptedResponse{.silent = true});
        });
        agent::VaultProvider provider(test::settingsFor(vault), m_random);
        std::stop_source stop;
        const std::jthread stopper([&] {
            (void)waitUntil([&] { return !vault.server().requests().empty(); });
            stop.request_stop();
        });
        QElapsedTimer timer;
        timer.start();
        QCOMPARE(provider.read({.secretRef = u"app"_s}, stop.get_token()).error().code,
                 ErrorCode::Unavailable);
        // A call times out after 15 s.
        QCOMPARE_LT(timer.elapsed(), 10'000);
    }

    void vaultListFetchesMetadataConcurrently()
    {
        Kv2Server vault;
        for (char letter = 'a'; letter <= 'f'; ++letter)
            vault.put(QByteArray("kv/data/") + letter, "{}");
        vault.intercept([](const ScriptedRequest &request) {
            return request.target.contains("/metadata/") && !request.target.endsWith("?list=true")
                       ? std::optional(ScriptedResponse{
                             .body = "{\"data\":{\"current_version\":1}}", .delay = 2s})
                       : std::nullopt;
        });
        agent::VaultProvider provider(test::settingsFor(vault), m_random);
        QElapsedTimer timer;
        timer.start();
        const auto listed = provider.list({}, {});
        QVERIFY(listed);
        QCOMPARE(listed->size(), std::size_t(6));
        // Sequential calls would take 12 s.
        QCOMPARE_LT(timer.elapsed(), 10'000);
    }
};

QTEST_GUILESS_MAIN(TestTimeLimits)
#include "tst_time_limits.moc"
