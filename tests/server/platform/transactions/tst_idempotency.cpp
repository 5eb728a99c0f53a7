// Idempotency-Key: repeated and concurrent calls have one effect and get one response.
#include "server/platform/transactions/idempotency_key_repository.h"
#include "tests/support/broker/broker_fixture.h"

#include <set>

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QByteArray patchBody =
    R"({"target_provider_type":"file","target_secret_ref":"app/db","justification":"because","key_values":{"K":"v-idempotent"}})";
const QString requestsPath = u"/api/v1/requests"_s;

client::HttpHeaders keyed(const QByteArray &key)
{
    return {{"Idempotency-Key"_ba, key}};
}

client::HttpHeaders keyed(const QByteArray &key, bool isMinimal)
{
    client::HttpHeaders headers = keyed(key);
    if (isMinimal)
        headers.emplace_back("Prefer", "return=minimal");
    return headers;
}

} // namespace

class TestIdempotency : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void retryWithSameKeyReplaysOriginalResponse();
    void replayHonorsPreferHeaderOfRetry();
    void preferringMinimalResponseDoesNotChangeOutcome();
    void sameKeyWithDifferentBodyIsRefused();
    void replayReturnsOriginalEtag();
    void retryWhileFirstCallRunsReturns409();
    void idempotencyKeysAreScopedToCallerAndPath();
    void callsWithoutKeyAreNotDeduplicated();
    void racingDuplicatesHaveOneEffect();
    void failedCallDoesNotUseUpKey();
    void approvalIsReplayedOnlyWhileCallerMaySeeRequest();
    void agentSecretIsNotReplayed();
    void createdTokensAreNotReplayed();
    void revealCanBeReplayedForOneMinute();
    void keysExpireAfterOneDay();
    void malformedKeyReturns400_data();
    void malformedKeyReturns400();
    void agentCallsAndGetsIgnoreKey();
};

