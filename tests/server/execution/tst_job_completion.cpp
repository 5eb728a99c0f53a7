// Ends of a job: completed in time, completed late, failed, or released because its agent was
// revoked.
#include "tests/support/services/job_fixture.h"

#include <atomic>
#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using test::JobFixture;
using test::quoted;

namespace {

/// Other test programs may use the same PostgreSQL.
const QByteArray lockWaits =
    "pg_stat_activity WHERE wait_event_type = 'Lock' AND datname = current_database()";

QString jobState(const JobFixture &fixture, const QUuid &request)
{
    return fixture.value(
        "SELECT status || ' ' || attempts || ' ' || idle_claims FROM sync_jobs WHERE "
        "request_id = " +
        quoted(request));
}

} // namespace

class TestJobCompletion : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void lateCompletionIsAcceptedIfJobWasNotReclaimed();
    void lateCompletionIsRejectedAfterReclaim();
    void repeatedCompletionIsIdempotent();
    void onlyClaimingAgentCanCompleteJob();
    void failedJobIsNotRetried();
    void revokingAgentRequeuesItsJobs();
    void revocationDuringClaimLeavesNoJobClaimed();
    void claimDuringRevocationReturnsNoJob();
};

void TestJobCompletion::lateCompletionIsAcceptedIfJobWasNotReclaimed()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedRead();
    const auto job = fixture.claimed(agent);
    fixture.lapse();
    QCOMPARE(fixture.queue.recoverLapsed(JobFixture::asSystem()), 1);
    QCOMPARE(jobState(fixture, request), u"queued 0 1"_s);
    // No other agent has claimed the job since, so the late result counts.
    QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job.id,
                                   {.succeeded = true, .claimId = job.claimId}));
    QCOMPARE(fixture.statusOf(request), u"executed"_s);
}

void TestJobCompletion::lateCompletionIsRejectedAfterReclaim()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid other = fixture.mint();
    const QUuid request = fixture.approvedRead();
    const auto job = fixture.claimed(agent);
    fixture.lapse();
    const auto again = fixture.claimed(other);
    for (const std::optional<QUuid> &claim : {job.claimId, std::optional<QUuid>()}) {
        const auto late = fixture.queue.complete(JobFixture::asAgent(agent), job.id,
                                                 {.succeeded = true, .claimId = claim});
        QCOMPARE(late.error().code, ErrorCode::ClaimLost);
    }
    QCOMPARE(fixture.statusOf(request), u"approved"_s);
    QVERIFY(fixture.count("audit_events WHERE action = 'job.complete' AND status = 'denied'") >= 1);
    QVERIFY(fixture.queue.complete(JobFixture::asAgent(other), job.id,
                                   {.succeeded = true, .claimId = again.claimId}));
    QCOMPARE(fixture.statusOf(request), u"executed"_s);
}

void TestJobCompletion::repeatedCompletionIsIdempotent()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedRead();
    const auto job = fixture.claimed(agent);
    const services::JobOutcome done{.succeeded = true, .claimId = job.claimId};
    QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job.id, done));
    QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job.id, done));
    QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job.id, {.succeeded = true}));
    const auto otherwise =
        fixture.queue.complete(JobFixture::asAgent(agent), job.id, {.succeeded = false});
    QCOMPARE(otherwise.error().code, ErrorCode::ClaimLost);
    QCOMPARE(fixture.statusOf(request), u"executed"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.transition'"), 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'job.complete' AND status = 'success'"), 1);
}

void TestJobCompletion::onlyClaimingAgentCanCompleteJob()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid other = fixture.mint();
    const QUuid request = fixture.approvedRead();
    const QUuid queued = QUuid::fromString(fixture.value("SELECT id FROM sync_jobs"));
    QCOMPARE(fixture.queue.complete(JobFixture::asAgent(other), queued, {.succeeded = true})
                 .error()
                 .code,
             ErrorCode::ClaimLost);
    const auto job = fixture.claimed(agent);
    QCOMPARE(fixture.queue.complete(JobFixture::asAgent(other), job.id, {.succeeded = true})
                 .error()
                 .code,
             ErrorCode::ClaimLost);
    QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job.id, {.succeeded = true}));
    // Not even after the job has ended.
    QCOMPARE(fixture.queue.complete(JobFixture::asAgent(other), job.id, {.succeeded = true})
                 .error()
                 .code,
             ErrorCode::ClaimLost);
    QCOMPARE(
        fixture.queue.complete(JobFixture::asAgent(agent), QUuid::createUuid(), {}).error().code,
        ErrorCode::NotFound);
    QCOMPARE(fixture.statusOf(request), u"executed"_s);
}

