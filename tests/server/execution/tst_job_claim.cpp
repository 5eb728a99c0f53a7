// Which job an agent gets, and that no other agent gets the same one (invariants S2, S8).
#include "tests/support/services/job_fixture.h"

#include <barrier>
#include <mutex>
#include <set>
#include <thread>

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::JobFixture;
using test::quoted;

class TestJobClaim : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void emptyQueueOrUnknownAgentGetsNoJob();
    void agentClaimsOnlyJobsWithinItsScope_data();
    void agentClaimsOnlyJobsWithinItsScope();
    void agentClaimsOnlyJobsForStoresItServes_data();
    void agentClaimsOnlyJobsForStoresItServes();
    void changesAreNotClaimedWhileStoreIsPaused();
    void claimRequiresApprovedUnexpiredRequest_data();
    void claimRequiresApprovedUnexpiredRequest();
    void concurrentClaimsNeverGetSameJob();
    void claimSkipsLockedJobs();
    void delayedOlderChangeBlocksNewerChangeToSameSecret();
    void olderChangeNeedingMoreCapableAgentBlocksNewerChange_data();
    void olderChangeNeedingMoreCapableAgentBlocksNewerChange();
    void claimWorksWithoutMd5();
    void claimIsAudited();
};

void TestJobClaim::emptyQueueOrUnknownAgentGetsNoJob()
{
    JobFixture fixture;
    const int before = fixture.count("audit_events");
    QVERIFY(fixture.claim(fixture.mint()).id.isNull());
    // An unknown agent gets nothing, even if it passed authentication.
    fixture.discover();
    QVERIFY(fixture.claim(QUuid::createUuid()).id.isNull());
    // One row for the mint and one for the enqueue, none for a claim.
    QCOMPARE(fixture.count("audit_events"), before + 2);
}

void TestJobClaim::agentClaimsOnlyJobsWithinItsScope_data()
{
    QTest::addColumn<QJsonObject>("agent");
    QTest::addColumn<QJsonObject>("job");
    QTest::addColumn<bool>("gets");
    const auto row = [](const char *what, const QJsonObject &agent, const QJsonObject &job,
                        bool gets) { QTest::newRow(what) << agent << job << gets; };
    row("nothing bounds anything", {}, {}, true);
    row("job asks, agent unbounded", {}, {{u"provider"_s, u"vault"_s}}, true);
    row("agent bounded, job asks nothing", {{u"provider"_s, u"file"_s}}, {}, true);
    row("the payload is for another type", {{u"provider"_s, u"vault"_s}}, {}, false);
    row("equal", {{u"provider"_s, u"vault"_s}}, {{u"provider"_s, u"vault"_s}}, true);
    row("different", {{u"provider"_s, u"vault"_s}}, {{u"provider"_s, u"file"_s}}, false);
    row("case counts", {{u"provider"_s, u"Vault"_s}}, {{u"provider"_s, u"vault"_s}}, false);
    row("contained", {{u"providers"_s, QJsonArray{u"file"_s, u"vault"_s}}},
        {{u"provider"_s, u"vault"_s}}, true);
    row("not contained", {{u"providers"_s, QJsonArray{u"file"_s}}}, {{u"provider"_s, u"vault"_s}},
        false);
    row("alias provider_type", {{u"provider_type"_s, u"vault"_s}}, {{u"provider"_s, u"vault"_s}},
        true);
    row("alias cluster", {{u"cluster"_s, u"eu"_s}}, {{u"cluster_name"_s, u"eu"_s}}, true);
    row("alias clusters", {{u"clusters"_s, QJsonArray{u"eu"_s, u"us"_s}}},
        {{u"cluster_name"_s, u"us"_s}}, true);
    row("other cluster", {{u"cluster"_s, u"eu"_s}}, {{u"cluster_name"_s, u"us"_s}}, false);
    row("both must match", {{u"provider"_s, u"vault"_s}, {u"cluster"_s, u"eu"_s}},
        {{u"provider"_s, u"vault"_s}, {u"cluster_name"_s, u"us"_s}}, false);
    row("both match", {{u"provider"_s, u"vault"_s}, {u"cluster"_s, u"eu"_s}},
        {{u"provider"_s, u"vault"_s}, {u"cluster_name"_s, u"eu"_s}}, true);
    row("hostile text", {{u"provider"_s, u"' OR true --"_s}}, {{u"provider"_s, u"vault"_s}}, false);
}

void TestJobClaim::agentClaimsOnlyJobsWithinItsScope()
{
    QFETCH(QJsonObject, agent);
    QFETCH(QJsonObject, job);
    JobFixture fixture;
    fixture.sql("UPDATE sync_jobs SET status = 'expired'");
    const QUuid mine = fixture.mint(agent);
    const QUuid id = fixture.discover(job);
    QTEST(fixture.claim(mine).id == id, "gets");

    // A job pinned to one agent is invisible to all others, whatever their scope.
    fixture.sql("UPDATE sync_jobs SET status = 'expired'");
    QJsonObject pinned = job;
    pinned.insert(u"agent_id"_s, mine.toString(QUuid::WithoutBraces));
    const QUuid pinnedId = fixture.discover(pinned);
    QVERIFY(fixture.claim(fixture.mint(agent)).id.isNull());
    QTEST(fixture.claim(mine).id == pinnedId, "gets");
}

