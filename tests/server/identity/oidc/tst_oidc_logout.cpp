// Logouts that the identity provider reports, and the logout of a browser there.
#include "shared/contract/routes.h"
#include "tests/support/broker/provider_fixture.h"
#include "tests/support/services/own_cluster.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::ProviderFixture;
using test::Reply;
using test::valueIn;
namespace routes = contract::routes;

namespace {

QJsonObject owner(const QString &subject)
{
    return {{u"sub"_s, subject}, {u"email"_s, subject + u"@corp.example"_s}};
}

} // namespace

class TestOidcLogout : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<ProviderFixture> m_fixture;

    [[nodiscard]] BrokerFixture &broker() const { return m_fixture->broker(); }

    /// How often the server has asked the provider whether somebody may still log in.
    [[nodiscard]] qsizetype checks() const
    {
        const auto requests = m_fixture->provider.requests();
        return std::count_if(requests.begin(), requests.end(), [](const auto &request) {
            return request.body.startsWith("grant_type=refresh_token&");
        });
    }

    /// Returns the status of the provider's report.
    [[nodiscard]] int end(const QByteArray &token) const
    {
        return broker()
            .http
            ->send({.method = "POST",
                    .path = QString::fromLatin1(routes::oidcLogout),
                    .body = "logout_token=" + token,
                    .headers = {{"Content-Type", "application/x-www-form-urlencoded"}}})
            .status;
    }

    [[nodiscard]] int statusOf(const Reply &session) const
    {
        return m_fixture->callWith(session, QString::fromLatin1(routes::me)).status;
    }

