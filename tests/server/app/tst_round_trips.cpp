// How often each call waits for the database. A round trip costs a call more than most statements,
// so a change that adds one fails here. Change a number only on purpose.
#include "server/platform/http/router.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/executed_change.h"
#include "tests/support/broker/metric_value.h"
#include "tests/support/services/secret_rows.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <set>
#include <stdexcept>
#include <vector>

#include <QDeadlineTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

/// Keeps everything quiet that reads the database without a call.
void withoutBackgroundWork(config::ServerConfig &config)
{
    config.gitops.enabled = true;
    config.gitops.pollInterval = config.gitops.timeoutInterval = 24h;
    // Sharing the count of calls between servers is a write of its own, about once a second.
    config.requestsPerMinute = 0;
}

/// Other threads of the server may wait at the same time: each sweeper of GitOps runs once soon
/// after the start. The lowest of several counts is the call's own. While it is too high, it is
/// counted again.
constexpr int rounds = 3;

/// Statements count too, because one that shares a round trip still costs CPU time.
struct Cost
{
    int trips = 0;
    int statements = 0;

    auto operator<=>(const Cost &) const = default;

    [[nodiscard]] QByteArray text() const
    {
        return u"{%1, %2}"_s.arg(trips).arg(statements).toLatin1();
    }
};

struct CountedRead
{
    const char *path;
    /// Kind of the object in the path.
    const char *id;
    int trips;
};

const std::vector<CountedRead> &countedReads()
{
    static const std::vector<CountedRead> table{
        {"/api/v1/users/me", "", 1},
        {"/api/v1/auth/second-factor", "", 2},
        {"/api/v1/permissions", "", 1},
        // Two of these load a pending change's value checks for an approver.
        {"/api/v1/requests/{id}", "request", 7},
        {"/api/v1/roles/{id}", "role", 5},
        {"/api/v1/workflows/{id}", "workflow", 2},
        {"/api/v1/policies/{id}", "policy", 2},
        {"/api/v1/policies/{id}/approvers", "policy", 10},
        {"/api/v1/projects/{id}", "project", 2},
        {"/api/v1/environments/{id}", "environment", 2},
        {"/api/v1/agents/{id}", "agent", 2},
        {"/api/v1/argocd-endpoints/{id}", "endpoint", 2},
        {"/api/v1/users/{id}", "user", 4},
        {"/api/v1/invitations/{id}", "invitation", 2},
        {"/api/v1/jobs/{id}", "job", 4},
        {"/api/v1/secrets/{id}", "secret", 4},
        {"/api/v1/secrets/{id}/details", "secret", 7},
        {"/api/v1/secrets/{id}/history", "changed secret", 6},
        {"/api/v1/stores/{id}", "store", 2},
        {"/api/v1/requests/{id}/explain", "request", 7},
        {"/api/v1/requests/{id}/timeline", "request", 4},
        {"/api/v1/requests/{id}/comments", "request", 4},
        {"/api/v1/requests/{id}/undo", "executed", 4},
        {"/api/v1/changes?id_prefix={id}", "executed", 7},
        {"/api/v1/wanted-values", "", 2},
        {"/api/v1/requests/{id}/wraps", "request", 4},
        {"/api/v1/requests/{id}/gitops", "request", 4},
        {"/api/v1/users/{id}/sessions", "user", 3},
        {"/api/v1/users/{id}/tokens", "user", 4},
        {"/api/v1/users/{id}/trusts", "user", 4},
        {"/api/v1/users/{id}/roles", "user", 4},
        {"/api/v1/projects/{id}/environments", "project", 2},
        {"/api/v1/request-states", "", 2},
        {"/api/v1/requests", "", 4},
        {"/api/v1/requests?with_summary=true", "", 6},
        {"/api/v1/auth/methods", "", 0},
        {"/api/v1/group-roles", "", 3},
        {"/api/v1/scim-tokens", "", 3},
        {"/api/v1/roles", "", 5},
        {"/api/v1/user-roles", "", 4},
        {"/api/v1/workflows", "", 2},
        {"/api/v1/policies", "", 2},
        {"/api/v1/policies/lint", "", 14},
        {"/api/v1/coverage", "", 11},
        {"/api/v1/coverage/folders", "", 11},
        {"/api/v1/projects", "", 2},
        {"/api/v1/environments", "", 2},
        {"/api/v1/agents", "", 2},
        {"/api/v1/stores", "", 2},
        {"/api/v1/argocd-endpoints", "", 2},
        {"/api/v1/gitops-app-mappings", "", 2},
        {"/api/v1/users", "", 4},
        {"/api/v1/invitations", "", 3},
        {"/api/v1/jobs", "", 4},
        {"/api/v1/secrets", "", 5},
        {"/api/v1/secrets-summary", "", 5},
        {"/api/v1/secret-names?secret_name=aws-sm/eu:a", "", 4},
        {"/api/v1/comparisons?left=aws-sm/eu:b&right=aws-sm/eu:c&since=2026-01-01T00:00:00Z", "",
         16},
        {"/api/v1/audit-events", "", 5},
        {"/api/v1/audit-events/actors", "", 3},
        {"/api/v1/reports/access", "", 10},
        {"/api/v1/reports/known-values", "", 9},
        {"/api/v1/reports/requests", "", 7},
        {"/api/v1/overview", "", 5},
    };
    return table;
}

