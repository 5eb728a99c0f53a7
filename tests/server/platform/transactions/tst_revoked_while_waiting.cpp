// A change may have to wait for a lock. If its caller's account is disabled meanwhile, nothing is
// changed (invariants S7 and S9). Tries every route that changes something for a user.
#include "server/platform/http/router.h"
#include "shared/core/uuid_text.h"
#include "tests/server/app/route_bodies.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/authenticator_app.h"
#include "tests/support/services/secret_rows.h"
#include "tests/support/signed_orders.h"

#include <optional>
#include <thread>

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

/// Calls that wait at the same time. The client has as many connections.
constexpr std::size_t together = 6;
/// One user gets one password worker. A second call would wait for that worker, not for a lock.
constexpr std::size_t togetherWithPassword = 1;
/// How often calls are sent before the test concludes that one of them never waits.
constexpr int maxAttempts = 3;

const QByteArray confirmRoute = "/api/v1/auth/second-factor/confirm";

/// Tables that a call writes before its own work, or for its refusal.
const QByteArray freeTables = "'sessions', 'call_rates', 'audit_events', 'idempotency_keys'";

/// Routes that change nothing in the database, or only what everybody may end or prove at any time.
const std::set<QByteArray> &excused()
{
    static const std::set<QByteArray> routes{
        "POST /api/v1/auth/logout",
        "POST /api/v1/auth/fresh-login",
        "POST /api/v1/auth/oidc/fresh-login",
        "POST /api/v1/auth/second-factor",
        "POST /api/v1/auth/second-factor/disable",
        "POST /api/v1/auth/second-factor/security-keys",
        "POST /api/v1/policies/simulate",
        "POST /api/v1/requests/check",
        "POST /api/v1/secret-names",
        "POST /api/v1/decisions/preview",
        "POST /api/v1/dry-run",
        // Only writes what POST /requests/preview does, with the same code.
        "POST /api/v1/request-sets/check",
        // Has nothing to do in this test.
        "POST /api/v1/kms/rewrap",
        // Disabling ends the access, which is a change. See tst_timed_access.
        "POST /api/v1/requests/{id}/reveal-again",
        // Needs an identity provider.
        "PUT /api/v1/users/{id}/identity",
    };
    return routes;
}

void allFeaturesOn(config::ServerConfig &config)
{
    test::withoutStatementTimeout(config);
    config.gitops.enabled = true;
    // One user can't have every worker.
    config.databaseMaxConnections = 18;
    config.publicUrl = u"https://sb.example.org"_s;
    config.pagesUrl = config.publicUrl;
    config.notifications.mail.url = QUrl(u"smtp://localhost:1"_s);
    config.notifications.mail.from = u"sb@example.org"_s;
}

QByteArray jsonOf(const QJsonObject &object)
{
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

} // namespace

class TestRevokedWhileWaiting : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void waitingWritesHaveNoEffectAfterCallerIsRevoked();

private:
    /// Adds a call with the body that tests/server/app/route_bodies.h has for the route.
    /// `members` replace some of it.
    void add(const QByteArray &method, const QByteArray &route, const QStringList &ids = {},
             const QJsonObject &members = {});
    void addAccounts();
    void addRules();
    void addPlaces();
    void addAgents();
    void addRequests();
    void addFollowUps();
    void addStoresAndSecrets();
    [[nodiscard]] QString made(const QString &path, const QJsonObject &body);
    [[nodiscard]] bool disableOnceWaiting(std::size_t calls) const;
    void sendWhileDisabling(std::vector<test::Call> calls, bool &haveAllWaited);
    void checkTogether(const std::vector<test::Call> &calls);
    [[nodiscard]] QString state() const;

    std::unique_ptr<BrokerFixture> m_fixture;
    std::map<http::WorkerPool, std::vector<test::Call>> m_calls;
    std::set<QByteArray> m_routes;
    std::optional<test::AuthenticatorApp> m_app;
    QString m_stateBefore;
};

