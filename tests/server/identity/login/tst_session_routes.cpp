// Sessions: valid, forged and expired tokens, logout, and disabled users (invariant S7).
#include "server/platform/crypto/jwt.h"
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QMessageAuthenticationCode>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString mePath = u"/api/v1/users/me"_s;

core::SecretBytes keyOf(char filler)
{
    const std::string bytes(32, filler);
    return core::SecretBytes::copyOf(std::string_view(bytes));
}

QByteArray base64Url(const QByteArray &bytes)
{
    return bytes.toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals);
}

/// Returns a token with any header and payload, signed with the server's secret.
QByteArray signedToken(const QByteArray &header, const QByteArray &payload)
{
    const QByteArray text = base64Url(header) + "." + base64Url(payload);
    return text + "." +
           base64Url(QMessageAuthenticationCode::hash(text, QByteArray(32, 'j'),
                                                      QCryptographicHash::Sha256));
}

int statusWith(BrokerFixture &fixture, const QByteArray &authorization)
{
    return fixture.http->send({.path = mePath, .headers = {{"Authorization"_ba, authorization}}})
        .status;
}

struct SessionOf
{
    QUuid user = {};
    QUuid session = {};
};

SessionOf sessionOf(BrokerFixture &fixture, const QString &name)
{
    fixture.tokenOf(name);
    const QUuid user = fixture.idOf(name);
    return {.user = user,
            .session =
                QUuid::fromString(fixture.value("SELECT id FROM sessions WHERE user_id = '" +
                                                user.toByteArray(QUuid::WithoutBraces) + "'"))};
}

} // namespace

class TestSessionRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void meReturnsUserPermissionsAndGrants();
    void grantChangesApplyToExistingSessions();
    void forgedTokensAreRejected();
    void expiredAndFutureDatedTokensAreRejected();
    void tokensSignedWithPreviousSecretAreAccepted();
    void logoutEndsOneSession();
    void disabledUserLosesAccessImmediately();
    void userIdHeaderIsIgnored();
    void userIdParameterDoesNotAuthenticateByDefault();
    void enabledUserIdParameterAuthenticatesOnlyWrapRoutes();
};

void TestSessionRoutes::meReturnsUserPermissionsAndGrants()
{
    BrokerFixture fixture;
    fixture.grant(fixture.idOf(u"developer"_s), u"approver"_s, R"({"environment":"dev"})");
    const QJsonObject me = fixture.get(mePath, u"developer"_s).object();
    QCOMPARE(me.value("email"_L1).toString(), u"developer@example.org"_s);
    QCOMPARE(me.value("kind"_L1).toString(), u"person"_s);
    QCOMPARE(me.value("must_change_password"_L1), QJsonValue(false));
    QCOMPARE(
        me.value("permissions"_L1).toArray(),
        (QJsonArray{u"agent.list"_s, u"secret.approve"_s, u"secret.list"_s, u"secret.request"_s}));
    const QJsonArray grants = me.value("grants"_L1).toArray();
    QCOMPARE(grants.size(), 2);
    QCOMPARE(grants.at(1).toObject().value("role_name"_L1).toString(), u"approver"_s);
    QCOMPARE(grants.at(1).toObject().value("scope"_L1).toObject(),
             (QJsonObject{{u"environment"_s, u"dev"_s}}));
    QVERIFY(me.contains(u"session_expires_at"_s));
}

void TestSessionRoutes::grantChangesApplyToExistingSessions()
{
    BrokerFixture fixture;
    const QString audit = u"/api/v1/audit-events"_s;
    QCOMPARE(fixture.get(audit, u"auditor"_s).status, 200);
    fixture.sql("DELETE FROM user_roles");
    const Reply refused = fixture.get(audit, u"auditor"_s);
    QCOMPARE(refused.status, 403);
    QCOMPARE(refused.error(), u"missing_permission"_s);
    QVERIFY(refused.body.contains("audit.read"));
    fixture.grant(fixture.idOf(u"auditor"_s), u"auditor"_s, "{}");
    QCOMPARE(fixture.get(audit, u"auditor"_s).status, 200);
    // A grant with a scope is not enough for a route that needs a global one.
    fixture.sql(R"(UPDATE user_roles SET scope = '{"environment":"dev"}')");
    QCOMPARE(fixture.get(audit, u"auditor"_s).status, 403);
}

