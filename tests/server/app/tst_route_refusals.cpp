// Errors that all routes have in common: body size, rate limit, malformed headers and reused
// idempotency keys. Also tests all routes with an unreachable and a broken database.
#include "server/openapi/api_description.h"
#include "server/platform/database/connection.h"
#include "server/platform/http/router.h"
#include "server/platform/transactions/idempotency_key_repository.h"
#include "tests/server/app/route_bodies.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/response_check.h"
#include "tests/support/services/own_cluster.h"

#include <algorithm>
#include <array>

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTcpSocket>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::PostgresFixture;
using test::Reply;

namespace {

QByteArray titleOf(const http::Route &route)
{
    return http::nameOf(route.method) + " " + route.path;
}

/// Returns a call by `admin`, or by `agent` on agent routes. No id in the path exists except the
/// agent's.
test::Call callOf(BrokerFixture &fixture, const http::Route &route,
                  const BrokerFixture::BenchAgent &agent)
{
    const bool isAgents = route.auth == http::AuthClass::Agent;
    QString path = QString::fromLatin1(route.path);
    if (isAgents)
        path.replace(u"{id}"_s, agent.id);
    path.replace(QRegularExpression(u"\\{[a-z_]+\\}"_s), u"00000000-0000-4000-8000-00000000000a"_s);
    test::Call call{.method = http::nameOf(route.method), .path = path};
    if (isAgents)
        call.headers = {{"X-Agent-Secret"_ba, agent.secret}};
    else if (route.auth == http::AuthClass::Scim)
        call.headers = test::bearer(fixture.scimToken());
    else if (route.auth != http::AuthClass::Public)
        call.headers = test::bearer(fixture.tokenOf(u"admin"_s));
    else
        call.headers = {{"X-Secret-Broker"_ba, "1"_ba}};
    return call;
}

bool takesLink(const http::Route &route)
{
    return route.auth == http::AuthClass::Public && (route.path.startsWith("/api/v1/links/") ||
                                                     route.path.startsWith("/api/v1/invitations/"));
}

QByteArray linkBodyFor(const http::Route &route)
{
    return QJsonDocument(test::bodies().at(titleOf(route)).valid).toJson();
}

/// Returns the headers that the route reads according to its description.
QStringList headersOf(const http::Route &route)
{
    const openapi::Operation &operation =
        openapi::embeddedDescription().operations.at(titleOf(route));
    QStringList names = operation.headers;
    if (operation.takesIfMatch)
        names.append(u"If-Match"_s);
    if (route.idempotency != http::Idempotency::None)
        names.append(u"Idempotency-Key"_s);
    return names;
}

QByteArray describeReply(const http::Route &route, const Reply &reply)
{
    return titleOf(route) + ": " + QByteArray::number(reply.status) + " " + reply.body;
}

QByteArray bytesOf(const test::Call &call)
{
    QByteArray text = call.method + ' ' + call.path.toLatin1() + " HTTP/1.1\r\nHost: a\r\n";
    for (const auto &[name, value] : call.headers)
        text += name + ": " + value + "\r\n";
    return text + "\r\n" + call.body;
}

Reply replyFrom(const QByteArray &response)
{
    const qsizetype headEnd = response.indexOf("\r\n\r\n");
    Reply reply{.status = response.mid(9, 3).toInt(), .body = response.mid(headEnd + 4)};
    for (const QByteArray &line :
         response.first(std::max(headEnd, qsizetype(0))).split('\n').sliced(1)) {
        const qsizetype colon = line.indexOf(':');
        reply.headers.emplace_back(line.first(colon).toLower(), line.mid(colon + 1).trimmed());
    }
    return reply;
}

/// Sends each call unchanged on its own connection, and uses the servers in turn. Returns the
/// responses after the servers have closed the connections.
std::vector<Reply> sendRaw(const std::vector<const app::Application *> &servers,
                           const std::vector<test::Call> &calls)
{
    std::vector<std::unique_ptr<QTcpSocket>> sockets;
    for (const test::Call &call : calls) {
        const QUrl server(servers[sockets.size() % servers.size()]->url());
        auto &socket = sockets.emplace_back(std::make_unique<QTcpSocket>());
        socket->connectToHost(server.host(), static_cast<quint16>(server.port()));
        socket->write(bytesOf(call));
    }
    const auto isOver = [](const auto &socket) {
        return socket->state() == QAbstractSocket::UnconnectedState;
    };
    (void)test::waitUntil([&] { return std::all_of(sockets.begin(), sockets.end(), isOver); });
    const test::ResponseCheck check(servers.front()->routes());
    std::vector<Reply> replies;
    for (std::size_t at = 0; at < calls.size(); ++at) {
        replies.push_back(replyFrom(sockets[at]->readAll()));
        check(calls[at], replies.back());
    }
    return replies;
}

/// A public route that asks the database.
const QByteArray enrollPath = "/api/v1/agents/enroll";
const QByteArray enrollment = R"({"token":"sbe_x","secret_sha256":")" + QByteArray(64, 'a') + "\"}";

} // namespace

