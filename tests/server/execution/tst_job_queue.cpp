// Order of jobs, scopes of agents, leases and retries.
#include "tests/support/services/job_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using test::JobFixture;
using test::quoted;

namespace {

QString jobState(const JobFixture &fixture, const QUuid &request)
{
    return fixture.value(
        "SELECT status || ' ' || attempts || ' ' || idle_claims FROM sync_jobs WHERE "
        "request_id = " +
        quoted(request));
}

void moveTo(const JobFixture &fixture, const QUuid &request, const QByteArray &assignments)
{
    fixture.sql("UPDATE sync_jobs SET " + assignments + " WHERE request_id = " + quoted(request));
}

} // namespace

class TestJobQueue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void oldestJobIsClaimedFirst();
    void claimRespectsAgentScope_data();
    void claimRespectsAgentScope();
    void onlyOnePatchPerSecretIsClaimedAtATime();
    void expiredRequestsAreNotClaimed();
    void claimExtendsOnlyThatJobsValuesThatExpireSoon();
    void claimExtendsButNeverShortensWrapLifetime();
    void renewalIsCappedAtMaximumLease();
    void renewalRequiresCurrentUnexpiredClaim();
    void requestFailsAfterTooManyReleases();
    void releaseDoesNotCountAsAttempt();
    void jobWithExpiredClaimCanBeReclaimed();
    void requestFailsAfterMaxAttempts();
    void requestFailsAfterTooManyUnusedClaims();
};

void TestJobQueue::oldestJobIsClaimedFirst()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    std::vector<QUuid> order;
    for (int at = 0; at < 4; ++at)
        order.push_back(fixture.approvedRead());
    // The job created last gets the oldest time.
    for (std::size_t at = 0; at < order.size(); ++at)
        moveTo(fixture, order[at],
               "created_at = now() - interval '" + QByteArray::number(int(at) + 1) + " minutes'");
    for (auto at = order.rbegin(); at != order.rend(); ++at)
        QCOMPARE(fixture.claimed(agent).requestId, *at);
    const auto none = fixture.queue.claim(JobFixture::asAgent(agent));
    QVERIFY(none && !*none);
}

void TestJobQueue::claimRespectsAgentScope_data()
{
    QTest::addColumn<QJsonObject>("scope");
    QTest::addColumn<QByteArray>("job");
    QTest::addColumn<bool>("gets");
    const QJsonObject both{{u"cluster"_s, u"eu"_s},
                           {u"providers"_s, QJsonArray{u"file"_s, u"vault"_s}}};
    const QByteArray none;
    QTest::newRow("both open") << QJsonObject() << none << true;
    QTest::newRow("provider equal")
        << QJsonObject{{u"provider"_s, u"file"_s}} << "scope_provider = 'file'"_ba << true;
    QTest::newRow("provider other")
        << QJsonObject{{u"provider_type"_s, u"file"_s}} << "scope_provider = 'vault'"_ba << false;
    QTest::newRow("in a list") << both << "scope_provider = 'vault', scope_cluster = 'eu'"_ba
                               << true;
    QTest::newRow("one of two") << both << "scope_provider = 'vault', scope_cluster = 'us'"_ba
                                << false;
    QTest::newRow("agent lacks the key")
        << QJsonObject{{u"provider"_s, u"file"_s}}
        << "scope_provider = 'file', scope_cluster = 'eu'"_ba << false;
    QTest::newRow("clusters") << QJsonObject{{u"clusters"_s, QJsonArray{u"us"_s}}}
                              << "scope_cluster = 'eu'"_ba << false;
    QTest::newRow("empty list") << QJsonObject{{u"providers"_s, QJsonArray{}}}
                                << "scope_provider = 'file'"_ba << false;
    QTest::newRow("pinned elsewhere")
        << QJsonObject() << "scope_agent = '00000000-0000-4000-8000-00000000000a'"_ba << false;
    QTest::newRow("pinned here") << QJsonObject() << "scope_agent = (SELECT id FROM agents)"_ba
                                 << true;
}

void TestJobQueue::claimRespectsAgentScope()
{
    QFETCH(QJsonObject, scope);
    QFETCH(QByteArray, job);
    QFETCH(bool, gets);
    JobFixture fixture;
    const auto minted =
        fixture.enrollment.mint(fixture.as(fixture.admin), {.name = u"a"_s, .scope = scope});
    if (!minted) {
        // A scope that can never match is rejected when the agent is created.
        QVERIFY(!gets);
        QCOMPARE(minted.error().code, ErrorCode::InvalidValue);
        return;
    }
    const QUuid request = fixture.approvedRead();
    if (!job.isEmpty())
        moveTo(fixture, request, job);
    fixture.sql(
        "UPDATE access_requests r SET cluster_name = j.scope_cluster, target_provider_type "
        "= coalesce(j.scope_provider, 'file') FROM sync_jobs j;"
        "INSERT INTO stores (provider_type, name, awaits_agent) SELECT target_provider_type, "
        "cluster_name, true FROM access_requests ON CONFLICT DO NOTHING" +
        test::linkSecrets);
    const auto claimed = fixture.queue.claim(JobFixture::asAgent(minted->id));
    QVERIFY(claimed);
    QCOMPARE(claimed->has_value(), gets);
}

