// Periodic jobs such as expiry and housekeeping, and the thread that runs them.
#include "server/agents/sweepers.h"
#include "server/maintenance/sweepers.h"
#include "server/platform/database/advisory_lock.h"
#include "server/platform/sweepers/sweeper_runner.h"
#include "tests/support/services/request_fixture.h"

#include <algorithm>
#include <atomic>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace std::chrono_literals;
using sweepers::SweepOutcome;
using sweepers::SweepReport;
using sweepers::Swept;
using test::quoted;
using test::RequestFixture;

namespace {

class CountingSweeper final : public sweepers::Sweeper
{
public:
    explicit CountingSweeper(std::atomic<int> &runs, std::chrono::milliseconds interval = 10ms)
        : m_runs(runs), m_interval(interval)
    {}

    [[nodiscard]] QString name() const override { return u"counting"_s; }

    [[nodiscard]] std::chrono::milliseconds interval() const override { return m_interval; }

    [[nodiscard]] Swept sweep() override
    {
        if (++m_runs % 2 == 0)
            throw std::runtime_error("every second time");
        return {.changed = 1};
    }

private:
    std::atomic<int> &m_runs;
    std::chrono::milliseconds m_interval;
};

std::vector<std::unique_ptr<sweepers::Sweeper>> only(std::unique_ptr<sweepers::Sweeper> sweeper)
{
    std::vector<std::unique_ptr<sweepers::Sweeper>> list;
    list.push_back(std::move(sweeper));
    return list;
}

} // namespace

class TestSweepers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void overdueRequestsExpire_data();
    void overdueRequestsExpire();
    void activeJobLeaseDelaysRequestExpiry();
    void expiredWrapsAreKeptWhileRequestIsOpen();
    void agentsBecomeStale();
    void agentIsRevokedWhenEnrollmentTokenExpiresUnused();
    void housekeepingDeletesOnlyOldRows();
    void housekeepingAuditsFailedAttempts();
    void fullBatchSignalsMoreWork();
    void runnerSurvivesFailuresAndStopsQuickly();
    void sweeperRunsOnOneServerAtATime();
};

void TestSweepers::overdueRequestsExpire_data()
{
    QTest::addColumn<bool>("approved");
    QTest::newRow("pending") << false;
    QTest::newRow("approved") << true;
}

void TestSweepers::overdueRequestsExpire()
{
    QFETCH(bool, approved);
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid abe = fixture.addUser(u"Abe"_s, {u"approver"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aPatch());
    const QUuid fresh = fixture.submitted(dora, RequestFixture::aPatch());
    if (approved)
        QVERIFY(fixture.decision.approve(fixture.as(abe), id, {}));
    fixture.sql("UPDATE access_requests SET expires_at = now() - interval '1 second' WHERE id = " +
                quoted(id));

    sweepers::Sweepers all;
    all.addBatches(u"requests"_s, 1s, [&](const auto &system, int most) {
        return fixture.expiry.expireOverdue(system, most);
    });
    QCOMPARE(all.list.front()->sweep().changed, 1);
    QCOMPARE(all.list.front()->sweep().changed, 0);
    QCOMPARE(fixture.statusOf(id), u"expired"_s);
    QCOMPARE(fixture.statusOf(fresh), u"pending"_s);
    QCOMPARE(fixture.count("sync_jobs WHERE status = 'expired'"), approved ? 1 : 0);
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL AND request_id = " +
                           quoted(id)),
             0);
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL AND request_id = " +
                           quoted(fresh)),
             1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.expire' AND actor = 'system' AND "
                           "correlation_id = " +
                           quoted(id)),
             1);
}

void TestSweepers::activeJobLeaseDelaysRequestExpiry()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid abe = fixture.addUser(u"Abe"_s, {u"approver"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aPatch());
    QVERIFY(fixture.decision.approve(fixture.as(abe), id, {}));
    fixture.sql(
        "UPDATE access_requests SET expires_at = now() - interval '1 second';"
        "UPDATE sync_jobs SET status = 'claimed', claim_expires_at = now() + interval '1 minute'");
    sweepers::Sweepers all;
    all.addBatches(u"requests"_s, 1s, [&](const auto &system, int most) {
        return fixture.expiry.expireOverdue(system, most);
    });
    QCOMPARE(all.list.front()->sweep().changed, 0);
    fixture.sql("UPDATE sync_jobs SET claim_expires_at = now() - interval '1 second'");
    QCOMPARE(all.list.front()->sweep().changed, 1);
    QCOMPARE(fixture.count("sync_jobs WHERE status = 'expired'"), 1);
}