class TestRouteRefusals : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void oversizedBodyReturns413();
    void stalledUploadsDoNotBlockOtherUsers();
    void slowCallsDoNotBlockOtherUsers_data();
    void slowCallsDoNotBlockOtherUsers();
    void validationStopsAfterTwentyErrors();
    void exceedingRateLimitReturns429();
    void reusedIdempotencyKeyWithDifferentBodyReturns422();
    void idempotencyKeyOfRunningCallReturns409();
    void malformedHeaderReturns400();
    void databaseOutageReturns503();
    void brokenSchemaReturnsGeneric500();

private:
    static void gitopsOn(config::ServerConfig &config) { config.gitops.enabled = true; }
};

/// The server rejects the body by its Content-Length, before the client sends any of it.
void TestRouteRefusals::oversizedBodyReturns413()
{
    BrokerFixture fixture(gitopsOn);
    for (const http::Route &route : fixture.application->routes()) {
        test::Call call = callOf(fixture, route, {.id = u"00000000-0000-4000-8000-00000000000a"_s});
        call.headers = {{"Content-Length"_ba, QByteArray::number(route.bodyLimit + 1)}};
        const Reply reply = sendRaw({fixture.application.get()}, {call}).front();
        QVERIFY2(reply.status == 413, describeReply(route, reply).constData());
        QCOMPARE(reply.error(), u"payload_too_large"_s);
    }
}

/// One user announces large bodies on several connections, with a token for each, and sends none of
/// them.
void TestRouteRefusals::stalledUploadsDoNotBlockOtherUsers()
{
    BrokerFixture fixture;
    fixture.addUser(u"greedy"_s, {u"developer"_s});
    const QUrl server(fixture.application->url());
    std::vector<std::unique_ptr<QTcpSocket>> promises;
    for (int i = 0; i < 8; ++i) {
        promises.push_back(std::make_unique<QTcpSocket>());
        promises.back()->connectToHost(server.host(), static_cast<quint16>(server.port()));
        promises.back()->write(
            "POST /api/v1/requests HTTP/1.1\r\nHost: a\r\nContent-Length: 4194304"
            "\r\nAuthorization: Bearer " +
            fixture.makeToken(u"greedy"_s) + "\r\n\r\n");
    }
    QTRY_VERIFY(fixture.get(u"/metrics"_s, {}).body.contains("in_flight 4194304\n"));
    // Waits until the server has read all of these requests.
    QTest::qWait(300);
    const QByteArray value(256 * 1024, 'v');
    const Reply reply = fixture.post(
        u"/api/v1/requests"_s, u"developer"_s,
        R"({"target_provider_type":"file","target_secret_ref":"x","justification":"y","key_values":{"K":")" +
            value + R"("}})");
    QVERIFY2(reply.status == 201, reply.body.constData());
    QVERIFY(fixture.get(u"/metrics"_s, {}).body.contains("in_flight 4194304\n"));
}

void TestRouteRefusals::slowCallsDoNotBlockOtherUsers_data()
{
    QTest::addColumn<QString>("sender");
    for (const char *sender : {"session", "token", "agent", "login"})
        QTest::newRow(sender) << QString::fromLatin1(sender);
}