void TestJobQueue::onlyOnePatchPerSecretIsClaimedAtATime()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid first = fixture.approvedPatch();
    const QUuid second = fixture.approvedPatch();
    fixture.approvedRead();
    QCOMPARE(fixture.claimed(agent).requestId, first);
    // The second patch of the location waits, and so does the read.
    const auto none = fixture.queue.claim(JobFixture::asAgent(agent));
    QVERIFY(none && !*none);
    const QUuid job = QUuid::fromString(
        fixture.value("SELECT id FROM sync_jobs WHERE request_id = " + quoted(first)));
    QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job, {.succeeded = true}));
    QCOMPARE(fixture.claimed(agent).requestId, second);
}

void TestJobQueue::claimExtendsOnlyThatJobsValuesThatExpireSoon()
{
    JobFixture fixture;
    fixture.setWorkflow("wrap_ttl_approved_seconds = 3600, wrap_ttl_claimed_seconds = 600");
    fixture.approvedPatch({{u"EARLY"_s, "v"}, {u"LATE"_s, "v"}});
    fixture.approvedPatch({{u"OTHER"_s, "v"}});
    fixture.sql("UPDATE secret_wraps SET expires_at = now() + interval '5 minutes' WHERE key_name "
                "<> 'LATE'");
    fixture.claimed(fixture.mint());
    QCOMPARE(fixture.value(R"(
                 SELECT string_agg(w.key_name, ' ') FROM secret_wraps w, sync_jobs j
                 WHERE w.expires_at = j.claimed_at + interval '600 seconds')"),
             u"EARLY"_s);
}

void TestJobQueue::expiredRequestsAreNotClaimed()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedRead();
    fixture.sql("UPDATE access_requests SET expires_at = now() - interval '1 ms'");
    const auto none = fixture.queue.claim(JobFixture::asAgent(agent));
    QVERIFY(none && !*none);
    QCOMPARE(jobState(fixture, request), u"queued 0 0"_s);
}

void TestJobQueue::claimExtendsButNeverShortensWrapLifetime()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedPatch();
    fixture.sql("UPDATE secret_wraps SET expires_at = now() + interval '5 seconds'");
    fixture.claimed(agent);
    QCOMPARE(fixture.count("secret_wraps WHERE expires_at > now() + interval '290 seconds' AND "
                           "request_id = " +
                           quoted(request)),
             1);
    // A claim never shortens the lifetime of a wrap.
    fixture.sql("UPDATE secret_wraps SET expires_at = now() + interval '1 day'");
    fixture.lapse();
    fixture.claimed(agent);
    QCOMPARE(fixture.count("secret_wraps WHERE expires_at > now() + interval '23 hours'"), 1);
}

void TestJobQueue::renewalIsCappedAtMaximumLease()
{
    JobFixture fixture({.leaseSeconds = 60, .maxLeaseSeconds = 100});
    const QUuid agent = fixture.mint();
    fixture.approvedRead();
    const auto job = fixture.claimed(agent);
    const auto left = [&] {
        return fixture
            .value("SELECT extract(epoch FROM claim_expires_at - claimed_at)::int FROM "
                   "sync_jobs")
            .toInt();
    };
    QCOMPARE(left(), 60);
    fixture.sql(
        "UPDATE sync_jobs SET claimed_at = now() - interval '30 s', claim_expires_at = now() + "
        "interval '30 s'");
    QVERIFY(fixture.queue.renew(JobFixture::asAgent(agent), job.id, *job.claimId));
    QCOMPARE(left(), 90);
    fixture.sql(
        "UPDATE sync_jobs SET claimed_at = now() - interval '80 s', claim_expires_at = now() + "
        "interval '10 s'");
    QVERIFY(fixture.queue.renew(JobFixture::asAgent(agent), job.id, *job.claimId));
    QCOMPARE(left(), 100);
    QCOMPARE(fixture.count("audit_events WHERE action = 'job.renew'"), 0);
}

