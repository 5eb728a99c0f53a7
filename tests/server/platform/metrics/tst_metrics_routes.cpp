// GET /metrics: counters of completed work, database values without a query during the scrape, and
// a format that promtool accepts.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/programs/serve_process.h"
#include "tests/support/services/own_cluster.h"

#include <QElapsedTimer>
#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::BrokerFixture;
using test::PostgresFixture;
using test::Reply;

namespace {

void quickStats(config::ServerConfig &config)
{
    config.hasPeriodicWork = true;
    config.metricsRefresh = 100ms;
    config.metricsTotalsRefresh = 100ms;
}

QByteArray scraped(BrokerFixture &fixture)
{
    return fixture.get(u"/metrics"_s, {}).body;
}

/// Returns the value of a series, or NaN if it is absent.
double valueOf(const QByteArray &text, const QByteArray &series)
{
    for (const QByteArray &line : text.split('\n')) {
        if (line.startsWith(series + ' '))
            return line.mid(series.size() + 1).toDouble();
    }
    return qQNaN();
}

} // namespace

class TestMetricsRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void countersTrackRequestsJobsAndAuditEvents();
    void manualAccessChangesAreCounted();
    void actionsThatCouldGiveAdminASecondIdentityAreCounted();
    void gaugesReflectDatabaseContents();
    void overdueSecretsAreCounted();
    void totalsAreNotRecomputedOnEveryRefresh();
    void automaticJobsAreNotCounted();
    void rolledBackOrReplayedCallsAreNotCounted();
    void readinessMetricsUpdateWithoutReadinessProbes();
    void servesCachedMetricsWhileDatabaseIsDown();
    void outputPassesPromtoolCheck();
    void metricsCanUseSeparateListener();
    void callThroughProxyIsNotFound();
};

void TestMetricsRoutes::countersTrackRequestsJobsAndAuditEvents()
{
    BrokerFixture fixture(test::withPeriodicWork);
    const auto agent = fixture.mintAgent();
    const QString id = fixture.submitPatch();
    fixture.approve(id);
    QCOMPARE(fixture.asAgent(agent, "POST", u"/jobs/claim"_s).status, 200);
    const QString wrap = fixture.value("SELECT id FROM secret_wraps");
    QCOMPARE(fixture.asAgent(agent, "GET", u"/wraps/"_s + wrap).status, 200);
    QCOMPARE(fixture.asAgent(agent, "GET", u"/wraps/"_s + wrap).status, 410);
    const QString job = fixture.value("SELECT id FROM sync_jobs");
    QCOMPARE(
        fixture
            .asAgent(agent, "POST", u"/jobs/"_s + job + u"/renew"_s, "{}",
                     {{"X-Claim-Id"_ba, QUuid::createUuid().toByteArray(QUuid::WithoutBraces)}})
            .status,
        409);
    const QString refused = fixture.submitPatch();
    QCOMPARE(fixture
                 .post(u"/api/v1/requests/"_s + refused + u"/reject"_s, u"approver"_s,
                       R"({"reason":"no"})")
                 .status,
             200);
    QCOMPARE(fixture.get(u"/api/v1/audit-events"_s, u"developer"_s).status, 403);

    const QByteArray text = scraped(fixture);
    QCOMPARE(
        valueOf(text,
                R"(sb_http_requests_total{method="POST",route="/api/v1/requests",status="201"})"),
        2.0);
    QCOMPARE(
        valueOf(
            text,
            R"(sb_http_request_duration_seconds_count{method="POST",route="/api/v1/requests"})"),
        2.0);
    QCOMPARE(valueOf(text, R"(sb_wraps_total{outcome="fetched"})"), 1.0);
    QCOMPARE(valueOf(text, R"(sb_wraps_total{outcome="refused"})"), 1.0);
    QCOMPARE(valueOf(text, R"(sb_wraps_total{outcome="revealed"})"), 0.0);
    QCOMPARE(valueOf(text, R"(sb_job_leases_lost_total{how="refused"})"), 1.0);
    QCOMPARE(valueOf(text, R"(sb_request_decision_seconds_count{outcome="approved"})"), 1.0);
    QCOMPARE(valueOf(text, R"(sb_request_decision_seconds_count{outcome="rejected"})"), 1.0);
    QCOMPARE(valueOf(text, R"(sb_audit_events_total{action="request.submit",status="success"})"),
             2.0);
    QCOMPARE(valueOf(text, R"(sb_audit_events_total{action="missing_permission",status="denied"})"),
             1.0);
    QVERIFY(valueOf(text, R"(sb_kms_calls_total{operation="generate",outcome="success"})") >= 2.0);
    QVERIFY(valueOf(text, R"(sb_kms_calls_total{operation="decrypt",outcome="success"})") >= 1.0);
    QVERIFY(valueOf(text, R"(sb_kms_call_duration_seconds_count{operation="decrypt"})") >= 1.0);
    QVERIFY(valueOf(text, R"(sb_database_connections{state="open"})") >= 1.0);
    QVERIFY(valueOf(text, R"(sb_database_connections{state="busy"})") >= 0.0);
    QVERIFY(valueOf(text, R"(sb_database_connects_total{outcome="success"})") >= 1.0);
    QVERIFY(text.contains("sb_build_info{"));
    // The counters include every audit row exactly once.
    double rows = 0;
    for (const QByteArray &line : text.split('\n')) {
        if (line.startsWith("sb_audit_events_total{"))
            rows += line.mid(line.lastIndexOf(' ') + 1).toDouble();
    }
    QCOMPARE(static_cast<int>(rows), fixture.count("audit_events"));
}