/// One sender's calls hang on a database lock, and outnumber the workers.
void TestRouteRefusals::slowCallsDoNotBlockOtherUsers()
{
    QFETCH(QString, sender);
    BrokerFixture fixture([](config::ServerConfig &config) {
        test::withoutStatementTimeout(config);
        config.trustedProxies = {QHostAddress::parseSubnet(u"127.0.0.1/32"_s)};
    });
    const auto loginFrom = [](const QByteArray &address, const QByteArray &name) {
        return test::Call{"POST",
                          u"/api/v1/auth/login"_s,
                          R"({"email":")" + name + R"(@example.org","password":")" +
                              BrokerFixture::password + "\"}",
                          {{"X-Forwarded-For", address}}};
    };
    const auto agent = fixture.mintAgent();
    fixture.addUser(u"slow"_s, {u"admin"_s});
    fixture.addUser(u"other"_s, {u"developer"_s});
    const QString path = u"/api/v1/jobs"_s;
    const std::map<QString, test::Call> calls{
        {u"session"_s, {.path = path, .headers = test::bearer(fixture.tokenOf(u"slow"_s))}},
        {u"token"_s, {.path = path, .headers = test::bearer(fixture.makeToken(u"slow"_s))}},
        {u"agent"_s,
         {"POST",
          u"/api/v1/agents/%1/jobs/%1/renew"_s.arg(agent.id),
          {},
          {{"X-Agent-Secret", agent.secret}, {"X-Claim-Id", agent.id.toLatin1()}}}},
        {u"login"_s, loginFrom("192.0.2.1", "slow")}};
    const QByteArrayList others{fixture.tokenOf(u"other"_s), fixture.makeToken(u"other"_s)};

    storage::Transaction lock(fixture.db.database.connection());
    fixture.db.database.connection().run(u"LOCK sync_jobs"_s);
    (void)lock.query(u"SELECT 1 FROM users WHERE email = 'slow@example.org' FOR UPDATE"_s);
    QByteArray padding;
    const QUrl server(fixture.application->url());
    std::array<QTcpSocket, 10> sockets;
    for (QTcpSocket &socket : sockets) {
        test::Call slow = calls.at(sender);
        // Identical logins would count as one credential, whatever their address.
        if (sender == u"login")
            slow.body += padding.append(' ');
        slow.headers.emplace_back("Content-Length", QByteArray::number(slow.body.size()));
        socket.connectToHost(server.host(), static_cast<quint16>(server.port()));
        socket.write(bytesOf(slow));
    }
    const QByteArray hanging =
        "pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
    QTRY_VERIFY(fixture.count(hanging) >= (sender == u"login" ? 1 : 5));

    for (const QByteArray &token : others)
        QCOMPARE(fixture.http->send({.path = u"/api/v1/users/me"_s, .headers = test::bearer(token)})
                     .status,
                 200);
    QCOMPARE(fixture.http->send(loginFrom("192.0.2.2", "other")).status, 200);
}

void TestRouteRefusals::validationStopsAfterTwentyErrors()
{
    BrokerFixture fixture;
    QJsonObject unknown;
    for (int number = 0; number < 2000; ++number)
        unknown.insert(u"member%1"_s.arg(number), u"x"_s);
    // The body's reader finds the errors in the first, and a rule finds those in the second.
    for (const QJsonObject &body :
         {unknown, QJsonObject{{u"name"_s, u"p"_s},
                               {u"workflow_id"_s,
                                fixture.value("SELECT id FROM workflow_definitions LIMIT 1")},
                               {u"selector"_s, unknown}}}) {
        const Reply reply =
            fixture.post(u"/api/v1/policies"_s, u"admin"_s, QJsonDocument(body).toJson());
        QCOMPARE(reply.json()[u"errors"].toArray().size(), 20);
        QVERIFY2(
            reply.json()[u"detail"].toString().endsWith(u"At least 15 more fields are invalid."_s),
            reply.body.constData());
    }
}

