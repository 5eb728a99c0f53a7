// Agent routes: errors for jobs that are finished, unknown or claimed by another agent.
#include "shared/crypto/dek_envelope.h"
#include "tests/support/broker/broker_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerBench;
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

Held claimed(BrokerBench &bench, const BrokerBench::BenchAgent &agent)
{
    const QJsonObject job = bench.asAgent(agent, "POST", u"/jobs/claim"_s).object();
    return {.path = u"/jobs/"_s + job.value("id"_L1).toString(),
            .claim = claimHeader(job.value("claim_id"_L1).toString().toLatin1())};
}

/// Returns status and error code, such as `409 claim_lost`.
QString told(const Reply &reply)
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
    void releasing();
    void storesInTrouble();
    void theClusterOfAnOlderJob();
    void completing();
    void renewing();
    void recordingAWrite();
    void handingInValues();
    void dataKeysServeOnce();
    void fetchingAfterTheJob();
    void fetchingWhatIsGone();
    void mintingAndRevoking();
    void revealingTooEarly();
    void decidingWithUnfitTexts();
};

void TestAgentSideRoutes::releasing()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    const auto other = bench.mintAgent();
    bench.approve(bench.submitPatch());
    const Held held = claimed(bench, agent);
    const QString path = held.path + u"/release"_s;
    QCOMPARE(told(bench.asAgent(other, "POST", path, {}, held.claim)), u"409 claim_lost"_s);
    QCOMPARE(told(bench.asAgent(agent, "POST", path, {}, claimHeader(unknownId.toLatin1()))),
             u"409 claim_lost"_s);
    QCOMPARE(
        told(bench.asAgent(agent, "POST", u"/jobs/%1/release"_s.arg(unknownId), {}, held.claim)),
        u"404 not_found"_s);
    QCOMPARE(bench.count("sync_jobs WHERE status = 'claimed'"), 1);
    QCOMPARE(bench.asAgent(agent, "POST", path, {}, held.claim).status, 204);
    QCOMPARE(told(bench.asAgent(agent, "POST", path, {}, held.claim)), u"409 claim_lost"_s);
    // Another agent can claim the job at once.
    QCOMPARE(claimed(bench, other).path, held.path);
}

void TestAgentSideRoutes::storesInTrouble()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    const QString request = bench.submitPatch();
    bench.approve(request);
    const QByteArray provider =
        bench.value("SELECT target_provider_type FROM access_requests").toUtf8();
    const Held held = claimed(bench, agent);
    QCOMPARE(bench
                 .asAgent(agent, "POST", held.path + u"/release"_s,
                          R"({"store_trouble":"it is sealed"})", held.claim)
                 .status,
             204);
    // Users see why the job waits.
    const Reply job = bench.get(u"/api/v1"_s + held.path, u"admin"_s);
    QCOMPARE(job.object().value("note"_L1).toString(), u"it is sealed"_s);
    const QByteArray leftOut = R"({"except_providers":["other",")" + provider + "\"]}";
    QCOMPARE(bench.asAgent(agent, "POST", u"/jobs/claim"_s, leftOut).status, 204);
    const QByteArray noPatches = R"({"except_patches_of":[")" + provider + "\"]}";
    QCOMPARE(bench.asAgent(agent, "POST", u"/jobs/claim"_s, noPatches).status, 204);
    QCOMPARE(
        bench.asAgent(agent, "POST", u"/jobs/claim"_s, R"({"except_providers":["other"]})").status,
        200);
}

/// Servers of older versions have named the cluster only in the job's scope.
void TestAgentSideRoutes::theClusterOfAnOlderJob()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    const auto clusterOf = [&](const QByteArray &wish) {
        const QJsonObject job = bench.asAgent(agent, "POST", u"/jobs/claim"_s, wish).object();
        bench.sql("UPDATE sync_jobs SET claim_expires_at = now()");
        return job["payload"_L1]["cluster_name"_L1].toString();
    };
    bench.approve(bench.submitPatch());
    bench.sql("UPDATE sync_jobs SET scope_cluster = 'us'");
    const QByteArray stores = R"({"stores":[{"provider_type":"file","cluster_name":"eu"},)"
                              R"({"provider_type":"file","cluster_name":"us"}]})";
    QCOMPARE(clusterOf(stores), u"us"_s);
    QCOMPARE(clusterOf({}), QString());
}

