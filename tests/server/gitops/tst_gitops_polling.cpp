// Several servers poll the same observations. Each observation is polled once per interval, and
// another server continues after a crash.
#include "server/gitops/argocd_endpoint_admin.h"
#include "server/gitops/gitops_mapping_admin.h"
#include "server/gitops/gitops_observation_repository.h"
#include "server/gitops/gitops_polling.h"
#include "tests/support/fakes/argocd_server.h"
#include "tests/support/services/job_fixture.h"

#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::ArgocdServer;

namespace {

class PollFixture : public test::JobFixture
{
public:
    services::GitopsFanOut fanOut;
    services::JobQueue watchedQueue{unitOfWork, plainSettings, {}, &fanOut};
    services::ArgocdEndpointAdmin endpoints{unitOfWork, kms};
    services::GitopsMappingAdmin mappings{unitOfWork};
    outbound::HttpsClient https{{.allowed = {QHostAddress::parseSubnet(u"127.0.0.0/8"_s)}}};
    /// Clearly longer than the shortest round of 5 s, so that one silent call uses it up.
    gitops::ReadOnlyTransport transport{https, 5200ms};
    ArgocdServer argocd;

    [[nodiscard]] services::GitopsPolling polling(int batch = 20,
                                                  std::chrono::milliseconds interval = 15s)
    {
        return services::GitopsPolling(
            unitOfWork, kms, transport,
            {.batch = batch, .interval = interval, .httpTimeout = 5s, .soak = 60s});
    }

    static domain::CallContext system()
    {
        domain::CallContext call;
        call.actor.kind = domain::IdentityKind::System;
        call.correlationId = QUuid::createUuid();
        return call;
    }

    /// Maps every patch to these applications of a new endpoint.
    void map(const QString &endpointName, const QStringList &applications)
    {
        const auto endpoint = endpoints.create(
            as(admin),
            {.name = endpointName,
             .baseUrl = argocd.url(),
             .tlsCaPem = QString::fromUtf8(argocd.caPem())},
            core::SecretBytes::copyOf(std::string_view(ArgocdServer::token.constData(),
                                                       std::size_t(ArgocdServer::token.size()))));
        if (!endpoint)
            qFatal("endpoint: %s", qPrintable(endpoint.error().message));
        for (const QString &name : applications) {
            argocd.set(name, {});
            const auto mapping = mappings.create(as(admin), {.endpointId = endpoint->id,
                                                             .applicationName = name,
                                                             .secretRefPrefix = u"app/"_s});
            if (!mapping)
                qFatal("mapping: %s", qPrintable(mapping.error().message));
        }
    }

    /// Executes one patch that is watched in the applications app0, app1, … and returns its
    /// request.
    QUuid watched(int applications)
    {
        QStringList names;
        for (int index = 0; index < applications; ++index)
            names.append(u"app%1"_s.arg(index));
        map(u"prod"_s, names);
        const QUuid request = approvedPatch();
        const QUuid agent = mint();
        const auto job = watchedQueue.claim(asAgent(agent));
        if (!job || !*job ||
            !watchedQueue.complete(asAgent(agent), (*job)->id, {.succeeded = true}))
            qFatal("the patch is not executed");
        return request;
    }

    [[nodiscard]] int polls(const QByteArray &name) const
    {
        return argocd.count("/api/v1/applications/" + name);
    }
};

} // namespace

class TestGitopsPolling : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void batchTakesLeastRecentlyPolledFirst();
    void concurrentServersPollEachApplicationOnce();
    void expiredClaimOfKilledServerIsTakenOver();
    void resultIsNotStoredAfterClaimIsLost();
    void batchIsSharedFairlyBetweenEndpoints();
    void slowArgocdEndsRoundAndReleasesClaims();
    void failingArgocdIsSkippedForRestOfRound();
    void malformedResponseMarksEndpointUnhealthy();
    void brokenApplicationDoesNotMarkEndpointUnhealthy();
    void brokenApplicationsDoNotBlockOthers();
    void stopReleasesClaims();
    void overdueObservationsEndAsUnverified();
};

void TestGitopsPolling::batchTakesLeastRecentlyPolledFirst()
{
    PollFixture fixture;
    fixture.watched(4);
    const auto polling = fixture.polling(2, 0ms);
    for (int round = 0; round < 4; ++round)
        QCOMPARE(polling.pollDue(PollFixture::system()), 2);
    for (int index = 0; index < 4; ++index)
        QCOMPARE(fixture.polls("app" + QByteArray::number(index)), 2);
    // With the default pause between polls, nothing is due yet.
    QCOMPARE(fixture.polling().pollDue(PollFixture::system()), 0);
}

