// Invariant S7: calls every route of the server as every kind of caller. route_gates.cpp lists the
// expected access rules. A route without one fails the test.
#include "server/platform/http/router.h"
#include "tests/server/app/route_gates.h"
#include "tests/support/broker/broker_fixture.h"

#include <set>

#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::gates;
using test::Reply;

namespace {

/// Permissions of the seeded roles other than `admin`, which holds all of them.
const std::map<QString, QStringList> &roles()
{
    static const std::map<QString, QStringList> table{
        {u"approver"_s, {u"secret.approve"_s, u"secret.list"_s, u"agent.list"_s}},
        {u"developer"_s, {u"secret.request"_s, u"secret.list"_s, u"agent.list"_s}},
        {u"auditor"_s, {u"audit.read"_s, u"request.read_all"_s, u"secret.list"_s, u"agent.list"_s}},
        {u"nobody"_s, {}},
    };
    return table;
}

bool holds(const QString &role, const QString &permission)
{
    return role == u"admin" || roles().at(role).contains(permission);
}

QByteArray titleOf(const http::Route &route)
{
    return http::nameOf(route.method) + " " + route.path;
}

bool passesAsAuditor(const QString &role, const http::Route &route)
{
    static const QByteArrayList lists{"GET /api/v1/group-roles", "GET /api/v1/scim-tokens",
                                      "GET /api/v1/users/{id}/trusts",
                                      "GET /api/v1/policies/{id}/approvers"};
    return role == u"auditor" && lists.contains(titleOf(route));
}

QString gateOf(const http::Route &route)
{
    const auto gate = gates().find(titleOf(route));
    return gate == gates().end() ? QString() : gate->second;
}

/// Returns a call with ids that do not exist, except for the agent's id.
test::Call callOf(const http::Route &route, const QString &agentId)
{
    QString path = QString::fromLatin1(route.path);
    if (route.auth == http::AuthClass::Agent)
        path.replace(u"{id}"_s, agentId);
    path.replace(QRegularExpression(u"\\{[a-z_]+\\}"_s), u"00000000-0000-4000-8000-00000000000a"_s);
    // The event stream does not end, so HEAD requests only its headers.
    const bool isEndless = route.path == "/api/v1/events";
    return {.method = isEndless ? "HEAD"_ba : http::nameOf(route.method),
            .path = path,
            // No route accepts an array as body, so authorized calls change nothing.
            .body = route.method == http::Method::Get ? QByteArray() : "[]"_ba};
}

/// Enables the GitOps routes, so that the server has all routes.
void gitopsOn(config::ServerConfig &config)
{
    config.gitops.enabled = true;
}

QByteArray bearerToken(const QByteArray &token)
{
    return "Bearer " + token;
}

} // namespace

class TestAuthorizationMatrix : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void matrixCoversEveryRoute();
    void gitopsRoutesReturn404WhenDisabled();
    void unauthenticatedCallersAreRefused();
    void eachRoleReachesOnlyPermittedRoutes();
    void agentRoutesRequireAgentsOwnSecret();
    void scimTokensWorkOnlyOnScimRoutes();
    void requestAccessDependsOnOwnershipAndRole();
    void onlyRequesterCanRevealValues();
    void scopedApproverSeesOnlyRequestsInScope();
    void refusedVotesAreAudited();
};

void TestAuthorizationMatrix::matrixCoversEveryRoute()
{
    BrokerFixture fixture(gitopsOn);
    std::set<QByteArray> served;
    for (const http::Route &route : fixture.application->routes()) {
        QVERIFY2(!gateOf(route).isEmpty(), titleOf(route).constData());
        // A rule is one of these keywords or the permission in the route table.
        const QStringList keywords{u"public"_s, u"agent"_s, u"scim"_s, u"session"_s, u"bearer"_s};
        const bool isKeyword = keywords.contains(gateOf(route));
        QCOMPARE(isKeyword ? QString() : gateOf(route), route.permission);
        served.insert(titleOf(route));
    }
    for (const auto &[title, gate] : gates())
        QVERIFY2(served.contains(title), title.constData());
}

