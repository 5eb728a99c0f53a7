// SB_RATE_LIMIT: rate limit per identity.
#include "tests/support/broker/broker_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString mePath = u"/api/v1/users/me"_s;

std::function<void(config::ServerConfig &)> limitOf(int perMinute)
{
    return [=](config::ServerConfig &config) { config.requestsPerMinute = perMinute; };
}

Reply me(BrokerFixture &fixture, const QByteArray &token)
{
    return fixture.http->send({.path = mePath, .headers = test::bearer(token)});
}

} // namespace

class TestRateLimit : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void headersShowTheRemainingQuota();
    void exceedingLimitReturns429();
    void quotaIsSharedAcrossUsersCredentials();
    void quotaIsSharedAcrossServers_data();
    void quotaIsSharedAcrossServers();
    void invalidTokensDoNotConsumeQuota();
    void revokedSessionsDoNotConsumeQuota();
    void unknownAndHiddenRequestsConsumeSameQuota();
    void refusedCallsWithLargeBodiesConsumeQuota();
    void rateLimitedAgentsGetEmptyResponses();
    void callsForClaimedJobAreNotLimited();
    void longPollingClaimCountsAsOneCall();
    void zeroLimitDisablesRateLimiting();
};

void TestRateLimit::headersShowTheRemainingQuota()
{
    BrokerFixture fixture(limitOf(3));
    const Reply first = fixture.get(mePath, u"nobody"_s);
    QCOMPARE(first.status, 200);
    QCOMPARE(first.header("ratelimit-policy"), R"("default";q=3;w=60)"_ba);
    QCOMPARE(first.header("ratelimit"), R"("default";r=2;t=20)"_ba);
    // Rejected calls of authenticated users count and have the headers, too.
    const Reply second =
        fixture.get(u"/api/v1/roles/00000000-0000-4000-8000-00000000000a"_s, u"nobody"_s);
    QCOMPARE(second.status, 404);
    const Reply third = fixture.get(u"/api/v1/agents"_s, u"nobody"_s);
    QCOMPARE(third.status, 403);
    QVERIFY(third.header("ratelimit").startsWith(R"("default";r=0;t=)"));
    // The limit also bounds the audit rows for rejected calls.
    QCOMPARE(fixture.get(u"/api/v1/agents"_s, u"nobody"_s).status, 429);
    QCOMPARE(fixture.count("audit_events WHERE action = 'missing_permission'"), 1);
}

void TestRateLimit::exceedingLimitReturns429()
{
    BrokerFixture fixture(limitOf(3));
    for (int call = 0; call < 3; ++call)
        QCOMPARE(fixture.get(mePath, u"nobody"_s).status, 200);
    const Reply refused = fixture.get(mePath, u"nobody"_s);
    QCOMPARE(refused.status, 429);
    QCOMPARE(refused.error(), u"rate_limited"_s);
    const int after = refused.header("retry-after").toInt();
    QVERIFY2(after >= 1 && after <= 20, refused.header("retry-after").constData());
    QVERIFY(refused.header("ratelimit").startsWith(R"("default";r=0;t=)"));
    // A limited call has no effect.
    QCOMPARE(fixture.post(u"/api/v1/auth/logout"_s, u"nobody"_s, {}).status, 429);
    QCOMPARE(fixture.count("sessions WHERE revoked_at IS NULL AND user_id = '" +
                           fixture.idOf(u"nobody"_s).toByteArray(QUuid::WithoutBraces) + "'"),
             1);
    // The limit does not affect other users or probes.
    QCOMPARE(fixture.get(mePath, u"developer"_s).status, 200);
    const Reply probe = fixture.get(u"/readyz"_s, {});
    QCOMPARE(probe.status, 200);
    QVERIFY(probe.header("ratelimit").isEmpty());
}

