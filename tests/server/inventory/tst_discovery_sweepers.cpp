// Regular work on discovered secrets: marking them as missing and queueing discover jobs. Also the
// comparison of signing secrets between servers.
#include "server/execution/sweepers.h"
#include "server/identity/login/signing_secret_watch.h"
#include "server/inventory/secret_state_repository.h"
#include "server/inventory/sweepers.h"
#include "tests/support/services/job_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace std::chrono_literals;
using test::JobFixture;

namespace {

domain::DiscoverTarget targetNamed(const QString &name)
{
    return {.name = name, .cluster = u"eu"_s, .providerType = u"vault"_s, .scope = u"team/"_s};
}

/// Records a discovery of each place that has secrets.
void discoverAllPlaces(const JobFixture &fixture)
{
    fixture.sql(test::linkStores + R"(
        INSERT INTO discoveries (store_id, kv_mount, prefix, labels, not_listed, started_at)
        SELECT DISTINCT st.id, s.kv_mount, '', '{}'::jsonb, '[]'::jsonb, now()
        FROM stores st JOIN secrets s ON (s.provider_type, s.cluster_name) = (st.provider_type, st.name))");
}

} // namespace

class TestDiscoverySweepers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void staleSecretsAreMarkedMissingAfterDiscovery();
    void secretsInUnlistedFoldersAreNotMarkedMissing();
    void targetIsNotRequeuedWhileItsJobIsUnfinished();
    void recentJobFromAnotherServerPreventsDuplicate();
    void concurrentServersQueueOnlyOneJob();
    void scheduledJobIsClaimedOnlyByAgentInScope();
    void signingSecretMismatchBetweenServersIsDetected();
};

void TestDiscoverySweepers::staleSecretsAreMarkedMissingAfterDiscovery()
{
    JobFixture fixture;
    fixture.sql(R"(INSERT INTO secrets (cluster_name, provider_type, secret_ref, last_seen_at)
        VALUES ('eu', 'vault', 'old', now() - interval '25 hours'), ('eu', 'vault', 'older', now() - interval '9 days'),
               ('us', 'file', 'old', now() - interval '25 hours'), ('eu', 'vault', 'fresh', now() - interval '23 hours'))");
    sweepers::Sweepers all;
    addInventorySweepers(all, fixture.unitOfWork, 24h, 5min);
    // The store may be sealed, renamed or gone.
    QCOMPARE(all.list.front()->sweep().changed, 0);
    discoverAllPlaces(fixture);
    QCOMPARE(all.list.front()->sweep().changed, 3);
    QCOMPARE(
        fixture.value("SELECT string_agg(secret_ref, ' ') FROM secrets WHERE status = 'present'"),
        u"fresh"_s);
    QCOMPARE(
        fixture.value(
            "SELECT string_agg(resource || metadata, ' ' ORDER BY resource) FROM audit_events "
            "WHERE action = 'discovery.missing' AND actor = 'system'"),
        uR"(cluster:eu{"count": 2, "provider_type": "vault"} cluster:us{"count": 1, "provider_type": "file"})"_s);
    // The second run finds no change and writes no audit row.
    QCOMPARE(all.list.front()->sweep().changed, 0);
    QCOMPARE(fixture.count("audit_events WHERE action = 'discovery.missing'"), 2);
    QVERIFY(!all.list.front()->sweep().more);
}

void TestDiscoverySweepers::secretsInUnlistedFoldersAreNotMarkedMissing()
{
    JobFixture fixture;
    fixture.sql(
        R"(INSERT INTO secrets (cluster_name, provider_type, secret_ref, provider_config, last_seen_at)
        SELECT cluster, 'vault', ref, config::jsonb, now() - interval '25 hours'
        FROM (VALUES ('eu', 'hr/pay', '{}'), ('eu', 'hr/deep/er', '{}'), ('eu', 'key', '{}'), ('eu', 'keys', '{}'), ('eu', 'hrx', '{}'),
                     ('us', 'hr/us', '{}'), ('eu', 'hr/other', '{"kvMount": "other"}')) AS known (cluster, ref, config))");
    discoverAllPlaces(fixture);
    const domain::DiscoveryReport place{
        .clusterName = u"eu"_s, .providerType = u"vault"_s, .notListed = {u"hr/"_s, u"key"_s}};
    const QUuid store(fixture.value("SELECT id FROM stores WHERE name = 'eu'"));
    const auto excused = fixture.unitOfWork.write(
        sweepers::systemCall(),
        [&](storage::Transaction &tx) -> core::Result<services::MaybeAudited<bool>> {
            storage::secret_states::excuse(tx, store, place);
            return services::MaybeAudited<bool>{};
        });
    QVERIFY(excused.has_value());
    sweepers::Sweepers all;
    addInventorySweepers(all, fixture.unitOfWork, 24h, 5min);
    QCOMPARE(all.list.front()->sweep().changed, 4);
    QCOMPARE(
        fixture.value("SELECT string_agg(secret_ref, ' ' ORDER BY secret_ref) FROM secrets WHERE "
                      "status = 'present'"),
        u"hr/deep/er hr/pay key"_s);
    // The excuse expires if no agent repeats it.
    fixture.sql("UPDATE secrets SET excused_at = now() - interval '25 hours'");
    QCOMPARE(all.list.front()->sweep().changed, 3);
}

