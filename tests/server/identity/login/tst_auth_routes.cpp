// POST /auth/login: the same response for every wrong credential (invariant S10). Also tests the
// lock after five failures and the rate limit per address.
#include "tests/support/broker/broker_fixture.h"

#include <thread>

#include <QTest>
#include <QTimeZone>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

QByteArray loginBody(const QByteArray &email, const QByteArray &password)
{
    return R"({"email":")" + email + R"(","password":")" + password + R"("})";
}

Reply login(BrokerFixture &fixture, const QByteArray &email, const QByteArray &password)
{
    return fixture.post(u"/api/v1/auth/login"_s, {}, loginBody(email, password));
}

/// Returns the response without the fields that differ between calls.
QJsonObject withoutIds(const Reply &reply)
{
    QJsonObject object = reply.object();
    object.remove(u"correlation_id"_s);
    object.remove(u"instance"_s);
    return object;
}

} // namespace

class TestAuthRoutes : public QObject
{
    Q_OBJECT

private:
    /// Server for logins that are rejected.
    std::unique_ptr<BrokerFixture> m_fixture;

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        m_fixture->sql("UPDATE users SET enabled = false WHERE email = 'nobody@example.org';"
                       "INSERT INTO users (email, kind) VALUES ('robot@example.org', 'service')");
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void loginReturnsTokenExpiryAndUser();
    void emailIsTrimmedAndLowercased();
    void failedLoginsReturnIdenticalResponses_data();
    void failedLoginsReturnIdenticalResponses();
    void malformedLoginBodiesAreRejected_data();
    void malformedLoginBodiesAreRejected();
    void fifthWrongPasswordLocksLogin_data();
    void fifthWrongPasswordLocksLogin();
    void correctPasswordResetsFailureCount();
    void loginFailsIfPasswordChangesOrUserIsDisabledMeanwhile_data();
    void loginFailsIfPasswordChangesOrUserIsDisabledMeanwhile();
    void concurrentGuessesShareOneFailureCount();
    void loginsAreRateLimitedPerAddress();
    void successfulLoginsDoNotCountTowardRateLimit();
    void lockedOutAttemptsDoNotCountTowardRateLimit();
    void rateLimitIsSharedAcrossServers();
    void rateLimitUsesForwardedAddressOnlyFromTrustedProxy_data();
    void rateLimitUsesForwardedAddressOnlyFromTrustedProxy();
};

void TestAuthRoutes::loginReturnsTokenExpiryAndUser()
{
    BrokerFixture fixture;
    const Reply reply = login(fixture, "developer@example.org", BrokerFixture::password);
    QCOMPARE(reply.status, 200);
    QCOMPARE(reply.header("cache-control"), "no-store"_ba);
    QCOMPARE(reply.header("content-type"), "application/json"_ba);
    const QJsonObject object = reply.object();
    QCOMPARE(object.keys(), (QStringList{u"expires_at"_s, u"token"_s, u"user"_s}));
    // UTC in whole seconds.
    const QDateTime expires = QDateTime::fromString(object.value("expires_at"_L1).toString(),
                                                    u"yyyy-MM-dd'T'HH:mm:ss'Z'"_s);
    QVERIFY(expires.isValid());
    const qint64 seconds = QDateTime::currentDateTimeUtc().secsTo(
        QDateTime(expires.date(), expires.time(), QTimeZone::utc()));
    QVERIFY2(qAbs(seconds - 8 * 3600) < 60, qPrintable(QString::number(seconds)));
    const QJsonObject user = object.value("user"_L1).toObject();
    QCOMPARE(user.value("id"_L1).toString(),
             fixture.idOf(u"developer"_s).toString(QUuid::WithoutBraces));
    QCOMPARE(user.value("email"_L1).toString(), u"developer@example.org"_s);
    QCOMPARE(user.value("display_name"_L1).toString(), u"developer"_s);
    const QByteArray token = object.value("token"_L1).toString().toLatin1();
    QVERIFY(token.startsWith("eyJhbGciOiJIUzI1NiIsInR5cCI6IkpXVCJ9."));
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.login' AND status = 'success' AND "
                           "actor = resource AND metadata->>'email' = 'developer@example.org' AND "
                           "metadata->>'address' = '127.0.0.1'"),
             1);
    QCOMPARE(
        fixture.http->send({.path = u"/api/v1/users/me"_s, .headers = test::bearer(token)}).status,
        200);
}

void TestAuthRoutes::emailIsTrimmedAndLowercased()
{
    BrokerFixture fixture;
    QCOMPARE(login(fixture, "  DEVELOPER@Example.ORG ", BrokerFixture::password).status, 200);
}