void TestRateLimit::quotaIsSharedAcrossUsersCredentials()
{
    BrokerFixture fixture(limitOf(4));
    const QByteArray token = fixture.makeToken(u"developer"_s);
    const QByteArray other = fixture.login(u"developer"_s);
    QCOMPARE(me(fixture, token).status, 200);
    QCOMPARE(me(fixture, other).status, 200);
    QCOMPARE(me(fixture, token).status, 200);
    for (const QByteArray &credential : {token, other, fixture.tokenOf(u"developer"_s)})
        QCOMPARE(me(fixture, credential).status, 429);
}

void TestRateLimit::quotaIsSharedAcrossServers_data()
{
    QTest::addColumn<int>("perMinute");
    // Calls that the servers have not reported to each other yet.
    QTest::addColumn<int>("unreported");
    QTest::newRow("few") << 4 << 0;
    QTest::newRow("many") << 240 << 8;
}

void TestRateLimit::quotaIsSharedAcrossServers()
{
    QFETCH(int, perMinute);
    QFETCH(int, unreported);
    BrokerFixture fixture(limitOf(perMinute));
    const auto other = fixture.startAnother();
    test::HttpCaller elsewhere{QUrl(other->url())};
    const test::Call call{.path = mePath, .headers = test::bearer(fixture.tokenOf(u"nobody"_s))};
    const auto since = std::chrono::steady_clock::now();
    int admitted = 0;
    while (fixture.http->send(call).status == 200 && elsewhere.send(call).status == 200)
        admitted += 2;
    // Some of the quota returns while the test runs.
    const std::chrono::duration<double, std::ratio<60>> took =
        std::chrono::steady_clock::now() - since;
    const int most = perMinute + unreported + static_cast<int>(took.count() * perMinute) + 1;
    QVERIFY2(admitted >= perMinute - 1 && admitted <= most,
             qPrintable(u"%1 of %2"_s.arg(admitted).arg(most)));
}

void TestRateLimit::invalidTokensDoNotConsumeQuota()
{
    BrokerFixture fixture(limitOf(2));
    const QByteArray token = fixture.tokenOf(u"developer"_s);
    for (int call = 0; call < 10; ++call)
        QCOMPARE(me(fixture, token + "x").status, 401);
    QCOMPARE(me(fixture, token).status, 200);
}

void TestRateLimit::revokedSessionsDoNotConsumeQuota()
{
    BrokerFixture fixture(limitOf(5));
    const QByteArray ended = fixture.tokenOf(u"developer"_s);
    QCOMPARE(me(fixture, ended).status, 200);
    fixture.sql("UPDATE sessions SET revoked_at = now()");
    for (int call = 0; call < 10; ++call)
        QCOMPARE(me(fixture, ended).status, 401);
    fixture.sql("UPDATE sessions SET revoked_at = NULL");
    QCOMPARE(me(fixture, ended).status, 200);
}

/// Otherwise the header would tell whether there is a request.
void TestRateLimit::unknownAndHiddenRequestsConsumeSameQuota()
{
    BrokerFixture fixture(limitOf(10));
    const QString hidden = fixture.submitPatch();
    const auto left = [&](const QString &path) {
        return fixture.get(path, u"nobody"_s).header("ratelimit").split(';').value(1);
    };
    QCOMPARE(left(mePath), "r=9"_ba);
    QCOMPARE(left(u"/api/v1/requests/"_s + hidden), "r=8"_ba);
    QCOMPARE(left(u"/api/v1/requests/00000000-0000-4000-8000-00000000000a"_s), "r=7"_ba);
}

/// The server rejects these calls by their headers, before it reads the body. They must count, too.
void TestRateLimit::refusedCallsWithLargeBodiesConsumeQuota()
{
    BrokerFixture fixture(limitOf(3));
    const QByteArray large = "{\"name\":\"" + QByteArray(200 * 1024, 'x') + "\"}";
    for (int call = 0; call < 3; ++call) {
        const Reply refused = fixture.post(u"/api/v1/roles"_s, u"nobody"_s, large);
        QCOMPARE(refused.status, 403);
        QCOMPARE(refused.error(), u"missing_permission"_s);
    }
    QCOMPARE(fixture.post(u"/api/v1/roles"_s, u"nobody"_s, large).status, 429);
    QCOMPARE(fixture.count("audit_events WHERE action = 'missing_permission'"), 3);
    // Calls with a small body use the same quota.
    QCOMPARE(fixture.get(mePath, u"nobody"_s).status, 429);
}

