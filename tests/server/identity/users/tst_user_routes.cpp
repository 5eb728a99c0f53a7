// Routes of /users (invariants S4 and S9).
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString usersPath = u"/api/v1/users"_s;

QByteArray idText(const QUuid &id)
{
    return id.toByteArray(QUuid::WithoutBraces);
}

QString pathOf(const QUuid &user, const QString &what)
{
    return usersPath + u'/' + user.toString(QUuid::WithoutBraces) + u'/' + what;
}

Reply loginWith(BrokerFixture &fixture, const QByteArray &email, const QByteArray &password)
{
    return fixture.post(u"/api/v1/auth/login"_s, {},
                        R"({"email":")" + email + R"(","password":")" + password + "\"}");
}

QString pointerOf(const Reply &reply)
{
    return reply.object().value("errors"_L1).toArray().at(0)[u"pointer"].toString();
}

const QByteArray newPassword = "a quite different one"_ba;
const QByteArray passwordBody = R"({"password":"a quite different one"})"_ba;

} // namespace

class TestUserRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void createReturnsGeneratedPasswordOnce();
    void userCreatedWithGivenPasswordCanLogInButMustChangeIt();
    void serviceAccountIsCreatedWithoutPassword();
    void invalidOrDuplicateUserIsRejected();
    void repeatedIdempotencyKeyReturnsAlreadyDone();
    void listIsPaginatedAndShowsAccountStatus();
    void disablingEndsAccessAndEnablingAllowsNewLogin();
    void enablingUserRequiresAllOfTheirPermissions();
    void disablingServiceAccountRevokesItsTokens();
    void lastAdministratorCannotBeDisabled();
    void reportedPermissionsMatchRouteAuthorization();
    void passwordResetEndsSessionsAndRevokesTokens();
    void invalidOrEscalatingPasswordResetIsRejected();
    void unlockLetsLockedOutUserLogIn();
};

void TestUserRoutes::createReturnsGeneratedPasswordOnce()
{
    BrokerFixture fixture;
    const Reply made = fixture.post(usersPath, u"admin"_s,
                                    R"({"email":" Ada@Example.ORG ","display_name":"Ada"})");
    QCOMPARE(made.status, 201);
    const QJsonObject user = made.object();
    QCOMPARE(user.value("email"_L1).toString(), u"ada@example.org"_s);
    QCOMPARE(user.value("display_name"_L1).toString(), u"Ada"_s);
    QCOMPARE(user.value("kind"_L1).toString(), u"person"_s);
    QCOMPARE(user.value("enabled"_L1), QJsonValue(true));
    QVERIFY(!user.contains("last_login_at"_L1));
    const QByteArray password = user.value("password"_L1).toString().toLatin1();
    QCOMPARE(password.size(), 24);

    const Reply login = loginWith(fixture, "ada@example.org", password);
    QCOMPARE(login.status, 200);
    const auto token = test::bearer(login.object().value("token"_L1).toString().toLatin1());
    // The administrator has seen the password, so the user must change it first.
    QCOMPARE(fixture.http->send({.path = u"/api/v1/permissions"_s, .headers = token}).error(),
             u"password_change_required"_s);
    QCOMPARE(fixture.http
                 ->send({.method = "POST",
                         .path = u"/api/v1/auth/password"_s,
                         .body = R"({"current_password":")" + password + R"(","new_password":")" +
                                 newPassword + "\"}",
                         .headers = token})
                 .status,
             204);
    QCOMPARE(loginWith(fixture, "ada@example.org", newPassword).status, 200);

    QCOMPARE(
        fixture.value("SELECT actor || ' ' || (metadata->>'email') FROM audit_events WHERE action "
                      "= 'user.create'"),
        u"user:%1 ada@example.org"_s.arg(fixture.idOf(u"admin"_s).toString(QUuid::WithoutBraces)));
    // The response shows the password once. The server does not store it.
    QCOMPARE(fixture.count("audit_events a WHERE a::text LIKE '%" + password + "%'"), 0);
    QCOMPARE(fixture.count("users u WHERE u::text LIKE '%" + password + "%'"), 0);
    QVERIFY(!fixture.get(usersPath, u"admin"_s).body.contains(password));
}