/// Takes changes from submission to completion, with the calls of a client and of sb-agent.
class WholeChanges
{
public:
    /// As many as an agent has slots.
    static constexpr int batch = 16;

    /// The agent discovers enough secrets for two batches.
    WholeChanges()
    {
        asAgent(u"/heartbeat"_s, '{' + about + '}');
        QByteArrayList items;
        while (items.size() < 2 * batch)
            items.append(
                uR"({"secret_ref":"shop/%1","version":"1"})"_s.arg(items.size() + 1).toUtf8());
        asAgent(u"/secrets/bulk"_s, R"({"cluster_name":"eu","provider_type":"vault","items":[)" +
                                        items.join(',') + "]}");
    }

    /// The agent finds the whole batch in its queue. Each change is the first for its secret.
    void runBatch()
    {
        QStringList ids;
        while (ids.size() < batch) {
            const QString body =
                uR"({"target_provider_type":"vault","target_secret_ref":"shop/%1","justification":"test","key_values":{"K":"v"}})"_s
                    .arg(++m_secrets);
            ids.append(asUser(u"/api/v1/requests"_s, u"developer"_s, body.toUtf8()));
        }
        workOff("discover"_L1);
        for (const QString &id : std::as_const(ids))
            asUser(u"/api/v1/requests/%1/approve"_s.arg(id), u"approver"_s, "{}");
        workOff("patch"_L1);
    }

    [[nodiscard]] int calls() const { return m_calls; }

    BrokerFixture fixture{[](config::ServerConfig &config) { config.requestsPerMinute = 0; }};

private:
    static inline const QByteArray about =
        R"("stores":[{"provider_type":"vault","cluster_name":"eu"}],"abilities":["versions","inspect"])";

    QJsonObject counted(const Reply &reply)
    {
        ++m_calls;
        if (reply.status >= 300)
            throw std::runtime_error(reply.body.toStdString());
        return reply.status == 204 ? QJsonObject() : reply.object();
    }

    QString asUser(const QString &path, const QString &who, const QByteArray &body)
    {
        const QByteArray key = QUuid::createUuid().toByteArray();
        return counted(fixture.post(path, who, body, {{"Idempotency-Key", key}}))
            .value("id"_L1)
            .toString();
    }

    QJsonObject asAgent(const QString &path, const QByteArray &body, const QByteArray &claimId = {})
    {
        return counted(claimId.isEmpty() ? fixture.asAgent(m_agent, "POST", path, body)
                                         : fixture.asAgent(m_agent, "POST", path, body,
                                                           {{"X-Claim-Id", claimId}}));
    }