void TestRateLimit::rateLimitedAgentsGetEmptyResponses()
{
    BrokerFixture fixture(limitOf(4));
    const auto agent = fixture.mintAgent();
    fixture.approve(fixture.submitPatch());
    for (int beat = 0; beat < 4; ++beat)
        QCOMPARE(fixture.asAgent(agent, "POST", u"/heartbeat"_s).status, 204);
    fixture.sql("UPDATE agents SET last_seen_at = NULL");
    QCOMPARE(fixture.asAgent(agent, "POST", u"/heartbeat"_s).status, 204);
    QCOMPARE(fixture.count("agents WHERE last_seen_at IS NULL"), 1);
    const Reply claim = fixture.asAgent(agent, "POST", u"/jobs/claim"_s);
    QCOMPARE(claim.status, 204);
    QVERIFY(claim.header("ratelimit").isEmpty());
    QCOMPARE(fixture.count("sync_jobs WHERE status = 'queued'"), 1);
    // A wrong secret still gets a 401.
    auto stranger = agent;
    stranger.secret = "wrong";
    QCOMPARE(fixture.asAgent(stranger, "POST", u"/heartbeat"_s).status, 401);
}

void TestRateLimit::callsForClaimedJobAreNotLimited()
{
    BrokerFixture fixture(limitOf(4));
    const auto agent = fixture.mintAgent();
    fixture.approve(fixture.submitPatch());
    const Reply claim = fixture.asAgent(agent, "POST", u"/jobs/claim"_s);
    QCOMPARE(claim.status, 200);
    const QString job = claim.object().value("id"_L1).toString();
    const client::HttpHeaders live{
        {"X-Claim-Id"_ba, claim.object().value("claim_id"_L1).toString().toLatin1()}};
    for (int beat = 0; beat < 10; ++beat)
        QCOMPARE(fixture.asAgent(agent, "POST", u"/heartbeat"_s).status, 204);
    for (int call = 0; call < 10; ++call) {
        QCOMPARE(fixture.asAgent(agent, "POST", u"/dek"_s, "{}").status, 201);
        QCOMPARE(fixture.asAgent(agent, "POST", u"/jobs/"_s + job + u"/renew"_s, "{}", live).status,
                 200);
    }
    QCOMPARE(
        fixture
            .asAgent(agent, "POST", u"/jobs/"_s + job + u"/complete"_s, R"({"status":"succeeded"})")
            .status,
        204);
}

/// The server repeats a waiting claim internally, which must not use up the quota.
void TestRateLimit::longPollingClaimCountsAsOneCall()
{
    BrokerFixture fixture(limitOf(3));
    const auto agent = fixture.mintAgent();
    QCOMPARE(
        fixture.asAgent(agent, "POST", u"/jobs/claim"_s, {}, {{"Prefer"_ba, "wait=5"_ba}}).status,
        204);
    fixture.approve(fixture.submitPatch());
    QCOMPARE(fixture.asAgent(agent, "POST", u"/heartbeat"_s).status, 204);
    QCOMPARE(fixture.asAgent(agent, "POST", u"/jobs/claim"_s).status, 200);
}

void TestRateLimit::zeroLimitDisablesRateLimiting()
{
    BrokerFixture fixture(limitOf(0));
    for (int call = 0; call < 50; ++call) {
        const Reply reply = fixture.get(mePath, u"nobody"_s);
        QCOMPARE(reply.status, 200);
        QVERIFY(reply.header("ratelimit").isEmpty());
    }
}

QTEST_GUILESS_MAIN(TestRateLimit)
#include "tst_rate_limit.moc"