void TestRevokedWhileWaiting::add(const QByteArray &method, const QByteArray &route,
                                  const QStringList &ids, const QJsonObject &members)
{
    const QByteArray title = method + " " + route;
    m_routes.insert(title);
    QStringList segments = QString::fromLatin1(route).split(u'/');
    QStringList left = ids;
    for (QString &segment : segments) {
        if (segment.startsWith(u'{'))
            segment = left.takeFirst();
    }
    const auto known = test::bodies().find(title);
    QJsonObject body = known == test::bodies().end() ? QJsonObject() : known->second.valid;
    for (auto at = members.begin(); at != members.end(); ++at)
        body.insert(at.key(), at.value());
    const http::RouteTable &routes = m_fixture->application->routes();
    const auto served = std::ranges::find_if(routes, [&](const http::Route &each) {
        return http::nameOf(each.method) + " " + each.path == title;
    });
    QVERIFY2(served != routes.end(), title.constData());
    m_calls[served->workerPool].push_back({.method = method,
                                           .path = segments.join(u'/'),
                                           .body = method == "DELETE" ? QByteArray() : jsonOf(body),
                                           .headers = test::bearer(m_fixture->tokenOf(u"boss"_s))});
}

QString TestRevokedWhileWaiting::made(const QString &path, const QJsonObject &body)
{
    const Reply reply = m_fixture->post(path, u"boss"_s, jsonOf(body));
    if (reply.status != 201)
        qFatal("%s: %d %s", qPrintable(path), reply.status, reply.body.constData());
    return reply.object().value("id"_L1).toString();
}

void TestRevokedWhileWaiting::addAccounts()
{
    const auto idOf = [&](const QString &name) { return core::toText(m_fixture->idOf(name)); };
    const QString boss = idOf(u"boss"_s);
    const QString developer = idOf(u"developer"_s);
    const QString role = made(u"/api/v1/roles"_s, {{u"name"_s, u"spare"_s}});
    const QJsonObject token{{u"name"_s, u"ci"_s}, {u"expires_in_seconds"_s, 3600}};

    const Reply begun =
        m_fixture->post(u"/api/v1/auth/second-factor"_s, u"boss"_s,
                        jsonOf({{u"password"_s, QString::fromLatin1(BrokerFixture::password)}}));
    m_app.emplace(begun.object().value("secret"_L1).toString());
    add("POST", confirmRoute);
    add("POST", "/api/v1/auth/password", {},
        {{u"current_password"_s, QString::fromLatin1(BrokerFixture::password)}});
    add("POST", "/api/v1/users");
    add("POST", "/api/v1/invitations");
    add("PUT", "/api/v1/users/{id}", {developer});
    add("PUT", "/api/v1/users/{id}/enabled", {developer}, {{u"enabled"_s, false}});
    add("PUT", "/api/v1/users/{id}/password", {developer});
    m_fixture->sql("INSERT INTO users (email, enabled) VALUES ('former@example.org', false)");
    add("POST", "/api/v1/users/{id}/erase-name",
        {m_fixture->value("SELECT id FROM users WHERE email = 'former@example.org'")});
    // A later login would unlock the account, so this is one that makes no calls.
    const QByteArray wrong = R"({"email":"nobody@example.org","password":"wrong"})";
    QCOMPARE(m_fixture->post(u"/api/v1/auth/login"_s, {}, wrong).status, 401);
    add("POST", "/api/v1/users/{id}/unlock", {idOf(u"nobody"_s)});
    add("DELETE", "/api/v1/users/{id}/identity", {developer});
    add("DELETE", "/api/v1/users/{id}/second-factor", {developer});
    add("DELETE", "/api/v1/users/{id}/sessions", {developer});
    add("DELETE", "/api/v1/users/{id}/sessions/{session_id}",
        {developer, m_fixture->value("SELECT id FROM sessions LIMIT 1")});
    const QString tokens = u"/api/v1/users/"_s + boss + u"/tokens"_s;
    add("DELETE", "/api/v1/users/{id}/tokens/{token_id}", {boss, made(tokens, token)});
    add("POST", "/api/v1/users/{id}/tokens", {boss}, token);
    add("DELETE", "/api/v1/users/{id}/tokens", {boss});
    const QString robot = core::toText(m_fixture->addServiceAccount(u"pipeline"_s));
    QJsonObject trust = test::bodies().at("POST /api/v1/users/{id}/trusts").valid;
    trust.insert(u"name"_s, u"old"_s);
    add("POST", "/api/v1/users/{id}/trusts", {robot});
    add("DELETE", "/api/v1/users/{id}/trusts/{trust_id}",
        {robot, made(u"/api/v1/users/%1/trusts"_s.arg(robot), trust)});
    add("POST", "/api/v1/roles");
    add("PUT", "/api/v1/roles/{id}", {role});
    add("PUT", "/api/v1/roles/{id}/permissions", {role},
        {{u"permissions"_s, QJsonArray{u"audit.read"_s}}});
    add("DELETE", "/api/v1/roles/{id}", {role});
    add("POST", "/api/v1/user-roles", {},
        {{u"user_id"_s, idOf(u"nobody"_s)}, {u"role_id"_s, role}});
    add("DELETE", "/api/v1/user-roles/{id}",
        {m_fixture->value("SELECT id FROM user_roles WHERE user_id = '" + developer.toLatin1() +
                          "'")});
    add("POST", "/api/v1/group-roles", {}, {{u"role_id"_s, role}});
    add("DELETE", "/api/v1/group-roles/{id}",
        {made(u"/api/v1/group-roles"_s, {{u"group_name"_s, u"ops"_s}, {u"role_id"_s, role}})});
    add("POST", "/api/v1/scim-tokens");
    add("DELETE", "/api/v1/scim-tokens/{id}",
        {made(u"/api/v1/scim-tokens"_s, {{u"name"_s, u"old"_s}})});
}

