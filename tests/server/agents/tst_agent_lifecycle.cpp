// Life of an agent: mint, list, heartbeat, stale, revoke. After a revocation has committed, the
// agent holds no job and can claim none.
#include "server/platform/crypto/agent_secret.h"
#include "shared/crypto/sha256.h"
#include "tests/support/deadline.h"
#include "tests/support/services/job_fixture.h"

#include <atomic>
#include <barrier>
#include <future>
#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::codeOf;
using test::JobFixture;
using test::quoted;

class TestAgentLifecycle : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void creatingAgentStoresOnlyHashOfItsSecret();
    void creatingAgentRejectsInvalidInput_data();
    void creatingAgentRejectsInvalidInput();
    void agentListIsPagedWithoutGapsOrDuplicates();
    void settingPublicKeyIsValidatedAndAudited();
    void heartbeatReactivatesStaleAgent();
    void staleAgentCanStillClaimJobs();
    void revokingAgentRequeuesItsClaimedJobs();
    void revokeIsFinalAndIdempotent();
    void revokedAgentCannotClaimOrContinueJobs();
    void claimWaitsForChangeToItsAgent_data();
    void claimWaitsForChangeToItsAgent();
    void revokeDuringConcurrentClaimsLeavesNoJobClaimed();
};

void TestAgentLifecycle::creatingAgentStoresOnlyHashOfItsSecret()
{
    JobFixture fixture;
    const auto minted = fixture.enrollment.mint(
        JobFixture::asSystem(), {.name = u"  eu "_s, .scope = {{u"cluster"_s, u"eu"_s}}});
    QVERIFY(minted);
    QCOMPARE(minted->name, u"eu"_s);
    QCOMPARE(minted->secret.size(), std::size_t(43));
    const QByteArray secret(minted->secret.view().data(), 43);
    QCOMPARE(fixture.value("SELECT encode(secret_hash, 'hex') FROM agents"),
             QString::fromLatin1(crypto::sha256(secret).toHex()));
    QCOMPARE(fixture.count("agents WHERE agents::text LIKE '%" + secret + "%'"), 0);
    QCOMPARE(fixture.count("audit_events WHERE audit_events::text LIKE '%" + secret + "%'"), 0);
    QCOMPARE(fixture.count("audit_events WHERE action = 'agent.mint' AND metadata->>'name' = 'eu'"),
             1);
    const auto other = fixture.enrollment.mint(JobFixture::asSystem(), {.name = u"us"_s});
    QVERIFY(other);
    QVERIFY(!other->secret.equals(minted->secret));
}

void TestAgentLifecycle::creatingAgentRejectsInvalidInput_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QJsonObject>("scope");
    QTest::addColumn<int>("keyBytes");
    QTest::addColumn<QString>("code");
    QTest::newRow("blank name") << u" \t"_s << QJsonObject{} << 0 << u"invalid_value"_s;
    QTest::newRow("taken name") << u"taken"_s << QJsonObject{} << 0 << u"conflict"_s;
    QTest::newRow("short key") << u"new"_s << QJsonObject{} << 31 << u"invalid_value"_s;
    QTest::newRow("long key") << u"new"_s << QJsonObject{} << 33 << u"invalid_value"_s;
    QTest::newRow("unknown scope key")
        << u"new"_s << QJsonObject{{u"team"_s, u"pay"_s}} << 0 << u"invalid_value"_s;
    QTest::newRow("scope of a number")
        << u"new"_s << QJsonObject{{u"cluster"_s, 5}} << 0 << u"invalid_value"_s;
    QTest::newRow("good") << u"new"_s << QJsonObject{{u"cluster"_s, u"eu"_s}} << 32 << u"none"_s;
}