void TestUserRoutes::userCreatedWithGivenPasswordCanLogInButMustChangeIt()
{
    BrokerFixture fixture;
    const Reply made = fixture.post(
        usersPath, u"admin"_s,
        R"({"email":"bob@example.org","kind":"person","password":"a quite different one"})");
    QCOMPARE(made.status, 201);
    QVERIFY(!made.object().contains("password"_L1));
    QVERIFY(!made.object().contains("display_name"_L1));
    QCOMPARE(loginWith(fixture, "bob@example.org", newPassword).status, 200);
    QCOMPARE(fixture.count("users WHERE email = 'bob@example.org' AND password_needs_change"), 1);
    QCOMPARE(fixture.count("user_roles WHERE user_id = (SELECT id FROM users WHERE email = "
                           "'bob@example.org')"),
             0);
}

void TestUserRoutes::serviceAccountIsCreatedWithoutPassword()
{
    BrokerFixture fixture;
    const Reply made =
        fixture.post(usersPath, u"admin"_s, R"({"email":"ci@example.org","kind":"service"})");
    QCOMPARE(made.status, 201);
    QCOMPARE(made.object().value("kind"_L1).toString(), u"service"_s);
    QVERIFY(!made.object().contains("password"_L1));
    QCOMPARE(fixture.count("users WHERE email = 'ci@example.org' AND password_hash IS NULL AND NOT "
                           "password_needs_change"),
             1);
    QCOMPARE(loginWith(fixture, "ci@example.org", newPassword).error(), u"invalid_credentials"_s);
}

void TestUserRoutes::invalidOrDuplicateUserIsRejected()
{
    BrokerFixture fixture;
    const auto refused = [&](const QByteArray &body, int status, const QString &code,
                             const QString &pointer) {
        const Reply reply = fixture.post(usersPath, u"admin"_s, body);
        QVERIFY2(reply.status == status, (body + reply.body).constData());
        QVERIFY2(reply.error() == code, (body + reply.body).constData());
        QVERIFY2(pointerOf(reply) == pointer, (body + reply.body).constData());
    };
    refused(R"({"email":"nobody"})", 422, u"invalid_value"_s, u"/email"_s);
    refused(R"({"email":"a@b.c","kind":"robot"})", 422, u"invalid_value"_s, u"/kind"_s);
    refused(R"({"email":"a@b.c","password":"short"})", 422, u"invalid_value"_s, u"/password"_s);
    refused(R"({"email":"a@b.c","password":""})", 422, u"invalid_value"_s, u"/password"_s);
    refused(R"({"email":"a@b.c","kind":"service","password":"a quite different one"})", 422,
            u"invalid_value"_s, u"/password"_s);
    refused(R"({"email":"a@b.c","kind":"service","password":""})", 422, u"invalid_value"_s,
            u"/password"_s);
    refused(R"({"email":"a@b.c","display_name":"x\u0007"})", 422, u"invalid_value"_s,
            u"/display_name"_s);
    refused(R"({"email":"ADMIN@example.org"})", 409, u"conflict"_s, u"/email"_s);
    refused(R"({"display_name":"x"})", 400, u"invalid_field"_s, u"/email"_s);
    QCOMPARE(fixture.post(usersPath, u"auditor"_s, R"({"email":"a@b.c"})").error(),
             u"missing_permission"_s);
    QCOMPARE(fixture.count("users"), 5);
}

void TestUserRoutes::repeatedIdempotencyKeyReturnsAlreadyDone()
{
    BrokerFixture fixture;
    const client::HttpHeaders key{{"Idempotency-Key"_ba, "user-1"_ba}};
    const Reply first = fixture.post(usersPath, u"admin"_s, R"({"email":"a@b.c"})", key);
    const Reply again = fixture.post(usersPath, u"admin"_s, R"({"email":"a@b.c"})", key);
    QCOMPARE(first.status, 201);
    // The response contained a password, so the server did not store it for a replay.
    QCOMPARE(again.status, 409);
    QCOMPARE(again.error(), u"already_done"_s);
    QVERIFY(again.body.contains(first.object().value("id"_L1).toString().toLatin1()));
    const QByteArray password = first.object().value("password"_L1).toString().toLatin1();
    QCOMPARE(fixture.count("idempotency_keys k WHERE k::text LIKE '%" + password + "%'"), 0);
}