void TestRevokedWhileWaiting::addRules()
{
    const QString workflow = made(u"/api/v1/workflows"_s, {{u"name"_s, u"used"_s}});
    const QJsonObject usesIt{{u"workflow_id"_s, workflow}};
    const QString policy =
        made(u"/api/v1/policies"_s, {{u"name"_s, u"old"_s}, {u"workflow_id"_s, workflow}});
    add("POST", "/api/v1/protections");
    add("POST", "/api/v1/protections/remove");
    const QJsonObject addProject{{u"method"_s, u"POST"_s},
                                 {u"path"_s, u"/api/v1/projects"_s},
                                 {u"body"_s, QJsonObject{{u"name"_s, u"applied"_s}}}};
    add("POST", "/api/v1/apply", {}, {{u"calls"_s, QJsonArray{addProject}}});
    add("POST", "/api/v1/workflows");
    add("PUT", "/api/v1/workflows/{id}", {workflow});
    add("DELETE", "/api/v1/workflows/{id}",
        {made(u"/api/v1/workflows"_s, {{u"name"_s, u"unused"_s}})});
    add("POST", "/api/v1/policies", {}, usesIt);
    add("PUT", "/api/v1/policies/{id}", {policy}, usesIt);
    add("DELETE", "/api/v1/policies/{id}", {policy});
}

void TestRevokedWhileWaiting::addPlaces()
{
    const QString project = made(u"/api/v1/projects"_s, {{u"name"_s, u"used"_s}});
    const QJsonObject inIt{{u"project_id"_s, project}};
    const QString environment =
        made(u"/api/v1/environments"_s, {{u"project_id"_s, project}, {u"name"_s, u"old"_s}});
    const QJsonObject target{{u"provider_type"_s, u"file"_s}, {u"secret_ref_prefix"_s, u"x/"_s}};
    add("POST", "/api/v1/projects");
    add("PUT", "/api/v1/projects/{id}/status", {project}, {{u"status"_s, u"archived"_s}});
    add("POST", "/api/v1/environments", {}, inIt);
    add("PUT", "/api/v1/environments/{id}/targets", {environment},
        {{u"targets"_s, QJsonArray{target}}});
    add("PUT", "/api/v1/environments/{id}/type", {environment}, {{u"type"_s, u"uat"_s}});
    add("PUT", "/api/v1/environments/{id}/watch", {environment}, {{u"outside_changes"_s, true}});
    add("DELETE", "/api/v1/environments/{id}", {environment});
    const QString endpoints = u"/api/v1/argocd-endpoints"_s;
    const QString mappings = u"/api/v1/gitops-app-mappings"_s;
    QJsonObject argocd = test::bodies().at("POST /api/v1/argocd-endpoints").valid;
    argocd.insert(u"name"_s, u"old"_s);
    const QString endpoint = made(endpoints, argocd);
    QJsonObject mapping = test::bodies().at("POST /api/v1/gitops-app-mappings").valid;
    mapping.insert(u"argocd_endpoint_id"_s, endpoint);
    mapping.insert(u"application_name"_s, u"old"_s);
    add("POST", "/api/v1/argocd-endpoints");
    add("PUT", "/api/v1/argocd-endpoints/{id}/enabled", {endpoint}, {{u"enabled"_s, false}});
    add("DELETE", "/api/v1/argocd-endpoints/{id}", {endpoint});
    add("POST", "/api/v1/gitops-app-mappings", {}, {{u"argocd_endpoint_id"_s, endpoint}});
    add("DELETE", "/api/v1/gitops-app-mappings/{id}", {made(mappings, mapping)});
}