void TestDiscoverySweepers::targetIsNotRequeuedWhileItsJobIsUnfinished()
{
    JobFixture fixture;
    sweepers::Sweepers all;
    addDiscoverSchedule(all, fixture.board, {targetNamed(u"a"_s), targetNamed(u"b"_s)}, 100ms);
    QCOMPARE(all.list.front()->sweep().changed, 2);
    QCOMPARE(
        fixture.value("SELECT concat_ws('|', job_type, status, agent_scope, scope_provider, "
                      "scope_cluster, payload, "
                      "request_id IS NULL) FROM sync_jobs WHERE discover_target = 'a'"),
        uR"(discover|queued|{"provider": "vault", "cluster_name": "eu"}|vault|eu|)"
        uR"({"scope": "team/", "cluster_name": "eu", "target_provider_type": "vault", "target_provider_config": {}}|t)"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'job.enqueue' AND actor = 'system' AND "
                           "metadata ->> 'discover_target' IN ('a', 'b')"),
             2);
    QTest::qWait(150);
    QCOMPARE(all.list.front()->sweep().changed, 0);
    QCOMPARE(fixture.count("audit_events WHERE action = 'job.enqueue'"), 2);
    // A claimed job still counts as waiting. A finished one does not.
    fixture.sql("UPDATE sync_jobs SET status = 'claimed' WHERE discover_target = 'a'");
    QCOMPARE(all.list.front()->sweep().changed, 0);
    fixture.sql("UPDATE sync_jobs SET status = 'succeeded' WHERE discover_target = 'a'");
    QCOMPARE(all.list.front()->sweep().changed, 1);
    fixture.sql("UPDATE sync_jobs SET status = 'failed'");
    QTest::qWait(150);
    QCOMPARE(all.list.front()->sweep().changed, 2);
}

void TestDiscoverySweepers::recentJobFromAnotherServerPreventsDuplicate()
{
    JobFixture fixture;
    sweepers::Sweepers all;
    addDiscoverSchedule(all, fixture.board, {targetNamed(u"a"_s)}, 1h);
    QCOMPARE(all.list.front()->sweep().changed, 1);
    fixture.sql("UPDATE sync_jobs SET status = 'succeeded'");
    // A second server, or this one after a restart, runs again within the interval.
    QCOMPARE(all.list.front()->sweep().changed, 0);
    fixture.sql("UPDATE sync_jobs SET created_at = now() - interval '55 minutes'");
    QCOMPARE(all.list.front()->sweep().changed, 1);
}

void TestDiscoverySweepers::concurrentServersQueueOnlyOneJob()
{
    JobFixture fixture;
    for (int round = 0; round < 20; ++round) {
        const QString name = u"t%1"_s.arg(round);
        std::atomic<int> queued = 0;
        std::vector<std::thread> servers;
        for (int server = 0; server < 3; ++server)
            servers.emplace_back([&] {
                sweepers::Sweepers all;
                addDiscoverSchedule(all, fixture.board, {targetNamed(name)}, 1ms);
                queued += all.list.front()->sweep().changed;
                fixture.db.database.closeThreadConnection();
            });
        for (std::thread &server : servers)
            server.join();
        QCOMPARE(queued.load(), 1);
    }
    QCOMPARE(fixture.count("sync_jobs"), 20);
    QCOMPARE(fixture.count("audit_events WHERE action = 'job.enqueue'"), 20);
}

void TestDiscoverySweepers::scheduledJobIsClaimedOnlyByAgentInScope()
{
    JobFixture fixture;
    sweepers::Sweepers all;
    addDiscoverSchedule(all, fixture.board, {targetNamed(u"a"_s)}, 1h);
    QCOMPARE(all.list.front()->sweep().changed, 1);
    QVERIFY(fixture.claim(fixture.mint({{u"cluster"_s, u"us"_s}})).id.isNull());
    QVERIFY(fixture.claim(fixture.mint({{u"provider"_s, u"file"_s}})).id.isNull());
    const api::Job job = fixture.claim(fixture.mint({{u"cluster"_s, u"eu"_s}}));
    QCOMPARE(job.type, api::JobType::Discover);
    QCOMPARE(job.payload.value(u"scope"_s).toString(), u"team/"_s);
}

/// Two servers share one database. A stopped third one no longer counts.
void TestDiscoverySweepers::signingSecretMismatchBetweenServersIsDetected()
{
    JobFixture fixture;
    const storage::SigningSecrets mine{.current = "a", .previous = "none"};
    const auto notices = [](sweepers::SigningSecretWatch &server) {
        return server.sweep().changed == 1;
    };
    sweepers::SigningSecretWatch before(fixture.unitOfWork, {.current = "old", .previous = "none"});
    QVERIFY(!notices(before));
    // Restarted with another secret. The old one is no longer in use.
    sweepers::SigningSecretWatch first(fixture.unitOfWork, mine);
    QVERIFY(!notices(first));
    QVERIFY(!notices(first));
    sweepers::SigningSecretWatch second(fixture.unitOfWork, {.current = "b", .previous = "none"});
    QVERIFY(!notices(second));
    QVERIFY(notices(first));
    QVERIFY(notices(second));
    // During a rotation each server accepts the other's secret.
    sweepers::SigningSecretWatch rotated(fixture.unitOfWork, {.current = "b", .previous = "a"});
    QVERIFY(!notices(rotated));
    QVERIFY(notices(first));
    QVERIFY(!notices(rotated));
    // The row of a crashed server, or a row from a restored backup.
    fixture.sql("UPDATE signing_secrets SET used_at = now() - interval '2 minutes' "
                "WHERE fingerprint = 'b'");
    QVERIFY(!notices(first));
}

QTEST_GUILESS_MAIN(TestDiscoverySweepers)
#include "tst_discovery_sweepers.moc"
