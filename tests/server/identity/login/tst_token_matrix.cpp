// Invariant S7 for API tokens, service accounts and grants with a scope, on every route. Also
// checks that the role `admin` has every permission that a route needs.
#include "server/platform/http/router.h"
#include "shared/model/permission.h"
#include "tests/support/broker/broker_fixture.h"

#include <set>

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using http::AuthClass;
using test::BrokerFixture;
using test::Reply;

namespace {

/// Routes that reject API tokens regardless of their permissions. Tokens cannot change passwords,
/// create tokens or grant roles.
const std::set<QByteArray> &sessionsOnly()
{
    static const std::set<QByteArray> table{
        "POST /api/v1/auth/logout",
        "POST /api/v1/auth/password",
        "PUT /api/v1/users/{id}",
        "POST /api/v1/users/{id}/erase-name",
        "PUT /api/v1/users/{id}/password",
        "POST /api/v1/users/{id}/tokens",
        "POST /api/v1/users/{id}/trusts",
        "POST /api/v1/user-roles",
        "POST /api/v1/invitations",
        "PUT /api/v1/users/{id}/identity",
        "POST /api/v1/protections",
        "POST /api/v1/protections/remove",
        "POST /api/v1/group-roles",
        "POST /api/v1/auth/fresh-login",
        "POST /api/v1/auth/oidc/fresh-login",
        "GET /api/v1/auth/second-factor",
        "POST /api/v1/auth/second-factor",
        "POST /api/v1/auth/second-factor/security-keys",
        "POST /api/v1/auth/second-factor/confirm",
        "POST /api/v1/auth/second-factor/disable",
        "DELETE /api/v1/users/{id}/second-factor",
        "POST /api/v1/scim-tokens",
    };
    return table;
}

void everythingOn(config::ServerConfig &config)
{
    config.gitops.enabled = true;
}

QByteArray titleOf(const http::Route &route)
{
    return http::nameOf(route.method) + " " + route.path;
}

bool isForPeople(const http::Route &route)
{
    return route.auth == AuthClass::Bearer || route.auth == AuthClass::Session;
}

/// Sends unknown ids and a body that no route accepts, so that authorized calls change nothing.
Reply callWith(BrokerFixture &fixture, const http::Route &route, const QByteArray &token)
{
    QString path = QString::fromLatin1(route.path);
    path.replace(QRegularExpression(u"\\{[a-z_]+\\}"_s), u"00000000-0000-4000-8000-00000000000a"_s);
    // The event stream does not end. This parameter is rejected after the permission check.
    if (route.path == "/api/v1/events")
        path += u"?surprise=1"_s;
    return fixture.http->send({.method = http::nameOf(route.method),
                               .path = path,
                               .body = route.method == http::Method::Get ? QByteArray() : "[]"_ba,
                               .headers = test::bearer(token)});
}

QByteArray describeReply(const http::Route &route, const Reply &reply)
{
    return titleOf(route) + ": " + QByteArray::number(reply.status) + " " + reply.body;
}

} // namespace

class TestTokenMatrix : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyRoutePermissionIsInCatalogueAndAdminRole();
    void expiredRevokedAndDisabledUsersTokensAreRejected();
    void tokensAccessOnlyRoutesTheirPermissionsAllow();
    void tokenWithoutRequestPermissionCannotRevealOrCancel();
    void scopedGrantsAllowOnlyRoutesWithScopablePermissions();
};

/// Permissions that routes need can be granted, and administrators have them.
void TestTokenMatrix::everyRoutePermissionIsInCatalogueAndAdminRole()
{
    BrokerFixture fixture(everythingOn);
    const QJsonArray seeded =
        QJsonDocument::fromJson(
            fixture.value("SELECT permissions FROM roles WHERE name = 'admin'").toUtf8())
            .array();
    for (const model::Permission &permission : model::permissionCatalogue())
        QVERIFY2(seeded.contains(permission.key), qPrintable(permission.key));
    QCOMPARE(std::size_t(seeded.size()), model::permissionCatalogue().size());
    int gated = 0;
    for (const http::Route &route : fixture.application->routes()) {
        if (route.permission.isEmpty())
            continue;
        QVERIFY2(model::findPermission(route.permission), titleOf(route).constData());
        QVERIFY2(seeded.contains(route.permission), titleOf(route).constData());
        ++gated;
    }
    QVERIFY(gated > 15);
}

void TestTokenMatrix::expiredRevokedAndDisabledUsersTokensAreRejected()
{
    BrokerFixture fixture(everythingOn);
    fixture.addServiceAccount(u"robot"_s, {u"admin"_s});
    fixture.addUser(u"away"_s, {u"admin"_s});
    const std::vector<QByteArray> tokens{fixture.makeToken(u"admin"_s),
                                         fixture.makeToken(u"robot"_s, {}, u"admin"_s),
                                         fixture.makeToken(u"away"_s)};
    fixture.sql("UPDATE api_tokens SET expires_at = now() WHERE name = 'of admin';"
                "UPDATE api_tokens SET revoked_at = now() WHERE name = 'of robot';"
                "UPDATE users SET enabled = false WHERE email LIKE 'away@%'");
    for (const http::Route &route : fixture.application->routes()) {
        if (!isForPeople(route))
            continue;
        for (const QByteArray &token : tokens) {
            const Reply reply = callWith(fixture, route, token);
            QVERIFY2(reply.status == 401, describeReply(route, reply).constData());
            QVERIFY2(reply.error() == u"unauthenticated", describeReply(route, reply).constData());
        }
    }
}

