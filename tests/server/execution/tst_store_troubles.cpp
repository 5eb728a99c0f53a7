// When a secret store is unavailable, its jobs wait and do not fail.
#include "tests/support/services/job_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::JobBench;
using test::quoted;

namespace {

QString jobState(const JobBench &bench, const QUuid &request)
{
    return bench.value("SELECT status || ' ' || attempts || ' ' || idle_claims || ' ' || "
                       "store_troubles FROM sync_jobs WHERE request_id = " +
                       quoted(request));
}

void endPause(const JobBench &bench)
{
    bench.sql("UPDATE sync_jobs SET not_before = NULL");
}

} // namespace

class TestStoreTroubles : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void nothingCountsAgainstTheJob()
    {
        JobBench bench({.maxAttempts = 2, .maxIdleClaims = 2});
        const QUuid agent = bench.mint();
        const QUuid request = bench.approvedPatch();
        for (int trouble = 1; trouble <= 12; ++trouble) {
            const auto job = bench.claimed(agent);
            // Some stores fail only on the write, after the fetch.
            if (trouble % 2 == 0)
                QVERIFY(bench.exchange.fetch(JobBench::asAgent(agent), bench.wrapOf(request),
                                             job.claimId));
            QVERIFY(bench.queue.release(JobBench::asAgent(agent), job.id, *job.claimId,
                                        {.storeTrouble = u"vault is\nsealed"_s}));
            QCOMPARE(jobState(bench, request), u"queued 0 0 %1"_s.arg(trouble));
            QCOMPARE(bench.board.get(JobBench::asAgent(agent), job.id)->note, u"vault is sealed"_s);
            endPause(bench);
        }
        QCOMPARE(bench.count("audit_events WHERE action = 'job.release' AND "
                             "metadata ->> 'store_trouble' = 'vault is sealed'"),
                 12);
        const auto job = bench.claimed(agent);
        QVERIFY2(job.note.isEmpty(), "it waits no more");
        QVERIFY(bench.exchange.fetch(JobBench::asAgent(agent), bench.wrapOf(request), job.claimId));
        QVERIFY(bench.queue.complete(JobBench::asAgent(agent), job.id,
                                     {.succeeded = true, .claimId = job.claimId}));
        QCOMPARE(bench.statusOf(request), u"executed"_s);
    }

    /// Otherwise two agents without access to the store would pass the job back and forth without a
    /// pause.
    void theJobWaitsEverLonger()
    {
        JobBench bench;
        const QUuid first = bench.mint();
        const QUuid second = bench.mint();
        bench.approvedRead();
        const auto giveBack = [&](const QUuid &agent) {
            const auto job = bench.claimed(agent);
            QVERIFY(bench.queue.release(JobBench::asAgent(agent), job.id, *job.claimId,
                                        {.storeTrouble = u"away"_s}));
        };
        giveBack(first);
        giveBack(second);
        QVERIFY2(bench.claim(first).id.isNull(), "the second time it waits");
        QCOMPARE(bench.count("sync_jobs WHERE not_before > now()"), 1);
        endPause(bench);
        giveBack(first);
        QVERIFY(bench.claim(second).id.isNull());
    }

    void providersAreLeftOut_data()
    {
        QTest::addColumn<QStringList>("exceptProviders");
        QTest::addColumn<QStringList>("exceptPatchesOf");
        QTest::addColumn<int>("jobs");
        const QStringList none;
        QTest::newRow("none") << none << none << 3;
        QTest::newRow("another") << QStringList{u"k8s"_s} << QStringList{u"k8s"_s} << 3;
        QTest::newRow("that of the requests") << QStringList{u"k8s"_s, u"file"_s} << none << 1;
        QTest::newRow("its patches") << none << QStringList{u"k8s"_s, u"file"_s} << 2;
        QTest::newRow("patches where there are none") << none << QStringList{u"vault"_s} << 3;
        // The agent_scope of this job names no provider, but its payload does.
        QTest::newRow("that of a discovery") << QStringList{u"vault"_s} << none << 2;
        QTest::newRow("all") << QStringList{u"file"_s, u"vault"_s} << none << 0;
    }

    void providersAreLeftOut()
    {
        QFETCH(QStringList, exceptProviders);
        QFETCH(QStringList, exceptPatchesOf);
        QFETCH(int, jobs);
        JobBench bench;
        const QUuid agent = bench.mint();
        bench.approvedRead();
        bench.approvedPatch();
        QVERIFY(bench.board.enqueue(JobBench::asSystem(),
                                    {.payload = {{u"target_provider_type"_s, u"vault"_s}}}));
        bench.sql("UPDATE sync_jobs SET scope_provider = 'file' WHERE request_id IS NOT NULL");
        int claimed = 0;
        while (*bench.queue.claim(JobBench::asAgent(agent), {.exceptProviders = exceptProviders,
                                                             .exceptPatchesOf = exceptPatchesOf}))
            ++claimed;
        QCOMPARE(claimed, jobs);
    }

    void aNoteTellsWhatWasLeftOut()
    {
        JobBench bench;
        const QUuid agent = bench.mint();
        bench.discover();
        const auto job = bench.claimed(agent);
        QVERIFY(bench.queue.complete(JobBench::asAgent(agent), job.id,
                                     {.succeeded = true, .note = u"not listed: hr/ (403)"_s}));
        const auto ended = bench.board.get(JobBench::asAgent(agent), job.id);
        QCOMPARE(ended->note, u"not listed: hr/ (403)"_s);
        QCOMPARE(ended->error, QString());
        QCOMPARE(bench.count("audit_events WHERE action = 'job.complete' AND "
                             "metadata ->> 'note' = 'not listed: hr/ (403)'"),
                 1);
    }
};

QTEST_GUILESS_MAIN(TestStoreTroubles)
#include "tst_store_troubles.moc"
