// 64 threads compete for one value and for one deciding vote, in rounds (invariants S1, S3). The
// database lets exactly one win. SB_RACER_ROUNDS sets the number of rounds, SB_RACERS the number of
// threads.
#include "server/requests/decide/request_emergency.h"
#include "tests/support/services/race.h"
#include "tests/support/services/request_fixture.h"

#include <algorithm>
#include <array>
#include <atomic>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using test::quoted;
using test::race;
using test::racers;
using test::RequestFixture;
using test::rounds;

namespace {

std::vector<QUuid> ids(const RequestFixture &fixture, const QByteArray &query)
{
    std::vector<QUuid> list;
    for (const QString &id :
         fixture.value("SELECT string_agg(id::text, ',') FROM (" + query + ") q").split(u','))
        list.push_back(QUuid(id));
    return list;
}

/// Creates `rounds` copies of a request with new ids.
void multiply(RequestFixture &fixture, const QUuid &request)
{
    fixture.sql(
        "CREATE TEMP TABLE copies AS SELECT * FROM access_requests WHERE id = " + quoted(request) +
        "; INSERT INTO access_requests SELECT (jsonb_populate_record(c, jsonb_build_object('id', "
        "gen_random_uuid()))).* "
        "FROM copies c, generate_series(2, " +
        QByteArray::number(rounds) + ")");
}

} // namespace

class TestRequestRaces : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void exactlyOneConcurrentRevealSucceeds();
    void concurrentRevealsSucceedForOnlyOneIdempotencyKey();
    void concurrentVotesApproveRequestExactlyOnce();
    void concurrentVotesCompleteGroupQuorumExactlyOnce();
    void racingEmergenciesVotesAndReviewsTakeEffectOnce();
};

void TestRequestRaces::exactlyOneConcurrentRevealSucceeds()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid request = fixture.submitted(dora, RequestFixture::aRead());
    std::vector<QUuid> wraps;
    for (int round = 0; round < rounds; ++round)
        wraps.push_back(fixture.postWrap(request, u"K%1"_s.arg(round), "value"));
    fixture.complete(request);

    const auto call = fixture.as(dora);
    std::vector<std::atomic<int>> winners(static_cast<std::size_t>(rounds));
    std::atomic<int> strange = 0;
    race(fixture, [&](int, int round) {
        const auto at = static_cast<std::size_t>(round);
        const auto revealed = fixture.reveal.reveal(call, request, wraps[at]);
        if (revealed && revealed->value.view() == "value")
            ++winners[at];
        else if (revealed || revealed.error().code != ErrorCode::WrapConsumed)
            ++strange;
    });
    QCOMPARE(strange.load(), 0);
    for (const auto &count : winners)
        QCOMPARE(count.load(), 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'wrap.retrieve' AND status = 'success'"),
             rounds);
    // The audit trail gets 120 rows a minute for refused calls of one caller.
    const int refused = rounds * (racers - 1);
    const int audited =
        fixture.count("audit_events WHERE action = 'wrap.retrieve' AND status = 'denied'");
    QVERIFY(audited >= std::min(120, refused) && audited <= refused);
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
}

/// Half of the racers repeat one call, the other half another one.
void TestRequestRaces::concurrentRevealsSucceedForOnlyOneIdempotencyKey()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid request = fixture.submitted(dora, RequestFixture::aRead());
    std::vector<QUuid> wraps;
    for (int round = 0; round < rounds; ++round)
        wraps.push_back(fixture.postWrap(request, u"K%1"_s.arg(round), "value"));
    fixture.complete(request);

    const auto call = fixture.loggedIn(dora);
    std::vector<std::array<std::atomic<int>, 2>> winners(static_cast<std::size_t>(rounds));
    std::atomic<int> strange = 0;
    race(fixture, [&](int racer, int round) {
        const auto at = static_cast<std::size_t>(round);
        const auto key = static_cast<std::size_t>(racer % 2);
        const auto revealed =
            fixture.reveal.reveal(call, request, wraps[at], QByteArray::number(racer % 2));
        if (revealed && revealed->value.view() == "value")
            ++winners[at][key];
        else if (revealed || revealed.error().code != ErrorCode::WrapConsumed)
            ++strange;
    });
    QCOMPARE(strange.load(), 0);
    for (const auto &[first, second] : winners) {
        QVERIFY(first.load() == 0 || second.load() == 0);
        QVERIFY(first.load() + second.load() >= racers / 2);
    }
    QCOMPARE(fixture.count("audit_events WHERE action = 'wrap.retrieve' AND status = 'success'"),
             rounds);
}