    void workOff(QLatin1StringView type)
    {
        const QByteArray claim = '{' + about + R"(,"max_jobs":16,"max_patches":4})";
        for (int done = 0; done < batch;) {
            const QJsonArray jobs = asAgent(u"/jobs/claim"_s, claim).value("jobs"_L1).toArray();
            if (jobs.isEmpty())
                throw std::runtime_error("too few jobs");
            for (const QJsonValue job : jobs) {
                QCOMPARE(job["job_type"_L1].toString(), type);
                work(job.toObject());
                ++done;
            }
        }
    }

    void work(const QJsonObject &job)
    {
        const QString path = u"/jobs/"_s + job.value("id"_L1).toString();
        const QByteArray claimId = job.value("claim_id"_L1).toString().toLatin1();
        const auto state = [](const QByteArray &version) -> QByteArray {
            return R"({"exists":true,"form":"keys","keys":["K"],"version":")" + version + "\"}";
        };
        QByteArray result = R"("secret":)" + state("1");
        if (job.value("job_type"_L1) == "patch"_L1) {
            asAgent(path + u"/write"_s, R"({"version":"1","exists":true,"return_values":true})",
                    claimId);
            result =
                R"("version_before":"1","version_after":"2","unchanged_keys":[],"secret_before":)" +
                state("1") + R"(,"secret":)" + state("2");
        }
        asAgent(path + u"/complete"_s, R"({"status":"succeeded",)" + result + '}', claimId);
    }

    BrokerFixture::BenchAgent m_agent = fixture.mintAgent();
    int m_secrets = 0;
    int m_calls = 0;
};

} // namespace

class TestRoundTrips : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void readsMakeExpectedNumberOfRoundTrips_data();
    void readsMakeExpectedNumberOfRoundTrips();
    void requestFetchMakesExpectedRoundTripsInEachState();
    void everyGetRouteHasRoundTripCount();
    void writesMakeExpectedNumberOfRoundTrips();
    void wholeChangeStaysWithinItsBudget();
    void eachMemberOfDecidedSetAddsFewStatements();
    void duplicateApproverEmailsAddNoRoundTrips();

    void cleanupTestCase() { m_fixture.reset(); }

private:
    /// Returns how often the call waited.
    template <typename Call> int during(const Call &call)
    {
        const int before = test::roundTripsOf(*m_fixture);
        call();
        return test::roundTripsOf(*m_fixture) - before;
    }

    template <typename Call> Cost costOf(const Call &call)
    {
        const int before = test::statementsOf(*m_fixture);
        const int trips = during(call);
        return {.trips = trips, .statements = test::statementsOf(*m_fixture) - before};
    }

    /// Returns how often the call waits when nothing else does.
    template <typename Call> int lowestDuring(int expected, const Call &call)
    {
        const QDeadlineTimer end(test::deadlineMs);
        int lowest = during(call);
        for (int round = 1; round < rounds || (lowest > expected && !end.hasExpired()); ++round)
            lowest = std::min(lowest, during(call));
        return lowest;
    }

    std::unique_ptr<BrokerFixture> m_fixture;
    QHash<QByteArray, QString> m_ids;
};

