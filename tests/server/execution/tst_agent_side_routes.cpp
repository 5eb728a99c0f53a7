// Agent routes: errors for jobs that are finished, unknown or claimed by another agent.
#include "shared/crypto/dek_envelope.h"
#include "tests/support/broker/broker_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString unknownId = u"00000000-0000-4000-8000-00000000000a"_s;
const QByteArray succeeded = R"({"status":"succeeded"})";

struct Held
{
    /// Path of the job, relative to the agent's path.
    QString path;
    client::HttpHeaders claim;
};

client::HttpHeaders claimHeader(const QByteArray &id)
{
    return {{"X-Claim-Id"_ba, id}};
}

Held claimed(BrokerFixture &fixture, const BrokerFixture::BenchAgent &agent)
{
    const QJsonObject job = fixture.asAgent(agent, "POST", u"/jobs/claim"_s).object();
    return {.path = u"/jobs/"_s + job.value("id"_L1).toString(),
            .claim = claimHeader(job.value("claim_id"_L1).toString().toLatin1())};
}

/// Returns status and error code, such as `409 claim_lost`.
QString statusAndCode(const Reply &reply)
{
    return QString::number(reply.status) + u' ' + reply.error();
}

QByteArray valueFor(const QString &request)
{
    return R"({"key_name":"K","value":"c2VjcmV0","request_id":")" + request.toLatin1() + "\"}";
}

} // namespace

class TestAgentSideRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void releaseRequiresCurrentClaimAndRequeuesJob();
    void releasedJobShowsStoreErrorAndPausedStoreGetsNoJob();
    void completeRequiresCurrentClaimAndValidStatus();
    void renewingUnknownJobReturns404();
    void recordingWriteRequiresClaimAndRejectsDeletedSecret();
    void postingValuesRequiresCurrentClaim();
    void dataKeyCannotBeReused();
    void fetchFailsAfterJobCompletes();
    void fetchFailsForWrongClaimOrExpiredWrap();
    void invalidAgentCreationOrRevocationIsRejected();
    void revealBeforeJobCompletesReturnsNotReady();
    void voteWithOverlongTextOrBlankReasonIsRejected();
    void overlongAgentTextsAreReplacedOrTruncated();
};

void TestAgentSideRoutes::releaseRequiresCurrentClaimAndRequeuesJob()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const auto other = fixture.mintAgent();
    fixture.approve(fixture.submitPatch());
    const Held held = claimed(fixture, agent);
    const QString path = held.path + u"/release"_s;
    QCOMPARE(statusAndCode(fixture.asAgent(other, "POST", path, {}, held.claim)),
             u"409 claim_lost"_s);
    QCOMPARE(
        statusAndCode(fixture.asAgent(agent, "POST", path, {}, claimHeader(unknownId.toLatin1()))),
        u"409 claim_lost"_s);
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "POST", u"/jobs/%1/release"_s.arg(unknownId), {},
                                           held.claim)),
             u"404 not_found"_s);
    QCOMPARE(fixture.count("sync_jobs WHERE status = 'claimed'"), 1);
    QCOMPARE(fixture.asAgent(agent, "POST", path, {}, held.claim).status, 204);
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "POST", path, {}, held.claim)),
             u"409 claim_lost"_s);
    // Another agent can claim the job at once.
    QCOMPARE(claimed(fixture, other).path, held.path);
}

void TestAgentSideRoutes::releasedJobShowsStoreErrorAndPausedStoreGetsNoJob()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const QString request = fixture.submitPatch();
    fixture.approve(request);
    const QByteArray provider =
        fixture.value("SELECT target_provider_type FROM access_requests").toUtf8();
    const Held held = claimed(fixture, agent);
    QCOMPARE(fixture
                 .asAgent(agent, "POST", held.path + u"/release"_s,
                          R"({"store_trouble":"it is sealed"})", held.claim)
                 .status,
             204);
    // Users see why the job waits.
    const Reply job = fixture.get(u"/api/v1"_s + held.path, u"admin"_s);
    QCOMPARE(job.object().value("note"_L1).toString(), u"it is sealed"_s);
    const auto claimWith = [&](const QByteArray &members) {
        const QByteArray body =
            R"({"stores":[{"provider_type":")" + provider + '"' + members + "}]}";
        return fixture.asAgent(agent, "POST", u"/jobs/claim"_s, body).status;
    };
    QCOMPARE(claimWith(R"(,"paused":"all")"), 204);
    QCOMPARE(claimWith(R"(,"paused":"patches")"), 204);
    QCOMPARE(claimWith({}), 200);
}

