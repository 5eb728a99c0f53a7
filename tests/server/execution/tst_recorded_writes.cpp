// A patch takes effect once. What an agent records before it writes decides who may continue, and
// what users learn when nobody can tell whether the values were written.
#include "tests/support/services/job_fixture.h"

#include <functional>

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using services::ClaimFilter;
using test::codeOf;
using test::JobFixture;
using test::quoted;

namespace {

const ClaimFilter recording{.abilities = {u"versions"_s}};

/// What happens to the only job, in one word each.
using Steps = QStringList;

} // namespace

class TestRecordedWrites : public QObject
{
    Q_OBJECT

private:
    static api::Job claimed(const JobFixture &fixture, const QUuid &agent,
                            const ClaimFilter &filter)
    {
        const auto job = fixture.queue.claim(JobFixture::asAgent(agent), filter);
        return job && *job ? **job : api::Job{};
    }

private Q_SLOTS:

    void laterClaimsReceiveRecordedVersion()
    {
        JobFixture fixture;
        const QUuid agent = fixture.mint();
        const QUuid request = fixture.approvedPatch();
        const auto first = claimed(fixture, agent, recording);
        QVERIFY(!first.writeVersion);
        QVERIFY(fixture.queue.recordWrite(JobFixture::asAgent(agent), first.id, *first.claimId,
                                          {.version = u"7"_s, .mark = u"m"_s}));
        fixture.lapse();
        // The frozen agent wakes up and wants to write.
        QCOMPARE(codeOf(fixture.queue.recordWrite(JobFixture::asAgent(agent), first.id,
                                                  *first.claimId, {.version = u"7"_s})),
                 u"claim_lost"_s);
        QVERIFY2(claimed(fixture, agent, {}).id.isNull(), "an older agent would write again");
        const auto second = claimed(fixture, agent, recording);
        QCOMPARE(second.id, first.id);
        QCOMPARE(second.writeVersion, u"7"_s);
        QCOMPARE(second.writeMark, u"m"_s);
        const auto stopped = fixture.decision.reject(fixture.as(fixture.abe), request, u"late"_s);
        QCOMPARE(codeOf(stopped), u"not_pending"_s);
        QVERIFY(fixture.queue.release(JobFixture::asAgent(agent), second.id, *second.claimId,
                                      {.wroteNothing = true}));
        const auto third = claimed(fixture, agent, {});
        QVERIFY2(third.id == first.id && !third.writeVersion, "settled");
    }

    /// The version of a secret that does not exist is an empty text.
    void writeToNewSecretIsRecordedWithEmptyVersion()
    {
        JobFixture fixture;
        const QUuid agent = fixture.mint();
        fixture.approvedPatch();
        const auto job = claimed(fixture, agent, recording);
        QVERIFY(fixture.queue.recordWrite(JobFixture::asAgent(agent), job.id, *job.claimId, {}));
        fixture.lapse();
        QCOMPARE(claimed(fixture, agent, recording).writeVersion, QString(u""_s));
    }

    /// It would have the new keys alone.
    void retryDoesNotRecreateDeletedSecret()
    {
        JobFixture fixture({.maxAttempts = 9});
        const QUuid agent = fixture.mint();
        fixture.approvedPatch();
        const auto record = [&](const storage::WriteRecord &read) {
            const auto job = claimed(fixture, agent, recording);
            const auto caller = JobFixture::asAgent(agent);
            const auto recorded = fixture.queue.recordWrite(caller, job.id, *job.claimId, read);
            return fixture.queue.release(caller, job.id, *job.claimId, {.wroteNothing = true})
                       ? codeOf(recorded)
                       : u"no release"_s;
        };
        // Somebody else may create it while the job waits.
        QCOMPARE(record({}), u"none"_s);
        QCOMPARE(record({.version = u"7"_s}), u"none"_s);
        QCOMPARE(record({}), u"wrong_state"_s);
        QCOMPARE(record({.version = u"9"_s, .exists = true}), u"none"_s);
        QCOMPARE(record({.version = u"9"_s, .exists = false}), u"wrong_state"_s);
        QCOMPARE(fixture.count("audit_events WHERE action = 'job.write' AND status = 'denied'"), 2);
    }

    /// Agents of version 0.2.0 send versions of deleted secrets, and do not say so.
    void vaultVersionAloneDoesNotImplySecretExists()
    {
        JobFixture fixture({.maxAttempts = 9});
        const QUuid agent = fixture.mint();
        fixture.approvedPatch();
        fixture.sql(
            "UPDATE sync_jobs SET payload = payload || '{\"target_provider_type\":\"vault\"}'");
        for (const storage::WriteRecord &read :
             {storage::WriteRecord{.version = u"7"_s},
              storage::WriteRecord{.version = u"7"_s, .exists = false},
              storage::WriteRecord{.version = u"8"_s, .exists = true},
              storage::WriteRecord{.version = u"8"_s}}) {
            const auto job = claimed(fixture, agent, recording);
            QCOMPARE(codeOf(fixture.queue.recordWrite(JobFixture::asAgent(agent), job.id,
                                                      *job.claimId, read)),
                     u"none"_s);
            fixture.lapse();
        }
    }