void TestRoundTrips::initTestCase()
{
    m_fixture = std::make_unique<BrokerFixture>(withoutBackgroundWork);
    BrokerFixture &fixture = *m_fixture;
    m_ids["project"] = fixture.value("INSERT INTO projects (name) VALUES ('shop') RETURNING id");
    m_ids["environment"] =
        fixture.value("INSERT INTO environments (project_id, name, type) SELECT id, 'prod', 'prod' "
                      "FROM projects RETURNING id");
    fixture.sql(
        "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) "
        "SELECT id, 'file', 'app/' FROM environments");
    m_ids["workflow"] = fixture.value("SELECT id FROM workflow_definitions LIMIT 1");
    m_ids["policy"] = fixture.value(
        "INSERT INTO policy_rules (name, selector, workflow_id, priority) SELECT 'all', "
        "'{}', id, 1 FROM workflow_definitions LIMIT 1 RETURNING id");
    m_ids["role"] = fixture.value("SELECT id FROM roles WHERE name = 'admin'");
    m_ids["user"] = fixture.idOf(u"developer"_s).toString(QUuid::WithoutBraces);
    m_ids["invitation"] =
        fixture.value("INSERT INTO invitations (id, email, inviter_id) SELECT gen_random_uuid(), "
                      "'ben@example.org', id FROM users LIMIT 1 RETURNING id");
    m_ids["agent"] = fixture.mintAgent().id;
    m_ids["secret"] = fixture.value("INSERT INTO secrets (cluster_name, provider_type, secret_ref) "
                                    "VALUES ('eu', 'vault', 'a') RETURNING id");
    m_ids["endpoint"] =
        fixture.value("INSERT INTO argocd_endpoints (id, name, base_url, token_ciphertext, "
                      "token_kms_key_id, enabled) VALUES (gen_random_uuid(), 'a', "
                      "'https://argocd.example.org', '', '', false) RETURNING id");
    m_ids["request"] = fixture.submitPatch();
    m_ids["approved"] = fixture.submitPatch();
    fixture.approve(m_ids["approved"]);
    m_ids["job"] = fixture.value("SELECT id FROM sync_jobs LIMIT 1");
    m_ids["wrap"] = fixture.value("SELECT id FROM secret_wraps LIMIT 1");
    m_ids["executed"] = fixture.submitPatch();
    test::executeInVault(fixture, m_ids["executed"]);
    m_ids["changed secret"] =
        fixture.value("SELECT secret_id FROM access_requests WHERE status = 'executed'");
    m_ids["store"] = fixture.value(
        "INSERT INTO stores (provider_type, name) VALUES ('aws-sm', 'eu') RETURNING id");
    fixture.sql(test::listedSecret("eu", "aws-sm", "b"));
    // Logs both in.
    for (const QString &who : {u"admin"_s, u"developer"_s})
        QCOMPARE(fixture.get(u"/api/v1/users/me"_s, who).status, 200);
}

void TestRoundTrips::readsMakeExpectedNumberOfRoundTrips_data()
{
    QTest::addColumn<QByteArray>("id");
    QTest::addColumn<int>("trips");
    for (const CountedRead &read : countedReads())
        QTest::newRow(read.path) << QByteArray(read.id) << read.trips;
}

void TestRoundTrips::readsMakeExpectedNumberOfRoundTrips()
{
    QFETCH(QByteArray, id);
    QFETCH(int, trips);
    QString path = QString::fromLatin1(QTest::currentDataTag());
    path.replace(u"{id}"_s, m_ids.value(id));
    // Only the owner may list these.
    const bool isOwn =
        path.endsWith("/wraps"_L1) || path.endsWith("/gitops"_L1) || path.endsWith("/tokens"_L1);
    const QString who = isOwn ? u"developer"_s : u"admin"_s;
    const int waited = lowestDuring(trips, [&] {
        const Reply reply = m_fixture->get(path, who);
        QVERIFY2(reply.status == 200, reply.body.constData());
    });
    QCOMPARE(waited, trips);
}

void TestRoundTrips::requestFetchMakesExpectedRoundTripsInEachState()
{
    const Reply submitted = m_fixture->post(
        u"/api/v1/requests/read"_s, u"developer"_s,
        R"({"target_provider_type":"file","target_secret_ref":"a","justification":"test"})");
    QVERIFY2(submitted.status == 201, submitted.body.constData());
    const auto expect = [&](const QString &id, const QString &who, int trips) {
        const int waited = lowestDuring(
            trips, [&] { QCOMPARE(m_fixture->get(u"/api/v1/requests/"_s + id, who).status, 200); });
        QCOMPARE(waited, trips);
    };
    const QString pending = submitted.object().value("id"_L1).toString();
    // Without a mail server, channels and an emergency role, a reminder would reach nobody. Two of
    // these round trips compare a pending request's rule with the current one.
    expect(pending, u"developer"_s, 5);
    // With a channel, the requester learns whether they can remind.
    m_fixture->sql(
        R"(UPDATE access_requests SET notification_channels = '["slack:https://localhost/a"]' WHERE id = ')" +
        pending.toLatin1() + "'");
    expect(pending, u"developer"_s, 6);
    // Who may decide gets the history, too.
    expect(pending, u"admin"_s, 5);
    expect(m_ids["approved"], u"admin"_s, 3);
    expect(m_ids["executed"], u"admin"_s, 3);
}