void TestRevokedWhileWaiting::addAgents()
{
    const QString agent = m_fixture->mintAgent().id;
    add("POST", "/api/v1/agents");
    add("POST", "/api/v1/agents/enrollments");
    add("POST", "/api/v1/agents/{id}/rotate", {agent});
    add("POST", "/api/v1/agents/{id}/revoke", {agent});
    add("POST", "/api/v1/jobs");
}

void TestRevokedWhileWaiting::addRequests()
{
    const QJsonObject read{{u"target_provider_type"_s, u"file"_s},
                           {u"target_secret_ref"_s, u"app/db"_s},
                           {u"justification"_s, u"because"_s},
                           {u"target_keys"_s, QJsonArray{u"K"_s, u"L"_s}}};
    const QString own = made(u"/api/v1/requests/read"_s, read);
    m_fixture->approve(own);
    const auto agent = m_fixture->mintAgent();
    const Reply job = m_fixture->asAgent(agent, "POST", u"/jobs/claim"_s);
    const auto store = [&](const QString &key) {
        return m_fixture->asAgent(
            agent, "POST", u"/wraps"_s,
            jsonOf({{u"request_id"_s, own}, {u"value"_s, u"c2VjcmV0"_s}, {u"key_name"_s, key}}));
    };
    const Reply stored = store(u"K"_s);
    QCOMPARE(store(u"L"_s).status, 201);
    const QString done = u"/jobs/%1/complete"_s.arg(job.object().value("id"_L1).toString());
    QCOMPARE(m_fixture->asAgent(agent, "POST", done, R"({"status":"succeeded"})").status, 204);
    add("POST", "/api/v1/requests/{id}/wraps/{wrap_id}/consume",
        {own, stored.object().value("wrap_id"_L1).toString()});
    add("POST", "/api/v1/reveals", {},
        {{u"requests"_s,
          QJsonArray{QJsonObject{{u"id"_s, own}, {u"keys"_s, QJsonArray{u"L"_s}}}}}});
    add("POST", "/api/v1/requests");
    add("POST", "/api/v1/requests/read");
    add("POST", "/api/v1/request-sets");
    QCOMPARE(
        m_fixture
            ->asAgent(
                agent, "POST", u"/heartbeat"_s,
                R"({"stores":[{"provider_type":"kubernetes"}],"abilities":["versions","generate","orders"]})")
            .status,
        204);
    // The lock is for a store that no other call names.
    const QByteArray report = QJsonDocument(QJsonObject{{u"lock"_s, test::lockFor({u"boss"_s})}})
                                  .toJson(QJsonDocument::Compact)
                                  .replace(R"("kv_mount":"kv","provider_type":"vault")",
                                           R"("provider_type":"kubernetes")");
    QCOMPARE(m_fixture->asAgent(agent, "PUT", u"/lock"_s, report).status, 204);
    lock::Order order = test::orderBy(u"boss"_s);
    order.secret = {.providerType = u"kubernetes"_s, .effectiveRef = u"prod/db"_s};
    add("POST", "/api/v1/requests/signed", {}, test::signedBodyOf(u"boss"_s, order));
    add("POST", "/api/v1/requests/{id}/approve", {m_fixture->submitPatch()});
    add("POST", "/api/v1/requests/{id}/reject", {m_fixture->submitPatch()});
    add("POST", "/api/v1/requests/{id}/cancel", {made(u"/api/v1/requests/read"_s, read)});
}