void TestAgentSideRoutes::completing()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    const auto other = bench.mintAgent();
    const QString request = bench.submitPatch();
    bench.approve(request);
    const Held held = claimed(bench, agent);
    const QString path = held.path + u"/complete"_s;
    QCOMPARE(told(bench.asAgent(agent, "POST", u"/jobs/%1/complete"_s.arg(unknownId), succeeded)),
             u"404 not_found"_s);
    QCOMPARE(told(bench.asAgent(agent, "POST", path, R"({"status":"done"})")),
             u"400 invalid_field"_s);
    QCOMPARE(told(bench.asAgent(other, "POST", path, succeeded)), u"409 claim_lost"_s);
    QCOMPARE(told(bench.asAgent(agent, "POST", path, succeeded, claimHeader(unknownId.toLatin1()))),
             u"409 claim_lost"_s);
    QCOMPARE(bench.statusOf(request), u"approved"_s);
    QCOMPARE(bench.asAgent(agent, "POST", path, succeeded, held.claim).status, 204);
    QCOMPARE(told(bench.asAgent(agent, "POST", path, R"({"status":"failed"})", held.claim)),
             u"409 claim_lost"_s);
    QCOMPARE(bench.statusOf(request), u"executed"_s);
}

void TestAgentSideRoutes::renewing()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    QCOMPARE(told(bench.asAgent(agent, "POST", u"/jobs/%1/renew"_s.arg(unknownId), {},
                                claimHeader(unknownId.toLatin1()))),
             u"404 not_found"_s);
}

void TestAgentSideRoutes::recordingAWrite()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    bench.approve(bench.submitPatch());
    const Held held = claimed(bench, agent);
    const QString path = held.path + u"/write"_s;
    const QByteArray version = R"({"version":"5"})";
    const auto unknown = claimHeader(unknownId.toLatin1());
    QCOMPARE(
        told(bench.asAgent(agent, "POST", u"/jobs/%1/write"_s.arg(unknownId), version, unknown)),
        u"404 not_found"_s);
    QCOMPARE(told(bench.asAgent(agent, "POST", path, version, unknown)), u"409 claim_lost"_s);
    QCOMPARE(bench.asAgent(agent, "POST", path, version, held.claim).status, 204);
    // There is no secret any more.
    QCOMPARE(
        told(bench.asAgent(agent, "POST", path, R"({"version":"5","exists":false})", held.claim)),
        u"409 wrong_state"_s);
}

void TestAgentSideRoutes::handingInValues()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    const auto other = bench.mintAgent();
    const QString request = bench.submitRead(R"(["K"])");
    bench.approve(request);
    const Held held = claimed(bench, agent);
    const QString wraps = u"/wraps"_s;
    const QByteArray value = valueFor(request);
    QCOMPARE(told(bench.asAgent(agent, "POST", wraps, valueFor(unknownId))), u"404 not_found"_s);
    QCOMPARE(told(bench.asAgent(other, "POST", wraps, value)), u"404 not_found"_s);
    QCOMPARE(told(bench.asAgent(agent, "POST", wraps, value, claimHeader(unknownId.toLatin1()))),
             u"409 claim_lost"_s);
    QCOMPARE(bench.asAgent(agent, "POST", held.path + u"/complete"_s, succeeded).status, 204);
    QCOMPARE(told(bench.asAgent(agent, "POST", wraps, value, held.claim)), u"409 wrong_state"_s);
    QCOMPARE(bench.count("secret_wraps"), 0);
}

void TestAgentSideRoutes::dataKeysServeOnce()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    const QString request = bench.submitRead(R"(["K"])");
    bench.approve(request);
    (void)claimed(bench, agent);
    const QJsonObject dek = bench.asAgent(agent, "POST", u"/dek"_s).object();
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
    QCOMPARE(bench.asAgent(agent, "POST", u"/wraps"_s, value).status, 201);
    QCOMPARE(told(bench.asAgent(agent, "POST", u"/wraps"_s, value)), u"409 dek_spent"_s);
}

