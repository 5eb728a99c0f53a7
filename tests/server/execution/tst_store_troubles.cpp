// When a secret store is unavailable, its jobs wait and do not fail.
#include "tests/support/services/job_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::JobFixture;
using test::quoted;

namespace {

QString jobState(const JobFixture &fixture, const QUuid &request)
{
    return fixture.value("SELECT status || ' ' || attempts || ' ' || idle_claims || ' ' || "
                         "store_troubles FROM sync_jobs WHERE request_id = " +
                         quoted(request));
}

void endPause(const JobFixture &fixture)
{
    fixture.sql("UPDATE sync_jobs SET not_before = NULL");
}

} // namespace

class TestStoreTroubles : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void storeErrorsDoNotCountTowardRetryLimits()
    {
        JobFixture fixture({.maxAttempts = 2, .maxIdleClaims = 2});
        const QUuid agent = fixture.mint();
        const QUuid request = fixture.approvedPatch();
        for (int trouble = 1; trouble <= 12; ++trouble) {
            const auto job = fixture.claimed(agent);
            // Some stores fail only on the write, after the fetch.
            if (trouble % 2 == 0)
                QVERIFY(fixture.exchange.fetch(JobFixture::asAgent(agent), fixture.wrapOf(request),
                                               job.claimId));
            QVERIFY(fixture.queue.release(JobFixture::asAgent(agent), job.id, *job.claimId,
                                          {.storeTrouble = u"vault is\nsealed"_s}));
            QCOMPARE(jobState(fixture, request), u"queued 0 0 %1"_s.arg(trouble));
            QCOMPARE(fixture.board.get(JobFixture::asAgent(agent), job.id)->note,
                     u"vault is sealed"_s);
            endPause(fixture);
        }
        QCOMPARE(fixture.count("audit_events WHERE action = 'job.release' AND "
                               "metadata ->> 'store_trouble' = 'vault is sealed'"),
                 12);
        const auto job = fixture.claimed(agent);
        QVERIFY2(job.note.isEmpty(), "it waits no more");
        QVERIFY(fixture.exchange.fetch(JobFixture::asAgent(agent), fixture.wrapOf(request),
                                       job.claimId));
        QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job.id,
                                       {.succeeded = true, .claimId = job.claimId}));
        QCOMPARE(fixture.statusOf(request), u"executed"_s);
    }

    /// Otherwise two agents without access to the store would pass the job back and forth without a
    /// pause.
    void jobBacksOffAfterRepeatedStoreErrors()
    {
        JobFixture fixture;
        const QUuid first = fixture.mint();
        const QUuid second = fixture.mint();
        fixture.approvedRead();
        const auto giveBack = [&](const QUuid &agent) {
            const auto job = fixture.claimed(agent);
            QVERIFY(fixture.queue.release(JobFixture::asAgent(agent), job.id, *job.claimId,
                                          {.storeTrouble = u"away"_s}));
        };
        giveBack(first);
        giveBack(second);
        QVERIFY2(fixture.claim(first).id.isNull(), "the second time it waits");
        QCOMPARE(fixture.count("sync_jobs WHERE not_before > now()"), 1);
        endPause(fixture);
        giveBack(first);
        QVERIFY(fixture.claim(second).id.isNull());
    }

    void completionNoteIsStoredAndAudited()
    {
        JobFixture fixture;
        const QUuid agent = fixture.mint();
        fixture.discover();
        const auto job = fixture.claimed(agent);
        QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job.id,
                                       {.succeeded = true, .note = u"not listed: hr/ (403)"_s}));
        const auto ended = fixture.board.get(JobFixture::asAgent(agent), job.id);
        QCOMPARE(ended->note, u"not listed: hr/ (403)"_s);
        QCOMPARE(ended->error, QString());
        QCOMPARE(fixture.count("audit_events WHERE action = 'job.complete' AND "
                               "metadata ->> 'note' = 'not listed: hr/ (403)'"),
                 1);
    }
};

QTEST_GUILESS_MAIN(TestStoreTroubles)
#include "tst_store_troubles.moc"