void TestGitopsPolling::concurrentServersPollEachApplicationOnce()
{
    PollFixture fixture;
    fixture.watched(12);
    std::vector<std::thread> servers;
    std::atomic<int> polled = 0;
    for (int server = 0; server < 4; ++server)
        servers.emplace_back([&] {
            const auto polling = fixture.polling(3);
            for (int round = 0; round < 4; ++round)
                polled += polling.pollDue(PollFixture::system());
            fixture.db.database.closeThreadConnection();
        });
    for (std::thread &server : servers)
        server.join();
    QCOMPARE(polled.load(), 12);
    for (int index = 0; index < 12; ++index)
        QCOMPARE(fixture.polls("app" + QByteArray::number(index)), 1);
    QCOMPARE(fixture.count("gitops_observations WHERE polls_count = 1 AND claim_id IS NULL"), 12);
}

void TestGitopsPolling::expiredClaimOfKilledServerIsTakenOver()
{
    PollFixture fixture;
    fixture.watched(1);
    fixture.sql("UPDATE gitops_observations SET polling_state = 'active', claim_id = "
                "gen_random_uuid(), leased_until = now() + interval '1 minute'");
    const auto polling = fixture.polling();
    QCOMPARE(polling.pollDue(PollFixture::system()), 0);
    fixture.sql("UPDATE gitops_observations SET leased_until = now() - interval '1 second'");
    QCOMPARE(polling.pollDue(PollFixture::system()), 1);
    QCOMPARE(fixture.polls("app0"), 1);
}

void TestGitopsPolling::resultIsNotStoredAfterClaimIsLost()
{
    PollFixture fixture;
    const QUuid request = fixture.watched(1);
    const QUuid mine = QUuid::createUuid();
    QUuid id;
    {
        storage::Transaction tx(fixture.db.database.connection());
        const auto claimed = storage::observations::claim(tx, {.claimId = mine, .restMillis = 0});
        QCOMPARE(claimed.size(), std::size_t(1));
        id = claimed.at(0).observation.id;
        tx.commit();
    }
    const storage::PollOutcome outcome{.state = api::PollingState::Applied};
    storage::Transaction tx(fixture.db.database.connection());
    QVERIFY(!storage::observations::store(tx, id, QUuid::createUuid(), outcome));
    QCOMPARE(storage::observations::listByRequest(tx, request).at(0).state,
             api::PollingState::Active);
    QVERIFY(storage::observations::store(tx, id, mine, outcome));
    // A final state does not change.
    QVERIFY(!storage::observations::store(tx, id, mine, {.state = api::PollingState::Failed}));
    QCOMPARE(storage::observations::listByRequest(tx, request).at(0).state,
             api::PollingState::Applied);
    QVERIFY(storage::observations::claim(tx, {.claimId = mine, .restMillis = 0}).empty());
    tx.commit();
}

/// An endpoint with many applications or slow answers delays only its own polls.
void TestGitopsPolling::batchIsSharedFairlyBetweenEndpoints()
{
    PollFixture fixture;
    fixture.map(u"small"_s, {u"lonely"_s});
    fixture.watched(5);
    fixture.sql("UPDATE gitops_observations SET created_at = created_at - interval '1 minute' "
                "WHERE application_name <> 'lonely'");
    QCOMPARE(fixture.polling(3).pollDue(PollFixture::system()), 3);
    QCOMPARE(fixture.polls("lonely"), 1);
    QCOMPARE(fixture.count("gitops_observations WHERE polls_count = 1"), 3);
}

void TestGitopsPolling::slowArgocdEndsRoundAndReleasesClaims()
{
    PollFixture fixture;
    fixture.watched(4);
    fixture.argocd.setMood(test::ArgocdMood::Silent);
    // The first call uses up the whole time of the round.
    const auto polling = fixture.polling(20, 0ms);
    QCOMPARE(polling.pollDue(PollFixture::system()), 4);
    QCOMPARE(fixture.argocd.requests().size(), std::size_t(1));
    QCOMPARE(fixture.count("gitops_observations WHERE claim_id IS NULL AND polls_count = 0"), 3);
    QVERIFY(!fixture.value("SELECT last_health_error FROM argocd_endpoints").isEmpty());
    // The next round finds it still down.
    QCOMPARE(polling.pollDue(PollFixture::system()), 4);
    QCOMPARE(fixture.argocd.requests().size(), std::size_t(2));
    QCOMPARE(fixture.count("gitops_observations WHERE last_error <> ''"), 4);
}