void TestAgentSideRoutes::fetchingAfterTheJob()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    bench.approve(bench.submitPatch());
    const Held held = claimed(bench, agent);
    const QString wrap = u"/wraps/"_s + bench.value("SELECT id FROM secret_wraps");
    QCOMPARE(bench.asAgent(agent, "GET", wrap, {}, held.claim).status, 200);
    QCOMPARE(bench.asAgent(agent, "POST", held.path + u"/complete"_s, succeeded).status, 204);
    QCOMPARE(told(bench.asAgent(agent, "GET", wrap, {}, held.claim)), u"409 wrong_state"_s);
}

void TestAgentSideRoutes::fetchingWhatIsGone()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    bench.approve(bench.submitPatch());
    const Held held = claimed(bench, agent);
    const QString wrap = u"/wraps/"_s + bench.value("SELECT id FROM secret_wraps");
    QCOMPARE(told(bench.asAgent(agent, "GET", wrap, {}, claimHeader(unknownId.toLatin1()))),
             u"409 claim_lost"_s);
    bench.sql("UPDATE secret_wraps SET expires_at = now() - interval '1 second'");
    QCOMPARE(told(bench.asAgent(agent, "GET", wrap, {}, held.claim)), u"410 wrap_expired"_s);
}

void TestAgentSideRoutes::mintingAndRevoking()
{
    BrokerBench bench;
    const QString agents = u"/api/v1/agents"_s;
    QCOMPARE(told(bench.post(agents, u"admin"_s, R"({"name":" "})")), u"422 invalid_value"_s);
    QCOMPARE(told(bench.post(agents, u"admin"_s, R"({"name":"edge","public_key":"AAAA"})")),
             u"422 invalid_value"_s);
    QCOMPARE(bench.count("agents"), 0);
    QCOMPARE(bench.post(agents, u"admin"_s, R"({"name":"edge"})").status, 201);
    QCOMPARE(told(bench.post(agents, u"admin"_s, R"({"name":"edge"})")), u"409 conflict"_s);
    QCOMPARE(told(bench.post(agents + u"/%1/revoke"_s.arg(unknownId), u"admin"_s)),
             u"404 not_found"_s);
}

void TestAgentSideRoutes::revealingTooEarly()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    const QString request = bench.submitRead(R"(["K"])");
    bench.approve(request);
    (void)claimed(bench, agent);
    QCOMPARE(bench.asAgent(agent, "POST", u"/wraps"_s, valueFor(request)).status, 201);
    const QString wrap =
        u"/api/v1/requests/%1/wraps/%2"_s.arg(request, bench.value("SELECT id FROM secret_wraps"));
    QCOMPARE(told(bench.get(wrap, u"developer"_s)), u"409 not_ready"_s);
    QCOMPARE(told(bench.post(wrap + u"/consume"_s, u"developer"_s)), u"409 not_ready"_s);
    QCOMPARE(bench.count("secret_wraps WHERE consumed_at IS NOT NULL"), 0);
}

void TestAgentSideRoutes::decidingWithUnfitTexts()
{
    BrokerBench bench;
    const QString request = u"/api/v1/requests/"_s + bench.submitPatch();
    const QByteArray tooLong(4'001, 'x');
    const QByteArray comment = R"({"comment":")" + tooLong + "\"}";
    QCOMPARE(told(bench.post(request + u"/approve"_s, u"approver"_s, comment)),
             u"422 invalid_value"_s);
    for (const QByteArray &text : {tooLong, " "_ba}) {
        const QByteArray reason = R"({"reason":")" + text + "\"}";
        QCOMPARE(told(bench.post(request + u"/reject"_s, u"approver"_s, reason)),
                 u"422 invalid_value"_s);
    }
    QCOMPARE(bench.count("approvals"), 0);
}

QTEST_GUILESS_MAIN(TestAgentSideRoutes)
#include "tst_agent_side_routes.moc"