void TestRequestRaces::concurrentVotesApproveRequestExactlyOnce()
{
    RequestFixture fixture;
    fixture.setWorkflow("min_approvers = 2");
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    std::vector<domain::CallContext> voters;
    for (int racer = 0; racer < racers; ++racer)
        voters.push_back(fixture.as(fixture.addUser(u"Voter%1"_s.arg(racer), {u"approver"_s})));
    multiply(fixture, fixture.submitted(dora, RequestFixture::aRead()));
    const std::vector<QUuid> requests = ids(fixture, "SELECT id FROM access_requests");

    std::vector<std::atomic<int>> voted(static_cast<std::size_t>(rounds));
    std::vector<std::atomic<int>> decided(static_cast<std::size_t>(rounds));
    std::atomic<int> strange = 0;
    race(fixture, [&](int racer, int round) {
        const auto at = static_cast<std::size_t>(round);
        const auto vote =
            fixture.decision.approve(voters[static_cast<std::size_t>(racer)], requests[at], {});
        if (vote) {
            ++voted[at];
            decided[at] += vote->status == domain::RequestStatus::Approved;
        } else if (vote.error().code != ErrorCode::NotPending) {
            ++strange;
        }
    });
    QCOMPARE(strange.load(), 0);
    for (std::size_t at = 0; at < requests.size(); ++at) {
        QCOMPARE(voted[at].load(), 2);
        QCOMPARE(decided[at].load(), 1);
    }
    QCOMPARE(fixture.count("sync_jobs"), rounds);
    QCOMPARE(fixture.value("SELECT count(DISTINCT request_id) FROM sync_jobs").toInt(), rounds);
    QCOMPARE(fixture.count("approvals"), 2 * rounds);
    QCOMPARE(fixture.count("audit_events WHERE metadata->>'became_approved' = 'true'"), rounds);
}

/// Most voters are in the first group only, so their votes must not be enough.
void TestRequestRaces::concurrentVotesCompleteGroupQuorumExactlyOnce()
{
    RequestFixture fixture;
    const QByteArray security =
        fixture.addRole(u"security"_s, {}).toByteArray(QUuid::WithoutBraces);
    fixture.setWorkflow(R"(further_groups = '[{"role_id":")" + security +
                        R"(","role_name":"security","min_approvers":2}]')");
    std::vector<domain::CallContext> voters;
    for (int racer = 0; racer < racers; ++racer) {
        const QUuid voter = fixture.addUser(u"Voter%1"_s.arg(racer), {u"approver"_s});
        if (racer % 3 == 0)
            fixture.grant(voter, u"security"_s);
        voters.push_back(fixture.as(voter));
    }
    multiply(fixture, fixture.submitted(fixture.addUser(u"Dora"_s, {u"developer"_s}),
                                        RequestFixture::aRead()));
    const std::vector<QUuid> requests = ids(fixture, "SELECT id FROM access_requests");

    // Such a round has more votes than the others, and takes longer.
    const int used = (rounds + 2) / 3;
    std::vector<std::atomic<int>> decided(static_cast<std::size_t>(used));
    std::atomic<int> strange = 0;
    race(fixture, [&](int racer, int round) {
        if (round >= used)
            return;
        const auto at = static_cast<std::size_t>(round);
        const auto vote =
            fixture.decision.approve(voters[static_cast<std::size_t>(racer)], requests[at], {});
        if (vote)
            decided[at] += vote->status == domain::RequestStatus::Approved;
        else if (vote.error().code != ErrorCode::NotPending)
            ++strange;
    });
    QCOMPARE(strange.load(), 0);
    for (const auto &count : decided)
        QCOMPARE(count.load(), 1);
    QCOMPARE(fixture.count("sync_jobs"), used);
    // Each request has just enough votes: without the last one, a place would be empty.
    QCOMPARE(
        fixture.count(
            "(SELECT count(*) AS votes, count(*) FILTER (WHERE counted_for = 3) AS of_security "
            "FROM approvals GROUP BY request_id) q "
            "WHERE votes >= 3 AND (of_security = 2 OR (of_security = 3 AND votes = 3))"),
        used);
}

void TestRequestRaces::racingEmergenciesVotesAndReviewsTakeEffectOnce()
{
    RequestFixture fixture;
    const services::RequestEmergency emergency(fixture.unitOfWork, fixture.query);
    fixture.setWorkflow("min_approvers = 2, emergency_role_id = " +
                        quoted(fixture.addRole(u"oncall"_s, {})));
    std::vector<domain::CallContext> people;
    for (int racer = 0; racer < racers; ++racer) {
        people.push_back(
            fixture.as(fixture.addUser(u"P%1"_s.arg(racer), {u"approver"_s, u"oncall"_s})));
        people.back().actor.provenAt = people.back().startedAt;
    }
    multiply(fixture, fixture.submitted(fixture.addUser(u"Dora"_s, {u"developer"_s}),
                                        RequestFixture::aRead()));
    const std::vector<QUuid> requests = ids(fixture, "SELECT id FROM access_requests");

    const int used = (rounds + 5) / 6;
    std::atomic<int> decided = 0;
    std::atomic<int> reviewed = 0;
    race(fixture, [&](int racer, int round) {
        if (round >= used)
            return;
        const domain::CallContext &person = people[static_cast<std::size_t>(racer)];
        const QUuid &id = requests[static_cast<std::size_t>(round)];
        const auto done = racer % 2 == 0 ? emergency.approve(person, id, u"down"_s)
                                         : fixture.decision.approve(person, id, {});
        decided += done && !done->isPending();
        if (racer % 4 == 0)
            reviewed += emergency.closeReview(person, id, u"fine"_s).has_value();
    });
    QCOMPARE(decided.load(), used);
    QCOMPARE(fixture.count("sync_jobs"), used);
    QCOMPARE(fixture.count("emergencies"), reviewed.load());
    QCOMPARE(fixture.count("access_requests WHERE is_emergency"), reviewed.load());
}

QTEST_GUILESS_MAIN(TestRequestRaces)
#include "tst_request_races.moc"