/// Calls that need a request in a certain state.
void TestRevokedWhileWaiting::addFollowUps()
{
    // `$id` in the statement is the request.
    const auto prepared = [&](const QString &id, QByteArray statement) {
        m_fixture->sql(statement.replace("$id", "'" + id.toLatin1() + "'"));
        return QStringList{id};
    };
    add("POST", "/api/v1/requests/{id}/comments", {m_fixture->submitPatch()});
    for (const char *path :
         {"/api/v1/requests/{id}/remind", "/api/v1/requests/{id}/call-emergency"})
        add("POST", path,
            prepared(
                m_fixture->submitPatch(),
                "UPDATE access_requests SET notification_channels = '[\"email:approvers\"]', "
                "emergency_role_id = (SELECT id FROM roles WHERE name = 'admin'), requester_id = "
                "(SELECT id FROM users WHERE email = 'boss@example.org') WHERE id = $id"));
    add("POST", "/api/v1/requests/{id}/redact", {m_fixture->submitPatch()});
    add("POST", "/api/v1/requests/{id}/decline",
        {m_fixture->submitPatch(R"({"K":{"ask":{"email":"boss@example.org"}}})")});
    add("POST", "/api/v1/requests/{id}/end-access",
        prepared(
            m_fixture->submitRead(),
            "UPDATE access_requests SET status = 'executed', access_seconds = 3600 WHERE id = $id; "
            "INSERT INTO request_accesses VALUES ($id, now(), now() + interval '1 hour')"));
    add("POST", "/api/v1/requests/{id}/confirm-removal",
        prepared(m_fixture->submitPatch(),
                 "WITH s AS (INSERT INTO stores (provider_type, name) VALUES ('vault-db', "
                 "$id::text) RETURNING id) "
                 "INSERT INTO database_users (request_id, access_id, claim_id, store_id, username, "
                 "lease_id, issuer, ends_at, failed_removals) "
                 "SELECT $id, $id, $id, id, 'dora', 'lease', '', now(), 1 FROM s"));
    add("POST", "/api/v1/requests/{id}/undo",
        prepared(m_fixture->submitPatch(),
                 "UPDATE access_requests SET status = 'executed', finished_at = now(), "
                 "target_provider_type = 'vault', cluster_name = 'eu', "
                 "version_before = '1', version_after = '2' WHERE id = $id"),
        {{u"justification"_s, u"back"_s}});
    add("POST", "/api/v1/requests/{id}/emergency",
        prepared(
            m_fixture->submitPatch(),
            "UPDATE access_requests SET emergency_role_id = (SELECT "
            "id FROM roles WHERE name = 'admin') WHERE id = $id; UPDATE workflow_definitions SET "
            "emergency_role_id = (SELECT id FROM roles WHERE name = 'admin') WHERE min_approvers > "
            "0"));
    add("POST", "/api/v1/decisions", {},
        {{u"action"_s, u"approve"_s}, {u"request_ids"_s, QJsonArray{m_fixture->submitPatch()}}});
    add("POST", "/api/v1/requests/{id}/review",
        prepared(
            m_fixture->submitPatch(),
            "UPDATE access_requests SET status = 'executed', is_emergency = true WHERE id = $id; "
            "INSERT INTO emergencies (request_id, user_id, reason) SELECT id, requester_id, 'down' "
            "FROM access_requests WHERE id = $id"));
    add("POST", "/api/v1/requests/{id}/values",
        {m_fixture->submitPatch(R"({"K":{"ask":{"email":"boss@example.org"}}})")});
    QJsonObject byLink = test::bodies().at("POST /api/v1/requests").valid;
    byLink.insert(u"key_values"_s,
                  QJsonDocument::fromJson(R"({"K":{"ask":{"link":true}}})").object());
    add("POST", "/api/v1/requests/{id}/links", {made(u"/api/v1/requests"_s, byLink)});
}