void TestRouteRefusals::exceedingRateLimitReturns429()
{
    BrokerFixture fixture([](config::ServerConfig &config) {
        gitopsOn(config);
        config.requestsPerMinute = 1;
    });
    int refused = 0;
    for (const http::Route &route : fixture.application->routes()) {
        // Agents get no 429, and public routes have other limits.
        if (route.auth == http::AuthClass::Agent || route.auth == http::AuthClass::Public)
            continue;
        // Uses up the quota that has returned since the last call.
        (void)fixture.get(u"/api/v1/users/me"_s, u"admin"_s);
        (void)fixture.asScim("GET", u"/Schemas"_s);
        const Reply reply = fixture.http->send(callOf(fixture, route, {}));
        QVERIFY2(reply.status == 429, describeReply(route, reply).constData());
        QVERIFY2(reply.header("retry-after").toInt() >= 1, titleOf(route).constData());
        ++refused;
    }
    QVERIFY(refused > 50);
}

void TestRouteRefusals::reusedIdempotencyKeyWithDifferentBodyReturns422()
{
    BrokerFixture fixture(gitopsOn);
    const client::HttpHeaders key{{"Idempotency-Key"_ba, "used"_ba}};
    QCOMPARE(fixture.post(u"/api/v1/projects"_s, u"admin"_s, R"({"name":"shop"})", key).status,
             201);
    int refused = 0;
    for (const http::Route &route : fixture.application->routes()) {
        if (route.idempotency == http::Idempotency::None ||
            route.idempotency == http::Idempotency::Handler)
            continue;
        test::Call call = callOf(fixture, route, {});
        call.headers.push_back(key.front());
        call.body = "{}";
        // Stores the key for this route, too, as if the first call had used it.
        fixture.sql("INSERT INTO idempotency_keys SELECT identity, '" + call.method + "', '" +
                    call.path.toLatin1() +
                    "', key, fingerprint, status, answer, resource_id, expires_at FROM "
                    "idempotency_keys WHERE path = '/api/v1/projects' ON CONFLICT DO NOTHING");
        const Reply reply = fixture.http->send(call);
        QVERIFY2(reply.status == 422, describeReply(route, reply).constData());
        QCOMPARE(reply.error(), u"idempotency_mismatch"_s);
        ++refused;
    }
    QVERIFY(refused > 15);
}

/// Each call waits for the first one until a timeout, so all are sent at the same time.
void TestRouteRefusals::idempotencyKeyOfRunningCallReturns409()
{
    BrokerFixture fixture([](config::ServerConfig &config) {
        gitopsOn(config);
        // Enough workers for one user that no call times out in the queue.
        config.databaseMaxConnections = 19;
    });
    const auto second = fixture.startAnother();
    const auto third = fixture.startAnother();
    const QString identity = u"user:"_s + fixture.idOf(u"admin"_s).toString(QUuid::WithoutBraces);
    // Holds the locks of the keys, as running calls do.
    storage::Transaction first(fixture.db.database.connection());
    std::vector<test::Call> calls;
    for (const http::Route &route : fixture.application->routes()) {
        if (route.idempotency == http::Idempotency::None ||
            route.idempotency == http::Idempotency::Handler)
            continue;
        test::Call call = callOf(fixture, route, {});
        QVERIFY(!storage::idempotency_keys::lock(first,
                                                 {.identity = identity,
                                                  .method = QString::fromLatin1(call.method),
                                                  .path = call.path,
                                                  .key = u"slow"_s},
                                                 0)
                     .isTimeout);
        call.headers.insert(call.headers.end(), {{"Idempotency-Key"_ba, "slow"_ba},
                                                 {"Content-Length"_ba, "2"_ba},
                                                 {"Connection"_ba, "close"_ba}});
        call.body = "{}";
        calls.push_back(call);
    }
    QVERIFY(calls.size() > 15);
    for (const Reply &reply :
         sendRaw({fixture.application.get(), second.get(), third.get()}, calls)) {
        QVERIFY2(reply.status == 409, reply.body.constData());
        QCOMPARE(reply.error(), u"in_progress"_s);
    }
}