void TestMetricsRoutes::manualAccessChangesAreCounted()
{
    BrokerFixture fixture;
    const auto counted = [&](const QByteArray &action) {
        return valueOf(scraped(fixture), "sb_access_changes_total{action=\"" + action + "\"}");
    };
    const auto put = [&](const QString &path, const QByteArray &body) {
        return fixture.call("PUT", u"/api/v1/users/"_s + path, u"admin"_s, body).status;
    };
    const auto idOf = [&](const QString &name) {
        return fixture.idOf(name).toString(QUuid::WithoutBraces);
    };
    for (const QByteArray &action : {"agent.mint"_ba, "protection.weaken"_ba})
        QCOMPARE(valueOf(scraped(fixture),
                         "sb_audit_events_total{action=\"" + action + "\",status=\"success\"}"),
                 0.0);
    // The server itself gives this role, and the agent renews its own secret.
    fixture.addUser(u"pat"_s, {u"approver"_s});
    const auto agent = fixture.mintAgent();
    QCOMPARE(fixture
                 .asAgent(agent, "PUT", u"/secret"_s,
                          R"({"secret_sha256":")" + QByteArray(64, 'a') + "\"}")
                 .status,
             204);
    QCOMPARE(put(idOf(u"admin"_s), R"({"display_name":"Ada"})"), 204);
    for (const char *action :
         {"user_role.grant", "agent.rotate", "user.update", "user.set_password"})
        QCOMPARE(counted(action), 0.0);

    QCOMPARE(fixture
                 .post(u"/api/v1/user-roles"_s, u"admin"_s,
                       R"({"role_id":"5b000000-0000-4000-8000-000000000002","user_id":")" +
                           idOf(u"developer"_s).toLatin1() + "\"}")
                 .status,
             201);
    QCOMPARE(fixture.post(u"/api/v1/agents/%1/rotate"_s.arg(agent.id), u"admin"_s).status, 200);
    QCOMPARE(put(idOf(u"pat"_s), R"({"email":"other@example.org"})"), 204);
    QCOMPARE(put(idOf(u"developer"_s) + u"/password"_s, R"({"password":"staple correct horse"})"),
             204);
    for (const char *action :
         {"user_role.grant", "agent.rotate", "user.update", "user.set_password"})
        QCOMPARE(counted(action), 1.0);
}