void TestUserRoutes::listIsPaginatedAndShowsAccountStatus()
{
    BrokerFixture fixture;
    fixture.tokenOf(u"admin"_s);
    for (int wrong = 0; wrong < 6; ++wrong)
        (void)loginWith(fixture, "nobody@example.org", "wrong password");
    fixture.sql("UPDATE users SET enabled = false WHERE email LIKE 'auditor@%'");
    const QJsonArray users = fixture.get(usersPath, u"admin"_s).json().toArray();
    QCOMPARE(users.size(), 5);
    for (const QJsonValue &user : users) {
        const QString name = user[u"display_name"].toString();
        QCOMPARE(user[u"enabled"].toBool(), name != u"auditor");
        QCOMPARE(user.toObject().contains("locked_until"_L1), name == u"nobody");
        QCOMPARE(user.toObject().contains("last_login_at"_L1), name == u"admin");
        QVERIFY(!user.toObject().contains("password_hash"_L1));
        QVERIFY(!user[u"created_at"].toString().isEmpty());
    }
    QStringList seen;
    QString next = usersPath + u"?limit=2"_s;
    while (!next.isEmpty()) {
        const Reply page = fixture.get(next, u"admin"_s);
        for (const QJsonValue &user : page.json().toArray())
            seen.append(user[u"email"].toString());
        next = QString::fromLatin1(page.header("link")).section(u'<', 1).section(u'>', 0, 0);
    }
    QCOMPARE(seen.size(), 5);
    QCOMPARE(seen.removeDuplicates(), 0);
    QCOMPARE(fixture.get(usersPath + u"?cursor=x"_s, u"admin"_s).error(), u"invalid_query"_s);
    QCOMPARE(fixture.get(usersPath, u"approver"_s).error(), u"missing_permission"_s);
}

void TestUserRoutes::disablingEndsAccessAndEnablingAllowsNewLogin()
{
    BrokerFixture fixture;
    const QUuid user = fixture.idOf(u"developer"_s);
    const QString path = pathOf(user, u"enabled"_s);
    QCOMPARE(fixture.get(u"/api/v1/users/me"_s, u"developer"_s).status, 200);
    const QByteArray token = fixture.makeToken(u"developer"_s);
    const auto statusByToken = [&] {
        return fixture.http->send({.path = u"/api/v1/users/me"_s, .headers = test::bearer(token)})
            .status;
    };
    QCOMPARE(statusByToken(), 200);
    QCOMPARE(fixture.call("PUT", path, u"admin"_s, R"({"enabled":false})").status, 204);
    QCOMPARE(fixture.get(u"/api/v1/users/me"_s, u"developer"_s).status, 401);
    QCOMPARE(statusByToken(), 401);
    QCOMPARE(loginWith(fixture, "developer@example.org", BrokerFixture::password).status, 401);
    // A repeated call changes nothing and adds no audit row.
    QCOMPARE(fixture.call("PUT", path, u"admin"_s, R"({"enabled":false})").status, 204);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user.disable' AND metadata @> "
                           R"('{"sessions_ended":1,"tokens_revoked":1,)"
                           R"("before":{"enabled":true},"after":{"enabled":false}}')"),
             1);
    QCOMPARE(fixture.call("PUT", path, u"admin"_s, R"({"enabled":true})").status, 204);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user.enable'"), 1);
    // Sessions and tokens from before stay revoked.
    QCOMPARE(fixture.get(u"/api/v1/users/me"_s, u"developer"_s).status, 401);
    QCOMPARE(statusByToken(), 401);
    QCOMPARE(loginWith(fixture, "developer@example.org", BrokerFixture::password).status, 200);

    QCOMPARE(fixture
                 .call("PUT", pathOf(QUuid::createUuid(), u"enabled"_s), u"admin"_s,
                       R"({"enabled":false})")
                 .status,
             404);
    QCOMPARE(fixture.call("PUT", path, u"admin"_s, "{}").status, 400);
    QCOMPARE(fixture.call("PUT", path, u"approver"_s, R"({"enabled":false})").status, 403);
}

/// An administrator's old account was disabled, but she still knows its password.
void TestUserRoutes::enablingUserRequiresAllOfTheirPermissions()
{
    BrokerFixture fixture;
    fixture.sql("INSERT INTO roles (name, permissions) VALUES ('users', '[\"user.edit\"]')");
    fixture.addUser(u"helper"_s, {u"users"_s});
    const auto set = [&](const QUuid &user, const QByteArray &enabled) {
        return fixture.call("PUT", pathOf(user, u"enabled"_s), u"helper"_s,
                            R"({"enabled":)" + enabled + "}");
    };
    const QUuid old = fixture.addUser(u"old"_s, {u"admin"_s});
    // Everybody with user.edit can lock a user out.
    QCOMPARE(set(old, "false").status, 204);
    QCOMPARE(set(old, "true").error(), u"escalation"_s);
    QCOMPARE(loginWith(fixture, "old@example.org", BrokerFixture::password).status, 401);
    QCOMPARE(set(fixture.idOf(u"admin"_s), "true").status, 204);
    QCOMPARE(set(fixture.idOf(u"nobody"_s), "false").status, 204);
    QCOMPARE(set(fixture.idOf(u"nobody"_s), "true").status, 204);
}