void TestAgentSideRoutes::completeRequiresCurrentClaimAndValidStatus()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const auto other = fixture.mintAgent();
    const QString request = fixture.submitPatch();
    fixture.approve(request);
    const Held held = claimed(fixture, agent);
    const QString path = held.path + u"/complete"_s;
    QCOMPARE(statusAndCode(
                 fixture.asAgent(agent, "POST", u"/jobs/%1/complete"_s.arg(unknownId), succeeded)),
             u"404 not_found"_s);
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "POST", path, R"({"status":"done"})")),
             u"400 invalid_field"_s);
    QCOMPARE(statusAndCode(fixture.asAgent(other, "POST", path, succeeded)), u"409 claim_lost"_s);
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "POST", path, succeeded,
                                           claimHeader(unknownId.toLatin1()))),
             u"409 claim_lost"_s);
    QCOMPARE(fixture.statusOf(request), u"approved"_s);
    QCOMPARE(fixture.asAgent(agent, "POST", path, succeeded, held.claim).status, 204);
    QCOMPARE(
        statusAndCode(fixture.asAgent(agent, "POST", path, R"({"status":"failed"})", held.claim)),
        u"409 claim_lost"_s);
    QCOMPARE(fixture.statusOf(request), u"executed"_s);
}

void TestAgentSideRoutes::renewingUnknownJobReturns404()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "POST", u"/jobs/%1/renew"_s.arg(unknownId), {},
                                           claimHeader(unknownId.toLatin1()))),
             u"404 not_found"_s);
}

void TestAgentSideRoutes::recordingWriteRequiresClaimAndRejectsDeletedSecret()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    fixture.approve(fixture.submitPatch());
    const Held held = claimed(fixture, agent);
    const QString path = held.path + u"/write"_s;
    const QByteArray version = R"({"version":"5"})";
    const auto unknown = claimHeader(unknownId.toLatin1());
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "POST", u"/jobs/%1/write"_s.arg(unknownId),
                                           version, unknown)),
             u"404 not_found"_s);
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "POST", path, version, unknown)),
             u"409 claim_lost"_s);
    QCOMPARE(fixture.asAgent(agent, "POST", path, version, held.claim).status, 204);
    // There is no secret any more.
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "POST", path, R"({"version":"5","exists":false})",
                                           held.claim)),
             u"409 wrong_state"_s);
}

void TestAgentSideRoutes::postingValuesRequiresCurrentClaim()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const auto other = fixture.mintAgent();
    const QString request = fixture.submitRead(R"(["K"])");
    fixture.approve(request);
    const Held held = claimed(fixture, agent);
    const QString wraps = u"/wraps"_s;
    const QByteArray value = valueFor(request);
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "POST", wraps, valueFor(unknownId))),
             u"404 not_found"_s);
    QCOMPARE(statusAndCode(fixture.asAgent(other, "POST", wraps, value)), u"404 not_found"_s);
    QCOMPARE(statusAndCode(
                 fixture.asAgent(agent, "POST", wraps, value, claimHeader(unknownId.toLatin1()))),
             u"409 claim_lost"_s);
    QCOMPARE(fixture.asAgent(agent, "POST", held.path + u"/complete"_s, succeeded).status, 204);
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "POST", wraps, value, held.claim)),
             u"409 wrong_state"_s);
    QCOMPARE(fixture.count("secret_wraps"), 0);
}

void TestAgentSideRoutes::dataKeyCannotBeReused()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const QString request = fixture.submitRead(R"(["K"])");
    fixture.approve(request);
    (void)claimed(fixture, agent);
    const QJsonObject dek = fixture.asAgent(agent, "POST", u"/dek"_s).object();
    const QByteArray key = QByteArray::fromBase64(dek.value("plaintext"_L1).toString().toLatin1());
    const auto sealed = crypto::sealDekEnvelope(
        core::SecretBytes::copyOf({key.constData(), std::size_t(key.size())}),
        core::SecretBytes::copyOf(std::string_view("secret")));
    QVERIFY(sealed.has_value());
    const QByteArray value = R"({"key_name":"K","request_id":")" + request.toLatin1() +
                             R"(","envelope":{"algorithm":"aes-256-gcm","ciphertext":")" +
                             sealed->ciphertext.toBase64() + R"(","nonce":")" +
                             sealed->nonce.toBase64() + R"(","dek_ciphertext":")" +
                             dek.value("ciphertext"_L1).toString().toLatin1() + R"("}})";
    QCOMPARE(fixture.asAgent(agent, "POST", u"/wraps"_s, value).status, 201);
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "POST", u"/wraps"_s, value)), u"409 dek_spent"_s);
}

void TestAgentSideRoutes::fetchFailsAfterJobCompletes()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    fixture.approve(fixture.submitPatch());
    const Held held = claimed(fixture, agent);
    const QString wrap = u"/wraps/"_s + fixture.value("SELECT id FROM secret_wraps");
    QCOMPARE(fixture.asAgent(agent, "GET", wrap, {}, held.claim).status, 200);
    QCOMPARE(fixture.asAgent(agent, "POST", held.path + u"/complete"_s, succeeded).status, 204);
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "GET", wrap, {}, held.claim)),
             u"409 wrong_state"_s);
}