    void outcomeShowsWhetherWriteMayHaveHappened_data()
    {
        QTest::addColumn<QStringList>("steps");
        QTest::addColumn<QString>("status");
        QTest::addColumn<QString>("outcome");
        const auto row = [](const char *name, const Steps &steps, const QString &status,
                            const QString &outcome) {
            QTest::newRow(name) << steps << status << outcome;
        };
        const QString failed = u"failed"_s;
        const QString unknown = u"unknown"_s;
        row("no value left the server", {u"old"_s, u"fail"_s}, failed, {});
        row("an older agent fails", {u"old"_s, u"fetch"_s, u"fail"_s}, failed, unknown);
        row("an agent wrote nothing", {u"new"_s, u"fetch"_s, u"fail, wrote nothing"_s}, failed, {});
        row("an agent cannot tell", {u"new"_s, u"fetch"_s, u"record"_s, u"fail"_s}, failed,
            unknown);
        row("it can in the end",
            {u"new"_s, u"fetch"_s, u"record"_s, u"lapse"_s, u"new"_s, u"fetch"_s,
             u"fail, wrote nothing"_s},
            failed, {});
        row("an older one may have written before",
            {u"old"_s, u"fetch"_s, u"lapse"_s, u"new"_s, u"fetch"_s, u"fail, wrote nothing"_s},
            failed, unknown);
        row("a newer one has recorded since, and wrote nothing",
            {u"old"_s, u"fetch"_s, u"lapse"_s, u"new"_s, u"fetch"_s, u"record"_s,
             u"fail, wrote nothing"_s},
            failed, unknown);
        row("a newer one has recorded since",
            {u"old"_s, u"fetch"_s, u"lapse"_s, u"new"_s, u"record"_s, u"fail"_s}, failed, unknown);
        row("overdue after both",
            {u"old"_s, u"fetch"_s, u"lapse"_s, u"new"_s, u"record"_s, u"lapse"_s, u"expire"_s},
            u"expired"_s, unknown);
        row("agents disappear",
            {u"new"_s, u"fetch"_s, u"lapse"_s, u"new"_s, u"fetch"_s, u"lapse"_s, u"recover"_s},
            failed, unknown);
        row("overdue after a fetch", {u"new"_s, u"fetch"_s, u"lapse"_s, u"expire"_s}, u"expired"_s,
            unknown);
        row("overdue, and nothing written",
            {u"new"_s, u"fetch"_s, u"release, wrote nothing"_s, u"expire"_s}, u"expired"_s, {});
    }

    void outcomeShowsWhetherWriteMayHaveHappened()
    {
        QFETCH(QStringList, steps);
        QFETCH(QString, status);
        QFETCH(QString, outcome);
        JobFixture fixture({.maxAttempts = 2});
        const QUuid agent = fixture.mint();
        const auto caller = JobFixture::asAgent(agent);
        const QUuid request = fixture.approvedPatch();
        api::Job job;
        const std::map<QString, std::function<bool()>> all{
            {u"old"_s,
             [&] {
                 job = claimed(fixture, agent, {});
                 return !job.id.isNull();
             }},
            {u"new"_s,
             [&] {
                 job = claimed(fixture, agent, recording);
                 return !job.id.isNull();
             }},
            {u"fetch"_s,
             [&] {
                 return fixture.exchange.fetch(caller, fixture.wrapOf(request), job.claimId)
                     .has_value();
             }},
            {u"record"_s,
             [&] {
                 return fixture.queue.recordWrite(caller, job.id, *job.claimId, {.version = u"7"_s})
                     .has_value();
             }},
            {u"fail"_s,
             [&] {
                 return fixture.queue.complete(caller, job.id, {.error = u"no"_s}).has_value();
             }},
            {u"fail, wrote nothing"_s,
             [&] {
                 return fixture.queue
                     .complete(caller, job.id, {.error = u"no"_s, .wroteNothing = true})
                     .has_value();
             }},
            {u"release, wrote nothing"_s,
             [&] {
                 return fixture.queue.release(caller, job.id, *job.claimId, {.wroteNothing = true})
                     .has_value();
             }},
            {u"lapse"_s,
             [&] {
                 fixture.lapse();
                 return true;
             }},
            {u"recover"_s,
             [&] { return fixture.queue.recoverLapsed(JobFixture::asSystem()) == 1; }},
            {u"expire"_s,
             [&] {
                 fixture.sql("UPDATE access_requests SET expires_at = now()");
                 return fixture.expiry.expireOverdue(JobFixture::asSystem(), 10) == 1;
             }},
        };
        for (const QString &step : steps)
            QVERIFY2(all.at(step)(), qPrintable(step));
        const auto ended = fixture.query.get(fixture.as(fixture.dora), request);
        QCOMPARE(ended->status.text(), status);
        QCOMPARE(ended->outcome, outcome);
        QCOMPARE(ended->whatToCheck.isEmpty(), outcome.isEmpty());
        // The first agent may have written before the version that the second one has recorded.
        const bool isVersionKnown = steps.contains(u"record"_s) && !steps.contains(u"old"_s);
        if (!outcome.isEmpty())
            QVERIFY2(ended->whatToCheck.contains(u"“app/db”"_s) &&
                         ended->whatToCheck.contains(u"was 7."_s) == isVersionKnown,
                     qPrintable(ended->whatToCheck));
    }

    void completingJobRecordsSecretVersionsBeforeAndAfterWrite()
    {
        JobFixture fixture;
        const QUuid agent = fixture.mint();
        const QUuid request = fixture.approvedPatch();
        const auto job = claimed(fixture, agent, recording);
        QVERIFY(fixture.queue.complete(
            JobFixture::asAgent(agent), job.id,
            {.succeeded = true, .versionBefore = u"7"_s, .versionAfter = u"8\n"_s}));
        const auto ended = fixture.query.get(fixture.as(fixture.dora), request);
        QCOMPARE(ended->versionBefore + u' ' + ended->versionAfter, u"7 8"_s);
        QCOMPARE(fixture.count("audit_events WHERE action = 'job.complete' AND metadata ->> "
                               "'version_before' = '7' AND metadata ->> 'version_after' = '8' AND "
                               "correlation_id = " +
                               quoted(request)),
                 1);
    }
};

QTEST_GUILESS_MAIN(TestRecordedWrites)
#include "tst_recorded_writes.moc"