void TestUserRoutes::disablingServiceAccountRevokesItsTokens()
{
    BrokerFixture fixture;
    const QUuid robot = fixture.addServiceAccount(u"robot"_s);
    const QString tokens = pathOf(robot, u"tokens"_s);
    const auto makeToken = [&] {
        return fixture.post(tokens, u"admin"_s, R"({"name":"build","expires_in_seconds":3600})")
            .object()
            .value("token"_L1)
            .toString()
            .toLatin1();
    };
    const auto statusBy = [&](const QByteArray &token) {
        return fixture.http->send({.path = u"/api/v1/users/me"_s, .headers = test::bearer(token)})
            .status;
    };
    const auto setEnabled = [&](const QByteArray &enabled) {
        return fixture
            .call("PUT", pathOf(robot, u"enabled"_s), u"admin"_s, R"({"enabled":)" + enabled + "}")
            .status;
    };
    const QByteArray leaked = makeToken();
    QCOMPARE(statusBy(leaked), 200);
    QCOMPARE(setEnabled("false"), 204);
    QCOMPARE(setEnabled("true"), 204);
    QCOMPARE(statusBy(leaked), 401);
    QCOMPARE(fixture.get(tokens, u"admin"_s).json().toArray(), QJsonArray{});
    QCOMPARE(statusBy(makeToken()), 200);
}

/// The console offers actions based on these permissions.
void TestUserRoutes::reportedPermissionsMatchRouteAuthorization()
{
    BrokerFixture fixture;
    const QUuid scoped = fixture.addUser(u"scoped"_s, {});
    fixture.grant(scoped, u"admin"_s, R"({"environment":"prod"})");
    const QJsonArray reported =
        fixture.get(u"/api/v1/users/me"_s, u"scoped"_s).object().value("permissions"_L1).toArray();
    QVERIFY(reported.contains(u"secret.approve"_s));
    QVERIFY(!reported.contains(u"audit.read"_s));
    QCOMPARE(fixture.get(u"/api/v1/audit-events"_s, u"scoped"_s).status, 403);
    // The audit row names the missing permission.
    QVERIFY(fixture
                .value("SELECT metadata ->> 'reason' FROM audit_events WHERE action = "
                       "'missing_permission'")
                .contains(u"audit.read"_s));
}

void TestUserRoutes::lastAdministratorCannotBeDisabled()
{
    BrokerFixture fixture;
    fixture.sql("INSERT INTO roles (name, permissions) VALUES ('users', '[\"user.edit\"]')");
    fixture.addUser(u"helper"_s, {u"users"_s});
    const QString path = pathOf(fixture.idOf(u"admin"_s), u"enabled"_s);
    for (const QString &by : {u"admin"_s, u"helper"_s}) {
        const Reply refused = fixture.call("PUT", path, by, R"({"enabled":false})");
        QCOMPARE(refused.status, 409);
        QCOMPARE(refused.error(), u"last_admin"_s);
    }
    QCOMPARE(fixture.get(u"/api/v1/users/me"_s, u"admin"_s).status, 200);
    fixture.addUser(u"second"_s, {u"admin"_s});
    QCOMPARE(fixture.call("PUT", path, u"helper"_s, R"({"enabled":false})").status, 204);
}

void TestUserRoutes::passwordResetEndsSessionsAndRevokesTokens()
{
    BrokerFixture fixture;
    const QUuid user = fixture.idOf(u"developer"_s);
    QCOMPARE(fixture.get(u"/api/v1/users/me"_s, u"developer"_s).status, 200);
    const QByteArray token = fixture.makeToken(u"developer"_s);
    for (int wrong = 0; wrong < 6; ++wrong)
        (void)loginWith(fixture, "developer@example.org", "wrong password");
    QCOMPARE(fixture.call("PUT", pathOf(user, u"password"_s), u"admin"_s, passwordBody).status,
             204);
    QCOMPARE(fixture.get(u"/api/v1/users/me"_s, u"developer"_s).status, 401);
    QCOMPARE(
        fixture.http->send({.path = u"/api/v1/users/me"_s, .headers = test::bearer(token)}).status,
        401);
    QCOMPARE(loginWith(fixture, "developer@example.org", BrokerFixture::password).status, 401);
    const Reply login = loginWith(fixture, "developer@example.org", newPassword);
    QCOMPARE(login.status, 200);
    const auto headers = test::bearer(login.object().value("token"_L1).toString().toLatin1());
    QCOMPARE(fixture.http->send({.path = u"/api/v1/requests"_s, .headers = headers}).error(),
             u"password_change_required"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user.set_password' AND metadata @> "
                           R"('{"sessions_ended":1,"tokens_revoked":1}')"),
             1);
    QCOMPARE(fixture.count("audit_events a WHERE a::text LIKE '%different%'"), 0);
}