void TestIdempotency::retryWithSameKeyReplaysOriginalResponse()
{
    BrokerFixture fixture;
    const Reply first = fixture.post(requestsPath, u"developer"_s, patchBody, keyed("a-1"));
    QCOMPARE(first.status, 201);
    QVERIFY(first.header("idempotency-replayed").isEmpty());
    // A later change of the request does not change the replayed response.
    fixture.approve(first.object().value("id"_L1).toString());
    const Reply again = fixture.post(requestsPath, u"developer"_s, patchBody, keyed("a-1"));
    QCOMPARE(again.status, 201);
    QCOMPARE(again.body, first.body);
    QCOMPARE(again.header("idempotency-replayed"), "true"_ba);
    QCOMPARE(again.header("content-type"), first.header("content-type"));
    QCOMPARE(fixture.count("access_requests"), 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.submit'"), 1);
    QCOMPARE(
        fixture.count("idempotency_keys WHERE encode(fingerprint, 'escape') LIKE '%idempotent%' "
                      "OR answer LIKE '%v-idempotent%'"),
        0);
}

void TestIdempotency::replayHonorsPreferHeaderOfRetry()
{
    BrokerFixture fixture;
    for (const bool startsMinimal : {true, false}) {
        const QByteArray key = startsMinimal ? "minimal" : "full";
        QString id;
        const auto check = [&](const QString &path, const QString &user, const QByteArray &body,
                               int code, const QString &status) {
            QByteArray replayed;
            for (const bool isMinimal : {startsMinimal, true, false}) {
                const Reply reply = fixture.post(path, user, body, keyed(key, isMinimal));
                QCOMPARE(reply.status, code);
                if (id.isEmpty())
                    id = reply.object().value("id"_L1).toString();
                QCOMPARE(reply.object().value("id"_L1).toString(), id);
                QCOMPARE(reply.object().value("status"_L1).toString(), status);
                QCOMPARE(reply.object().contains("justification"_L1), !isMinimal);
                QCOMPARE(reply.header("preference-applied"),
                         isMinimal ? "return=minimal"_ba : QByteArray());
                QCOMPARE(reply.header("location").endsWith(id.toLatin1()), code == 201);
                QCOMPARE(reply.header("idempotency-replayed"), replayed);
                replayed = "true";
            }
        };
        check(requestsPath, u"developer"_s, patchBody, 201, u"pending"_s);
        check(requestsPath + u"/%1/approve"_s.arg(id), u"approver"_s, "{}", 200, u"approved"_s);
        id.clear();
        check(
            requestsPath + u"/read"_s, u"developer"_s,
            R"({"target_provider_type":"file","target_secret_ref":"app/db","justification":"because","target_keys":[]})",
            201, u"pending"_s);
    }
    QCOMPARE(fixture.count("access_requests"), 4);
    QCOMPARE(fixture.count("approvals"), 2);
}

void TestIdempotency::preferringMinimalResponseDoesNotChangeOutcome()
{
    BrokerFixture fixture;
    fixture.addUser(u"second"_s, {u"approver"_s});
    // Returns each status until the request is approved, followed by its audit trail.
    const auto play = [&](bool isMinimal) {
        const auto headers = keyed(QUuid::createUuid().toByteArray(), isMinimal);
        const QJsonObject request =
            fixture.post(requestsPath, u"developer"_s, patchBody, headers).object();
        const QString id = request.value("id"_L1).toString();
        QStringList seen{request.value("status"_L1).toString()};
        for (const QString &voter : {u"approver"_s, u"second"_s, u"admin"_s}) {
            if (seen.last() != "approved"_L1)
                seen.append(
                    fixture.post(requestsPath + u"/%1/approve"_s.arg(id), voter, "{}", headers)
                        .object()
                        .value("status"_L1)
                        .toString());
        }
        seen.append(fixture.value("SELECT string_agg(action || metadata::text, ' ' ORDER BY seq) "
                                  "FROM audit_events WHERE resource = 'request:" +
                                  id.toLatin1() + "'"));
        return seen;
    };
    for (const char *workflow :
         {"min_approvers = 0", "min_approvers = 2", R"(min_approvers = 1, further_groups = (
            SELECT jsonb_build_array(jsonb_build_object('role_id', id, 'role_name', name, 'min_approvers', 1))
            FROM roles WHERE name = 'admin'))"}) {
        fixture.sql("UPDATE workflow_definitions SET "_ba + workflow);
        const QStringList full = play(false);
        QVERIFY(full.contains(u"approved"_s));
        QCOMPARE(play(true), full);
    }
}

void TestIdempotency::sameKeyWithDifferentBodyIsRefused()
{
    BrokerFixture fixture;
    QCOMPARE(fixture.post(requestsPath, u"developer"_s, patchBody, keyed("a-1")).status, 201);
    QByteArray other = patchBody;
    other.replace("because", "because!");
    const Reply refused = fixture.post(requestsPath, u"developer"_s, other, keyed("a-1"));
    QCOMPARE(refused.status, 422);
    QCOMPARE(refused.error(), u"idempotency_mismatch"_s);
    QCOMPARE(fixture.count("access_requests"), 1);
}

/// A client that lost the first response gets the entity tag from the replay and can edit the
/// object.
void TestIdempotency::replayReturnsOriginalEtag()
{
    BrokerFixture fixture;
    const QByteArray body = R"({"name":"two of us","min_approvers":2})";
    const Reply first = fixture.post(u"/api/v1/workflows"_s, u"admin"_s, body, keyed("w-1"));
    QCOMPARE(first.status, 201);
    QVERIFY(first.header("etag").startsWith('"'));
    const Reply again = fixture.post(u"/api/v1/workflows"_s, u"admin"_s, body, keyed("w-1"));
    QCOMPARE(again.header("idempotency-replayed"), "true"_ba);
    QCOMPARE(again.header("etag"), first.header("etag"));
    const QString path = u"/api/v1/workflows/"_s + first.object().value("id"_L1).toString();
    QCOMPARE(
        fixture.call("DELETE", path, u"admin"_s, {}, {{"If-Match", again.header("etag")}}).status,
        204);
}