void TestRevokedWhileWaiting::addStoresAndSecrets()
{
    // The second mount waits for a confirmation, and the agent can be asked for keys.
    const auto agent = m_fixture->mintAgent();
    for (const QByteArray mount : {"old", "kv"}) {
        const QByteArray beat =
            R"({"abilities":["inspect"],"stores":[{"provider_type":"vault","cluster_name":"eu","default_mount":")" +
            mount + R"("}]})";
        QCOMPARE(m_fixture->asAgent(agent, "POST", u"/heartbeat"_s, beat).status, 204);
        // Without secrets, the second mount would need no confirmation.
        if (mount == "old")
            m_fixture->sql(test::listedSecret("eu", "vault", "a", "old") +
                           test::listedSecret("eu", "vault", "b", "old"));
    }
    const QString store = m_fixture->value("SELECT id FROM stores WHERE name = 'eu'");
    add("PUT", "/api/v1/stores/{id}/discovery", {store}, {{u"auto_discover"_s, false}});
    add("PUT", "/api/v1/stores/{id}/default-mount", {store});
    const QString renamed = m_fixture->value(
        "WITH s AS (INSERT INTO stores (provider_type, name) VALUES ('aws-sm', 'new') RETURNING "
        "id) INSERT INTO store_aliases SELECT 'aws-sm', 'old', id FROM s RETURNING store_id");
    add("PUT", "/api/v1/stores/{id}/name", {renamed});
    add("POST", "/api/v1/stores/{id}/drop-alias", {renamed}, {{u"alias"_s, u"old"_s}});
    add("DELETE", "/api/v1/stores/{id}",
        {m_fixture->value(
            "INSERT INTO stores (provider_type, name) VALUES ('aws-sm', 'gone') RETURNING id")});

    const QString secret = m_fixture->value("SELECT id FROM secrets WHERE secret_ref = 'a'");
    add("PUT", "/api/v1/secrets/{id}/due", {secret}, {{u"never_due"_s, true}});
    add("PUT", "/api/v1/secrets/{id}/watch", {secret}, {{u"outside_changes"_s, false}});
    add("POST", "/api/v1/secrets/{id}/refresh", {secret});
    add("POST", "/api/v1/comparisons", {},
        {{u"left"_s, secret}, {u"right"_s, u"vault/eu:old//b"_s}});
    const QString noticed = u"2026-05-04T09:30:00Z"_s;
    m_fixture->sql("UPDATE secrets SET changed_outside_at = '" + noticed.toLatin1() + '\'');
    add("POST", "/api/v1/secrets/{id}/acknowledge", {secret}, {{u"changed_outside_at"_s, noticed}});
    add("POST", "/api/v1/requests/preview", {},
        {{u"target_provider_type"_s, u"vault"_s}, {u"target_secret_ref"_s, u"b"_s}});
}

/// Returns a text that differs after any change by one of the calls.
QString TestRevokedWhileWaiting::state() const
{
    return m_fixture->value(
        // As texts, because XML has no infinite times.
        "SELECT md5(string_agg(query_to_xml(format('SELECT t::text FROM %I t', c.relname), true, "
        "false, '')::text, '' ORDER BY c.relname)) "
        "|| (SELECT md5(string_agg(concat(id, enabled, password_hash, second_factor), '' ORDER BY "
        "id)) FROM users WHERE email NOT LIKE 'boss@%') || (SELECT md5(string_agg(concat(id, "
        "revoked_at), '' ORDER BY id)) FROM sessions) "
        "FROM pg_class c WHERE c.relkind = 'r' AND c.relnamespace = 'public'::regnamespace "
        // The server writes the last two on its own.
        "AND c.relname NOT IN ('users', 'login_counters', 'failed_attempts', 'signing_secrets', " +
        freeTables + ")");
}

/// Takes all locks, and shows that by the advisory lock 1. Disables the account once so many calls
/// wait, or else after 20 seconds. Returns whether all of them have waited.
bool TestRevokedWhileWaiting::disableOnceWaiting(std::size_t calls) const
{
    const QByteArray allWait = "(SELECT count(*) FROM pg_stat_activity WHERE datname = "
                               "current_database() AND wait_event_type = 'Lock') >= " +
                               QByteArray::number(calls);
    QByteArray statements = R"(
        DO $$ BEGIN
            PERFORM pg_advisory_xact_lock(hashtextextended('secret-broker: who may do what', 0));
            EXECUTE (SELECT 'LOCK TABLE ' || string_agg(quote_ident(tablename), ', ') || ' IN EXCLUSIVE MODE'
                     FROM pg_tables WHERE schemaname = 'public' AND tablename NOT IN ($free_tables));
            PERFORM pg_advisory_xact_lock(1);
            FOR look IN 1..1000 LOOP
                PERFORM pg_sleep(0.02), pg_stat_clear_snapshot();
                EXIT WHEN $all_wait;
            END LOOP;
        END $$;
        UPDATE users SET enabled = false WHERE email LIKE 'boss@%';
        SELECT $all_wait)";
    statements.replace("$free_tables", freeTables).replace("$all_wait", allWait);
    return m_fixture->value(statements) == u"t";
}