void TestSessionRoutes::forgedTokensAreRejected()
{
    BrokerFixture fixture;
    const QByteArray token = fixture.tokenOf(u"developer"_s);
    const auto [user, session] = sessionOf(fixture, u"developer"_s);
    const auto other = sessionOf(fixture, u"approver"_s);
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    const auto payload = [&](const QUuid &sub, const QByteArray &jti,
                             const QByteArray &iss = "secrets-bridge") -> QByteArray {
        return R"({"iss":")" + iss + R"(","sub":")" + sub.toByteArray(QUuid::WithoutBraces) +
               R"(","iat":)" + QByteArray::number(now) + R"(,"exp":)" +
               QByteArray::number(now + 600) + jti + "}";
    };
    const auto jti = [](const QUuid &id) -> QByteArray {
        return R"(,"jti":")" + id.toByteArray(QUuid::WithoutBraces) + R"(")";
    };
    const QByteArray header = R"({"alg":"HS256","typ":"JWT"})";

    // The server accepts a token that is made this way. The ones below fail only because of their
    // differences.
    QCOMPARE(statusWith(fixture, "Bearer " + signedToken(header, payload(user, jti(session)))),
             200);
    const std::vector<std::pair<const char *, QByteArray>> forged{
        {"nothing", "Bearer "},
        {"garbage", "Bearer abc"},
        {"no space", "Bearer" + token},
        {"other scheme", "Basic " + token},
        {"bare", token},
        {"a bit of the signature",
         "Bearer " + token.chopped(2) + (token.endsWith("AA") ? "BB" : "AA")},
        {"no signature", "Bearer " + token.left(token.lastIndexOf('.') + 1)},
        {"more behind", "Bearer " + token + ".x"},
        {"padding", "Bearer " + token + "="},
        {"none",
         "Bearer " + signedToken(R"({"alg":"none","typ":"JWT"})", payload(user, jti(session)))},
        {"header in other order",
         "Bearer " + signedToken(R"({"typ":"JWT","alg":"HS256"})", payload(user, jti(session)))},
        {"header with kid", "Bearer " + signedToken(R"({"alg":"HS256","typ":"JWT","kid":"1"})",
                                                    payload(user, jti(session)))},
        {"other issuer", "Bearer " + signedToken(header, payload(user, jti(session), "evil"))},
        {"no session", "Bearer " + signedToken(header, payload(user, {}))},
        {"unknown session",
         "Bearer " + signedToken(header, payload(user, jti(QUuid::createUuid())))},
        {"somebody else's session",
         "Bearer " + signedToken(header, payload(user, jti(other.session)))},
        {"somebody else as subject",
         "Bearer " + signedToken(header, payload(other.user, jti(session)))},
        {"unknown API token", "Bearer sbt_" + QByteArray(43, 'A')},
    };
    for (const auto &[name, authorization] : forged) {
        const Reply reply =
            fixture.http->send({.path = mePath, .headers = {{"Authorization"_ba, authorization}}});
        QVERIFY2(reply.status == 401, name);
        QVERIFY2(reply.error() == u"unauthenticated"_s, name);
        QVERIFY2(!reply.header("www-authenticate").isEmpty(), name);
    }
    const crypto::Jwt strange(keyOf('x'));
    QCOMPARE(statusWith(fixture, "Bearer " + strange.issue({.subject = user,
                                                            .issuedAt = now,
                                                            .expiresAt = now + 600,
                                                            .sessionId = session})),
             401);
}

void TestSessionRoutes::expiredAndFutureDatedTokensAreRejected()
{
    BrokerFixture fixture;
    const auto [user, session] = sessionOf(fixture, u"developer"_s);
    const crypto::Jwt own(keyOf('j'));
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    const auto status = [&, user = user, session = session](qint64 issuedAt, qint64 expiresAt) {
        return statusWith(fixture, "Bearer " + own.issue({.subject = user,
                                                          .issuedAt = issuedAt,
                                                          .expiresAt = expiresAt,
                                                          .sessionId = session}));
    };
    QCOMPARE(status(now, now + 60), 200);
    QCOMPARE(status(now - 120, now - 2), 401);
    QCOMPARE(status(now + 30, now + 300), 200);
    QCOMPARE(status(now + 120, now + 300), 401);
    // The session expires by the database's clock, even if the token is still valid.
    fixture.sql("UPDATE sessions SET expires_at = now() - interval '1 second'");
    QCOMPARE(status(now, now + 60), 401);
}

void TestSessionRoutes::tokensSignedWithPreviousSecretAreAccepted()
{
    BrokerFixture fixture(
        [](config::ServerConfig &config) { config.jwtSecretPrevious = keyOf('p'); });
    const auto [user, session] = sessionOf(fixture, u"developer"_s);
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    const crypto::JwtClaims claims{
        .subject = user, .issuedAt = now, .expiresAt = now + 60, .sessionId = session};
    QCOMPARE(statusWith(fixture, "Bearer " + crypto::Jwt(keyOf('p')).issue(claims)), 200);
    QCOMPARE(statusWith(fixture, "Bearer " + crypto::Jwt(keyOf('j')).issue(claims)), 200);
    QCOMPARE(statusWith(fixture, "Bearer " + crypto::Jwt(keyOf('q')).issue(claims)), 401);
    // New tokens are signed with the current secret.
    QVERIFY(crypto::Jwt(keyOf('j')).verify(fixture.login(u"developer"_s), {now * 1'000'000}));
}

