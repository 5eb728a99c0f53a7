// POST /auth/password: ends all sessions of the user and rejects wrong and weak passwords. Users
// who must change their password can call few other routes until then.
#include "server/platform/http/router.h"
#include "tests/support/broker/broker_fixture.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString mePath = u"/api/v1/users/me"_s;
const QString passwordPath = u"/api/v1/auth/password"_s;

int statusWith(BrokerFixture &fixture, const QByteArray &authorization)
{
    return fixture.http->send({.path = mePath, .headers = {{"Authorization"_ba, authorization}}})
        .status;
}

QByteArray passwordBody(const QByteArray &current, const QByteArray &wanted)
{
    return R"({"current_password":")" + current + R"(","new_password":")" + wanted + R"("})";
}

} // namespace

class TestPasswordRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void passwordChangeEndsAllSessions();
    void passwordChangeRevokesApiTokens();
    void administratorCannotSetGuessablePassword();
    void invalidPasswordChangesAreRejected_data();
    void invalidPasswordChangesAreRejected();
    void guessingCurrentPasswordCausesLockout();
    void requiredPasswordChangeBlocksOtherRoutes();
};

void TestPasswordRoutes::passwordChangeEndsAllSessions()
{
    BrokerFixture fixture;
    const QByteArray elsewhere = fixture.login(u"developer"_s);
    const QByteArray next = "another long password";
    QCOMPARE(fixture.post(passwordPath, u"developer"_s, passwordBody(BrokerFixture::password, next))
                 .status,
             204);
    QCOMPARE(statusWith(fixture, "Bearer " + elsewhere), 401);
    QCOMPARE(fixture.get(mePath, u"developer"_s).status, 401);
    const auto loginWith = [&](const QByteArray &password) {
        return fixture
            .post(u"/api/v1/auth/login"_s, {},
                  R"({"email":"developer@example.org","password":")" + password + R"("})")
            .status;
    };
    QCOMPARE(loginWith(BrokerFixture::password), 401);
    QCOMPARE(loginWith(next), 200);
    QCOMPARE(fixture.value("SELECT metadata->>'sessions_ended' FROM audit_events WHERE action = "
                           "'auth.password'"),
             u"2"_s);
    QCOMPARE(fixture.count("audit_events WHERE metadata::text LIKE '%long password%'"), 0);
}

void TestPasswordRoutes::passwordChangeRevokesApiTokens()
{
    BrokerFixture fixture;
    const QByteArray own = "Bearer " + fixture.makeToken(u"developer"_s);
    const QByteArray colleagues = "Bearer " + fixture.makeToken(u"approver"_s);
    const auto change = [&](const QByteArray &current) {
        return fixture
            .post(passwordPath, u"developer"_s, passwordBody(current, "another long password"))
            .status;
    };
    QCOMPARE(change("wrong"), 401);
    QCOMPARE(statusWith(fixture, own), 200);
    QCOMPARE(change(BrokerFixture::password), 204);
    QCOMPARE(statusWith(fixture, own), 401);
    QCOMPARE(statusWith(fixture, colleagues), 200);
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.password' AND "
                           "metadata->>'tokens_revoked' = '1'"),
             1);
}

void TestPasswordRoutes::administratorCannotSetGuessablePassword()
{
    BrokerFixture fixture;
    const QString path = u"/api/v1/users/%1/password"_s.arg(
        fixture.idOf(u"developer"_s).toString(QUuid::WithoutBraces));
    for (const Reply &reply :
         {fixture.call("PUT", path, u"admin"_s, R"({"password":"password1234"})"),
          fixture.post(u"/api/v1/users"_s, u"admin"_s,
                       R"({"email":"new@example.org","password":"password1234"})")}) {
        QCOMPARE(reply.status, 422);
        QVERIFY2(reply.body.contains("too easy to guess"), reply.body.constData());
    }
}