void TestJobClaim::agentClaimsOnlyJobsForStoresItServes_data()
{
    QTest::addColumn<QJsonObject>("scope");
    QTest::addColumn<QJsonArray>("stores");
    QTest::addColumn<QString>("cluster");
    QTest::addColumn<bool>("gets");
    const auto store = [](const QString &type, const QString &cluster, QJsonObject more = {}) {
        more.insert(u"provider_type"_s, type);
        if (!cluster.isEmpty())
            more.insert(u"cluster_name"_s, cluster);
        return more;
    };
    const auto row = [](const char *what, const QJsonArray &stores, const QString &cluster,
                        bool gets, const QJsonObject &scope = {}) {
        QTest::newRow(what) << scope << stores << cluster << gets;
    };
    const QString eu = u"eu"_s;
    const QString us = u"us"_s;
    const QString none;
    const QJsonArray two{store(u"file"_s, eu), store(u"file"_s, us)};
    const QJsonObject scope{{u"clusters"_s, QJsonArray{eu, us}}};
    row("the one that is named", two, us, true);
    row("another one", two, u"ap"_s, false);
    row("none is named, and there are two", two, none, false);
    row("none is named, and there is one", {store(u"file"_s, eu), store(u"vault"_s, us)}, none,
        true);
    row("another type", {store(u"vault"_s, eu)}, eu, false);
    row("a store without a name", {store(u"file"_s, none)}, us, false);
    row("the default store", {store(u"file"_s, none)}, u"default"_s, true);
    const QJsonObject shared{{u"serves_scope"_s, true}};
    row("serves_scope is ignored", {store(u"file"_s, eu, shared)}, us, false, scope);
    row("one is paused", {store(u"file"_s, eu, {{u"paused"_s, u"all"_s}}), store(u"file"_s, us)},
        eu, false);
    row("the other one is paused",
        {store(u"file"_s, eu, {{u"paused"_s, u"all"_s}}), store(u"file"_s, us)}, us, true);
    row("one without a name does not stand in for it",
        {store(u"file"_s, none), store(u"file"_s, us, {{u"paused"_s, u"all"_s}})}, us, false);
    row("none is named, and one has no name", {store(u"file"_s, none), store(u"file"_s, us)}, none,
        true);
    row("patches are paused, but not this read",
        {store(u"file"_s, eu, {{u"paused"_s, u"patches"_s}})}, eu, true);
}

void TestJobClaim::agentClaimsOnlyJobsForStoresItServes()
{
    QFETCH(QJsonObject, scope);
    QFETCH(QJsonArray, stores);
    QFETCH(QString, cluster);
    QFETCH(bool, gets);
    JobFixture fixture;
    const QUuid agent = fixture.mint(scope);
    QJsonObject job{{u"provider"_s, u"file"_s}};
    if (!cluster.isEmpty())
        job.insert(u"cluster_name"_s, cluster);
    fixture.discover(job);
    const auto claimed = fixture.queue.claim(JobFixture::asAgent(agent), {.stores = stores});
    QVERIFY(claimed);
    QCOMPARE(claimed->has_value(), gets);
}

void TestJobClaim::changesAreNotClaimedWhileStoreIsPaused()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    fixture.approvedPatch();
    const auto gets = [&](const QJsonObject &store) {
        return fixture.queue.claim(JobFixture::asAgent(agent), {.stores = QJsonArray{store}})
            .value()
            .has_value();
    };
    QVERIFY(!gets({{u"provider_type"_s, u"file"_s}, {u"paused"_s, u"patches"_s}}));
    QVERIFY(gets({{u"provider_type"_s, u"file"_s}}));
}

void TestJobClaim::claimRequiresApprovedUnexpiredRequest_data()
{
    QTest::addColumn<QByteArray>("change");
    QTest::addColumn<bool>("claimable");
    QTest::newRow("approved") << QByteArray("status = 'approved'") << true;
    QTest::newRow("cancelled") << QByteArray("status = 'cancelled'") << false;
    QTest::newRow("pending") << QByteArray("status = 'pending'") << false;
    QTest::newRow("executed") << QByteArray("status = 'executed'") << false;
    QTest::newRow("overdue") << QByteArray("expires_at = now() - interval '1 second'") << false;
}

void TestJobClaim::claimRequiresApprovedUnexpiredRequest()
{
    QFETCH(QByteArray, change);
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedPatch();
    fixture.sql("UPDATE access_requests SET " + change + " WHERE id = " + quoted(request));
    QTEST(!fixture.claim(agent).id.isNull(), "claimable");
}