void TestSweepers::expiredWrapsAreKeptWhileRequestIsOpen()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aRead());
    (void)fixture.postWrap(id, u"K"_s, "v");
    fixture.sql("UPDATE secret_wraps SET expires_at = now() - interval '1 second'");
    sweepers::Sweepers all;
    all.addBatches(u"wraps"_s, 1s, [&](const auto &system, int most) {
        return fixture.expiry.shredExpiredWraps(system, most);
    });
    QCOMPARE(all.list.front()->sweep().changed, 0);
    fixture.complete(id);
    QCOMPARE(all.list.front()->sweep().changed, 1);
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
    QCOMPARE(fixture.count("secret_wraps"), 1);
}

void TestSweepers::agentsBecomeStale()
{
    RequestFixture fixture;
    fixture.sql(
        "INSERT INTO agents (name, status, secret_hash, last_seen_at, created_at) SELECT n, s, "
        "decode(repeat('00', 32), 'hex'), seen, made FROM (VALUES "
        "('fresh', 'active', now(), now() - interval '1 day'), "
        "('silent', 'active', now() - interval '6 minutes', now() - interval '1 day'), "
        "('never seen', 'active', NULL, now() - interval '6 minutes'), "
        "('just minted', 'active', NULL, now()), "
        "('revoked', 'revoked', NULL, now() - interval '1 day')) AS v (n, s, seen, made)");
    sweepers::Sweepers all;
    addAgentSweepers(all, fixture.unitOfWork, 300s, 1s);
    QCOMPARE(all.list.front()->sweep().changed, 2);
    QCOMPARE(all.list.front()->sweep().changed, 0);
    QCOMPARE(fixture.value(
                 "SELECT string_agg(name, ',' ORDER BY name) FROM agents WHERE status = 'stale'"),
             u"never seen,silent"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'agent.stale' AND actor = 'system'"), 2);
}

/// Whoever finds an old token must not be able to make an agent of it.
void TestSweepers::agentIsRevokedWhenEnrollmentTokenExpiresUnused()
{
    RequestFixture fixture;
    fixture.sql("INSERT INTO agents (name, secret_hash, enrollment_hash, enrollment_until, "
                "enrolled_at) SELECT n, decode(repeat('00', 32), 'hex'), sha256(n::bytea), until, "
                "used FROM (VALUES "
                "('late', now() - interval '1 second', NULL::timestamptz), "
                "('in time', now() + interval '1 hour', NULL), "
                "('enrolled', now() - interval '1 second', now() - interval '1 hour')) "
                "AS v (n, until, used)");
    sweepers::Sweepers all;
    addAgentSweepers(all, fixture.unitOfWork, 300s, 1s);
    QCOMPARE(all.list.front()->sweep().changed, 1);
    QCOMPARE(fixture.value("SELECT string_agg(name, ',') FROM agents WHERE status = 'revoked'"),
             u"late"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'agent.revoke' AND actor = 'system' AND "
                           "resource = (SELECT 'agent:' || id FROM agents WHERE name = 'late')"),
             1);
}

void TestSweepers::housekeepingDeletesOnlyOldRows()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"Dora"_s);
    fixture.sql(
        "INSERT INTO sessions (id, user_id, expires_at) SELECT gen_random_uuid(), " + quoted(dora) +
        ", now() - days * interval '1 day' FROM (VALUES (-1), (1), (8)) AS v (days);"
        "INSERT INTO idempotency_keys (identity, method, path, key, fingerprint, status, "
        "expires_at) VALUES "
        "('u', 'POST', '/', 'old', '', 201, now() - interval '1 second'), ('u', 'POST', '/', "
        "'new', '', 201, now() + interval '1 hour');"
        "INSERT INTO login_counters (subject, place, last_attempt_at, signed_in_at) VALUES "
        "('\\x01', '', now() - interval '2 days', NULL), ('\\x02', '', now(), NULL), "
        "('\\x03', '', now() - interval '89 days', now() - interval '89 days'), "
        "('\\x04', '', now() - interval '91 days', now() - interval '91 days');"
        "INSERT INTO failed_attempts (subject, address, minute) VALUES ('\\x01', '', now() - "
        "interval '2 days'), ('\\x02', '', now())");
    sweepers::Sweepers all;
    addHousekeeping(all, fixture.unitOfWork);
    QCOMPARE(all.list.front()->sweep().changed, 5);
    QCOMPARE(all.list.front()->sweep().changed, 0);
    QCOMPARE(fixture.count("sessions"), 2);
    QCOMPARE(fixture.count("login_counters"), 2);
    QCOMPARE(fixture.count("audit_events WHERE action = 'housekeeping.sweep'"), 1);
}