void TestAgentLifecycle::creatingAgentRejectsInvalidInput()
{
    QFETCH(QString, name);
    QFETCH(QJsonObject, scope);
    QFETCH(int, keyBytes);
    JobFixture fixture;
    QVERIFY(fixture.enrollment.mint(JobFixture::asSystem(), {.name = u"taken"_s}));
    const auto minted = fixture.enrollment.mint(
        JobFixture::asSystem(),
        {.name = name, .scope = scope, .publicKey = QByteArray(keyBytes, 'k')});
    QTEST(codeOf(minted), "code");
    QCOMPARE(fixture.count("agents"), minted ? 2 : 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'agent.mint'"), minted ? 2 : 1);
}

void TestAgentLifecycle::agentListIsPagedWithoutGapsOrDuplicates()
{
    JobFixture fixture;
    std::vector<QUuid> made;
    for (int i = 0; i < 5; ++i)
        made.push_back(fixture.mint());
    fixture.discover();
    fixture.claimed(made[1]);
    // With equal times, the id decides the order.
    fixture.sql("UPDATE agents SET created_at = now()");
    std::sort(made.begin(), made.end(), [](const QUuid &a, const QUuid &b) {
        return a.toString(QUuid::WithoutBraces) < b.toString(QUuid::WithoutBraces);
    });
    std::vector<QUuid> seen;
    int claimed = 0;
    domain::PageRequest page{.limit = 2};
    do {
        const auto listed = fixture.lifecycle.list(page);
        QVERIFY(listed);
        QVERIFY(listed->items.size() <= 2);
        for (const auto &row : listed->items) {
            seen.push_back(row.id);
            claimed += row.claimedJobs;
        }
        page.after = listed->next;
    } while (page.after);
    QCOMPARE(seen, made);
    QCOMPARE(claimed, 1);
}

void TestAgentLifecycle::settingPublicKeyIsValidatedAndAudited()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const auto set = [&](const QByteArray &key) {
        return codeOf(fixture.lifecycle.setPublicKey(JobFixture::asAgent(agent), key, {}));
    };
    QCOMPARE(set(QByteArray(31, 'k')), u"invalid_field"_s);
    QCOMPARE(set({}), u"invalid_field"_s);
    QCOMPARE(fixture.count("agents WHERE public_key IS NOT NULL"), 0);
    QCOMPARE(set(QByteArray(32, '\0')), u"none"_s);
    QCOMPARE(set(QByteArray(32, 'b')), u"none"_s);
    QCOMPARE(fixture.value("SELECT encode(public_key, 'escape') FROM agents"), QString(32, u'b'));
    // Every call is audited, with a short fingerprint: the first 8 bytes of the key's SHA-256.
    const QByteArray sha =
        crypto::sha256(QByteArray(32, 'b'))
            .first(8)
            .toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals);
    QCOMPARE(fixture.count("audit_events WHERE action = 'agent.public_key.set'"), 2);
    QCOMPARE(fixture.count("audit_events WHERE metadata->>'public_key_sha' = '" + sha + "'"), 1);
}

void TestAgentLifecycle::heartbeatReactivatesStaleAgent()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    fixture.sql("UPDATE agents SET status = 'stale', last_seen_at = now() - interval '1 day'");
    const int audited = fixture.count("audit_events");
    QVERIFY(fixture.lifecycle.heartbeat(JobFixture::asAgent(agent), {.version = u"1.2.3"_s}));
    QCOMPARE(fixture.count("agents WHERE status = 'active' AND agent_version = '1.2.3' AND "
                           "last_seen_at > now() - interval '1 minute'"),
             1);
    QVERIFY(fixture.lifecycle.heartbeat(JobFixture::asAgent(agent), {}));
    QCOMPARE(fixture.value("SELECT agent_version FROM agents"), u"1.2.3"_s);
    QCOMPARE(fixture.count("audit_events"), audited);
    fixture.sql("UPDATE agents SET status = 'revoked'");
    QCOMPARE(codeOf(fixture.lifecycle.heartbeat(JobFixture::asAgent(agent), {})),
             u"agent_auth_rejected"_s);
    QCOMPARE(fixture.value("SELECT status FROM agents"), u"revoked"_s);
    QCOMPARE(codeOf(fixture.lifecycle.heartbeat(JobFixture::asAgent(QUuid::createUuid()), {})),
             u"agent_auth_rejected"_s);
}

void TestAgentLifecycle::staleAgentCanStillClaimJobs()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    fixture.sql("UPDATE agents SET status = 'stale'");
    const QUuid job = fixture.discover();
    QCOMPARE(fixture.claim(agent).id, job);
}

void TestAgentLifecycle::revokingAgentRequeuesItsClaimedJobs()
{
    JobFixture fixture;
    const QUuid gone = fixture.mint();
    const QUuid stays = fixture.mint();
    const QUuid request = fixture.approvedPatch();
    const auto used = fixture.claimed(gone);
    QVERIFY(
        fixture.exchange.fetch(JobFixture::asAgent(gone), fixture.wrapOf(request), used.claimId));
    fixture.discover();
    const auto lapsed = fixture.claimed(gone);
    fixture.lapse();
    const QUuid others = fixture.discover();
    fixture.sql("UPDATE sync_jobs SET created_at = now() - interval '1 day' WHERE id = " +
                quoted(others));
    QCOMPARE(fixture.claim(stays).id, others);

    QVERIFY(fixture.lifecycle.revoke(JobFixture::asSystem(), gone, u"lost laptop"_s));
    QCOMPARE(fixture.count("sync_jobs WHERE claimed_by = " + quoted(gone)), 0);
    QCOMPARE(fixture.jobStatus(used.id), u"queued"_s);
    QCOMPARE(fixture.jobStatus(lapsed.id), u"queued"_s);
    QCOMPARE(fixture.jobStatus(others), u"claimed"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'agent.revoke' AND "
                           "metadata->>'reason' = 'lost laptop'"),
             1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'job.release' AND "
                           "metadata->>'because' = 'agent revoked'"),
             2);
    // Another agent claims the same job and can fetch the value again.
    const auto again = fixture.claimed(stays);
    QCOMPARE(again.id, used.id);
    QVERIFY(
        fixture.exchange.fetch(JobFixture::asAgent(stays), fixture.wrapOf(request), again.claimId));
}