void TestRoundTrips::everyGetRouteHasRoundTripCount()
{
    // These need no database, call another service, do not end, or reveal a value.
    std::set<QByteArray> known{"/healthz",
                               "/readyz",
                               "/routez",
                               "/metrics",
                               "/security-key",
                               "/api/v1/openapi.json",
                               "/api/v1/events",
                               "/api/v1/kms",
                               "/api/v1/auth/second-factor/security-keys/challenge",
                               "/api/v1/auth/oidc/start",
                               "/api/v1/auth/oidc/callback",
                               "/api/v1/auth/oidc/result",
                               "/api/v1/auth/oidc/end-session",
                               "/api/v1/users/{id}/identity",
                               "/api/v1/argocd-endpoints/{id}/discovered-apps",
                               "/api/v1/requests/{id}/wraps/{wrap_id}",
                               "/api/v1/agents/{id}/jobs/{job_id}/values",
                               "/api/v1/agents/{id}/wraps/{wrap_id}"};
    for (const CountedRead &read : countedReads())
        known.insert(QByteArray(read.path).split('?').front());
    for (const http::Route &route : m_fixture->application->routes()) {
        // Identity providers call rarely, and each call checks the token first.
        if (route.method == http::Method::Get && route.auth != http::AuthClass::Scim)
            QVERIFY2(known.contains(route.path), route.path.constData());
    }
}

void TestRoundTrips::writesMakeExpectedNumberOfRoundTrips()
{
    BrokerFixture &fixture = *m_fixture;
    const auto agent = fixture.mintAgent();
    const QByteArray stores = R"({"stores":[{"provider_type":"file"}]})";
    const auto asAgent = [&](const QString &path, const QByteArray &body = {}) {
        const Reply reply = fixture.asAgent(agent, "POST", path, body);
        return reply.status < 300 ? reply.object().value("id"_L1).toString() : u"failed"_s;
    };
    QCOMPARE(asAgent(u"/heartbeat"_s, stores), QString());

    // As the clients send them: with a key, and with a project and an environment.
    const auto post = [&](const QString &path, const QString &who, const QByteArray &body) {
        const Reply reply =
            fixture.post(path, who, body, {{"Idempotency-Key", QUuid::createUuid().toByteArray()}});
        return reply.status < 300 ? reply.object().value("id"_L1).toString()
                                  : QString::fromUtf8(reply.body);
    };
    const auto submit = [&](const QByteArray &values) {
        return post(
            u"/api/v1/requests"_s, u"developer"_s,
            R"({"target_provider_type":"file","target_secret_ref":"app/db","justification":"test",)"
            R"("environment":"prod","project_id":")" +
                m_ids["project"].toLatin1() + R"(","key_values":)" + values + '}');
    };

    // A completed job reads and renews the state of its secret, and keeps the former dates for an
    // undo. With GitOps, it also looks for the applications that use the secret.
    const std::map<QByteArray, Cost> expected{{"submit", {8, 9}},    {"submit 3 values", {8, 9}},
                                              {"approve", {11, 11}}, {"heartbeat", {4, 3}},
                                              {"claim", {5, 5}},     {"complete", {7, 10}}};
    std::map<QByteArray, Cost> waited;
    const auto count = [&](const char *what, const auto &call) {
        const Cost cost = costOf(call);
        const auto known = waited.emplace(what, cost).first;
        known->second = std::min(known->second, cost);
    };
    const QDeadlineTimer end(test::deadlineMs);
    for (int round = 0; round < rounds || (waited != expected && !end.hasExpired()); ++round) {
        QString request;
        QString job;
        count("submit", [&] { request = submit(R"({"A":"1"})"); });
        count("submit 3 values",
              [&] { QVERIFY(!QUuid(submit(R"({"A":"1","B":"2","C":"3"})")).isNull()); });
        count("approve", [&] {
            QCOMPARE(post(u"/api/v1/requests/%1/approve"_s.arg(request), u"approver"_s, "{}"),
                     request);
        });
        count("heartbeat", [&] { QCOMPARE(asAgent(u"/heartbeat"_s, stores), QString()); });
        count("claim", [&] { job = asAgent(u"/jobs/claim"_s, stores); });
        const QString done = u"/jobs/%1/complete"_s.arg(job);
        count("complete", [&] { QCOMPARE(asAgent(done, R"({"status":"succeeded"})"), QString()); });
    }
    QByteArrayList counts;
    for (const auto &[what, cost] : waited)
        counts.append(what + ": " + cost.text());
    QVERIFY2(waited == expected, counts.join(", ").constData());
}