void TestPasswordRoutes::invalidPasswordChangesAreRejected_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("pointer");
    const QByteArray own = BrokerFixture::password;
    QTest::newRow("wrong current")
        << passwordBody("wrong", "another long password") << 401 << "/current_password"_ba;
    QTest::newRow("too short") << passwordBody(own, "short") << 422 << "/new_password"_ba;
    QTest::newRow("easy to guess")
        << passwordBody(own, "password1234") << 422 << "/new_password"_ba;
    QTest::newRow("the same") << passwordBody(own, own) << 422 << "/new_password"_ba;
    QTest::newRow("the e-mail") << passwordBody(own, "developer@example.org") << 422
                                << "/new_password"_ba;
    QTest::newRow("no current") << R"({"new_password":"another long password"})"_ba << 400
                                << "/current_password"_ba;
    QTest::newRow("no new") << R"({"current_password":"x"})"_ba << 400 << "/new_password"_ba;
    QTest::newRow("number") << R"({"current_password":1,"new_password":2})"_ba << 400
                            << "/new_password"_ba;
    QTest::newRow("unknown member")
        << R"({"current_password":"x","new_password":"another long password","user":"y"})"_ba << 400
        << "/user"_ba;
}

void TestPasswordRoutes::invalidPasswordChangesAreRejected()
{
    QFETCH(QByteArray, body);
    QFETCH(int, status);
    QFETCH(QByteArray, pointer);
    BrokerFixture fixture;
    const Reply reply = fixture.post(passwordPath, u"developer"_s, body);
    QCOMPARE(reply.status, status);
    QVERIFY2(reply.body.contains(pointer), reply.body.constData());
    QVERIFY(!reply.body.contains("long password"));
    QCOMPARE(fixture.get(mePath, u"developer"_s).status, 200);
    fixture.login(u"developer"_s);
}

void TestPasswordRoutes::guessingCurrentPasswordCausesLockout()
{
    BrokerFixture fixture;
    for (int attempt = 1; attempt <= 5; ++attempt)
        QCOMPARE(
            fixture
                .post(passwordPath, u"developer"_s, passwordBody("guess", "another long password"))
                .status,
            401);
    QCOMPARE(fixture
                 .post(passwordPath, u"developer"_s,
                       passwordBody(BrokerFixture::password, "another long password"))
                 .status,
             429);
    QVERIFY(fixture.count("audit_events WHERE action = 'auth.password' AND status = 'denied'") >=
            1);
}

void TestPasswordRoutes::requiredPasswordChangeBlocksOtherRoutes()
{
    BrokerFixture fixture([](config::ServerConfig &config) { config.gitops.enabled = true; });
    fixture.tokenOf(u"developer"_s);
    fixture.sql("UPDATE users SET password_needs_change = true WHERE email LIKE 'developer@%'");
    QCOMPARE(fixture.get(mePath, u"developer"_s).object().value("must_change_password"_L1),
             QJsonValue(true));
    const QByteArrayList open{"/api/v1/users/me", "/api/v1/auth/logout", "/api/v1/auth/password"};
    int refused = 0;
    for (const http::Route &route : fixture.application->routes()) {
        if (route.auth == http::AuthClass::Public || route.auth == http::AuthClass::Agent ||
            route.auth == http::AuthClass::Scim || open.contains(route.path))
            continue;
        QString path = QString::fromLatin1(route.path);
        path.replace(QRegularExpression(u"\\{[a-z_]+\\}"_s),
                     u"00000000-0000-4000-8000-000000000001"_s);
        const Reply reply = fixture.call(http::nameOf(route.method), path, u"developer"_s,
                                         route.method == http::Method::Get ? "" : "{}");
        QVERIFY2(reply.status == 403, route.path.constData());
        QCOMPARE(reply.error(), u"password_change_required"_s);
        ++refused;
    }
    QVERIFY(refused > 70);
    QCOMPARE(fixture
                 .post(passwordPath, u"developer"_s,
                       passwordBody(BrokerFixture::password, "another long password"))
                 .status,
             204);
    QCOMPARE(fixture.count("users WHERE password_needs_change"), 0);
}

QTEST_GUILESS_MAIN(TestPasswordRoutes)
#include "tst_password_routes.moc"