void TestMetricsRoutes::actionsThatCouldGiveAdminASecondIdentityAreCounted()
{
    BrokerFixture fixture([](config::ServerConfig &config) {
        config.publicUrl = config.pagesUrl = u"https://broker.example.org"_s;
    });
    const auto counted = [&](const QByteArray &action) {
        return valueOf(scraped(fixture), "sb_access_changes_total{action=\"" + action + "\"}");
    };
    const auto post = [&](const QString &path, const QByteArray &body) {
        const auto reply = fixture.post(u"/api/v1"_s + path, u"admin"_s, body);
        QVERIFY2(reply.status / 100 == 2, reply.body.constData());
    };
    const QByteArray invitee = R"({"email":"new@example.org"})";
    (void)fixture.makeToken(u"developer"_s);
    post(u"/invitations"_s, invitee);
    QCOMPARE(counted("token.create"), 0.0);
    QCOMPARE(counted("user.invite"), 0.0);

    const QString account =
        u"/users/"_s +
        fixture.addServiceAccount(u"ci"_s, {u"developer"_s}).toString(QUuid::WithoutBraces);
    (void)fixture.makeToken(u"ci"_s, {}, u"admin"_s);
    post(u"/invitations"_s, invitee);
    post(account + u"/trusts"_s,
         R"({"name":"ci","issuer":"https://ci.example.org","claims":{"sub":["shop"]}})");
    post(u"/scim-tokens"_s, R"({"name":"provider"})");
    for (const QByteArray enabled : {"false", "true"})
        QCOMPARE(fixture.call("PUT", u"/api/v1%1/enabled"_s.arg(account), u"admin"_s,
                              R"({"enabled":)" + enabled + '}')
                         .status /
                     100,
                 2);
    for (const char *action :
         {"token.create", "user.invite", "trust.create", "scim_token.create", "user.enable"})
        QCOMPARE(counted(action), 1.0);
}

void TestMetricsRoutes::gaugesReflectDatabaseContents()
{
    BrokerFixture fixture(quickStats);
    (void)fixture.mintAgent();
    const auto online = fixture.mintAgent(R"({"providers":["vault"]})");
    QCOMPARE(fixture.asAgent(online, "POST", u"/heartbeat"_s,
                             R"({"stores":[{"provider_type":"vault","cluster_name":"us"}]})")
                     .status /
                 100,
             2);
    (void)fixture.submitPatch();
    fixture.approve(fixture.submitPatch());
    fixture.sql("UPDATE sync_jobs SET created_at = now() - interval '100 seconds';"
                "INSERT INTO secrets (cluster_name, provider_type, secret_ref, status) "
                "VALUES ('eu', 'file', 'a', 'missing'), ('eu', 'file', 'b', 'present');"
                "INSERT INTO notification_outbox (request_id, event, channel, created_at, due_at) "
                "SELECT id, 'submitted', 'email:a@example.org', now() - interval '200 seconds', "
                "now() + interval '1 hour' FROM access_requests; ANALYZE audit_events");
    QByteArray text;
    const auto shows = [&](const QByteArray &series, double value) {
        return test::waitUntil([&] {
            text = scraped(fixture);
            return valueOf(text, series) == value;
        });
    };
    QVERIFY2(shows(R"(sb_discovered_secrets{status="missing"})", 1), text.constData());
    QCOMPARE(valueOf(text, R"(sb_requests{status="pending"})"), 1.0);
    QCOMPARE(valueOf(text, R"(sb_requests{status="approved"})"), 1.0);
    QCOMPARE(valueOf(text, R"(sb_requests{status="executed"})"), 0.0);
    QCOMPARE(valueOf(text, R"(sb_jobs{status="queued",type="patch"})"), 1.0);
    QCOMPARE(valueOf(text, R"(sb_agents{status="active"})"), 1.0);
    QCOMPARE(valueOf(text, R"(sb_agents{status="never_connected"})"), 1.0);
    QCOMPARE(valueOf(text, R"(sb_stores{health="unchecked"})"), 1.0);
    QCOMPARE(valueOf(text, R"(sb_stores{health="working"})"), 0.0);
    QVERIFY(valueOf(text, R"(sb_job_oldest_queued_age_seconds{type="patch"})") >= 100.0);
    QCOMPARE(valueOf(text, R"(sb_job_oldest_queued_age_seconds{type="read"})"), 0.0);
    QCOMPARE(valueOf(text, "sb_notifications_waiting"), 2.0);
    QVERIFY(valueOf(text, "sb_notification_oldest_waiting_age_seconds") >= 200.0);
    QVERIFY(valueOf(text, "sb_audit_rows") >= 1.0);
    QVERIFY(valueOf(text, "sb_database_figures_age_seconds") < 10.0);
    // Series without rows are 0, not absent.
    fixture.sql("UPDATE notification_outbox SET finished_at = now();"
                "UPDATE sync_jobs SET status = 'failed'");
    QVERIFY2(shows(R"(sb_jobs{status="queued",type="patch"})", 0), text.constData());
    QCOMPARE(valueOf(text, R"(sb_job_oldest_queued_age_seconds{type="patch"})"), 0.0);
    QVERIFY2(shows(R"(sb_jobs{status="failed",type="patch"})", 1), text.constData());
    QCOMPARE(valueOf(text, "sb_notifications_waiting"), 0.0);
    QCOMPARE(valueOf(text, "sb_notification_oldest_waiting_age_seconds"), 0.0);
}

void TestMetricsRoutes::overdueSecretsAreCounted()
{
    BrokerFixture fixture(quickStats);
    fixture.sql(R"(
        INSERT INTO secrets (cluster_name, provider_type, secret_ref, status, own_due_at)
        SELECT 'eu', 'file', status || days, status, now() + days * interval '1 day'
        FROM unnest('{present,missing,unknown}'::text[]) AS status, unnest('{-2,-1,1}'::integer[]) AS days)");
    QTRY_COMPARE(valueOf(scraped(fixture), "sb_secrets_overdue"), 2.0);
    const QByteArray text = scraped(fixture);
    QCOMPARE(valueOf(text, R"(sb_discovered_secrets{status="present"})"), 3.0);
    QVERIFY(!text.contains(R"(status="unknown")"));
    fixture.sql("UPDATE secrets SET own_due_at = NULL");
    QTRY_COMPARE(valueOf(scraped(fixture), "sb_secrets_overdue"), 0.0);
}

void TestMetricsRoutes::totalsAreNotRecomputedOnEveryRefresh()
{
    BrokerFixture fixture([](config::ServerConfig &config) {
        config.hasPeriodicWork = true;
        config.metricsRefresh = 100ms;
    });
    const QByteArray pending = R"(sb_requests{status="pending"})";
    const QByteArray queued = R"(sb_jobs{status="queued",type="patch"})";
    (void)fixture.submitPatch();
    fixture.approve(fixture.submitPatch());
    QTRY_COMPARE(valueOf(scraped(fixture), queued), 1.0);
    QCOMPARE(valueOf(scraped(fixture), pending), 1.0);

    fixture.sql("INSERT INTO secrets (cluster_name, provider_type, secret_ref, own_due_at) "
                "VALUES ('eu', 'file', 'a', now() - interval '1 day');"
                "UPDATE sync_jobs SET status = 'failed'");
    QTRY_COMPARE(valueOf(scraped(fixture), queued), 0.0);
    const QByteArray text = scraped(fixture);
    QCOMPARE(valueOf(text, "sb_secrets_overdue"), 0.0);
    QVERIFY(!text.contains(R"(sb_jobs{status="failed",type="patch"} 1)"));
}

void TestMetricsRoutes::automaticJobsAreNotCounted()
{
    BrokerFixture fixture([](config::ServerConfig &config) {
        quickStats(config);
        config.sweeps.jobsRecovery = 100ms;
    });
    const auto agent = fixture.mintAgent();
    fixture.sql(R"(
        INSERT INTO sync_jobs (job_type, payload, correlation_id, is_automatic, created_at)
        SELECT 'discover', '{"target_provider_type": "file"}', gen_random_uuid(), true, now() - interval '100 seconds'
        FROM generate_series(1, 2))");
    const auto claim = [&] {
        return u"/jobs/"_s +
               fixture.asAgent(agent, "POST", u"/jobs/claim"_s).object().value("id"_L1).toString();
    };
    QCOMPARE(fixture
                 .asAgent(agent, "POST", claim() + u"/complete"_s,
                          R"({"status":"failed","error":"denied"})")
                 .status,
             204);
    const QString lapsed = claim();
    fixture.sql("UPDATE sync_jobs SET claim_expires_at = now() WHERE status = 'claimed'");
    QTRY_COMPARE(fixture.count("sync_jobs WHERE status = 'queued'"), 1);
    QCOMPARE(
        fixture
            .asAgent(agent, "POST", lapsed + u"/renew"_s, "{}",
                     {{"X-Claim-Id"_ba, QUuid::createUuid().toByteArray(QUuid::WithoutBraces)}})
            .status,
        409);
    QCOMPARE(fixture.count("audit_events WHERE action = 'discovery.lapse'"), 2);

    fixture.approve(fixture.submitPatch());
    QTRY_COMPARE(valueOf(scraped(fixture), R"(sb_jobs{status="queued",type="patch"})"), 1.0);
    const QByteArray text = scraped(fixture);
    QCOMPARE(text.count("\nsb_jobs{"), 1);
    QCOMPARE(valueOf(text, R"(sb_job_oldest_queued_age_seconds{type="discover"})"), 0.0);
    QCOMPARE(valueOf(text, R"(sb_job_leases_lost_total{how="lapsed"})"), 0.0);
    QCOMPARE(valueOf(text, R"(sb_job_leases_lost_total{how="refused"})"), 0.0);
}

void TestMetricsRoutes::rolledBackOrReplayedCallsAreNotCounted()
{
    BrokerFixture fixture(test::withPeriodicWork);
    fixture.sql("CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS "
                "$$ BEGIN RAISE EXCEPTION 'no'; END $$;"
                "CREATE CONSTRAINT TRIGGER refuse AFTER INSERT ON access_requests DEFERRABLE "
                "INITIALLY DEFERRED "
                "FOR EACH ROW EXECUTE FUNCTION refuse()");
    const QByteArray body =
        R"({"target_provider_type":"file","target_secret_ref":"a","justification":"j","key_values":{"K":"v"}})";
    QCOMPARE(fixture.post(u"/api/v1/requests"_s, u"developer"_s, body).status, 500);
    QCOMPARE(
        fixture.post(u"/api/v1/requests"_s, u"developer"_s, body, {{"Idempotency-Key"_ba, "k1"_ba}})
            .status,
        500);
    fixture.sql("DROP TRIGGER refuse ON access_requests");
    QVERIFY(qIsNaN(valueOf(scraped(fixture),
                           R"(sb_audit_events_total{action="request.submit",status="success"})")));
    // A replayed call does not count again.
    for (int time = 0; time < 2; ++time)
        QCOMPARE(fixture
                     .post(u"/api/v1/requests"_s, u"developer"_s, body,
                           {{"Idempotency-Key"_ba, "k2"_ba}})
                     .status,
                 201);
    QCOMPARE(valueOf(scraped(fixture),
                     R"(sb_audit_events_total{action="request.submit",status="success"})"),
             1.0);
}

/// An alert must last as long as its cause, even if no proxy calls /readyz.
void TestMetricsRoutes::readinessMetricsUpdateWithoutReadinessProbes()
{
    BrokerFixture fixture(quickStats);
    const auto becomes = [&](const QByteArray &check, double value) {
        return test::waitUntil([&] {
            return valueOf(scraped(fixture), "sb_ready{check=\"" + check + "\"}") == value;
        });
    };
    for (const char *check : {"postgres", "schema", "audit", "kms"})
        QVERIFY2(becomes(check, 1), check);
    fixture.sql("INSERT INTO schema_migrations (number, name, sha256) VALUES (9999, "
                "'9999_of_tomorrow.sql', 'ab')");
    QVERIFY(becomes("schema", 0));
    QVERIFY(becomes("kms", 1));
    fixture.sql("DELETE FROM schema_migrations WHERE number = 9999");
    QVERIFY(becomes("schema", 1));
}

void TestMetricsRoutes::servesCachedMetricsWhileDatabaseIsDown()
{
    test::useOwnCluster();
    BrokerFixture fixture(quickStats);
    (void)fixture.submitPatch();
    QVERIFY(test::waitUntil(
        [&] { return valueOf(scraped(fixture), R"(sb_requests{status="pending"})") == 1.0; }));
    PostgresFixture::instance().stop();
    QVERIFY(test::waitUntil([&] {
        QElapsedTimer took;
        took.start();
        const QByteArray text = scraped(fixture);
        return took.elapsed() < 500 && valueOf(text, "sb_database_figures_failures_total") >= 2.0 &&
               valueOf(text, "sb_database_figures_age_seconds") > 1.0 &&
               valueOf(text, R"(sb_requests{status="pending"})") == 1.0;
    }));
    PostgresFixture::instance().start();
    QVERIFY(test::waitUntil(
        [&] { return valueOf(scraped(fixture), "sb_database_figures_age_seconds") < 1.0; }));
}

void TestMetricsRoutes::outputPassesPromtoolCheck()
{
    const QString promtool = QStandardPaths::findExecutable(u"promtool"_s);
    QVERIFY2(!promtool.isEmpty(), "the package prometheus is needed (scripts/test-packages.txt)");
    BrokerFixture fixture(quickStats);
    fixture.approve(fixture.submitPatch());
    QVERIFY(test::waitUntil(
        [&] { return valueOf(scraped(fixture), R"(sb_requests{status="approved"})") == 1.0; }));
    const Reply reply = fixture.get(u"/metrics"_s, {});
    QVERIFY(reply.header("content-type").startsWith("text/plain"));
    QProcess check;
    check.setProcessChannelMode(QProcess::MergedChannels);
    check.start(promtool, {u"check"_s, u"metrics"_s});
    QVERIFY(check.waitForStarted(test::deadlineMs));
    check.write(reply.body);
    check.closeWriteChannel();
    QVERIFY(check.waitForFinished(test::deadlineMs));
    const QByteArray output = check.readAll();
    QVERIFY2(check.exitCode() == 0 && output.trimmed().isEmpty(), output.constData());
}

void TestMetricsRoutes::metricsCanUseSeparateListener()
{
    const quint16 port = test::freePort();
    BrokerFixture fixture([&](config::ServerConfig &config) {
        config.metricsListen = {.host = QHostAddress(QHostAddress::LocalHost), .port = port};
    });
    QCOMPARE(fixture.http->send({.path = u"/metrics"_s}).status, 404);
    test::HttpCaller own(QUrl(u"http://127.0.0.1:%1"_s.arg(port)));
    const Reply scrape = own.send({.path = u"/metrics"_s});
    QCOMPARE(scrape.status, 200);
    QVERIFY(!qIsNaN(valueOf(scrape.body, R"(sb_http_queue_depth{lane="password"})")));
    // A service mesh adds this header.
    QCOMPARE(own.send({.path = u"/metrics"_s, .headers = {{"X-Forwarded-Proto", "http"}}}).status,
             200);
    // The separate listener serves no other routes.
    QCOMPARE(own.send({.path = u"/healthz"_s}).status, 404);
    QCOMPARE(own.send({.path = u"/api/v1/permissions"_s}).status, 404);
}

void TestMetricsRoutes::callThroughProxyIsNotFound()
{
    BrokerFixture fixture;
    for (const char *header : {"X-Forwarded-For", "Forwarded", "Via", "X-Real-IP"}) {
        const Reply reply =
            fixture.http->send({.path = u"/metrics"_s, .headers = {{header, "192.0.2.1"}}});
        QCOMPARE(reply.status, 404);
        QVERIFY2(reply.body.contains("SB_METRICS_ADDR"), reply.body.constData());
    }
    QCOMPARE(fixture.http->send({.path = u"/metrics"_s}).status, 200);
}

QTEST_GUILESS_MAIN(TestMetricsRoutes)
#include "tst_metrics_routes.moc"