void TestIdempotency::retryWhileFirstCallRunsReturns409()
{
    BrokerFixture fixture;
    // Holds the lock of the key, as a running call does.
    storage::Transaction first(fixture.db.database.connection());
    QVERIFY(
        !storage::idempotency_keys::lock(
             first,
             {.identity = u"user:"_s + fixture.idOf(u"developer"_s).toString(QUuid::WithoutBraces),
              .method = u"POST"_s,
              .path = requestsPath,
              .key = u"slow"_s},
             0)
             .isTimeout);
    const Reply refused = fixture.post(requestsPath, u"developer"_s, patchBody, keyed("slow"));
    QCOMPARE(refused.status, 409);
    QCOMPARE(refused.error(), u"in_progress"_s);
    // Calls with another key do not wait.
    QCOMPARE(fixture.post(requestsPath, u"developer"_s, patchBody, keyed("quick")).status, 201);
    first.commit();
    QCOMPARE(fixture.post(requestsPath, u"developer"_s, patchBody, keyed("slow")).status, 201);
    QCOMPARE(fixture.count("access_requests"), 2);
}

void TestIdempotency::idempotencyKeysAreScopedToCallerAndPath()
{
    BrokerFixture fixture;
    fixture.addUser(u"neighbour"_s, {u"developer"_s});
    QCOMPARE(fixture.post(requestsPath, u"developer"_s, patchBody, keyed("same")).status, 201);
    const Reply other = fixture.post(requestsPath, u"neighbour"_s, patchBody, keyed("same"));
    QCOMPARE(other.status, 201);
    QVERIFY(other.header("idempotency-replayed").isEmpty());
    const QByteArray read =
        R"({"target_provider_type":"file","target_secret_ref":"app/db","justification":"because"})";
    QCOMPARE(fixture.post(requestsPath + u"/read"_s, u"developer"_s, read, keyed("same")).status,
             201);
    QCOMPARE(fixture.count("access_requests"), 3);
}

void TestIdempotency::callsWithoutKeyAreNotDeduplicated()
{
    BrokerFixture fixture;
    QCOMPARE(fixture.post(requestsPath, u"developer"_s, patchBody).status, 201);
    QCOMPARE(fixture.post(requestsPath, u"developer"_s, patchBody).status, 201);
    QCOMPARE(fixture.count("access_requests"), 2);
    QCOMPARE(fixture.count("idempotency_keys"), 0);
}

void TestIdempotency::racingDuplicatesHaveOneEffect()
{
    BrokerFixture fixture;
    const QByteArray token = fixture.tokenOf(u"developer"_s);
    for (int round = 0; round < 20; ++round) {
        client::HttpHeaders headers = test::bearer(token);
        headers.emplace_back("Idempotency-Key", "race-" + QByteArray::number(round));
        const std::vector<test::Call> calls(
            6, {.method = "POST", .path = requestsPath, .body = patchBody, .headers = headers});
        std::set<QByteArray> responses;
        int fresh = 0;
        for (const Reply &reply : fixture.http->sendAll(calls)) {
            QCOMPARE(reply.status, 201);
            responses.insert(reply.body);
            fresh += reply.header("idempotency-replayed").isEmpty() ? 1 : 0;
        }
        QCOMPARE(responses.size(), std::size_t(1));
        QCOMPARE(fresh, 1);
    }
    QCOMPARE(fixture.count("access_requests"), 20);
    QCOMPARE(fixture.count("secret_wraps"), 20);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.submit'"), 20);
}

void TestIdempotency::failedCallDoesNotUseUpKey()
{
    BrokerFixture fixture;
    QByteArray bad = patchBody;
    bad.replace("app/db", "../db");
    for (int attempt = 0; attempt < 2; ++attempt) {
        const Reply refused = fixture.post(requestsPath, u"developer"_s, bad, keyed("f-1"));
        QCOMPARE(refused.status, 422);
        QVERIFY(refused.header("idempotency-replayed").isEmpty());
    }
    QCOMPARE(fixture.count("idempotency_keys"), 0);
    // A failed call does not use up the key.
    QCOMPARE(fixture.post(requestsPath, u"developer"_s, patchBody, keyed("f-1")).status, 201);
    // A rejected call with a key is audited like one without.
    const QString id = fixture.value("SELECT id FROM access_requests");
    const Reply self =
        fixture.post(requestsPath + u"/"_s + id + u"/approve"_s, u"auditor"_s, "{}", keyed("f-2"));
    QCOMPARE(self.status, 403);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.approve' AND status = 'denied'"),
             1);
}

