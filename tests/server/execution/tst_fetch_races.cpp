// 64 threads fetch one value of a patch, in rounds (invariant S3). Without a claim id only one
// fetch succeeds. Of two agents, only the one that holds the job gets the value.
#include "tests/support/services/job_fixture.h"
#include "tests/support/services/race.h"

#include <atomic>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using test::JobFixture;
using test::quoted;
using test::race;
using test::rounds;

class TestFetchRaces : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void exactlyOneConcurrentFetchSucceeds();
};

void TestFetchRaces::exactlyOneConcurrentFetchSucceeds()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid other = fixture.mint();
    // One wrap per round, from requests with 100 keys each, the limit of a request.
    std::vector<QUuid> wraps;
    while (int(wraps.size()) < rounds) {
        std::vector<std::pair<QString, QByteArray>> values;
        for (int key = 0; key < 100; ++key)
            values.emplace_back(u"K%1"_s.arg(key), "value");
        auto patch = JobFixture::aPatch(values);
        patch.targetSecretRef = u"app/db%1"_s.arg(wraps.size());
        const QUuid request = fixture.submitted(fixture.dora, patch);
        QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), request, {}));
        fixture.claimed(agent);
        for (int key = 0; key < 100; ++key)
            wraps.push_back(fixture.wrapOf(request, "K" + QByteArray::number(key)));
    }
    // On a busy machine, the rounds take longer than a lease.
    fixture.sql("UPDATE sync_jobs SET claim_expires_at = now() + interval '1 hour'");
    const auto holder = JobFixture::asAgent(agent);
    const auto stranger = JobFixture::asAgent(other);
    std::vector<std::atomic<int>> winners(static_cast<std::size_t>(rounds));
    std::atomic<int> strange = 0;
    race(fixture, [&](int racer, int round) {
        const auto at = static_cast<std::size_t>(round);
        const bool isHolder = racer % 8 != 0;
        const auto fetched = fixture.exchange.fetch(isHolder ? holder : stranger, wraps[at], {});
        if (fetched && isHolder && fetched->value->view() == "value")
            ++winners[at];
        else if (fetched ||
                 fetched.error().code != (isHolder ? ErrorCode::WrapConsumed : ErrorCode::NotFound))
            ++strange;
    });
    QCOMPARE(strange.load(), 0);
    for (const auto &count : winners)
        QCOMPARE(count.load(), 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'wrap.retrieve' AND status = 'success'"),
             rounds);
    QCOMPARE(fixture.count("secret_wraps WHERE consumed_by_agent = " + quoted(agent)), rounds);
}

QTEST_GUILESS_MAIN(TestFetchRaces)
#include "tst_fetch_races.moc"