void TestAuthorizationMatrix::gitopsRoutesReturn404WhenDisabled()
{
    std::map<QByteArray, test::Call> calls;
    {
        // Ends the first server before the second one starts.
        BrokerFixture with(gitopsOn);
        for (const http::Route &route : with.application->routes())
            calls.emplace(titleOf(route), callOf(route, {}));
    }
    BrokerFixture fixture;
    for (const http::Route &route : fixture.application->routes())
        calls.erase(titleOf(route));
    QCOMPARE(calls.size(), std::size_t{10});
    for (auto &[title, call] : calls) {
        QVERIFY2(title.contains("argocd") || title.contains("gitops"), title.constData());
        for (const QString &who : {u"admin"_s, u"nobody"_s}) {
            call.headers = test::bearer(fixture.tokenOf(who));
            const Reply reply = fixture.http->send(call);
            QVERIFY2(reply.status == 404, (title + reply.body).constData());
            QCOMPARE(reply.error(), u"not_found"_s);
        }
    }
}

/// Covers missing, invalid, expired and revoked credentials, disabled users, and an agent's secret
/// on user routes.
void TestAuthorizationMatrix::unauthenticatedCallersAreRefused()
{
    BrokerFixture fixture(gitopsOn);
    const auto agent = fixture.mintAgent();
    fixture.addUser(u"gone"_s, {u"admin"_s});
    fixture.addUser(u"late"_s, {u"admin"_s});
    fixture.addUser(u"out"_s, {u"admin"_s});
    const QByteArray disabled = fixture.login(u"gone"_s);
    const QByteArray expired = fixture.login(u"late"_s);
    const QByteArray loggedOut = fixture.login(u"out"_s);
    fixture.sql("UPDATE users SET enabled = false WHERE email LIKE 'gone@%';"
                "UPDATE sessions SET expires_at = now() - interval '1 second' WHERE user_id = "
                "(SELECT id FROM users WHERE email LIKE 'late@%');"
                "UPDATE sessions SET revoked_at = now() WHERE user_id = "
                "(SELECT id FROM users WHERE email LIKE 'out@%')");
    const std::vector<std::pair<const char *, client::HttpHeaders>> strangers{
        {"nobody", {}},
        {"garbage", {{"Authorization"_ba, "Bearer x.y.z"_ba}, {"X-Agent-Secret"_ba, "x"_ba}}},
        {"disabled", {{"Authorization"_ba, bearerToken(disabled)}}},
        {"expired", {{"Authorization"_ba, bearerToken(expired)}}},
        {"logged out", {{"Authorization"_ba, bearerToken(loggedOut)}}},
        {"user id", {{"X-User-Id"_ba, fixture.idOf(u"admin"_s).toByteArray(QUuid::WithoutBraces)}}},
    };
    int refused = 0;
    for (const http::Route &route : fixture.application->routes()) {
        if (gateOf(route) == u"public")
            continue;
        for (const auto &[who, headers] : strangers) {
            test::Call call = callOf(route, agent.id);
            call.headers = headers;
            const Reply reply = fixture.http->send(call);
            QVERIFY2(reply.status == 401,
                     qPrintable(u"%1 %2: %3"_s.arg(QString::fromLatin1(titleOf(route)),
                                                   QString::fromLatin1(who),
                                                   QString::number(reply.status))));
            QVERIFY2(!reply.header("www-authenticate").isEmpty(), titleOf(route).constData());
            ++refused;
        }
        test::Call wrongDoor = callOf(route, agent.id);
        wrongDoor.headers = gateOf(route) == u"agent"
                                ? client::HttpHeaders{{"Authorization"_ba,
                                                       bearerToken(fixture.tokenOf(u"admin"_s))}}
                                : client::HttpHeaders{{"X-Agent-Secret"_ba, agent.secret}};
        QVERIFY2(fixture.http->send(wrongDoor).status == 401, titleOf(route).constData());
    }
    QVERIFY(refused > 150);
}