void TestAuthRoutes::failedLoginsReturnIdenticalResponses_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::newRow("unknown") << loginBody("stranger@example.org", "a good long password");
    QTest::newRow("wrong password") << loginBody("developer@example.org", "a good long passwore");
    QTest::newRow("disabled") << loginBody("nobody@example.org", "a good long password");
    QTest::newRow("service account") << loginBody("robot@example.org", "a good long password");
    QTest::newRow("empty password") << loginBody("developer@example.org", "");
    QTest::newRow("empty e-mail") << loginBody("", "a good long password");
    QTest::newRow("no e-mail") << R"({"password":"a good long password"})"_ba;
    QTest::newRow("no password") << R"({"email":"developer@example.org"})"_ba;
    QTest::newRow("nothing") << "{}"_ba;
    QTest::newRow("SQL") << loginBody("' OR 1=1 --", "' OR 1=1 --");
    QTest::newRow("wildcards") << loginBody("%@example.org", "a good long password");
}

void TestAuthRoutes::failedLoginsReturnIdenticalResponses()
{
    QFETCH(QByteArray, body);
    BrokerFixture &fixture = *m_fixture;
    // Five failures would lock one address.
    const QByteArray unknown = QUuid::createUuid().toByteArray(QUuid::Id128) + "@example.org";
    const Reply expected = login(fixture, unknown, "whatever it may be");
    QCOMPARE(expected.status, 401);
    QCOMPARE(expected.error(), u"invalid_credentials"_s);
    const Reply reply = fixture.post(u"/api/v1/auth/login"_s, {}, body);
    QCOMPARE(reply.status, 401);
    QCOMPARE(withoutIds(reply), withoutIds(expected));
    QCOMPARE(reply.header("www-authenticate"), expected.header("www-authenticate"));
    QVERIFY(!reply.header("www-authenticate").isEmpty());
    QCOMPARE(fixture.count("sessions"), 0);
}

void TestAuthRoutes::malformedLoginBodiesAreRejected_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<int>("status");
    QTest::addColumn<QString>("pointer");
    QTest::newRow("not JSON") << "email=a"_ba << 400 << QString();
    QTest::newRow("empty") << ""_ba << 400 << QString();
    QTest::newRow("number as e-mail") << R"({"email":1,"password":"x"})"_ba << 400 << u"/email"_s;
    QTest::newRow("list as password")
        << R"({"email":"a@b.c","password":[]})"_ba << 400 << u"/password"_s;
    QTest::newRow("unknown member")
        << R"({"email":"a@b.c","password":"x","otp":"1"})"_ba << 400 << u"/otp"_s;
    QTest::newRow("twice") << R"({"email":"a@b.c","email":"a@b.c","password":"x"})"_ba << 400
                           << QString();
    QTest::newRow("too large") << R"({"email":"a@b.c","password":")"_ba + QByteArray(70'000, 'x') +
                                      R"("})"
                               << 413 << QString();
}

void TestAuthRoutes::malformedLoginBodiesAreRejected()
{
    QFETCH(QByteArray, body);
    QFETCH(int, status);
    QFETCH(QString, pointer);
    BrokerFixture &fixture = *m_fixture;
    fixture.sql("DELETE FROM login_counters");
    const Reply reply = fixture.post(u"/api/v1/auth/login"_s, {}, body);
    QCOMPARE(reply.status, status);
    QCOMPARE(reply.header("content-type"), "application/problem+json"_ba);
    if (!pointer.isEmpty())
        QVERIFY2(reply.body.contains(pointer.toUtf8()), reply.body.constData());
    QCOMPARE(fixture.count("login_counters"), 0);
}

void TestAuthRoutes::fifthWrongPasswordLocksLogin_data()
{
    QTest::addColumn<QByteArray>("email");
    QTest::newRow("somebody") << "developer@example.org"_ba;
    QTest::newRow("nobody") << "stranger@example.org"_ba;
}

void TestAuthRoutes::fifthWrongPasswordLocksLogin()
{
    QFETCH(QByteArray, email);
    BrokerFixture fixture;
    for (int attempt = 1; attempt <= 5; ++attempt)
        QCOMPARE(login(fixture, email, "wrong").status, 401);
    for (const QByteArray &tried : {"wrong"_ba, BrokerFixture::password}) {
        const Reply locked = login(fixture, email, tried);
        QCOMPARE(locked.status, 429);
        QCOMPARE(locked.error(), u"locked_out"_s);
        const int wait = locked.header("retry-after").toInt();
        QVERIFY2(wait > 800 && wait <= 900, locked.header("retry-after").constData());
    }
    // Other accounts are not locked.
    QCOMPARE(login(fixture, "approver@example.org", BrokerFixture::password).status, 200);
    fixture.sql("UPDATE login_counters SET locked_until = now() - interval '1 second'");
    const int afterwards = login(fixture, email, BrokerFixture::password).status;
    QCOMPARE(afterwards, email.startsWith("developer") ? 200 : 401);
}