void TestAgentLifecycle::revokeIsFinalAndIdempotent()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    QCOMPARE(codeOf(fixture.lifecycle.revoke(JobFixture::asSystem(), QUuid::createUuid(), {})),
             u"not_found"_s);
    QVERIFY(fixture.lifecycle.revoke(JobFixture::asSystem(), agent, {}));
    QVERIFY(fixture.lifecycle.revoke(JobFixture::asSystem(), agent, {}));
    QCOMPARE(fixture.count("audit_events WHERE action = 'agent.revoke'"), 1);
    QCOMPARE(fixture.value("SELECT status FROM agents"), u"revoked"_s);
}

void TestAgentLifecycle::revokedAgentCannotClaimOrContinueJobs()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const auto call = JobFixture::asAgent(agent);
    const QUuid request = fixture.approvedPatch();
    const auto job = fixture.claimed(agent);
    QVERIFY(fixture.lifecycle.revoke(JobFixture::asSystem(), agent, {}));
    // A call that passed authentication just before the revocation gets nothing.
    QVERIFY(fixture.claim(agent).id.isNull());
    QCOMPARE(codeOf(fixture.exchange.fetch(call, fixture.wrapOf(request), job.claimId)),
             u"not_found"_s);
    QCOMPARE(codeOf(fixture.queue.renew(call, job.id, *job.claimId)), u"claim_lost"_s);
    QCOMPARE(codeOf(fixture.queue.release(call, job.id, *job.claimId)), u"claim_lost"_s);
    QCOMPARE(codeOf(fixture.queue.complete(call, job.id, {.succeeded = true})), u"claim_lost"_s);
    QCOMPARE(fixture.jobStatus(job.id), u"queued"_s);
    QCOMPARE(fixture.statusOf(request), u"approved"_s);
}

void TestAgentLifecycle::claimWaitsForChangeToItsAgent_data()
{
    QTest::addColumn<bool>("isRevoked");
    QTest::newRow("revocation") << true;
    QTest::newRow("heartbeat") << false;
}

/// The revocation skips its FOR UPDATE, because PostgreSQL sometimes lets a weak lock past that.
void TestAgentLifecycle::claimWaitsForChangeToItsAgent()
{
    QFETCH(bool, isRevoked);
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const QUuid job = fixture.discover();
    // An agent's first claim records its stores, which would wait for the same row.
    QVERIFY(fixture.lifecycle.heartbeat(JobFixture::asAgent(agent), {}));
    storage::Database other{{.url = fixture.db.url, .applicationName = u"other"_s}};
    std::future<QUuid> claimed;
    storage::Transaction change(other.connection());
    if (isRevoked)
        storage::agents::revoke(change, agent);
    else
        QVERIFY(storage::agents::heartbeat(change, agent, {}));
    claimed = std::async(std::launch::async, [&] {
        const QUuid id = fixture.claim(agent).id;
        fixture.db.database.closeThreadConnection();
        return id;
    });
    QVERIFY(test::waitUntil([&] {
        return fixture.jobStatus(job) == u"claimed" ||
               fixture.count("pg_stat_activity WHERE wait_event_type = 'Lock' AND "
                             "datname = current_database()") == 1;
    }));
    // A claim that held a job while it waited could deadlock with the change.
    QVERIFY(change.queryRow(u"SELECT FROM sync_jobs FOR UPDATE SKIP LOCKED"_s));
    change.commit();
    QCOMPARE(claimed.get(), isRevoked ? QUuid() : job);
}

void TestAgentLifecycle::revokeDuringConcurrentClaimsLeavesNoJobClaimed()
{
    constexpr int rounds = 60;
    constexpr int claimers = 4;
    JobFixture fixture;
    for (int i = 0; i < 2 * claimers * rounds; ++i)
        fixture.discover();
    std::vector<QUuid> agents;
    for (int round = 0; round < rounds; ++round)
        agents.push_back(fixture.mint());
    std::atomic<int> refused = 0;
    std::barrier starting(claimers + 1);
    std::vector<std::thread> threads;
    for (int claimer = 0; claimer < claimers; ++claimer) {
        threads.emplace_back([&] {
            for (const QUuid &agent : agents) {
                starting.arrive_and_wait();
                (void)fixture.claim(agent);
                (void)fixture.claim(agent);
            }
            fixture.db.database.closeThreadConnection();
        });
    }
    for (const QUuid &agent : agents) {
        starting.arrive_and_wait();
        refused += !fixture.lifecycle.revoke(JobFixture::asSystem(), agent, {});
    }
    for (std::thread &thread : threads)
        thread.join();
    QCOMPARE(refused.load(), 0);
    QCOMPARE(fixture.count("sync_jobs WHERE claimed_by IS NOT NULL"), 0);
    QCOMPARE(fixture.count("agents WHERE status <> 'revoked'"), 0);
}

QTEST_GUILESS_MAIN(TestAgentLifecycle)
#include "tst_agent_lifecycle.moc"