void TestRoundTrips::wholeChangeStaysWithinItsBudget()
{
    WholeChanges changes;
    // The first batch also logs in and connects.
    changes.runBatch();
    const int callsBefore = changes.calls();
    const int tripsBefore = test::roundTripsOf(changes.fixture);
    changes.runBatch();
    QCOMPARE_LE(test::roundTripsOf(changes.fixture) - tripsBefore, 40 * WholeChanges::batch);
    QCOMPARE_LE(changes.calls() - callsBefore, 6 * WholeChanges::batch);
    QCOMPARE(changes.fixture.count("access_requests WHERE status = 'executed'"),
             2 * WholeChanges::batch);
}

void TestRoundTrips::eachMemberOfDecidedSetAddsFewStatements()
{
    BrokerFixture fixture([](config::ServerConfig &config) { config.requestsPerMinute = 0; });
    const auto statementsToApprove = [&](int size) {
        QJsonArray members;
        while (members.size() < size)
            members.append(
                QJsonObject{{u"target_provider_type"_s, u"file"_s},
                            {u"target_secret_ref"_s, u"set%1/%2"_s.arg(size).arg(members.size())},
                            {u"justification"_s, u"test"_s},
                            {u"key_values"_s, QJsonObject{{u"K"_s, u"v"_s}}}});
        const QJsonObject set{{u"type"_s, u"patch"_s}, {u"requests"_s, members}};
        const Reply made =
            fixture.post(u"/api/v1/request-sets"_s, u"developer"_s, QJsonDocument(set).toJson());
        QJsonArray ids;
        for (const QJsonValue member : QJsonDocument::fromJson(made.body).array())
            ids.append(member["id"_L1]);
        const QJsonObject decision{{u"action"_s, u"approve"_s}, {u"request_ids"_s, ids}};
        const int before = test::statementsOf(fixture);
        (void)fixture.post(u"/api/v1/decisions"_s, u"approver"_s, QJsonDocument(decision).toJson());
        return test::statementsOf(fixture) - before;
    };
    // The first set also logs in and connects.
    (void)statementsToApprove(2);
    const int ofTen = statementsToApprove(10);
    const int ofFifty = statementsToApprove(50);
    QCOMPARE(fixture.count("access_requests WHERE status = 'approved'"), 62);
    // Two for the rule, four for the vote and one for the job. Audit rows share statements.
    QCOMPARE((ofFifty - ofTen) / 40, 7);
}

void TestRoundTrips::duplicateApproverEmailsAddNoRoundTrips()
{
    // The unknown address ends the call right after the lookups.
    const auto protectWith = [&](const QByteArray &approvers) {
        const Reply reply = m_fixture->post(u"/api/v1/protections"_s, u"admin"_s,
                                            R"({"folder":"aws-sm/eu:shop/","approvers":[")" +
                                                approvers + R"(unknown@example.org"]})");
        QVERIFY2(reply.body.contains("“unknown@example.org” does not have an account"),
                 reply.body.constData());
    };
    const int once = during([&] { protectWith("admin@example.org,"); });
    const QByteArray repeated = "admin@example.org,Admin@example.org,"_ba.repeated(50);
    QCOMPARE_LE(lowestDuring(once, [&] { protectWith(repeated); }), once);
}

QTEST_GUILESS_MAIN(TestRoundTrips)
#include "tst_round_trips.moc"