void TestAuthRoutes::correctPasswordResetsFailureCount()
{
    BrokerFixture fixture;
    for (int round = 1; round <= 3; ++round) {
        for (int attempt = 1; attempt <= 4; ++attempt)
            QCOMPARE(login(fixture, "developer@example.org", "wrong").status, 401);
        QCOMPARE(login(fixture, "developer@example.org", BrokerFixture::password).status, 200);
    }
}

void TestAuthRoutes::loginFailsIfPasswordChangesOrUserIsDisabledMeanwhile_data()
{
    QTest::addColumn<QByteArray>("change");
    QTest::addColumn<int>("status");
    QTest::newRow("the password") << "password_hash = '$argon2id$other'"_ba << 401;
    QTest::newRow("disabled") << "enabled = false"_ba << 401;
    QTest::newRow("the name") << "display_name = 'Ada'"_ba << 200;
}

/// The server has verified the password when the change commits, and opens the session after it.
void TestAuthRoutes::loginFailsIfPasswordChangesOrUserIsDisabledMeanwhile()
{
    QFETCH(QByteArray, change);
    QFETCH(int, status);
    BrokerFixture fixture;
    // Changes the user, shows by a lock that it did, and commits when the login waits for the row.
    std::thread changer([&] {
        fixture.sql(
            "BEGIN; SET LOCAL statement_timeout = '30s'; UPDATE users SET " + change +
            " WHERE email = 'developer@example.org'; SELECT pg_advisory_xact_lock(4711);"
            "DO $$ BEGIN WHILE NOT EXISTS (SELECT FROM pg_locks w JOIN pg_locks h USING (pid) "
            "JOIN pg_database d ON d.oid = h.database "
            "WHERE NOT w.granted AND d.datname = current_database()) LOOP "
            "PERFORM pg_sleep(0.01); END LOOP; END $$; COMMIT");
    });
    // Other tests have databases in the same cluster.
    while (fixture.count("pg_locks l JOIN pg_database d ON d.oid = l.database WHERE d.datname = "
                         "current_database() AND locktype = 'advisory' AND objid = 4711") == 0)
        QTest::qWait(10);
    const Reply reply = login(fixture, "developer@example.org", BrokerFixture::password);
    changer.join();
    QCOMPARE(reply.status, status);
    QCOMPARE(fixture.count("sessions"), status == 200 ? 1 : 0);
    QCOMPARE(fixture.count("audit_events WHERE action = 'auth.login' AND resource = 'user:" +
                           fixture.idOf(u"developer"_s).toByteArray(QUuid::WithoutBraces) +
                           "' AND status = '" + (status == 200 ? "success" : "denied") + "'"),
             1);
}

void TestAuthRoutes::concurrentGuessesShareOneFailureCount()
{
    BrokerFixture fixture;
    const std::vector<test::Call> guesses(20,
                                          {.method = "POST",
                                           .path = u"/api/v1/auth/login"_s,
                                           .body = loginBody("developer@example.org", "a guess")});
    int verified = 0;
    for (const Reply &reply : fixture.http->sendAll(guesses)) {
        QVERIFY2(reply.status == 401 || reply.status == 429,
                 qPrintable(QString::number(reply.status)));
        verified += reply.status == 401 ? 1 : 0;
    }
    QCOMPARE(verified, 5);
}

void TestAuthRoutes::loginsAreRateLimitedPerAddress()
{
    BrokerFixture fixture([](config::ServerConfig &config) { config.loginsPerMinute = 4; });
    for (int attempt = 0; attempt < 4; ++attempt)
        QCOMPARE(login(fixture, "guess" + QByteArray::number(attempt) + "@example.org", "x").status,
                 401);
    const Reply limited = login(fixture, "developer@example.org", BrokerFixture::password);
    QCOMPARE(limited.status, 429);
    QCOMPARE(limited.error(), u"rate_limited"_s);
    QVERIFY(limited.header("retry-after").toInt() >= 1);
    QCOMPARE(fixture.count("sessions"), 0);
}

/// Many colleagues can share one address.
void TestAuthRoutes::successfulLoginsDoNotCountTowardRateLimit()
{
    BrokerFixture fixture([](config::ServerConfig &config) { config.loginsPerMinute = 2; });
    for (int attempt = 0; attempt < 5; ++attempt)
        QCOMPARE(login(fixture, "developer@example.org", BrokerFixture::password).status, 200);
    for (int attempt = 0; attempt < 2; ++attempt)
        QCOMPARE(login(fixture, "developer@example.org", "x").status, 401);
    QCOMPARE(login(fixture, "developer@example.org", BrokerFixture::password).status, 429);
}