void TestRouteRefusals::malformedHeaderReturns400()
{
    BrokerFixture fixture(gitopsOn);
    const auto agent = fixture.mintAgent();
    const std::vector<std::pair<QString, QByteArray>> malformed{
        {u"Idempotency-Key"_s, "two words"_ba},
        {u"If-Match"_s, "no tag"_ba},
        {u"X-Claim-Id"_s, "no id"_ba},
    };
    int refused = 0;
    for (const http::Route &route : fixture.application->routes()) {
        const QStringList taken = headersOf(route);
        for (const auto &[name, value] : malformed) {
            if (!taken.contains(name))
                continue;
            test::Call call = callOf(fixture, route, agent);
            call.headers.emplace_back(name.toLatin1(), value);
            const auto body = test::bodies().find(titleOf(route));
            if (body != test::bodies().end())
                call.body = QJsonDocument(body->second.valid).toJson();
            const Reply reply = fixture.http->send(call);
            QVERIFY2(reply.status == 400, describeReply(route, reply).constData());
            QCOMPARE(reply.error(), u"invalid_header"_s);
            ++refused;
        }
    }
    QVERIFY(refused > 30);
}

void TestRouteRefusals::databaseOutageReturns503()
{
    test::useOwnCluster();
    BrokerFixture fixture(gitopsOn);
    const auto agent = fixture.mintAgent();
    std::vector<std::pair<const http::Route *, test::Call>> calls;
    for (const http::Route &route : fixture.application->routes()) {
        if (route.auth != http::AuthClass::Public)
            calls.emplace_back(&route, callOf(fixture, route, agent));
        if (takesLink(route)) {
            calls.emplace_back(&route, callOf(fixture, route, agent));
            calls.back().second.body = linkBodyFor(route);
        }
        if (route.path != enrollPath && route.path != "/api/v1/auth/browser-login")
            continue;
        calls.emplace_back(&route, callOf(fixture, route, agent));
        calls.back().second.body = route.path == enrollPath
                                       ? QByteArray(enrollment)
                                       : R"({"email":"a@b.c","password":"x"})"_ba;
    }
    QVERIFY(calls.size() > 60);
    PostgresFixture::instance().stop();
    QStringList others;
    for (const auto &[route, call] : calls) {
        const Reply reply = fixture.http->send(call);
        if (reply.status != 503 || reply.header("retry-after").toInt() < 1)
            others.append(QString::fromUtf8(describeReply(*route, reply)));
    }
    PostgresFixture::instance().start();
    QCOMPARE(others, QStringList());
}

/// The response to an internal error has no details.
void TestRouteRefusals::brokenSchemaReturnsGeneric500()
{
    BrokerFixture fixture(gitopsOn);
    const auto agent = fixture.mintAgent();
    fixture.tokenOf(u"admin"_s);
    (void)fixture.scimToken();
    fixture.sql("ALTER TABLE users RENAME TO people; ALTER TABLE agents RENAME TO machines;"
                "ALTER TABLE scim_tokens RENAME TO badges");
    int failed = 0;
    for (const http::Route &route : fixture.application->routes()) {
        // Without an identity provider or security key, their routes do not ask the database.
        if (route.auth == http::AuthClass::Public &&
            (route.method == http::Method::Get || route.path.contains("/oidc/") ||
             route.path.contains("/security-key")))
            continue;
        test::Call call = callOf(fixture, route, agent);
        if (route.path.endsWith("login") && route.auth == http::AuthClass::Public)
            call.body = R"({"email":"admin@example.org","password":"x"})";
        if (route.path.endsWith("trust-login"))
            call.body = R"({"email":"admin@example.org","token":"x"})";
        if (route.path == enrollPath)
            call.body = enrollment;
        if (takesLink(route))
            call.body = linkBodyFor(route);
        const Reply reply = fixture.http->send(call);
        QVERIFY2(reply.status == 500, describeReply(route, reply).constData());
        QCOMPARE(reply.error(), u"internal_error"_s);
        QCOMPARE(reply.object().value("detail"_L1).toString(),
                 u"The server encountered an error. Search its log for this correlation ID to find "
                 u"the cause."_s);
        ++failed;
    }
    QVERIFY(failed > 60);
}

QTEST_GUILESS_MAIN(TestRouteRefusals)
#include "tst_route_refusals.moc"