void TestIdempotency::approvalIsReplayedOnlyWhileCallerMaySeeRequest()
{
    BrokerFixture fixture;
    const QString path = requestsPath + u"/"_s + fixture.submitPatch() + u"/approve"_s;
    const Reply first = fixture.post(path, u"approver"_s, "{}", keyed("d-1"));
    QCOMPARE(first.status, 200);
    QCOMPARE(fixture.post(path, u"approver"_s, "{}", keyed("d-1")).body, first.body);
    QCOMPARE(fixture.post(path, u"approver"_s, "{}", keyed("d-2")).status, 409);
    QCOMPARE(fixture.count("approvals"), 1);
    QCOMPARE(fixture.count("sync_jobs"), 1);
    // The response shows the request, which a token for something else may not see.
    const QByteArray token = fixture.makeToken(u"approver"_s, R"(["agent.list"])");
    client::HttpHeaders headers = test::bearer(token);
    headers.emplace_back("Idempotency-Key", "d-1");
    QCOMPARE(fixture.http->send({.method = "POST", .path = path, .body = "{}", .headers = headers})
                 .status,
             404);
    fixture.sql("DELETE FROM user_roles WHERE user_id = (SELECT id FROM users WHERE email LIKE "
                "'approver@%')");
    QCOMPARE(fixture.post(path, u"approver"_s, "{}", keyed("d-1")).status, 404);
}

void TestIdempotency::agentSecretIsNotReplayed()
{
    BrokerFixture fixture;
    const QByteArray body = R"({"name":"edge","scope":{}})";
    const Reply first = fixture.post(u"/api/v1/agents"_s, u"admin"_s, body, keyed("m-1"));
    QCOMPARE(first.status, 201);
    const Reply again = fixture.post(u"/api/v1/agents"_s, u"admin"_s, body, keyed("m-1"));
    QCOMPARE(again.status, 409);
    QCOMPARE(again.error(), u"already_done"_s);
    QCOMPARE(again.object().value("errors"_L1).toArray().at(0).toObject(),
             (QJsonObject{{u"pointer"_s, u"resource_id"_s},
                          {u"detail"_s, first.object().value("id"_L1)}}));
    const QByteArray secret = first.object().value("agent_secret"_L1).toString().toLatin1();
    QCOMPARE(secret.size(), 43);
    QCOMPARE(fixture.count("idempotency_keys WHERE answer IS NOT NULL"), 0);
    QCOMPARE(fixture.count("agents"), 1);
}

void TestIdempotency::createdTokensAreNotReplayed()
{
    BrokerFixture fixture;
    for (const QString &path : {u"/api/v1/agents/enrollments"_s, u"/api/v1/scim-tokens"_s}) {
        const QByteArray body = R"({"name":"edge"})";
        const Reply first = fixture.post(path, u"admin"_s, body, keyed("t-1"));
        QCOMPARE(first.status, 201);
        const Reply again = fixture.post(path, u"admin"_s, body, keyed("t-1"));
        QCOMPARE(again.error(), u"already_done"_s);
        QVERIFY(!again.body.contains(first.object().value("token"_L1).toString().toLatin1()));
    }
}