private Q_SLOTS:

    void initTestCase()
    {
        test::useOwnCluster();
        m_fixture = std::make_unique<ProviderFixture>();
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init() { m_fixture->provider.behave({}); }

    void logoutTokenEndsAllSessionsOfUser()
    {
        m_fixture->restart();
        const QJsonObject who = owner(u"out-1"_s);
        const Reply first = m_fixture->sessionOf(who);
        const Reply second = m_fixture->sessionOf(who);
        const Reply other = m_fixture->sessionOf(owner(u"in-1"_s));
        test::ScriptedProvider &provider = m_fixture->provider;
        const QString events = u"events"_s;
        for (const QJsonObject &wrong :
             {QJsonObject{{u"aud"_s, u"shop"_s}}, QJsonObject{{u"iss"_s, u"https://x.example"_s}},
              QJsonObject{{events, QJsonValue()}}, QJsonObject{{u"nonce"_s, u"n"_s}},
              QJsonObject{{u"sub"_s, QJsonValue()}},
              QJsonObject{{u"iat"_s, QDateTime::currentSecsSinceEpoch() - 600}}})
            QCOMPARE(end(provider.logoutToken(u"out-1"_s, wrong)), 400);
        QCOMPARE(end("x"), 400);
        QCOMPARE(statusOf(first), 200);

        QCOMPARE(end(provider.logoutToken(u"out-1"_s)), 200);
        QCOMPARE(statusOf(first), 401);
        QCOMPARE(statusOf(second), 401);
        QCOMPARE(statusOf(other), 200);
        // Providers repeat a logout, and report people who have never logged in here.
        QCOMPARE(end(provider.logoutToken(u"out-1"_s)), 200);
        QCOMPARE(end(provider.logoutToken(u"stranger"_s)), 200);
        QCOMPARE(broker().count("audit_events WHERE action = 'auth.logout' AND metadata ->> "
                                "'sessions_ended' = '2'"),
                 1);
    }

    void logoutTokenWithSidKeepsSessionsWithOtherSid()
    {
        const auto sessionWith = [&](const QString &sid) {
            QJsonObject who = owner(u"sid-1"_s);
            who.insert(u"sid"_s, sid);
            return m_fixture->sessionOf(who);
        };
        const Reply ended = sessionWith(u"browser-a"_s);
        const Reply other = sessionWith(u"browser-b"_s);
        const Reply unknown = m_fixture->sessionOf(owner(u"sid-1"_s));
        test::ScriptedProvider &provider = m_fixture->provider;
        QCOMPARE(
            end(provider.logoutToken({}, {{u"sub"_s, QJsonValue()}, {u"sid"_s, u"browser-a"_s}})),
            200);
        QCOMPARE(statusOf(ended), 401);
        QCOMPARE(statusOf(other), 200);
        // Most providers also name the person, who may still be logged in elsewhere.
        const Reply again = sessionWith(u"browser-a"_s);
        QCOMPARE(statusOf(unknown), 200);
        QCOMPARE(end(provider.logoutToken(u"sid-1"_s, {{u"sid"_s, u"browser-a"_s}})), 200);
        QCOMPARE(statusOf(again), 401);
        QCOMPARE(statusOf(unknown), 401);
        QCOMPARE(statusOf(other), 200);
    }

    /// Not every provider reports a logout, and none reports it reliably.
    void sessionEndsWhenProviderRejectsRefreshToken()
    {
        m_fixture->adjust = [](config::ServerConfig &config) {
            config.providerLogin.sessionCheck = std::chrono::seconds(1);
        };
        m_fixture->restart();
        // The bench's first server has the usual setting. If it took a turn, it would put the next
        // check off for five minutes.
        broker().application.reset();
        const auto logIn = [&](const test::ProviderManners &manners) {
            m_fixture->provider.behave(manners);
            return m_fixture->exchange(valueIn(m_fixture->logIn(), u"code"_s));
        };
        const Reply withoutRefreshToken = logIn({.person = owner(u"stays"_s)});
        const test::ProviderManners manners{.person = owner(u"leaves"_s),
                                            .givesRefreshTokens = true};
        const Reply session = logIn(manners);
        // Each token works once, so the server must keep the new ones.
        QTRY_VERIFY(checks() >= 3);
        QCOMPARE(statusOf(session), 200);
        QCOMPARE(broker().count("refresh_tokens WHERE position('refresh'::bytea in sealed) > 0"),
                 0);
        const auto behaveFor = [&](const QString &error) {
            test::ProviderManners changed = manners;
            changed.refreshError = error;
            m_fixture->provider.behave(changed);
        };
        // A wrong setup is no reason to log people out.
        behaveFor(u"invalid_client"_s);
        const qsizetype before = checks();
        QTRY_VERIFY(checks() >= before + 2);
        QCOMPARE(statusOf(session), 200);
        behaveFor(u"invalid_grant"_s);
        QTRY_COMPARE(statusOf(session), 401);
        QCOMPARE(statusOf(withoutRefreshToken), 200);
        QCOMPARE(broker().count("audit_events WHERE action = 'auth.logout' AND metadata ->> "
                                "'reason' LIKE '%invalid_grant%'"),
                 1);
        QTRY_COMPARE(broker().count("refresh_tokens"), 0);
        m_fixture->adjust = [](config::ServerConfig &) {};
    }

    void browserLogoutRedirectsToProviderLogoutPageIfAvailable()
    {
        const auto logOut = [&] {
            m_fixture->restart();
            return broker()
                .http->send({.path = QString::fromLatin1(routes::oidcEndSession)})
                .header("location");
        };
        QCOMPARE(valueIn(logOut(), u"outcome"_s), u"logged_out"_s);
        // The provider has no such page, or is away.
        QVERIFY(broker()
                    .get(QString::fromLatin1(routes::oidcResult) + u"?outcome=logged_out"_s, {})
                    .body.contains("log out there too"));
        const QString page = m_fixture->provider.issuer() + u"/end?tenant=1"_s;
        m_fixture->provider.behave({.metadata = {{u"end_session_endpoint"_s, page}}});
        QCOMPARE(QString::fromLatin1(logOut()), page + u"&client_id=secret-broker"_s);
        // Okta wants the ID token. The browser keeps it.
        const Reply end = m_fixture->comeBack(m_fixture->passProvider(m_fixture->begin()));
        const QByteArray cookie = end.header("set-cookie").split(';').first();
        const QByteArray logoutUrl =
            broker()
                .http
                ->send({.path = QString::fromLatin1(routes::oidcEndSession),
                        .headers = {{"Cookie", "sb_login_browser=x; " + cookie}}})
                .header("location");
        QVERIFY2(cookie.startsWith("sb_login_person=ey"), cookie.constData());
        QCOMPARE(valueIn(logoutUrl, u"id_token_hint"_s).toLatin1(), cookie.split('=').last());
        // Browsers keep no large cookie, and the one of the person before must not stay.
        QJsonObject who = owner(u"large"_s);
        who.insert(u"groups"_s, QString(4000, u'g'));
        m_fixture->provider.behave({.person = who});
        const QByteArray large =
            m_fixture->comeBack(m_fixture->passProvider(m_fixture->begin())).header("set-cookie");
        QVERIFY2(large.startsWith("sb_login_person=;") && large.contains("; Max-Age=0;"),
                 large.constData());
        BrokerFixture without;
        QCOMPARE(without.get(QString::fromLatin1(routes::oidcEndSession), {}).status, 404);
    }
};

QTEST_GUILESS_MAIN(TestOidcLogout)
#include "tst_oidc_logout.moc"
