// Stopping a request races with fetch and reveal, in rounds (invariants S2, S3). No request is both
// stopped and carried out. SB_RACER_ROUNDS sets the number of rounds, SB_RACERS the number of
// threads.
#include "tests/support/services/job_fixture.h"
#include "tests/support/services/race.h"

#include <atomic>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using test::JobFixture;
using test::race;
using test::rounds;

class TestStopRaces : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void exactlyOneOfConcurrentStopAndFetchSucceeds();
    void exactlyOneOfConcurrentStopAndRevealSucceeds();
};

void TestStopRaces::exactlyOneOfConcurrentStopAndFetchSucceeds()
{
    // On a busy machine, a usual lease could end during the rounds, and free its job again.
    JobFixture fixture(services::JobLimits{.leaseSeconds = 900});
    const auto agent = JobFixture::asAgent(fixture.mint());
    std::vector<QUuid> requests;
    for (int round = 0; round < rounds; ++round) {
        auto patch = JobFixture::aPatch();
        patch.targetSecretRef = u"app/db%1"_s.arg(round);
        requests.push_back(fixture.submitted(fixture.dora, patch));
        QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), requests.back(), {}));
    }
    const auto dora = fixture.as(fixture.dora);
    const auto abe = fixture.as(fixture.abe);
    std::atomic<int> stopped = 0;
    std::atomic<int> fetched = 0;
    std::atomic<int> strange = 0;
    race(fixture, [&](int racer, int round) {
        const QUuid &request = requests[static_cast<std::size_t>(round)];
        if (racer == 0) {
            const auto job = fixture.queue.claim(agent);
            if (!job || !*job)
                return;
            const auto wrap = (*job)->payload.value(u"wraps"_s)[0][u"wrap_id"_s].toString();
            const auto value = fixture.exchange.fetch(agent, QUuid(wrap), (*job)->claimId);
            fetched += value.has_value();
            strange += !value && value.error().code != ErrorCode::ClaimLost;
        } else if (racer <= 2) {
            const auto ended = racer == 1 ? fixture.decision.cancel(dora, request)
                                          : fixture.decision.reject(abe, request, u"no"_s);
            stopped += ended.has_value();
            strange += !ended && ended.error().code != ErrorCode::NotPending;
        }
    });
    QCOMPARE(strange.load(), 0);
    qInfo("%d stopped, %d fetched", stopped.load(), fetched.load());
    QCOMPARE(stopped.load() + fetched.load(), rounds);
    QCOMPARE(fixture.count("access_requests WHERE status IN ('cancelled', 'rejected')"),
             stopped.load());
    QCOMPARE(fixture.count("access_requests r JOIN secret_wraps w ON w.request_id = r.id "
                           "WHERE w.consumed_at IS NOT NULL AND r.status = 'approved'"),
             fetched.load());
    QCOMPARE(fixture.count("sync_jobs WHERE status = 'expired'"), stopped.load());
}

void TestStopRaces::exactlyOneOfConcurrentStopAndRevealSucceeds()
{
    JobFixture fixture;
    std::vector<QUuid> requests;
    std::vector<QUuid> wraps;
    for (int round = 0; round < rounds; ++round) {
        requests.push_back(fixture.approvedRead({u"K"_s}));
        wraps.push_back(fixture.postWrap(requests.back(), u"K"_s, "value"));
        fixture.complete(requests.back());
    }
    const auto dora = fixture.as(fixture.dora);
    const auto abe = fixture.as(fixture.abe);
    std::vector<std::atomic<int>> winners(static_cast<std::size_t>(rounds));
    std::atomic<int> strange = 0;
    race(fixture, [&](int racer, int round) {
        const auto at = static_cast<std::size_t>(round);
        if (racer % 4 == 0) {
            const auto revealed = fixture.reveal.reveal(dora, requests[at], wraps[at]);
            winners[at] += revealed.has_value();
            strange += !revealed && revealed.error().code != ErrorCode::WrapConsumed &&
                       revealed.error().code != ErrorCode::WrapExpired;
        } else if (racer % 4 == 1) {
            const auto ended = fixture.decision.reject(abe, requests[at], u"no"_s);
            winners[at] += ended.has_value();
            strange += !ended && ended.error().code != ErrorCode::NotPending;
        }
    });
    QCOMPARE(strange.load(), 0);
    for (const auto &count : winners)
        QCOMPARE(count.load(), 1);
    QCOMPARE(fixture.count("access_requests r JOIN secret_wraps w ON w.request_id = r.id "
                           "WHERE w.consumed_at IS NOT NULL AND r.status <> 'executed'"),
             0);
}

QTEST_GUILESS_MAIN(TestStopRaces)
#include "tst_stop_races.moc"