void TestAuthorizationMatrix::eachRoleReachesOnlyPermittedRoutes()
{
    BrokerFixture fixture(gitopsOn);
    const auto agent = fixture.mintAgent();
    int opened = 0;
    int closed = 0;
    for (const http::Route &route : fixture.application->routes()) {
        const QString gate = gateOf(route);
        if (gate == u"public" || gate == u"agent" || gate == u"scim" ||
            route.path == "/api/v1/auth/logout")
            continue;
        for (const QString &role :
             {u"admin"_s, u"approver"_s, u"developer"_s, u"auditor"_s, u"nobody"_s}) {
            test::Call call = callOf(route, agent.id);
            call.headers = test::bearer(fixture.tokenOf(role));
            const Reply reply = fixture.http->send(call);
            const QByteArray what = titleOf(route) + " by " + role.toLatin1() + ": " +
                                    QByteArray::number(reply.status) + " " + reply.body;
            const bool isGated = gate != u"bearer" && gate != u"session";
            if (isGated && !holds(role, gate) && !passesAsAuditor(role, route)) {
                QVERIFY2(reply.status == 403, what.constData());
                QVERIFY2(reply.error() == u"missing_permission", what.constData());
                QVERIFY2(reply.body.contains(gate.toLatin1()), what.constData());
                ++closed;
            } else {
                // Access was granted. The handler then finds no such id or no object in the body.
                const bool isBehind =
                    reply.status == 200 || reply.status == 400 || reply.status == 404;
                QVERIFY2(isBehind, what.constData());
                ++opened;
            }
        }
    }
    QVERIFY(opened > 50);
    QVERIFY(closed > 10);
    QCOMPARE(fixture.count("access_requests"), 0);
    QCOMPARE(fixture.count("sync_jobs"), 0);
    QCOMPARE(fixture.count("agents"), 1);
    // Each rejected call of an authenticated user is audited.
    QCOMPARE(
        fixture.count("audit_events WHERE status = 'denied' AND action = 'missing_permission'"),
        closed);
}

void TestAuthorizationMatrix::agentRoutesRequireAgentsOwnSecret()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const auto other = fixture.mintAgent();
    const auto revoked = fixture.mintAgent();
    QCOMPARE(fixture.post(u"/api/v1/agents/"_s + revoked.id + u"/revoke"_s, u"admin"_s).status,
             204);
    int tried = 0;
    for (const http::Route &route : fixture.application->routes()) {
        if (gateOf(route) != u"agent")
            continue;
        const auto statusOf = [&](const QString &agentId, const client::HttpHeaders &headers) {
            test::Call call = callOf(route, agentId);
            call.headers = headers;
            return fixture.http->send(call).status;
        };
        const QByteArray title = titleOf(route);
        const client::HttpHeaders own{{"X-Agent-Secret"_ba, agent.secret}};
        const int status = statusOf(agent.id, own);
        QVERIFY2(status != 401 && status != 403, title.constData());
        QVERIFY2(statusOf(other.id, own) == 401, title.constData());
        QVERIFY2(statusOf(revoked.id, {{"X-Agent-Secret"_ba, revoked.secret}}) == 401,
                 title.constData());
        QVERIFY2(statusOf(agent.id, {{"X-Agent-Secret"_ba, ""_ba}}) == 401, title.constData());
        QVERIFY2(statusOf(agent.id, {{"X-Agent-Secret"_ba, agent.secret.toLower()}}) == 401,
                 title.constData());
        QVERIFY2(statusOf(QUuid::createUuid().toString(QUuid::WithoutBraces), own) == 401,
                 title.constData());
        QVERIFY2(statusOf(u"not-an-id"_s, own) == 400, title.constData());
        ++tried;
    }
    QCOMPARE(tried, 16);
}