void TestAgentSideRoutes::fetchFailsForWrongClaimOrExpiredWrap()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    fixture.approve(fixture.submitPatch());
    const Held held = claimed(fixture, agent);
    const QString wrap = u"/wraps/"_s + fixture.value("SELECT id FROM secret_wraps");
    QCOMPARE(
        statusAndCode(fixture.asAgent(agent, "GET", wrap, {}, claimHeader(unknownId.toLatin1()))),
        u"409 claim_lost"_s);
    fixture.sql("UPDATE secret_wraps SET expires_at = now() - interval '1 second'");
    QCOMPARE(statusAndCode(fixture.asAgent(agent, "GET", wrap, {}, held.claim)),
             u"410 wrap_expired"_s);
}

void TestAgentSideRoutes::invalidAgentCreationOrRevocationIsRejected()
{
    BrokerFixture fixture;
    const QString agents = u"/api/v1/agents"_s;
    QCOMPARE(statusAndCode(fixture.post(agents, u"admin"_s, R"({"name":" "})")),
             u"422 invalid_value"_s);
    QCOMPARE(
        statusAndCode(fixture.post(agents, u"admin"_s, R"({"name":"edge","public_key":"AAAA"})")),
        u"422 invalid_value"_s);
    QCOMPARE(fixture.count("agents"), 0);
    QCOMPARE(fixture.post(agents, u"admin"_s, R"({"name":"edge"})").status, 201);
    QCOMPARE(statusAndCode(fixture.post(agents, u"admin"_s, R"({"name":"edge"})")),
             u"409 conflict"_s);
    QCOMPARE(statusAndCode(fixture.post(agents + u"/%1/revoke"_s.arg(unknownId), u"admin"_s)),
             u"404 not_found"_s);
}

void TestAgentSideRoutes::revealBeforeJobCompletesReturnsNotReady()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const QString request = fixture.submitRead(R"(["K"])");
    fixture.approve(request);
    (void)claimed(fixture, agent);
    QCOMPARE(fixture.asAgent(agent, "POST", u"/wraps"_s, valueFor(request)).status, 201);
    const QString wrap = u"/api/v1/requests/%1/wraps/%2"_s.arg(
        request, fixture.value("SELECT id FROM secret_wraps"));
    QCOMPARE(statusAndCode(fixture.get(wrap, u"developer"_s)), u"409 not_ready"_s);
    QCOMPARE(statusAndCode(fixture.post(wrap + u"/consume"_s, u"developer"_s)), u"409 not_ready"_s);
    QCOMPARE(fixture.count("secret_wraps WHERE consumed_at IS NOT NULL"), 0);
}

void TestAgentSideRoutes::voteWithOverlongTextOrBlankReasonIsRejected()
{
    BrokerFixture fixture;
    const QString request = u"/api/v1/requests/"_s + fixture.submitPatch();
    const QByteArray tooLong(4'001, 'x');
    const QByteArray comment = R"({"comment":")" + tooLong + "\"}";
    QCOMPARE(statusAndCode(fixture.post(request + u"/approve"_s, u"approver"_s, comment)),
             u"422 invalid_value"_s);
    for (const QByteArray &text : {tooLong, " "_ba}) {
        const QByteArray reason = R"({"reason":")" + text + "\"}";
        QCOMPARE(statusAndCode(fixture.post(request + u"/reject"_s, u"approver"_s, reason)),
                 u"422 invalid_value"_s);
    }
    QCOMPARE(fixture.count("approvals"), 0);
}

void TestAgentSideRoutes::overlongAgentTextsAreReplacedOrTruncated()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const QByteArray tooLong(4'001, 'x');
    const QByteArray stores =
        R"({"stores":[{"provider_type":"file","paused":")" + tooLong + "\"}]}";
    QCOMPARE(fixture.asAgent(agent, "POST", u"/heartbeat"_s, stores).status, 204);
    QCOMPARE(fixture.value("SELECT stores -> 0 ->> 'paused' FROM agents"), u"all"_s);
    const Reply revoked = fixture.post(u"/api/v1/agents/"_s + agent.id + u"/revoke"_s, u"admin"_s,
                                       R"({"reason":")" + tooLong + "\"}");
    QCOMPARE(revoked.status, 204);
    QCOMPARE(fixture.value(
                 "SELECT metadata ->> 'reason' FROM audit_events WHERE action = 'agent.revoke'"),
             QString(4000, u'x') + u'…');
}

QTEST_GUILESS_MAIN(TestAgentSideRoutes)
#include "tst_agent_side_routes.moc"