void TestIdempotency::revealCanBeReplayedForOneMinute()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const QString id = fixture.submitRead(R"(["K"])");
    fixture.approve(id);
    const QString job =
        fixture.asAgent(agent, "POST", u"/jobs/claim"_s).object().value("id"_L1).toString();
    QCOMPARE(fixture
                 .asAgent(agent, "POST", u"/wraps"_s,
                          R"({"request_id":")" + id.toLatin1() +
                              R"(","key_name":"K","value":"c2VjcmV0"})")
                 .status,
             201);
    QCOMPARE(
        fixture
            .asAgent(agent, "POST", u"/jobs/"_s + job + u"/complete"_s, R"({"status":"succeeded"})")
            .status,
        204);
    const QString wrap = fixture.value("SELECT id FROM secret_wraps");
    const QString path = requestsPath + u"/"_s + id + u"/wraps/"_s + wrap + u"/consume"_s;
    const Reply first = fixture.post(path, u"developer"_s, "{}", keyed("c-1"));
    QCOMPARE(first.status, 200);
    QCOMPARE(first.object().value("value"_L1).toString(), u"c2VjcmV0"_s);
    const Reply again = fixture.post(path, u"developer"_s, "{}", keyed("c-1"));
    QCOMPARE(again.status, 200);
    QCOMPARE(again.body, first.body);
    QCOMPARE(fixture.post(path, u"developer"_s, "{}", keyed("c-2")).status, 410);
    QCOMPARE(fixture.post(path, u"developer"_s, "{}").status, 410);
    // Only the POST route repeats it, because the key makes no difference for a GET.
    const QString plain = path.chopped(QStringLiteral("/consume").size());
    QCOMPARE(fixture.get(plain, u"developer"_s).status, 410);
    QCOMPARE(fixture.post(path, u"developer"_s, "{}", keyed("a b")).error(), u"invalid_header"_s);
    fixture.sql("UPDATE secret_wraps SET expires_at = now()");
    QCOMPARE(fixture.post(path, u"developer"_s, "{}", keyed("c-1")).status, 410);
    QCOMPARE(fixture.count("idempotency_keys"), 0);
}

void TestIdempotency::keysExpireAfterOneDay()
{
    BrokerFixture fixture;
    QCOMPARE(fixture.post(requestsPath, u"developer"_s, patchBody, keyed("o-1")).status, 201);
    QCOMPARE(
        fixture.count("idempotency_keys WHERE expires_at BETWEEN now() + interval '23 h 59 min' "
                      "AND now() + interval '24 h'"),
        1);
    fixture.sql("UPDATE idempotency_keys SET expires_at = now() - interval '1 second'");
    const Reply later = fixture.post(requestsPath, u"developer"_s, patchBody, keyed("o-1"));
    QCOMPARE(later.status, 201);
    QVERIFY(later.header("idempotency-replayed").isEmpty());
    QCOMPARE(fixture.count("access_requests"), 2);
}

void TestIdempotency::malformedKeyReturns400_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::newRow("empty") << ""_ba;
    QTest::newRow("too long") << QByteArray(256, 'k');
    QTest::newRow("blank inside") << "a b"_ba;
    QTest::newRow("not ASCII") << "schl\xc3\xbcssel"_ba;
}

void TestIdempotency::malformedKeyReturns400()
{
    QFETCH(QByteArray, key);
    BrokerFixture fixture;
    const Reply refused = fixture.post(requestsPath, u"developer"_s, patchBody, keyed(key));
    QCOMPARE(refused.status, 400);
    QCOMPARE(refused.error(), u"invalid_header"_s);
    QCOMPARE(fixture.count("access_requests"), 0);
    QCOMPARE(
        fixture.post(requestsPath, u"developer"_s, patchBody, keyed(QByteArray(255, 'k'))).status,
        201);
}

void TestIdempotency::agentCallsAndGetsIgnoreKey()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    for (int call = 0; call < 2; ++call) {
        QCOMPARE(fixture.asAgent(agent, "POST", u"/dek"_s, {}, keyed("x")).status, 201);
        QCOMPARE(fixture.call("GET", requestsPath, u"developer"_s, {}, keyed("x y")).status, 200);
    }
    QCOMPARE(fixture.count("issued_deks"), 2);
    QCOMPARE(fixture.count("idempotency_keys"), 0);
}

QTEST_GUILESS_MAIN(TestIdempotency)
#include "tst_idempotency.moc"