/// An unknown account must use up the same budget, or the budget would show which accounts exist.
void TestAuthRoutes::lockedOutAttemptsDoNotCountTowardRateLimit()
{
    BrokerFixture fixture([](config::ServerConfig &config) { config.loginsPerMinute = 6; });
    for (const QByteArray &email : {"developer@example.org"_ba, "nobody@example.org"_ba}) {
        fixture.sql("DELETE FROM call_rates");
        for (int attempt = 0; attempt < 5; ++attempt)
            QCOMPARE(login(fixture, email, "x").status, 401);
        for (int attempt = 0; attempt < 10; ++attempt)
            QCOMPARE(login(fixture, email, "x").error(), u"locked_out"_s);
        QCOMPARE(login(fixture, "approver@example.org", BrokerFixture::password).status, 200);
    }
}

void TestAuthRoutes::rateLimitIsSharedAcrossServers()
{
    BrokerFixture fixture([](config::ServerConfig &config) { config.loginsPerMinute = 3; });
    const auto other = fixture.startAnother();
    test::HttpCaller elsewhere{QUrl(other->url())};
    const test::Call guess{.method = "POST",
                           .path = u"/api/v1/auth/login"_s,
                           .body = loginBody("developer@example.org", "x")};
    QCOMPARE(fixture.http->send(guess).status, 401);
    QCOMPARE(elsewhere.send(guess).status, 401);
    QCOMPARE(fixture.http->send(guess).status, 401);
    for (const Reply &limited : {elsewhere.send(guess), fixture.http->send(guess)}) {
        QCOMPARE(limited.status, 429);
        QCOMPARE(limited.error(), u"rate_limited"_s);
        const int wait = limited.header("retry-after").toInt();
        QVERIFY2(wait >= 1 && wait <= 20, limited.header("retry-after").constData());
    }
    // At 3 attempts a minute, 20 s allow one more attempt on either server.
    fixture.sql("UPDATE call_rates SET full_again_at = full_again_at - interval '20 seconds'");
    QCOMPARE(elsewhere.send(guess).status, 401);
    QCOMPARE(fixture.http->send(guess).status, 429);
}

void TestAuthRoutes::rateLimitUsesForwardedAddressOnlyFromTrustedProxy_data()
{
    QTest::addColumn<bool>("isTrusted");
    QTest::addColumn<QByteArray>("header");
    QTest::addColumn<QByteArray>("pattern");
    QTest::addColumn<int>("admitted");
    const QByteArray xForwardedFor = "X-Forwarded-For";
    QTest::newRow("each client has its own") << true << xForwardedFor << "192.0.2.%1"_ba << 6;
    QTest::newRow("a stranger's word") << false << xForwardedFor << "192.0.2.%1"_ba << 2;
    // nginx forwards this header as the client sent it.
    QTest::newRow("another header") << true << "Forwarded"_ba
                                    << "for=192.0.2.%1"_ba << 2;
    // One host can use all addresses of an IPv6 /64 network.
    QTest::newRow("one network of IPv6") << true << xForwardedFor << "2001:db8::%1"_ba << 2;
    QTest::newRow("many networks") << true << xForwardedFor << "2001:db8:0:%1::1"_ba << 6;
}

void TestAuthRoutes::rateLimitUsesForwardedAddressOnlyFromTrustedProxy()
{
    QFETCH(bool, isTrusted);
    QFETCH(QByteArray, header);
    QFETCH(QByteArray, pattern);
    QFETCH(int, admitted);
    BrokerFixture fixture([&](config::ServerConfig &config) {
        config.loginsPerMinute = 2;
        if (isTrusted)
            config.trustedProxies = {{QHostAddress(QHostAddress::LocalHost), 32}};
    });
    int verified = 0;
    for (int client = 1; client <= 6; ++client) {
        const QByteArray headerValue =
            QByteArray(pattern).replace("%1", QByteArray::number(client));
        const Reply reply =
            fixture.post(u"/api/v1/auth/login"_s, {},
                         loginBody("guess" + QByteArray::number(client) + "@example.org", "x"),
                         {{header, headerValue}});
        verified += reply.status == 401 ? 1 : 0;
        if (reply.status == 401 && admitted == 6)
            QCOMPARE(fixture.count("audit_events WHERE metadata->>'address' = '" +
                                   headerValue.split('=').last() + "'"),
                     1);
    }
    QCOMPARE(verified, admitted);
}

QTEST_GUILESS_MAIN(TestAuthRoutes)
#include "tst_auth_routes.moc"
