// HTTP calls of the agent and the handling of replies.
#include "shared/client/agent_api.h"
#include "shared/client/await.h"
#include "shared/core/timestamp_text.h"
#include "tests/support/fakes/scripted_http_server.h"

#include <ctime>

#include <QJsonDocument>
#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using client::AgentApi;
using client::ApiError;
using client::ApiResult;
using test::ScriptedHttpServer;
using test::ScriptedRequest;
using test::ScriptedResponse;

namespace {

const QUuid agentId(u"11111111-1111-4111-8111-111111111111"_s);
const QUuid jobId(u"22222222-2222-4222-8222-222222222222"_s);
const QUuid claimId(u"33333333-3333-4333-8333-333333333333"_s);
const client::JobClaim claim{jobId, claimId};

/// Server with a single reply, and an agent client for it.
struct Fixture
{
    explicit Fixture(const ScriptedResponse &response)
        : server([response](const ScriptedRequest &) { return response; })
    {}

    ScriptedHttpServer server;
    client::HttpClient client{client::TransportSettings{}};
    AgentApi api{client, server.url(), agentId, core::SecretBytes::copyOf("s3cret")};
};

QByteArray claimBody(core::Timestamp expiresAt)
{
    return R"({"jobs":[)"
           R"({"id":"22222222-2222-4222-8222-222222222222","job_type":"patch","payload":{"a":1},)"
           R"("correlation_id":"44444444-4444-4444-8444-444444444444",)"
           R"("claim_id":"33333333-3333-4333-8333-333333333333","more":null,"claim_expires_at":")" +
           core::toTextT9(expiresAt) + "\"}]}";
}

ApiResult<std::vector<client::ClaimedJob>> claimFrom(Fixture &fixture)
{
    return client::await<std::vector<client::ClaimedJob>>([&](QObject *context, auto callback) {
        fixture.api.claim(20s, {}, {}, context, callback);
    });
}

} // namespace