void TestSessionRoutes::logoutEndsOneSession()
{
    BrokerFixture fixture;
    const QByteArray first = fixture.login(u"developer"_s);
    const QByteArray second = fixture.login(u"developer"_s);
    const test::Call logout{
        .method = "POST", .path = u"/api/v1/auth/logout"_s, .headers = test::bearer(first)};
    QCOMPARE(fixture.http->send(logout).status, 204);
    QCOMPARE(statusWith(fixture, "Bearer " + first), 401);
    QCOMPARE(statusWith(fixture, "Bearer " + second), 200);
    QCOMPARE(fixture.http->send(logout).status, 401);
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.logout' AND actor = resource"), 1);
}

void TestSessionRoutes::disabledUserLosesAccessImmediately()
{
    BrokerFixture fixture;
    QCOMPARE(fixture.get(mePath, u"developer"_s).status, 200);
    fixture.sql("UPDATE users SET enabled = false WHERE email LIKE 'developer@%'");
    QCOMPARE(fixture.get(mePath, u"developer"_s).status, 401);
    fixture.sql("UPDATE users SET enabled = true WHERE email LIKE 'developer@%'");
    QCOMPARE(fixture.get(mePath, u"developer"_s).status, 200);
}

void TestSessionRoutes::userIdHeaderIsIgnored()
{
    BrokerFixture fixture;
    const QByteArray admin = fixture.idOf(u"admin"_s).toByteArray(QUuid::WithoutBraces);
    const client::HttpHeaders claim{{"X-User-Id"_ba, admin}};
    QCOMPARE(fixture.call("GET", mePath, {}, {}, claim).status, 401);
    const Reply own = fixture.call("GET", mePath, u"developer"_s, {}, claim);
    QCOMPARE(own.object().value("email"_L1).toString(), u"developer@example.org"_s);
    QCOMPARE(fixture.call("GET", u"/api/v1/audit-events"_s, u"developer"_s, {}, claim).status, 403);
}

void TestSessionRoutes::userIdParameterDoesNotAuthenticateByDefault()
{
    BrokerFixture fixture;
    const QString request = fixture.submitRead();
    const QString path = u"/api/v1/requests/"_s + request + u"/wraps"_s;
    const QString own = fixture.idOf(u"developer"_s).toString(QUuid::WithoutBraces);
    const QString other = fixture.idOf(u"approver"_s).toString(QUuid::WithoutBraces);
    QCOMPARE(fixture.get(path + u"?user_id="_s + own, {}).status, 401);
    QCOMPARE(fixture.get(path + u"?user_id="_s + own, u"developer"_s).status, 200);
    QCOMPARE(fixture.get(path + u"?user_id="_s + own.toUpper(), u"developer"_s).status, 200);
    const Reply foreign = fixture.get(path + u"?user_id="_s + other, u"developer"_s);
    QCOMPARE(foreign.status, 403);
    QCOMPARE(foreign.error(), u"identity_mismatch"_s);
}

void TestSessionRoutes::enabledUserIdParameterAuthenticatesOnlyWrapRoutes()
{
    BrokerFixture fixture([](config::ServerConfig &config) { config.allowUserIdParameter = true; });
    const QString request = fixture.submitRead();
    const QString path = u"/api/v1/requests/"_s + request;
    const QString own =
        u"?user_id="_s + fixture.idOf(u"developer"_s).toString(QUuid::WithoutBraces);
    QCOMPARE(fixture.get(path + u"/wraps"_s + own, {}).status, 200);
    QCOMPARE(fixture.get(path + u"/wraps"_s, {}).status, 401);
    QCOMPARE(fixture.get(path + u"/wraps?user_id=x"_s, {}).status, 401);
    QCOMPARE(
        fixture
            .get(path + u"/wraps?user_id="_s + QUuid::createUuid().toString(QUuid::WithoutBraces),
                 {})
            .status,
        401);
    // The parameter works on no other route, and not together with an invalid token.
    QCOMPARE(fixture.get(path + own, {}).status, 401);
    QCOMPARE(fixture.get(mePath + own, {}).status, 401);
    QCOMPARE(
        fixture.http->send({.path = path + u"/wraps"_s + own, .headers = test::bearer("garbage")})
            .status,
        401);
    QCOMPARE(fixture.post(path + u"/cancel"_s + own, {}).status, 401);
}

QTEST_GUILESS_MAIN(TestSessionRoutes)
#include "tst_session_routes.moc"