/// The most powerful credentials of people do not open the routes of identity providers either.
void TestAuthorizationMatrix::scimTokensWorkOnlyOnScimRoutes()
{
    BrokerFixture fixture(gitopsOn);
    const auto agent = fixture.mintAgent();
    const QByteArray scim = fixture.scimToken();
    const std::vector<QByteArray> others{fixture.tokenOf(u"admin"_s), fixture.makeToken(u"admin"_s),
                                         scim.chopped(1) + 'x', scim.toUpper()};
    int opened = 0;
    for (const http::Route &route : fixture.application->routes()) {
        const QString gate = gateOf(route);
        if (gate == u"public")
            continue;
        const auto statusWith = [&](const QByteArray &token) {
            test::Call call = callOf(route, agent.id);
            call.headers = test::bearer(token);
            return fixture.http->send(call).status;
        };
        const int status = statusWith(scim);
        if (gate != u"scim") {
            QVERIFY2(status == 401, titleOf(route).constData());
            continue;
        }
        const bool isBehind = status == 200 || status == 400 || status == 404;
        QVERIFY2(isBehind, titleOf(route).constData());
        for (const QByteArray &other : others)
            QVERIFY2(statusWith(other) == 401, titleOf(route).constData());
        ++opened;
    }
    QCOMPARE(opened, 17);
    fixture.sql("UPDATE scim_tokens SET revoked_at = now()");
    QCOMPARE(fixture.http->send({.path = u"/api/v1/scim/v2/Users"_s, .headers = test::bearer(scim)})
                 .status,
             401);
}

void TestAuthorizationMatrix::requestAccessDependsOnOwnershipAndRole()
{
    BrokerFixture fixture(gitopsOn);
    fixture.addUser(u"neighbour"_s, {u"developer"_s});
    const QString patch = u"/api/v1/requests/"_s + fixture.submitPatch();
    const QString read = u"/api/v1/requests/"_s + fixture.submitRead(R"(["K"])");
    const QString wrap = patch + u"/wraps/"_s + fixture.value("SELECT id FROM secret_wraps");
    const QStringList people{u"developer"_s, u"neighbour"_s, u"auditor"_s,
                             u"approver"_s,  u"admin"_s,     u"nobody"_s};

    struct Row
    {
        QByteArray method;
        QString path;
        QByteArray body;
        std::vector<int> expected;
    };

    const QString toDecide = u"/api/v1/requests/"_s + fixture.submitPatch();
    const std::vector<Row> rows{
        {"GET", patch, "", {200, 404, 200, 200, 200, 404}},
        {"GET", patch + u"/explain"_s, "", {200, 404, 200, 200, 200, 404}},
        {"GET", patch + u"/timeline"_s, "", {200, 404, 200, 200, 200, 404}},
        {"GET", patch + u"/wraps"_s, "", {200, 404, 403, 403, 403, 404}},
        {"GET", patch + u"/gitops"_s, "", {200, 404, 403, 403, 403, 404}},
        {"GET", read + u"/wraps"_s, "", {200, 404, 403, 403, 403, 404}},
        // Values of a patch are never revealed to users, not even to the requester.
        {"GET", wrap, "", {404, 404, 404, 404, 404, 404}},
        {"POST", wrap + u"/consume"_s, "{}", {404, 404, 404, 404, 404, 404}},
        // Users who see a request but may not decide on it get 403 instead of 404. This includes
        // the requester.
        {"POST", toDecide + u"/reject"_s, R"({"reason":"no"})", {403, 404, 403, 200, 409, 404}},
        {"POST", read + u"/cancel"_s, "{}", {200, 404, 403, 403, 403, 404}},
    };
    for (const Row &row : rows) {
        for (qsizetype at = 0; at < people.size(); ++at) {
            const Reply reply = fixture.call(row.method, row.path, people[at], row.body);
            const QString what = u"%1 %2 by %3: %4 %5"_s.arg(
                QString::fromLatin1(row.method), row.path, people[at],
                QString::number(reply.status), QString::fromUtf8(reply.body));
            QVERIFY2(reply.status == row.expected[static_cast<std::size_t>(at)], qPrintable(what));
        }
    }
    // Lists contain the same requests that each user can open.
    for (const auto &[name, shown] : std::vector<std::pair<QString, int>>{{u"developer"_s, 3},
                                                                          {u"neighbour"_s, 0},
                                                                          {u"approver"_s, 3},
                                                                          {u"auditor"_s, 3},
                                                                          {u"admin"_s, 3},
                                                                          {u"nobody"_s, 0}})
        QCOMPARE(int(fixture.get(u"/api/v1/requests"_s, name).json().toArray().size()), shown);
}

