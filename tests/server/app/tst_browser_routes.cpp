// What the server does for browsers: the pages' files, the login in a cookie, and the way back
// from the identity provider.
#include "tests/support/broker/provider_fixture.h"
#include "tests/support/fakes/authenticator_app.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using client::HttpHeaders;
using test::BrokerFixture;
using test::ProviderFixture;
using test::Reply;

namespace {

const QString loginPath = u"/api/v1/auth/browser-login"_s;
const QString mePath = u"/api/v1/users/me"_s;
const QString linked = u"/requests/3f2504e0-4f89-41d3-9a0c-0305e82c3301"_s;
const QString secretPage = u"/secrets/3f2504e0-4f89-41d3-9a0c-0305e82c3301"_s;
const HttpHeaders::value_type ownHeader{"X-Secret-Broker"_ba, "1"_ba};

QByteArray loginBody(const QByteArray &name, const QByteArray &password = BrokerFixture::password)
{
    return R"({"email":")" + name + R"(@example.org","password":")" + password + R"("})";
}

HttpHeaders withCookieOf(const Reply &login)
{
    return {{"Cookie"_ba, "other=1; " + login.header("set-cookie").split(';').first()}, ownHeader};
}

QString returningTo(const QString &page)
{
    return u"&state=abc&return_to="_s + QString::fromLatin1(QUrl::toPercentEncoding(page));
}

/// Returns a parameter behind the # of an address.
QString outcomeIn(QByteArray address, const QString &name)
{
    return test::valueIn("/?" + address.remove(0, address.indexOf('#') + 1), name);
}

} // namespace

class TestBrowserRoutes : public QObject
{
    Q_OBJECT

    BrokerFixture &broker() { return m_fixture->broker(); }

    void restartWith(const std::function<void(config::ServerConfig &)> &adjust)
    {
        m_fixture->adjust = adjust;
        m_fixture->restart();
    }

    Reply logIn(const QByteArray &name, const QByteArray &password = BrokerFixture::password)
    {
        return broker().post(loginPath, {}, loginBody(name, password), {ownHeader});
    }

    Reply exchange(const QByteArray &address, const QByteArray &more = {},
                   const HttpHeaders &headers = {ownHeader})
    {
        return broker().post(u"/api/v1/auth/oidc/browser-login"_s, {},
                             R"({"code":")" + outcomeIn(address, u"code"_s).toLatin1() +
                                 R"(","verifier":")" + ProviderFixture::verifier + '"' + more + '}',
                             headers);
    }

    Reply get(const QString &path, const HttpHeaders &headers)
    {
        return broker().call("GET", path, {}, {}, headers);
    }

    /// The API's description does not have the pages.
    Reply page(const QString &path, const HttpHeaders &headers = {})
    {
        return test::HttpCaller(m_fixture->url()).send({.path = path, .headers = headers});
    }

    std::unique_ptr<ProviderFixture> m_fixture;

