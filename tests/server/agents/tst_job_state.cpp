#include "server/agents/job_state.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::domain;

namespace {

const QUuid holder(u"00000000-0000-4000-8000-000000000001"_s);
const QUuid other(u"00000000-0000-4000-8000-000000000002"_s);
const QUuid claim(u"00000000-0000-4000-8000-00000000000a"_s);
const QUuid formerClaim(u"00000000-0000-4000-8000-00000000000b"_s);
const core::Timestamp claimedAt = core::Timestamp::fromSeconds(1000);
const core::Timestamp leaseEnd = core::Timestamp::fromSeconds(1120);

api::Job job(api::JobStatus status = api::JobStatus::Claimed)
{
    api::Job made{.status = status};
    if (status != api::JobStatus::Queued) {
        made.claimedBy = holder;
        made.claimId = claim;
        made.claimedAt = claimedAt;
    }
    if (status == api::JobStatus::Claimed)
        made.claimExpiresAt = leaseEnd;
    return made;
}

} // namespace

class TestJobState : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void jobFailsAfterTooManyAttemptsOrUnusedClaims_data()
    {
        QTest::addColumn<int>("attempts");
        QTest::addColumn<int>("idle");
        QTest::addColumn<bool>("used");
        QTest::addColumn<int>("newIdle");
        QTest::addColumn<bool>("fails");
        QTest::newRow("first, used") << 1 << 0 << true << 0 << false;
        QTest::newRow("first, unused") << 0 << 0 << false << 1 << false;
        QTest::newRow("second, used") << 2 << 0 << true << 0 << false;
        QTest::newRow("third, used") << 3 << 0 << true << 0 << true;
        QTest::newRow("more than allowed") << 4 << 0 << true << 0 << true;
        QTest::newRow("unused after two used") << 2 << 3 << false << 4 << false;
        QTest::newRow("unused does not count as attempt") << 0 << 8 << false << 9 << false;
        QTest::newRow("tenth unused") << 0 << 9 << false << 10 << true;
        QTest::newRow("used after nine unused") << 1 << 9 << true << 9 << false;
        QTest::newRow("both at their end") << 3 << 9 << false << 10 << true;
    }

    void jobFailsAfterTooManyAttemptsOrUnusedClaims()
    {
        QFETCH(int, attempts);
        QFETCH(int, idle);
        QFETCH(bool, used);
        api::Job lapsed = job();
        lapsed.attempts = attempts;
        lapsed.idleClaims = idle;
        lapsed.claimUsed = used;
        const LapseVerdict verdict = afterLapse(lapsed, {});
        QCOMPARE(verdict.attempts, attempts);
        QTEST(verdict.idleClaims, "newIdle");
        QTEST(verdict.failureReason.has_value(), "fails");
        if (verdict.failureReason)
            QVERIFY(!verdict.failureReason->isEmpty());
    }

    void storeErrorDoesNotCountAsAttempt()
    {
        api::Job troubled = job();
        troubled.attempts = 3;
        troubled.idleClaims = 9;
        QCOMPARE(afterStoreTrouble(troubled), (LapseVerdict{.attempts = 3, .idleClaims = 9}));
        troubled.claimUsed = true;
        QCOMPARE(afterStoreTrouble(troubled), (LapseVerdict{.attempts = 2, .idleClaims = 9}));
    }

    void backoffGrowsWithRepeatedStoreTrouble()
    {
        QList<int> pauses;
        for (const int troubles : {1, 2, 3, 4, 7, 8, 9, 1'000'000})
            pauses.append(pauseAfterTrouble(troubles));
        QCOMPARE(pauses, (QList<int>{0, 1, 2, 4, 32, 60, 60, 60}));
    }

    void honorsCustomAttemptLimit()
    {
        api::Job lapsed = job();
        lapsed.attempts = 1;
        lapsed.claimUsed = true;
        QVERIFY(afterLapse(lapsed, {.maxAttempts = 1}).failureReason);
        QVERIFY(!afterLapse(lapsed, {.maxAttempts = 2}).failureReason);
    }

    void onlyLastClaimerMayCompleteJob_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QUuid>("agent");
        QTest::addColumn<QUuid>("sent");
        QTest::addColumn<int>("outcome");
        QTest::addColumn<QString>("expected");
        const int claimed = int(api::JobStatus::Claimed);
        const int succeeded = int(api::JobStatus::Succeeded);
        const int failed = int(api::JobStatus::Failed);
        const int expired = int(api::JobStatus::Expired);
        const QString ends = u"ends"_s;
        const QString repeated = u"repeated"_s;
        const QString lost = u"lost"_s;
        QTest::newRow("holder") << claimed << holder << QUuid() << succeeded << ends;
        QTest::newRow("holder, failed") << claimed << holder << claim << failed << ends;
        QTest::newRow("former claim") << claimed << holder << formerClaim << succeeded << lost;
        QTest::newRow("another agent") << claimed << other << QUuid() << succeeded << lost;
        QTest::newRow("said again") << succeeded << holder << claim << succeeded << repeated;
        QTest::newRow("said again without claim id")
            << failed << holder << QUuid() << failed << repeated;
        QTest::newRow("said otherwise") << succeeded << holder << claim << failed << lost;
        QTest::newRow("success after the server gave up")
            << failed << holder << claim << succeeded << lost;
        QTest::newRow("said again by another")
            << succeeded << other << QUuid() << succeeded << lost;
        QTest::newRow("expired") << expired << holder << claim << succeeded << lost;
        QTest::newRow("never claimed")
            << int(api::JobStatus::Queued) << holder << QUuid() << succeeded << lost;
    }

    void onlyLastClaimerMayCompleteJob()
    {
        QFETCH(int, status);
        QFETCH(QUuid, agent);
        QFETCH(QUuid, sent);
        QFETCH(int, outcome);
        const auto completion = checkMayComplete(job(api::JobStatus(status)), agent,
                                                 sent.isNull() ? std::nullopt : std::optional(sent),
                                                 api::JobStatus(outcome));
        const QString actual = !completion                       ? u"lost"_s
                               : *completion == Completion::Ends ? u"ends"_s
                                                                 : u"repeated"_s;
        QTEST(actual, "expected");
        if (!completion)
            QCOMPARE(completion.error().code, core::ErrorCode::ClaimLost);
    }

    void lapsedClaimMayCompleteJobIfNotReclaimed()
    {
        api::Job requeued = job(api::JobStatus::Queued);
        requeued.claimedBy = holder;
        requeued.claimId = claim;
        QVERIFY(checkMayComplete(requeued, holder, claim, api::JobStatus::Succeeded));
        QVERIFY(checkMayComplete(requeued, holder, std::nullopt, api::JobStatus::Succeeded));
        QVERIFY(!checkMayComplete(requeued, other, std::nullopt, api::JobStatus::Succeeded));
    }

    void onlyQueuedAndClaimedJobsAreLive()
    {
        QVERIFY(isLive(api::JobStatus::Queued));
        QVERIFY(isLive(api::JobStatus::Claimed));
        QVERIFY(!isLive(api::JobStatus::Succeeded));
        QVERIFY(!isLive(api::JobStatus::Failed));
        QVERIFY(!isLive(api::JobStatus::Expired));
    }
};

QTEST_APPLESS_MAIN(TestJobState)
#include "tst_job_state.moc"