void TestJobClaim::concurrentClaimsNeverGetSameJob()
{
    constexpr int racers = 16;
    constexpr int jobs = 150;
    JobFixture fixture;
    for (int i = 0; i < jobs; ++i)
        fixture.discover();
    // Many patches of one location. Only one may be claimed at a time.
    for (int i = 0; i < 15; ++i)
        fixture.approvedPatch();
    std::vector<QUuid> agents;
    for (int i = 0; i < racers; ++i)
        agents.push_back(fixture.mint());
    std::mutex mutex;
    std::multiset<QUuid> claimed;
    std::barrier starting(racers);
    std::vector<std::thread> threads;
    for (const QUuid &agent : agents) {
        threads.emplace_back([&, agent] {
            starting.arrive_and_wait();
            for (int tried = 0; tried < 4 * jobs; ++tried) {
                const auto job = fixture.claim(agent);
                if (job.id.isNull())
                    break;
                const std::lock_guard lock(mutex);
                claimed.insert(job.id);
            }
            fixture.db.database.closeThreadConnection();
        });
    }
    for (std::thread &thread : threads)
        thread.join();
    for (const QUuid &id : claimed)
        QCOMPARE(claimed.count(id), std::size_t(1));
    // A thread may have stopped early because another one held a lock. The remaining jobs must
    // still be claimable.
    while (true) {
        const auto job = fixture.claim(agents.front());
        if (job.id.isNull())
            break;
        QVERIFY(!claimed.contains(job.id));
        claimed.insert(job.id);
    }
    QCOMPARE(claimed.size(), std::size_t(jobs + 1));
    QCOMPARE(fixture.count("sync_jobs WHERE job_type = 'patch' AND status = 'claimed'"), 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'job.claim'"), jobs + 1);
}

void TestJobClaim::claimSkipsLockedJobs()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid first = fixture.discover();
    const QUuid second = fixture.discover();
    static const QString lockJob = u"SELECT id FROM sync_jobs WHERE id = ? FOR UPDATE"_s;
    const storage::Database other({.url = fixture.db.url, .applicationName = u"other"_s});
    {
        storage::Transaction tx(other.connection());
        QVERIFY(tx.queryRow(lockJob, {first}));
        QCOMPARE(fixture.claim(agent).id, second);
    }
    QCOMPARE(fixture.claim(agent).id, first);
}

/// The older patch waits because its store was unavailable. If it ran after the newer one, it would
/// restore the old value.
void TestJobClaim::delayedOlderChangeBlocksNewerChangeToSameSecret()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid older = fixture.approvedPatch();
    const QUuid newer = fixture.approvedPatch();
    auto elsewhere = JobFixture::aPatch();
    elsewhere.targetSecretRef = u"app/other"_s;
    const QUuid other = fixture.submitted(fixture.dora, elsewhere);
    QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), other, {}));
    fixture.sql(
        "UPDATE sync_jobs SET not_before = now() + interval '1 minute' WHERE request_id = " +
        quoted(older));
    QCOMPARE(fixture.claimed(agent).requestId.value(), other);
    QVERIFY(fixture.claim(agent).id.isNull());
    fixture.sql("UPDATE sync_jobs SET not_before = now()");
    QCOMPARE(fixture.claimed(agent).requestId.value(), older);
    fixture.complete(older);
    QCOMPARE(fixture.claimed(agent).requestId.value(), newer);
}

void TestJobClaim::olderChangeNeedingMoreCapableAgentBlocksNewerChange_data()
{
    QTest::addColumn<QByteArray>("change");
    QTest::newRow("its write is recorded") << QByteArray("write_version = '7', handed_out = true");
    QTest::newRow("an agent has to make its values") << QByteArray("generates = true");
}

/// Older agents cannot run the older patch. If they ran the newer one, its value would be lost.
void TestJobClaim::olderChangeNeedingMoreCapableAgentBlocksNewerChange()
{
    QFETCH(QByteArray, change);
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid older = fixture.approvedPatch();
    const QUuid newer = fixture.approvedPatch();
    fixture.sql("UPDATE sync_jobs SET " + change + " WHERE request_id = " + quoted(older));
    QVERIFY(fixture.claim(agent).id.isNull());
    const auto able = fixture.queue.claim(JobFixture::asAgent(agent),
                                          {.abilities = {u"versions"_s, u"generate"_s}});
    QVERIFY(able && *able);
    QCOMPARE((*able)->requestId.value(), older);
    fixture.complete(older);
    QCOMPARE(fixture.claimed(agent).requestId.value(), newer);
}

/// In FIPS mode, md5() is an error. Here the server's role may not call it.
void TestJobClaim::claimWorksWithoutMd5()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    fixture.sql("REVOKE EXECUTE ON FUNCTION md5(text), md5(bytea) FROM PUBLIC");
    const QUuid job = fixture.discover();
    QCOMPARE(fixture.claim(agent).id, job);
}

void TestJobClaim::claimIsAudited()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedPatch();
    const auto job = fixture.claimed(agent);
    QCOMPARE(fixture.count("audit_events WHERE action = 'job.claim' AND actor = 'agent:" +
                           agent.toByteArray(QUuid::WithoutBraces) +
                           "' AND resource = 'job:" + job.id.toByteArray(QUuid::WithoutBraces) +
                           "' AND correlation_id = " + quoted(request)),
             1);
}

QTEST_GUILESS_MAIN(TestJobClaim)
#include "tst_job_claim.moc"