void TestJobCompletion::failedJobIsNotRetried()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedPatch();
    const auto job = fixture.claimed(agent);
    QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job.id,
                                   {.error = u"put value: denied\r\n\u0007"_s}));
    QCOMPARE(fixture.statusOf(request), u"failed"_s);
    const QString reason = fixture.value("SELECT failure_reason FROM access_requests");
    QVERIFY2(reason.contains(u"put value: denied"_s), qPrintable(reason));
    QVERIFY(!reason.contains(u'\n') && !reason.contains(u'\u0007'));
    const auto none = fixture.queue.claim(JobFixture::asAgent(agent));
    QVERIFY(none && !*none);
}

void TestJobCompletion::revokingAgentRequeuesItsJobs()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid other = fixture.mint();
    const QUuid request = fixture.approvedRead();
    const auto job = fixture.claimed(agent);
    QVERIFY(fixture.lifecycle.revoke(fixture.as(fixture.admin), agent, u"lost laptop"_s));
    QCOMPARE(jobState(fixture, request), u"queued 0 0"_s);
    QCOMPARE(fixture.queue.complete(JobFixture::asAgent(agent), job.id, {.succeeded = true})
                 .error()
                 .code,
             ErrorCode::ClaimLost);
    const auto none = fixture.queue.claim(JobFixture::asAgent(agent));
    QVERIFY(none && !*none);
    QCOMPARE(fixture.claimed(other).id, job.id);
    QCOMPARE(
        fixture.value("SELECT metadata->>'reason' FROM audit_events WHERE action = 'agent.revoke'"),
        u"lost laptop"_s);
}

/// A claim that started before the revocation and commits later must not survive it.
void TestJobCompletion::revocationDuringClaimLeavesNoJobClaimed()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    fixture.approvedRead();
    std::thread revoking;
    {
        storage::EnclosingTransaction claim(fixture.db.database.connection());
        QVERIFY(*fixture.queue.claim(JobFixture::asAgent(agent)));
        revoking = std::thread([&] {
            const auto revoked = fixture.lifecycle.revoke(fixture.as(fixture.admin), agent, {});
            if (!revoked)
                qFatal("%s", qPrintable(revoked.error().message));
            fixture.db.database.closeThreadConnection();
        });
        // The revocation either waits for the lock or has already finished.
        QVERIFY(test::waitUntil([&] {
            return fixture.count(lockWaits) > 0 ||
                   fixture.count("agents WHERE status = 'revoked'") > 0;
        }));
        claim.commit();
    }
    revoking.join();
    QCOMPARE(fixture.count("agents WHERE status = 'revoked'"), 1);
    QCOMPARE(fixture.count("sync_jobs WHERE status = 'claimed'"), 0);
}

/// The reverse order: the claim starts during the revocation.
void TestJobCompletion::claimDuringRevocationReturnsNoJob()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    fixture.approvedRead();
    const auto call = fixture.as(fixture.admin);
    std::atomic<bool> gotJob = false;
    std::thread claiming;
    {
        storage::EnclosingTransaction revocation(fixture.db.database.connection());
        QVERIFY(fixture.lifecycle.revoke(call, agent, {}));
        claiming = std::thread([&] {
            const auto job = fixture.queue.claim(JobFixture::asAgent(agent));
            gotJob = job && job->has_value();
            fixture.db.database.closeThreadConnection();
        });
        QVERIFY(test::waitUntil([&] { return fixture.count(lockWaits) > 0; }));
        revocation.commit();
    }
    claiming.join();
    QVERIFY(!gotJob);
    QCOMPARE(fixture.count("sync_jobs WHERE status = 'claimed'"), 0);
}

QTEST_GUILESS_MAIN(TestJobCompletion)
#include "tst_job_completion.moc"