/// Other users try first, while the values of an executed read are available.
void TestAuthorizationMatrix::onlyRequesterCanRevealValues()
{
    BrokerFixture fixture;
    fixture.addUser(u"neighbour"_s, {u"developer"_s});
    const auto agent = fixture.mintAgent();
    const QString id = fixture.submitRead(R"(["BY_GET","BY_POST"])");
    fixture.approve(id);
    const Reply job = fixture.asAgent(agent, "POST", u"/jobs/claim"_s);
    QStringList wraps;
    for (const QByteArray key : {"BY_GET", "BY_POST"}) {
        const Reply stored =
            fixture.asAgent(agent, "POST", u"/wraps"_s,
                            R"({"request_id":")" + id.toLatin1() +
                                R"(","value":"c2VjcmV0","key_name":")" + key + "\"}");
        wraps.append(u"/api/v1/requests/"_s + id + u"/wraps/"_s +
                     stored.object().value("wrap_id"_L1).toString());
    }
    const QString done = u"/jobs/%1/complete"_s.arg(job.object().value("id"_L1).toString());
    QCOMPARE(fixture.asAgent(agent, "POST", done, R"({"status":"succeeded"})").status, 204);

    const std::vector<std::pair<QString, int>> people{{u"neighbour"_s, 404}, {u"auditor"_s, 403},
                                                      {u"approver"_s, 403},  {u"admin"_s, 403},
                                                      {u"nobody"_s, 404},    {u"developer"_s, 200}};
    for (const auto &[who, expected] : people) {
        for (const Reply &reply :
             {fixture.get(wraps[0], who), fixture.post(wraps[1] + u"/consume"_s, who)}) {
            QVERIFY2(reply.status == expected, qPrintable(who + QString::fromUtf8(reply.body)));
            QCOMPARE(reply.body.contains("c2VjcmV0"), expected == 200);
        }
    }
}

void TestAuthorizationMatrix::scopedApproverSeesOnlyRequestsInScope()
{
    BrokerFixture fixture;
    const QUuid inScope = fixture.addUser(u"inside"_s);
    const QUuid outOfScope = fixture.addUser(u"outside"_s);
    fixture.grant(inScope, u"approver"_s, R"({"secret_ref_prefix":"app/"})");
    fixture.grant(outOfScope, u"approver"_s, R"({"secret_ref_prefix":"bank/"})");
    const QString path = u"/api/v1/requests/"_s + fixture.submitPatch();
    QCOMPARE(fixture.get(path, u"inside"_s).object().value("may_decide"_L1), QJsonValue(true));
    QCOMPARE(fixture.get(path, u"outside"_s).status, 404);
    QCOMPARE(fixture.post(path + u"/approve"_s, u"outside"_s).status, 404);
    QCOMPARE(fixture.post(path + u"/approve"_s, u"inside"_s).status, 200);
}

void TestAuthorizationMatrix::refusedVotesAreAudited()
{
    BrokerFixture fixture;
    const QString id = fixture.submitPatch();
    const QString path = u"/api/v1/requests/"_s + id;
    QCOMPARE(fixture.post(path + u"/approve"_s, u"auditor"_s).status, 403);
    const QByteArray voter = fixture.idOf(u"auditor"_s).toByteArray(QUuid::WithoutBraces);
    QCOMPARE(
        fixture.count("audit_events WHERE action = 'request.approve' AND status = 'denied' AND "
                      "actor = 'user:" +
                      voter + "' AND resource = 'request:" + id.toLatin1() +
                      "' AND correlation_id = '" + id.toLatin1() + "'"),
        1);
    // `approver_id` must name the caller.
    const QByteArray other = fixture.idOf(u"admin"_s).toByteArray(QUuid::WithoutBraces);
    const Reply foreign =
        fixture.post(path + u"/approve"_s, u"approver"_s, R"({"approver_id":")" + other + "\"}");
    QCOMPARE(foreign.status, 403);
    QCOMPARE(foreign.error(), u"identity_mismatch"_s);
    QCOMPARE(fixture.count("approvals"), 0);
}

QTEST_GUILESS_MAIN(TestAuthorizationMatrix)
#include "tst_authorization_matrix.moc"