private Q_SLOTS:

    void initTestCase() { m_fixture = std::make_unique<ProviderFixture>(); }

    void cleanupTestCase() { m_fixture.reset(); }

    void everyPageIsServedWithSecurityHeaders()
    {
        for (const QString &path : {u"/"_s, u"/login"_s, u"/new?ref=a&utm_source=mail"_s, linked,
                                    u"/secrets"_s, secretPage}) {
            const Reply reply = page(path);
            QCOMPARE(reply.status, 200);
            QCOMPARE(reply.header("content-type"), "text/html; charset=utf-8"_ba);
            QCOMPARE(reply.header("cache-control"), "no-cache"_ba);
            QCOMPARE(reply.header("x-content-type-options"), "nosniff"_ba);
            const QByteArray policy = reply.header("content-security-policy");
            for (const char *part : {"default-src 'none'", "script-src 'self';",
                                     "frame-ancestors 'none'", "trusted-types 'none'"})
                QVERIFY2(policy.contains(part), part);
            QVERIFY(!policy.contains("unsafe"));
            QCOMPARE(page(path, {{"If-None-Match"_ba, reply.header("etag")}}).status, 304);
        }
    }

    void assetLinksResolveUnderPublicUrlPath()
    {
        static const QRegularExpression reference(uR"re((?:href|src)="([^"]+)")re"_s);
        for (const QString &path : {u"/"_s, u"/new"_s, linked, u"/secrets"_s, secretPage}) {
            const QUrl address(ProviderFixture::publicUrl + path);
            int files = 0;
            for (const auto &match : reference.globalMatch(QString::fromUtf8(page(path).body))) {
                const QString file = address.resolved(QUrl(match.captured(1))).toString();
                QVERIFY2(file.startsWith(ProviderFixture::publicUrl + u"/web/"_s),
                         qPrintable(file));
                QCOMPARE(page(file.sliced(ProviderFixture::publicUrl.size())).status, 200);
                ++files;
            }
            QVERIFY(files > 10);
        }
        QCOMPARE(page(u"/web/main.js"_s).header("content-type"),
                 "text/javascript; charset=utf-8"_ba);
        for (const QString &path : {u"/web/none.js"_s, u"/web/index.html"_s, u"/web/..%2Fsql"_s})
            QCOMPARE(page(path).status, 404);
    }

    void assetsAreCachedByVersionAndCompressed()
    {
        const QString path = u'/' + QRegularExpression(uR"(web/\w+/main\.js)"_s)
                                        .match(QString::fromUtf8(page(u"/"_s).body))
                                        .captured();
        const Reply plain = page(path, {{"Accept-Encoding"_ba, "deflate;q=0"_ba}});
        QCOMPARE(plain.header("cache-control"), "public, max-age=31536000, immutable"_ba);
        QCOMPARE(plain.header("vary"), "Accept-Encoding"_ba);
        QVERIFY(plain.body.contains("import "));
        const Reply packed = page(path, {{"Accept-Encoding"_ba, "gzip, deflate, br"_ba}});
        QCOMPARE(packed.header("content-encoding"), "deflate"_ba);
        QCOMPARE(qUncompress(QByteArray("\0\1\0\0"_ba + packed.body)), plain.body);
        const Reply other = page(u"/web/0123456789abcdef/main.js"_s);
        QCOMPARE(other.status, 404);
        QCOMPARE(other.header("cache-control"), "no-store"_ba);
    }

    void browserGetsAPageForAnUnknownPath()
    {
        const HttpHeaders browser{{"Accept"_ba, "text/html,application/xhtml+xml,*/*;q=0.8"_ba}};
        for (const auto &[path, expectedText] :
             {std::pair(u"/enter%23canary"_s, "share a new link"),
              std::pair(u"/invitation%23canary"_s, "share a new link"),
              std::pair(u"/requests/a/canary"_s, "href=\"./../../\"")}) {
            const Reply reply = page(path, browser);
            QCOMPARE(reply.status, 404);
            QCOMPARE(reply.header("content-type"), "text/html; charset=utf-8"_ba);
            QVERIFY2(reply.body.contains(expectedText) && !reply.body.contains("canary"),
                     reply.body.constData());
            QCOMPARE(page(path).error(), u"not_found"_s);
        }
        // Some HTTP libraries ask for HTML unless they are told otherwise.
        for (const QString &path : {u"/api/v1/nothing"_s, u"/api/v1/scim/v2/nothing"_s})
            QCOMPARE(page(path, browser).error(), u"not_found"_s);
    }

    void cookieLoginCreatesRegularSession()
    {
        const Reply login = logIn("developer");
        QCOMPARE(login.status, 204);
        const QByteArray cookie = login.header("set-cookie");
        QVERIFY2(QRegularExpression(uR"(\A__Host-sb=[\w.-]+; Path=/; Max-Age=2880\d; HttpOnly; )"
                                    uR"(SameSite=Strict; Secure\z)"_s)
                     .match(QString::fromLatin1(cookie))
                     .hasMatch(),
                 cookie.constData());
        const HttpHeaders headers = withCookieOf(login);
        const QString id = get(mePath, headers).object().value("id"_L1).toString();
        QCOMPARE(QUuid(id), broker().idOf(u"developer"_s));
        QCOMPARE(get(u"/api/v1/users/%1/sessions"_s.arg(id), headers).json().toArray().size(), 1);

        const Reply logout = broker().post(u"/api/v1/auth/logout"_s, {}, {}, headers);
        QVERIFY(logout.header("set-cookie").startsWith("__Host-sb=; Path=/; Max-Age=0;"));
        QCOMPARE(get(mePath, headers).error(), u"unauthenticated"_s);
    }

    void cookieIsAcceptedOnlyFromSameOrigin_data()
    {
        QTest::addColumn<QByteArray>("name");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<bool>("counts");
        const auto row = [](const char *name, const char *value, bool counts) {
            QTest::addRow("%s: %s", name, value) << QByteArray(name) << QByteArray(value) << counts;
        };
        row("Sec-Fetch-Site", "same-origin", true);
        row("Sec-Fetch-Site", "same-site", false);
        row("Sec-Fetch-Site", "cross-site", false);
        row("Sec-Fetch-Site", "none", false);
        row("Origin", "https://broker.example.org", true);
        row("Origin", "http://broker.example.org", false);
        row("Origin", "https://broker.example.org:8443", false);
        row("Origin", "https://broker.example.org.example.net", false);
        row("Origin", "null", false);
    }

    void cookieIsAcceptedOnlyFromSameOrigin()
    {
        QFETCH(QByteArray, name);
        QFETCH(QByteArray, value);
        QFETCH(bool, counts);
        HttpHeaders headers = withCookieOf(logIn("approver"));
        headers.emplace_back(name, value);
        QCOMPARE(get(mePath, headers).status, counts ? 200 : 401);
        const Reply login =
            broker().post(loginPath, {}, loginBody("approver"), {ownHeader, {name, value}});
        QCOMPARE(login.status, counts ? 204 : 400);
        QCOMPARE(login.header("set-cookie").isEmpty(), !counts);
    }

    void cookieRequiresCsrfHeader()
    {
        const Reply reply = get(mePath, {withCookieOf(logIn("approver")).front()});
        QCOMPARE(reply.error(), u"unauthenticated"_s);
        QVERIFY(reply.body.contains("X-Secret-Broker"));
        QCOMPARE(broker().post(loginPath, {}, loginBody("approver")).error(), u"invalid_header"_s);
        // Another site may add the header only if this answer allows it.
        const Reply asked = broker().call("OPTIONS", mePath, {}, {}, {{"Origin"_ba, "null"_ba}});
        QCOMPARE(asked.status, 405);
        QCOMPARE(asked.header("access-control-allow-origin"), QByteArray());
    }

    void cookieTogetherWithBearerTokenIsRefused()
    {
        const Reply reply =
            broker().call("GET", mePath, u"admin"_s, {}, withCookieOf(logIn("admin")));
        QCOMPARE(reply.error(), u"unauthenticated"_s);
        QVERIFY(reply.body.contains("Send only one"));
        QCOMPARE(broker().call("GET", mePath, u"admin"_s, {}, {{"Cookie"_ba, "a=1"_ba}}).status,
                 200);
    }

    void unprefixedSessionCookieIsIgnoredOverHttps()
    {
        QCOMPARE(
            get(mePath, {{"Cookie"_ba, "sb=" + broker().tokenOf(u"admin"_s)}, ownHeader}).status,
            401);
    }

    /// The server checks the credential before it reads such a body.
    void requestWithLargeBodyAcceptsCookieAuth()
    {
        const HttpHeaders headers = withCookieOf(logIn("developer"));
        const QString path = u"/api/v1/requests"_s;
        const QByteArray body = "{" + QByteArray(70'000, ' ');
        QCOMPARE(broker().post(path, {}, body, headers).error(), u"invalid_json"_s);
        QCOMPARE(broker().post(path, {}, body, {headers.front()}).error(), u"unauthenticated"_s);
    }

    void dryRunAcceptsCookieAuth()
    {
        const Reply reply = broker().post(
            u"/api/v1/dry-run"_s, {},
            R"({"calls":[{"method":"POST","path":"/api/v1/projects","body":{"name":"shop"}}]})",
            withCookieOf(logIn("admin")));
        QVERIFY2(reply.body.contains(R"("status":201)"), reply.body.constData());
    }

    void secondFactorWorksWithQrCodeAndChallenge()
    {
        broker().addUser(u"careful"_s);
        const QString path = u"/api/v1/auth/second-factor"_s;
        const QJsonObject key =
            broker()
                .post(path, u"careful"_s, R"({"password":")" + BrokerFixture::password + R"("})")
                .object();
        const QJsonArray rows = key.value("qr_code"_L1).toArray();
        QCOMPARE(rows.first().toString().size(), rows.size());
        QVERIFY(rows.first().toString().startsWith(u"11111110"_s));
        const test::AuthenticatorApp app(key.value("secret"_L1).toString());
        QCOMPARE(
            broker()
                .post(path + u"/confirm"_s, u"careful"_s, R"({"code":")" + app.code() + R"("})")
                .status,
            200);
        const Reply login = logIn("careful");
        QCOMPARE(login.error(), u"second_factor_required"_s);
        QCOMPARE(login.header("set-cookie"), QByteArray());
        const auto challenge = [&] { return get(path + u"/security-keys/challenge"_s, {}).body; };
        QVERIFY(challenge() != challenge());
    }

    void oidcLoginRedirectsBackToOriginalPage()
    {
        for (const QString &page : {u"/"_s, u"/login"_s, u"/new?ref=shop%2Fdb&key=A+B"_s, linked,
                                    u"/secrets?search=db"_s, secretPage}) {
            const QByteArray end = m_fixture->logIn(returningTo(page));
            QVERIFY2(end.startsWith((ProviderFixture::publicUrl + page + u"#code="_s).toLatin1()),
                     end.constData());
            QCOMPARE(outcomeIn(end, u"state"_s), u"abc"_s);
            QCOMPARE(exchange(end, {}, {}).error(), u"invalid_header"_s);
            const Reply login = exchange(end);
            QCOMPARE(get(mePath, withCookieOf(login)).object().value("email"_L1).toString(),
                     u"ada@corp.example"_s);
            QCOMPARE(exchange(end).error(), u"invalid_credentials"_s);
        }
    }

    void oidcLoginRejectsUnknownReturnAddress()
    {
        const QString start = u"/api/v1/auth/oidc/start?challenge="_s + QString(43, u'a');
        for (const QString &page :
             {u"https://example.net/"_s, u"//example.net"_s, u"/\\example.net"_s, u"@example.net"_s,
              u".example.net"_s, u"/new#a"_s, u"/new\n"_s, u"/new/../.."_s, u"/requests/x"_s,
              u"/secrets/x"_s, u"/api/v1/auth/oidc/end-session"_s,
              QString(u"/?"_s + QString(4000, u'a'))})
            QVERIFY2(get(start + returningTo(page), {}).status == 400, qPrintable(page));
        QCOMPARE(get(start + u"&port=1"_s + returningTo(u"/"_s), {}).error(), u"invalid_query"_s);
    }

    void oidcCallbackInAnotherBrowserGetsNoLoginCode()
    {
        const QString callback = m_fixture->passProvider(m_fixture->begin(returningTo(linked)));
        const QByteArray end = get(callback, {}).header("location");
        QVERIFY(end.startsWith(
            (ProviderFixture::publicUrl + linked + u"#error=other_browser"_s).toLatin1()));
        QCOMPARE(outcomeIn(end, u"code"_s), QString());
    }

    void reusedOidcCallbackLinksToStartPage()
    {
        const QString callback = m_fixture->passProvider(m_fixture->begin(returningTo(linked)));
        QCOMPARE(m_fixture->comeBack(callback).status, 303);
        const QString end = QString::fromLatin1(m_fixture->comeBack(callback).header("location"));
        const QByteArray body = page(end.mid(ProviderFixture::publicUrl.size())).body;
        QVERIFY2(body.contains("<a href=\"" + ProviderFixture::publicUrl.toLatin1() + "/\">"),
                 body.constData());
    }

    void passwordGuessingIsLockedOutAndRateLimited()
    {
        broker().addUser(u"guessed"_s);
        broker().sql("DELETE FROM login_counters");
        m_fixture->provider.behave(
            {.person = {{u"sub"_s, u"g"_s}, {u"email"_s, u"guessed@example.org"_s}}});
        const QByteArray end = m_fixture->logIn(returningTo(u"/"_s));
        const QByteArray wrong = R"(,"password":"wrong")";
        QCOMPARE(exchange(end).error(), u"conflict"_s);
        for (int attempt = 1; attempt <= 5; ++attempt)
            QCOMPARE(logIn("guessed", "wrong").error(), u"invalid_credentials"_s);
        QCOMPARE(logIn("guessed").error(), u"locked_out"_s);
        QCOMPARE(exchange(end, wrong).error(), u"locked_out"_s);
        restartWith([](config::ServerConfig &config) { config.loginsPerMinute = 1; });
        (void)logIn("admin", "wrong");
        QCOMPARE(logIn("admin").error(), u"rate_limited"_s);
        QCOMPARE(exchange(end, wrong).error(), u"rate_limited"_s);
        broker().sql("DELETE FROM login_counters");
    }

    void plainHttpOnLoopbackGetsAPlainCookie()
    {
        restartWith(
            [](config::ServerConfig &config) { config.publicUrl = u"http://localhost:1"_s; });
        const Reply login = logIn("admin");
        QVERIFY(login.header("set-cookie").startsWith("sb="));
        QVERIFY(login.header("set-cookie").endsWith("; HttpOnly; SameSite=Strict"));
        HttpHeaders headers = withCookieOf(login);
        headers.emplace_back("Origin", m_fixture->url().toEncoded());
        QCOMPARE(get(mePath, headers).status, 200);
        const Reply elsewhere = broker().post(loginPath, {}, loginBody("admin"),
                                              {ownHeader, {"Host"_ba, "broker.example.org"_ba}});
        QVERIFY(elsewhere.header("set-cookie").startsWith("__Host-sb="));
    }

    void disablingWebPagesDisablesCookieLogin()
    {
        restartWith([](config::ServerConfig &) {});
        const HttpHeaders headers = withCookieOf(logIn("admin"));
        restartWith([](config::ServerConfig &config) { config.hasPages = false; });
        for (const QString &path :
             {u"/"_s, u"/login"_s, u"/new"_s, linked, secretPage, u"/web/main.js"_s})
            QCOMPARE(page(path).status, 404);
        QCOMPARE(get(mePath, headers).status, 401);
        QCOMPARE(broker().call("GET", mePath, u"admin"_s, {}, headers).status, 200);
        QCOMPARE(logIn("admin").error(), u"not_found"_s);
        QCOMPARE(exchange("#code=a").error(), u"not_found"_s);
        QCOMPARE(m_fixture->begin(returningTo(u"/"_s)), QByteArray());
        const QByteArray expired = page(u"/api/v1/auth/oidc/result?outcome=expired"_s).body;
        QVERIFY(expired.contains("has expired") && !expired.contains("href"));
    }
};

QTEST_GUILESS_MAIN(TestBrowserRoutes)
#include "tst_browser_routes.moc"