void TestRevokedWhileWaiting::sendWhileDisabling(std::vector<test::Call> calls, bool &haveAllWaited)
{
    std::thread blocker([&, count = calls.size()] { haveAllWaited = disableOnceWaiting(count); });
    while (m_fixture->count("pg_locks WHERE locktype = 'advisory' AND objid = 1 AND database = "
                            "(SELECT oid FROM pg_database WHERE datname = current_database())") ==
           0)
        QTest::qWait(5);
    // Codes expire, so this one is made last. That of the next period is valid for longest.
    for (test::Call &call : calls) {
        if (call.path.toLatin1() == confirmRoute)
            call.body = jsonOf({{u"code"_s, QString::fromLatin1(m_app->code(1))}});
    }
    const auto replies = m_fixture->http->sendAll(calls);
    blocker.join();
    for (std::size_t at = 0; at < calls.size(); ++at) {
        // On a busy machine, the server refuses a call that has stood too long in its queue.
        if (!haveAllWaited && replies[at].status == 503)
            continue;
        // A vote of somebody without an account is refused with 403, and their request takes no
        // link.
        QVERIFY2(replies[at].status == 401 || replies[at].error() == u"not_eligible"_s ||
                     (calls[at].path.endsWith(u"/links"_s) && replies[at].status == 409),
                 qPrintable(QString::fromLatin1(calls[at].method) + u' ' + calls[at].path +
                            u": "_s + QString::number(replies[at].status) +
                            QString::fromUtf8(replies[at].body)));
    }
}

/// A call that comes too late for the locks proves nothing, so all are then sent again.
void TestRevokedWhileWaiting::checkTogether(const std::vector<test::Call> &calls)
{
    bool haveAllWaited = false;
    for (int attempt = 0; attempt < maxAttempts && !haveAllWaited; ++attempt) {
        sendWhileDisabling(calls, haveAllWaited);
        if (QTest::currentTestFailed())
            return;
        m_fixture->sql("UPDATE users SET enabled = true WHERE email LIKE 'boss@%'");
        QCOMPARE(state(), m_stateBefore);
    }
    QVERIFY2(haveAllWaited,
             qPrintable(u"not all calls wait, beginning with "_s + calls.front().path));
}

void TestRevokedWhileWaiting::waitingWritesHaveNoEffectAfterCallerIsRevoked()
{
    m_fixture = std::make_unique<BrokerFixture>(allFeaturesOn);
    m_fixture->addUser(u"boss"_s, {u"admin"_s});
    addAccounts();
    addRules();
    addPlaces();
    addAgents();
    addRequests();
    addFollowUps();
    addStoresAndSecrets();
    for (const http::Route &route : m_fixture->application->routes()) {
        const QByteArray title = http::nameOf(route.method) + " " + route.path;
        const bool isOfUsers =
            route.auth == http::AuthClass::Bearer || route.auth == http::AuthClass::Session;
        if (isOfUsers && route.method != http::Method::Get && !excused().contains(title))
            QVERIFY2(m_routes.contains(title), title.constData());
    }
    m_stateBefore = state();
    for (const auto &[workerPool, calls] : m_calls) {
        const std::size_t step =
            workerPool == http::WorkerPool::Password ? togetherWithPassword : together;
        for (std::size_t at = 0; at < calls.size(); at += step) {
            const auto end = std::min(at + step, calls.size());
            checkTogether({calls.begin() + static_cast<std::ptrdiff_t>(at),
                           calls.begin() + static_cast<std::ptrdiff_t>(end)});
            if (QTest::currentTestFailed())
                return;
        }
    }
}

QTEST_GUILESS_MAIN(TestRevokedWhileWaiting)
#include "tst_revoked_while_waiting.moc"