void TestJobQueue::renewalRequiresCurrentUnexpiredClaim()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid other = fixture.mint();
    fixture.approvedRead();
    const auto job = fixture.claimed(agent);
    const auto refused = [&](const QUuid &who, const QUuid &claim) {
        const auto lease = fixture.queue.renew(JobFixture::asAgent(who), job.id, claim);
        return lease ? ErrorCode::Internal : lease.error().code;
    };
    QCOMPARE(refused(other, *job.claimId), ErrorCode::ClaimLost);
    QCOMPARE(refused(agent, QUuid::createUuid()), ErrorCode::ClaimLost);
    fixture.lapse();
    QCOMPARE(refused(agent, *job.claimId), ErrorCode::ClaimLost);
    const auto unknown =
        fixture.queue.renew(JobFixture::asAgent(agent), QUuid::createUuid(), *job.claimId);
    QCOMPARE(unknown.error().code, ErrorCode::NotFound);
}

/// An agent that restarts three times must not make a request fail.
void TestJobQueue::releaseDoesNotCountAsAttempt()
{
    JobFixture fixture({.maxAttempts = 2});
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedPatch();
    for (int stop = 1; stop <= 4; ++stop) {
        const auto job = fixture.claimed(agent);
        QVERIFY(fixture.exchange.fetch(JobFixture::asAgent(agent), fixture.wrapOf(request),
                                       job.claimId));
        QVERIFY(fixture.queue.release(JobFixture::asAgent(agent), job.id, *job.claimId));
        QCOMPARE(jobState(fixture, request), u"queued 0 %1"_s.arg(stop));
    }
}

void TestJobQueue::requestFailsAfterTooManyReleases()
{
    JobFixture fixture({.maxIdleClaims = 2});
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedRead();
    auto job = fixture.claimed(agent);
    QVERIFY(!fixture.queue.release(JobFixture::asAgent(agent), job.id, QUuid::createUuid()));
    QVERIFY(fixture.queue.release(JobFixture::asAgent(agent), job.id, *job.claimId));
    QCOMPARE(jobState(fixture, request), u"queued 0 1"_s);
    QVERIFY2(!fixture.queue.release(JobFixture::asAgent(agent), job.id, *job.claimId),
             "once is enough");
    job = fixture.claimed(agent);
    QVERIFY(fixture.queue.release(JobFixture::asAgent(agent), job.id, *job.claimId));
    QCOMPARE(fixture.statusOf(request), u"failed"_s);
}

void TestJobQueue::jobWithExpiredClaimCanBeReclaimed()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid other = fixture.mint();
    const QUuid request = fixture.approvedRead();
    const auto first = fixture.claimed(agent);
    const auto none = fixture.queue.claim(JobFixture::asAgent(other));
    QVERIFY(none && !*none);
    fixture.lapse();
    const auto second = fixture.claimed(other);
    QCOMPARE(second.id, first.id);
    QVERIFY(second.claimId != first.claimId);
    QCOMPARE(jobState(fixture, request), u"claimed 0 1"_s);
}

void TestJobQueue::requestFailsAfterMaxAttempts()
{
    JobFixture fixture({.maxAttempts = 2});
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedPatch();
    for (int attempt = 1; attempt <= 2; ++attempt) {
        const auto job = fixture.claimed(agent);
        QVERIFY(fixture.exchange.fetch(JobFixture::asAgent(agent), fixture.wrapOf(request),
                                       job.claimId));
        fixture.lapse();
    }
    QCOMPARE(jobState(fixture, request), u"claimed 2 0"_s);
    const auto none = fixture.queue.claim(JobFixture::asAgent(agent));
    QVERIFY2(none && !*none, "its chances are used up");
    QCOMPARE(fixture.queue.recoverLapsed(JobFixture::asSystem()), 1);
    QCOMPARE(fixture.statusOf(request), u"failed"_s);
    QVERIFY(!fixture.value("SELECT failure_reason FROM access_requests").isEmpty());
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
    QCOMPARE(fixture.count("audit_events WHERE action = 'job.fail' AND actor = 'system'"), 1);
    QCOMPARE(fixture.queue.recoverLapsed(JobFixture::asSystem()), 0);
}

void TestJobQueue::requestFailsAfterTooManyUnusedClaims()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedRead();
    for (int claim = 1; claim <= 9; ++claim) {
        fixture.claimed(agent);
        fixture.lapse();
        if (claim % 2 == 0)
            QCOMPARE(fixture.queue.recoverLapsed(JobFixture::asSystem()), 1);
    }
    QCOMPARE(fixture.statusOf(request), u"approved"_s);
    fixture.claimed(agent);
    fixture.lapse();
    const auto none = fixture.queue.claim(JobFixture::asAgent(agent));
    QVERIFY(none && !*none);
    QCOMPARE(fixture.queue.recoverLapsed(JobFixture::asSystem()), 1);
    QCOMPARE(fixture.statusOf(request), u"failed"_s);
}

QTEST_GUILESS_MAIN(TestJobQueue)
#include "tst_job_queue.moc"