/// Attempts are counted per minute and audited with the next attempt. After an attack there is no
/// next one, so housekeeping writes the last count.
void TestSweepers::housekeepingAuditsFailedAttempts()
{
    RequestFixture fixture;
    fixture.sql(
        "INSERT INTO failed_attempts (subject, address, minute, attempts, action, resource) "
        "SELECT subject::bytea, address, date_trunc('minute', now()) - minutes * interval "
        "'1 minute', attempts, 'agent.auth', 'agent:x' FROM (VALUES "
        "('\\x01', '192.0.2.1', 20, 8), ('\\x01', '192.0.2.1', 10, 5), "
        "('\\x01', '192.0.2.2', 10, 1), ('\\x02', '192.0.2.1', 0, 9)) "
        "AS v (subject, address, minutes, attempts)");
    sweepers::Sweepers all;
    addHousekeeping(all, fixture.unitOfWork);
    QCOMPARE(all.list.front()->sweep().changed, 3);
    QCOMPARE(fixture.value("SELECT string_agg(concat_ws(' ', actor, action, resource, status, "
                           "metadata->>'address', metadata->>'attempts_before'), ',') "
                           "FROM audit_events WHERE action = 'agent.auth'"),
             u"anonymous agent.auth agent:x denied 192.0.2.1 11"_s);
    QCOMPARE(all.list.front()->sweep().changed, 0);
    QCOMPARE(fixture.value("SELECT sum(attempts) FROM failed_attempts"), u"9"_s);
}

void TestSweepers::fullBatchSignalsMoreWork()
{
    domain::IdentityKind kind = domain::IdentityKind::Anonymous;
    int due = 103;
    sweepers::Sweepers all;
    all.addBatches(u"batches"_s, 1s, [&](const domain::CallContext &call, int max) {
        kind = call.actor.kind;
        const int done = std::min(due, max);
        due -= done;
        return done;
    });
    QVERIFY(all.list.front()->sweep().more);
    const Swept last = all.list.front()->sweep();
    QCOMPARE(last.changed, 3);
    QVERIFY(!last.more);
    QCOMPARE(kind, domain::IdentityKind::System);
}

void TestSweepers::runnerSurvivesFailuresAndStopsQuickly()
{
    RequestFixture fixture;
    std::atomic<int> runs = 0;
    std::atomic<int> failures = 0;
    sweepers::SweeperRunner runner(
        fixture.db.database, only(std::make_unique<CountingSweeper>(runs)),
        [&](const SweepReport &report) { failures += report.outcome == SweepOutcome::Failure; });
    runner.start();
    QTRY_VERIFY(runs >= 6);
    runner.stop();
    QVERIFY(failures >= 2);
    const int atStop = runs;
    runner.start();
    QTRY_VERIFY(runs > atStop);
    runner.stop();

    sweepers::SweeperRunner slow(fixture.db.database,
                                 only(std::make_unique<CountingSweeper>(runs, 1h)), {});
    const int before = runs;
    slow.start();
    QTRY_VERIFY(runs > before);
    // The next run is an hour away, so a stop that waited for it would hang.
    slow.stop();
}

void TestSweepers::sweeperRunsOnOneServerAtATime()
{
    RequestFixture fixture;
    const storage::Database other({.url = fixture.db.url});
    auto held = storage::AdvisoryLock::tryTake(other, u"sb.sweeper.counting"_s);
    QVERIFY(held);
    QVERIFY(!storage::AdvisoryLock::tryTake(fixture.db.database, u"sb.sweeper.counting"_s));
    std::atomic<int> runs = 0;
    std::atomic<int> skipped = 0;
    sweepers::SweeperRunner runner(
        fixture.db.database, only(std::make_unique<CountingSweeper>(runs)),
        [&](const SweepReport &report) { skipped += report.outcome == SweepOutcome::SkippedLock; });
    runner.start();
    QTRY_VERIFY(skipped >= 2);
    QCOMPARE(runs.load(), 0);
    held.reset();
    QTRY_VERIFY(runs >= 1);
}

QTEST_GUILESS_MAIN(TestSweepers)
#include "tst_sweepers.moc"