void TestUserRoutes::invalidOrEscalatingPasswordResetIsRejected()
{
    BrokerFixture fixture;
    fixture.sql("INSERT INTO roles (name, permissions) VALUES "
                "('users', '[\"user.edit\",\"secret.request\",\"secret.list\",\"agent.list\"]')");
    fixture.addUser(u"helper"_s, {u"users"_s});
    const auto set = [&](const QUuid &user, const QString &by,
                         const QByteArray &body = passwordBody) {
        return fixture.call("PUT", pathOf(user, u"password"_s), by, body);
    };
    // `helper` holds all permissions of `developer`, but not all of `approver`.
    QCOMPARE(set(fixture.idOf(u"developer"_s), u"helper"_s).status, 204);
    const Reply more = set(fixture.idOf(u"approver"_s), u"helper"_s);
    QCOMPARE(more.status, 403);
    QCOMPARE(more.error(), u"escalation"_s);
    QCOMPARE(set(fixture.idOf(u"admin"_s), u"helper"_s).error(), u"escalation"_s);
    // Permissions within a scope count, too.
    fixture.grant(fixture.idOf(u"nobody"_s), u"approver"_s, R"({"environment":"dev"})");
    QCOMPARE(set(fixture.idOf(u"nobody"_s), u"helper"_s).error(), u"escalation"_s);
    // With the password of another approver, an approver could vote twice.
    fixture.addUser(u"deputy"_s, {u"users"_s, u"approver"_s});
    QCOMPARE(set(fixture.idOf(u"approver"_s), u"deputy"_s).error(), u"escalation"_s);
    QCOMPARE(fixture.get(u"/api/v1/users/me"_s, u"approver"_s).status, 200);

    const Reply own = set(fixture.idOf(u"admin"_s), u"admin"_s);
    QCOMPARE(own.status, 403);
    QCOMPARE(own.error(), u"forbidden"_s);
    const QUuid robot = fixture.addServiceAccount(u"robot"_s);
    const Reply service = set(robot, u"admin"_s);
    QCOMPARE(service.status, 409);
    QCOMPARE(service.error(), u"wrong_state"_s);
    const Reply weak = set(fixture.idOf(u"approver"_s), u"admin"_s, R"({"password":"short"})");
    QCOMPARE(weak.status, 422);
    QCOMPARE(pointerOf(weak), u"/password"_s);
    QCOMPARE(set(fixture.idOf(u"approver"_s), u"admin"_s, R"({"password":"approver@example.org"})")
                 .status,
             422);
    QCOMPARE(set(QUuid::createUuid(), u"admin"_s).status, 404);
    QCOMPARE(set(fixture.idOf(u"approver"_s), u"auditor"_s).error(), u"missing_permission"_s);
    QCOMPARE(set(fixture.idOf(u"approver"_s), u"admin"_s, "{}").status, 400);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user.set_password'"), 1);
}

void TestUserRoutes::unlockLetsLockedOutUserLogIn()
{
    BrokerFixture fixture;
    for (int wrong = 0; wrong < 6; ++wrong)
        (void)loginWith(fixture, "developer@example.org", "wrong password");
    QCOMPARE(loginWith(fixture, "developer@example.org", BrokerFixture::password).error(),
             u"locked_out"_s);
    const QString path = pathOf(fixture.idOf(u"developer"_s), u"unlock"_s);
    QCOMPARE(fixture.post(path, u"auditor"_s).error(), u"missing_permission"_s);
    QCOMPARE(fixture.post(path, u"admin"_s, {}).status, 204);
    QCOMPARE(loginWith(fixture, "developer@example.org", BrokerFixture::password).status, 200);
    // The account was not locked, so no row is added.
    QCOMPARE(fixture.post(path, u"admin"_s).status, 204);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user.unlock' AND resource = 'user:" +
                           idText(fixture.idOf(u"developer"_s)) + "'"),
             1);
    QCOMPARE(fixture.post(pathOf(QUuid::createUuid(), u"unlock"_s), u"admin"_s).status, 404);
    QCOMPARE(fixture.post(usersPath + u"/x/unlock"_s, u"admin"_s).error(), u"invalid_id"_s);
}

QTEST_GUILESS_MAIN(TestUserRoutes)
#include "tst_user_routes.moc"