void TestGitopsPolling::malformedResponseMarksEndpointUnhealthy()
{
    PollFixture fixture;
    fixture.watched(4);
    fixture.argocd.setMood(test::ArgocdMood::Garbage);
    QCOMPARE(fixture.polling().pollDue(PollFixture::system()), 4);
    QCOMPARE(fixture.argocd.requests().size(), std::size_t(2));
    QCOMPARE(fixture.value("SELECT last_health_error FROM argocd_endpoints"),
             u"Argo CD returned an invalid response."_s);
}

/// The broken applications are polled first. Together they look like a server that is down.
void TestGitopsPolling::brokenApplicationsDoNotBlockOthers()
{
    PollFixture fixture;
    fixture.watched(6);
    fixture.sql("UPDATE gitops_observations SET executed_at = executed_at - interval '2 minutes';"
                "UPDATE gitops_observations SET created_at = created_at - interval '1 minute' "
                "WHERE application_name IN ('app0', 'app1', 'app2')");
    for (const QString &name : {u"app0"_s, u"app1"_s, u"app2"_s})
        fixture.argocd.set(name, {.isBroken = true});
    const auto polling = fixture.polling(20, 0ms);
    for (int round = 0; round < 10; ++round)
        (void)polling.pollDue(PollFixture::system());
    QCOMPARE(fixture.count("gitops_observations WHERE polling_state = 'applied'"), 3);
}

void TestGitopsPolling::brokenApplicationDoesNotMarkEndpointUnhealthy()
{
    PollFixture fixture;
    fixture.watched(4);
    fixture.argocd.set(u"app1"_s, {.isBroken = true});
    QCOMPARE(fixture.polling().pollDue(PollFixture::system()), 4);
    QCOMPARE(fixture.count("gitops_observations WHERE last_error = 'Argo CD returned status 500.'"),
             1);
    QCOMPARE(
        fixture.count("gitops_observations WHERE observed_state ->> 'health_status' = 'Healthy'"),
        3);
    QCOMPARE(fixture.value("SELECT last_health_error FROM argocd_endpoints"), QString());
}

void TestGitopsPolling::failingArgocdIsSkippedForRestOfRound()
{
    PollFixture fixture;
    fixture.watched(4);
    fixture.argocd.setMood(test::ArgocdMood::Broken);
    QCOMPARE(fixture.polling().pollDue(PollFixture::system()), 4);
    QCOMPARE(fixture.argocd.requests().size(), std::size_t(2));
    QCOMPARE(fixture.count("gitops_observations WHERE last_error = 'Argo CD returned status 502.' "
                           "AND polling_state = 'active' AND polls_count = 1"),
             4);
    QCOMPARE(fixture.value("SELECT last_health_error FROM argocd_endpoints"),
             u"Argo CD returned status 502."_s);
    // Polls without a verdict write no audit row.
    QCOMPARE(fixture.count("audit_events WHERE action LIKE 'request.gitops%'"), 1);
}

void TestGitopsPolling::stopReleasesClaims()
{
    PollFixture fixture;
    fixture.watched(2);
    fixture.argocd.setMood(test::ArgocdMood::Silent);
    auto polling = fixture.polling();
    std::thread stopper([&] {
        (void)test::waitUntil([&] { return !fixture.argocd.requests().empty(); });
        polling.stop();
    });
    QCOMPARE(polling.pollDue(PollFixture::system()), 2);
    stopper.join();
    QCOMPARE(fixture.count("gitops_observations WHERE claim_id IS NULL AND polls_count = 0"), 2);
    QVERIFY(fixture.value("SELECT last_health_error FROM argocd_endpoints").isEmpty());
}

void TestGitopsPolling::overdueObservationsEndAsUnverified()
{
    PollFixture fixture;
    fixture.watched(3);
    const auto polling = fixture.polling();
    QCOMPARE(polling.endOverdue(PollFixture::system()), 0);
    fixture.sql("UPDATE gitops_observations SET timeout_at = now() - interval '1 second' "
                "WHERE application_name <> 'app0'");
    QCOMPARE(polling.endOverdue(PollFixture::system()), 2);
    QCOMPARE(polling.endOverdue(PollFixture::system()), 0);
    QCOMPARE(fixture.count("gitops_observations WHERE polling_state = 'applied_unverified' AND "
                           "terminal_at IS NOT NULL"),
             2);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.gitops_observation_finished'"), 2);
    QCOMPARE(polling.pollDue(PollFixture::system()), 1);
}

QTEST_GUILESS_MAIN(TestGitopsPolling)
#include "tst_gitops_polling.moc"