/// Tokens of an administrator and of a service account with the role `admin`. Each has one with all
/// permissions and one with none.
void TestTokenMatrix::tokensAccessOnlyRoutesTheirPermissionsAllow()
{
    BrokerFixture fixture(everythingOn);
    fixture.addServiceAccount(u"robot"_s, {u"admin"_s});
    const std::vector<std::pair<QByteArray, bool>> tokens{
        {fixture.makeToken(u"admin"_s), true},
        {fixture.makeToken(u"admin"_s, "[]"), false},
        {fixture.makeToken(u"robot"_s, {}, u"admin"_s), true},
        {fixture.makeToken(u"robot"_s, "[]", u"admin"_s), false}};
    int tried = 0;
    for (const http::Route &route : fixture.application->routes()) {
        if (!isForPeople(route))
            continue;
        const bool isSessionOnly = sessionsOnly().contains(titleOf(route));
        QVERIFY2(isSessionOnly == (route.auth == AuthClass::Session), titleOf(route).constData());
        const bool isGated = !route.permission.isEmpty();
        for (const auto &[token, isWhole] : tokens) {
            const Reply reply = callWith(fixture, route, token);
            const bool isBehind = reply.status == 200 || reply.status == 400 || reply.status == 404;
            if (isSessionOnly)
                QVERIFY2(reply.error() == u"forbidden", describeReply(route, reply).constData());
            else if (!isWhole && isGated)
                QVERIFY2(reply.error() == u"missing_permission",
                         describeReply(route, reply).constData());
            else
                QVERIFY2(isBehind, describeReply(route, reply).constData());
            ++tried;
        }
    }
    QVERIFY(tried > 100);
    QCOMPARE(fixture.count("api_tokens"), 4);
}

/// Requesters may act on their own requests. Their tokens need secret.request for that.
void TestTokenMatrix::tokenWithoutRequestPermissionCannotRevealOrCancel()
{
    BrokerFixture fixture(everythingOn);
    fixture.grant(fixture.idOf(u"developer"_s), u"approver"_s, "{}");
    const QByteArray blind = fixture.makeToken(u"developer"_s, R"(["secret.list","agent.list"])");
    const QByteArray other = fixture.makeToken(u"developer"_s, R"(["secret.approve"])");
    const QByteArray own = fixture.makeToken(u"developer"_s, R"(["secret.request"])");
    const QString path = u"/api/v1/requests/"_s + fixture.submitRead(R"(["K"])");
    const QString wrap = path + u"/wraps/00000000-0000-4000-8000-00000000000a"_s;
    const auto statusOf = [&](const QByteArray &token, const QByteArray &method,
                              const QString &where) {
        return fixture.http->send({.method = method, .path = where, .headers = test::bearer(token)})
            .status;
    };
    for (const QString &where : {path, path + u"/timeline"_s, path + u"/explain"_s}) {
        QCOMPARE(statusOf(blind, "GET", where), 404);
        QCOMPARE(statusOf(own, "GET", where), 200);
    }
    const auto listedFor = [&](const QByteArray &token) {
        const QString all = u"/api/v1/requests"_s;
        return fixture.http->send({.method = "GET", .path = all, .headers = test::bearer(token)})
            .json()
            .toArray()
            .size();
    };
    QCOMPARE(listedFor(blind), 0);
    QCOMPARE(listedFor(own), 1);
    for (const auto &[method, where, status] :
         {std::tuple("GET"_ba, path + u"/wraps"_s, 200), std::tuple("GET"_ba, wrap, 404),
          std::tuple("POST"_ba, wrap + u"/consume"_s, 404),
          std::tuple("POST"_ba, path + u"/cancel"_s, 200)}) {
        QCOMPARE(statusOf(blind, method, where), 404);
        QCOMPARE(statusOf(other, method, where), 403);
        QCOMPARE(statusOf(own, method, where), status);
    }
    QCOMPARE(fixture.count("audit_events WHERE status = 'denied' AND metadata->>'token_name' = 'of "
                           "developer'"),
             4);
}

/// All permissions within one scope open exactly the routes that accept a scope.
void TestTokenMatrix::scopedGrantsAllowOnlyRoutesWithScopablePermissions()
{
    BrokerFixture fixture(everythingOn);
    fixture.grant(fixture.addUser(u"local"_s), u"admin"_s, R"({"environment":"dev"})");
    const QStringList scopable{u"secret.request"_s, u"secret.approve"_s, u"secret.list"_s,
                               u"project.edit"_s};
    for (const http::Route &route : fixture.application->routes()) {
        if (!isForPeople(route) || route.permission.isEmpty())
            continue;
        const Reply reply = callWith(fixture, route, fixture.tokenOf(u"local"_s));
        const bool isClosed = reply.error() == u"missing_permission" &&
                              reply.body.contains("granted without a scope");
        QVERIFY2(isClosed != scopable.contains(route.permission),
                 describeReply(route, reply).constData());
    }
}

QTEST_GUILESS_MAIN(TestTokenMatrix)
#include "tst_token_matrix.moc"