class TestAgentApi : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void claimSendsRequestAndParsesJob()
    {
        // The server's clock differs by years. Only the difference between its own times counts.
        const auto now = core::timestampFromText(u"2031-05-30T10:11:12Z");
        Fixture fixture({.headers = {{"Date", "Fri, 30 May 2031 10:11:12 GMT"}},
                         .body = claimBody(now->plusSeconds(120))});
        const auto job = claimFrom(fixture);
        QVERIFY(job.has_value() && job->size() == 1);
        QCOMPARE(job->front().claim.jobId, jobId);
        QCOMPARE(job->front().claim.claimId, claimId);
        QCOMPARE(job->front().jobType, u"patch"_s);
        QCOMPARE(job->front().payload.value(u"a"_s).toInt(), 1);
        QCOMPARE(job->front().leaseLeft, std::chrono::milliseconds(119s));

        const ScriptedRequest seen = fixture.server.requests().at(0);
        QCOMPARE(seen.method, "POST"_ba);
        QCOMPARE(seen.target,
                 "/api/v1/agents/" + agentId.toByteArray(QUuid::WithoutBraces) + "/jobs/claim");
        QCOMPARE(seen.header("x-agent-secret"), "s3cret"_ba);
        QCOMPARE(seen.header("prefer"), "wait=20"_ba);
        QVERIFY(!seen.body.contains("stores"));
    }

    void claimWithMoreJobsThanRequestedIsMalformed()
    {
        const QByteArray one = claimBody(core::timestampFromText(u"2031-05-30T10:11:12Z").value());
        Fixture fixture({.body = one.chopped(2) + ',' + one.sliced(one.indexOf('[') + 1)});
        const auto claimUpTo = [&](int maxJobs) {
            return client::await<std::vector<client::ClaimedJob>>(
                [&](QObject *context, auto callback) {
                    fixture.api.claim(20s, {}, {.maxJobs = maxJobs}, context, callback);
                });
        };
        QVERIFY(claimUpTo(2).has_value());
        const auto jobs = claimUpTo(1);
        QVERIFY(!jobs.has_value());
        QVERIFY2(jobs.error().toText().contains("more jobs"_L1), qPrintable(jobs.error().toText()));
    }

    void leaseIsCorrectInTheHourThatLocalTimeSkips()
    {
        const auto restoreZone = qScopeGuard([] {
            qputenv("TZ", "UTC");
            tzset();
        });
        qputenv("TZ", "EST5EDT,M3.2.0,M11.1.0");
        tzset();
        const auto now = core::timestampFromText(u"2027-03-14T02:30:00Z");
        Fixture fixture({.headers = {{"Date", "Sun, 14 Mar 2027 02:30:00 GMT"}},
                         .body = claimBody(now->plusSeconds(120))});
        const auto job = claimFrom(fixture);
        QVERIFY(job.has_value() && job->size() == 1);
        QCOMPARE(job->front().leaseLeft, std::chrono::milliseconds(119s));
    }

    void claimAndReleaseReportUnavailableStores()
    {
        Fixture fixture({.status = 204});
        const auto job =
            client::await<std::vector<client::ClaimedJob>>([&](QObject *context, auto callback) {
                const std::vector<client::ServedStore> stores{
                    {.type = u"file"_s, .paused = client::Paused::All},
                    {.type = u"k8s"_s, .cluster = u"eu"_s, .paused = client::Paused::Patches}};
                fixture.api.claim(3s, stores,
                                  {.maxJobs = 15, .maxPatches = 4, .runningPatches = {jobId}},
                                  context, callback);
            });
        QVERIFY(job.has_value());
        QCOMPARE(
            fixture.server.requests().at(0).body,
            R"({"stores":[)"
            R"({"provider_type":"file","paused":"all"},{"provider_type":"k8s",)"
            R"("cluster_name":"eu","paused":"patches"}],)"
            R"("abilities":["versions","generate","remove","undo","discover_unnamed","any_names","bases"],)"
            R"("max_jobs":15,"max_patches":4,"running_patches":["22222222-2222-4222-8222-222222222222"]})"_ba);
        const auto released = client::await<void>([&](QObject *context, auto callback) {
            fixture.api.release(claim, {.storeTrouble = u"vault is sealed"_s, .wroteNothing = true},
                                context, callback);
        });
        QVERIFY(released.has_value());
        QCOMPARE(fixture.server.requests().at(1).body,
                 R"({"store_trouble":"vault is sealed","wrote_nothing":true})"_ba);
    }

    void emptyClaimIsNotAnError()
    {
        Fixture fixture({.status = 204});
        const auto job = claimFrom(fixture);
        QVERIFY(job.has_value());
        QVERIFY(job->empty());
    }

    void aMalformedResponseIsAnError_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::newRow("empty") << ""_ba;
        QTest::newRow("no JSON") << "<html>"_ba;
        QTest::newRow("no list") << R"({"jobs":null})"_ba;
        QTest::newRow("no claim id") << R"({"jobs":[{"id":"22222222-2222-4222-8222-222222222222",)"
                                        R"("job_type":"patch","payload":{}}]})"_ba;
    }

    void aMalformedResponseIsAnError()
    {
        QFETCH(QByteArray, body);
        Fixture fixture({.body = body});
        const auto job = claimFrom(fixture);
        QVERIFY(!job.has_value());
        QCOMPARE(job.error().kind, ApiError::Kind::Malformed);
    }

    void errorResponseKeepsServersErrorCodeAndStatus()
    {
        Fixture fixture({.status = 409, .body = R"({"error":"claim_lost","message":"gone"})"});
        const auto response = client::await<void>([&](QObject *context, auto callback) {
            fixture.api.complete(claim, {.succeeded = false, .error = u"why"_s}, context, callback);
        });
        QVERIFY(!response.has_value());
        QCOMPARE(response.error().error.code, core::ErrorCode::ClaimLost);
        QCOMPARE(response.error().status, 409);
        const ScriptedRequest seen = fixture.server.requests().at(0);
        QCOMPARE(response.error().correlationId, QString::fromLatin1(seen.header("x-request-id")));
        QCOMPARE(seen.header("x-claim-id"), "33333333-3333-4333-8333-333333333333"_ba);
        QCOMPARE(seen.body, R"({"status":"failed","error":"why"})"_ba);
    }

    void aRedirectIsAnError()
    {
        Fixture fixture({.status = 307, .headers = {{"Location", "http://127.0.0.1:1/"}}});
        const auto response = client::await<void>([&](QObject *context, auto callback) {
            fixture.api.release(claim, {}, context, callback);
        });
        QCOMPARE(response.error().kind, ApiError::Kind::Foreign);
        QCOMPARE(fixture.server.requests().size(), 1U);
        QCOMPARE(fixture.server.requests().at(0).body, ""_ba);
    }

    void heartbeatResponseCanSetNextInterval_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<int>("seconds");
        QTest::newRow("nothing") << 204 << ""_ba << 0;
        QTest::newRow("a number") << 200 << R"({"next_heartbeat_seconds":12})"_ba << 12;
        QTest::newRow("zero") << 200 << R"({"next_heartbeat_seconds":0})"_ba << 0;
        QTest::newRow("a text") << 200 << R"({"next_heartbeat_seconds":"5"})"_ba << 0;
        QTest::newRow("far off") << 200 << R"({"next_heartbeat_seconds":999999})"_ba << 3600;
    }

    void heartbeatResponseCanSetNextInterval()
    {
        QFETCH(int, status);
        QFETCH(QByteArray, body);
        QFETCH(int, seconds);
        Fixture fixture({.status = status, .body = body});
        const auto next = client::await<std::optional<std::chrono::seconds>>(
            [&](QObject *context, auto callback) {
                fixture.api.heartbeat(u"1.2"_s, {}, context, callback);
            });
        QVERIFY(next.has_value());
        QCOMPARE(next->value_or(0s).count(), seconds);
        QCOMPARE(
            fixture.server.requests().at(0).body,
            R"({"status":"active","agent_version":"1.2","stores":[],)"
            R"("abilities":["versions","generate","remove","undo","discover_unnamed","any_names","bases"]})"_ba);
    }

    void sealedWrapResponseIsParsed()
    {
        Fixture fixture(
            {.body =
                 R"({"values":[{"wrap_id":"55555555-5555-4555-8555-555555555555","key_name":"K",)"
                 R"("content_hash":"ab","byte_length":1,"algorithm":"AES-256-GCM",)"
                 R"("sealed":{"algorithm":"x25519-hkdf-aes-gcm","ciphertext":"AAEC",)"
                 R"("nonce":"AwQ=","ephemeral_public_key":"BQ=="}}]})"});
        const auto wraps =
            client::await<std::vector<client::FetchedWrap>>([&](QObject *context, auto callback) {
                fixture.api.getValues(claim, 7, context, callback);
            });
        QVERIFY(wraps.has_value());
        QVERIFY(fixture.server.requests().at(0).target.endsWith("/values?offset=7"));
        const client::FetchedWrap *wrap = &wraps->at(0);
        QVERIFY(!wrap->value.has_value());
        QCOMPARE(wrap->keyName, u"K"_s);
        QCOMPARE(wrap->sealed->ciphertext, QByteArray("\0\1\2", 3));
        QCOMPARE(wrap->sealed->ephemeralPublicKey, "\5"_ba);
    }

    void valueIsPostedWithNonceAndType()
    {
        Fixture fixture({.status = 204});
        const QByteArray value =
            client::AgentApi::valueJson({.keyName = u"K\"1"_s,
                                         .envelope = {.ciphertext = "c", .nonce = "n"},
                                         .type = api::ValueType::Number});
        const auto posted = client::await<void>([&](QObject *context, auto callback) {
            fixture.api.postValues(claim, {value}, context, callback);
        });
        QVERIFY(posted.has_value());
        const QByteArray expected = "{\"values\":[{\"key_name\":\"K\\\"1\",\"ciphertext\":\"Yw==\","
                                    "\"nonce\":\"bg==\",\"type\":\"number\"}]}";
        QCOMPARE(fixture.server.requests().at(0).body, expected);
    }
};

QTEST_GUILESS_MAIN(TestAgentApi)
#include "tst_agent_api.moc"
