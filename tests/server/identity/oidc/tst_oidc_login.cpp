// Logins with an identity provider: whose account it is, and every fault on the way. The test plays
// the program and the browser.
#include "shared/contract/routes.h"
#include "tests/support/broker/provider_fixture.h"
#include "tests/support/services/own_cluster.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::BrokerFixture;
using test::PostgresFixture;
using test::ProviderFixture;
using test::ProviderManners;
using test::Reply;
using test::valueIn;
namespace routes = contract::routes;

namespace {

const QString challenge = u"E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"_s;

QJsonObject person(const QString &subject, const QString &email, const QString &name = u"Ada"_s)
{
    return {{u"sub"_s, subject}, {u"email"_s, email}, {u"name"_s, name}};
}

} // namespace

class TestOidcLogin : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<ProviderFixture> m_fixture;

    [[nodiscard]] BrokerFixture &broker() const { return m_fixture->broker(); }

private Q_SLOTS:

    void initTestCase()
    {
        test::useOwnCluster();
        m_fixture = std::make_unique<ProviderFixture>();
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init() { m_fixture->provider.behave({}); }

    void availableLoginMethodsAreListed()
    {
        const QString path = QString::fromLatin1(routes::authMethods);
        const QJsonObject offered = broker().get(path, {}).object();
        QCOMPARE(offered, (QJsonObject{{u"password"_s, true},
                                       {u"identity_provider"_s, u"Example Corp"_s},
                                       {u"public_url"_s, ProviderFixture::publicUrl}}));
        BrokerFixture without;
        QCOMPARE(without.get(path, {}).object(), (QJsonObject{{u"password"_s, true}}));
        for (const char *route : {routes::oidcCallback, routes::oidcStart})
            QCOMPARE(without.get(QString::fromLatin1(route), {}).status, 404);
        QCOMPARE(
            without
                .post(QString::fromLatin1(routes::oidcToken), {}, R"({"code":"c","verifier":"v"})")
                .status,
            404);
        QCOMPARE(without.post(QString::fromLatin1(routes::oidcLogout), {}).status, 404);
    }

    void firstLoginCreatesTheAccount()
    {
        const QByteArray end = m_fixture->logIn();
        QVERIFY2(end.startsWith("http://127.0.0.1:4711/?code="), end.constData());
        QCOMPARE(valueIn(end, u"state"_s), u"abc"_s);
        const QString code = valueIn(end, u"code"_s);
        QCOMPARE(m_fixture->exchange(code, "wrong").error(), u"invalid_credentials"_s);
        const Reply session = m_fixture->exchange(code);
        QCOMPARE(session.status, 200);
        QCOMPARE(session.object().value("user"_L1).toObject().value("email"_L1),
                 QJsonValue(u"ada@corp.example"_s));
        const Reply me = m_fixture->callWith(session, QString::fromLatin1(routes::me));
        QCOMPARE(me.object().value("display_name"_L1), QJsonValue(u"Ada Lovelace"_s));
        QCOMPARE(me.object().value("must_change_password"_L1), QJsonValue(false));
        QCOMPARE(broker().count("audit_events WHERE action = 'user.create' AND metadata ->> "
                                "'subject' = 'ada-1' AND actor = resource"),
                 1);
        // The code works once.
        QCOMPARE(m_fixture->exchange(code).error(), u"invalid_credentials"_s);
        // Nothing that a login needs is readable in the database.
        QCOMPARE(broker().count("login_codes"), 0);
        QCOMPARE(broker().count("provider_logins"), 0);
    }

    /// Entra ID has people without a mailbox, whose user name is an address.
    void preferredUsernameIsEmailFallbackForNewAccount()
    {
        QJsonObject who{{u"sub"_s, u"boxless-1"_s},
                        {u"name"_s, u"Kim"_s},
                        {u"preferred_username"_s, u"Kim@corp.example"_s}};
        const auto emailOf = [&] {
            return m_fixture->sessionOf(who).object().value("user"_L1)[u"email"].toString();
        };
        QCOMPARE(emailOf(), u"kim@corp.example"_s);
        // It is only for the new account.
        who.insert(u"preferred_username"_s, u"admin@corp.example"_s);
        QCOMPARE(emailOf(), u"kim@corp.example"_s);
    }

    void loginUpdatesEmailAndNameFromProvider()
    {
        const QJsonObject first =
            m_fixture->sessionOf(person(u"grace-1"_s, u"grace@corp.example"_s, u"Grace"_s))
                .object();
        const QJsonObject second =
            m_fixture->sessionOf(person(u"grace-1"_s, u"hopper@corp.example"_s, u"Grace Hopper"_s))
                .object();
        const QJsonObject user = second.value("user"_L1).toObject();
        QCOMPARE(user.value("id"_L1), first.value("user"_L1).toObject().value("id"_L1));
        QCOMPARE(user.value("email"_L1), QJsonValue(u"hopper@corp.example"_s));
        QCOMPARE(user.value("display_name"_L1), QJsonValue(u"Grace Hopper"_s));
        QCOMPARE(broker().count("audit_events WHERE action = 'user.update'"), 1);

        // The old address can be given to another person, who gets another account.
        const QJsonObject other =
            m_fixture->sessionOf(person(u"grace-2"_s, u"grace@corp.example"_s)).object();
        QVERIFY(other.value("user"_L1).toObject().value("id"_L1) != user.value("id"_L1));
        // An address that another user has is not taken over.
        const QJsonObject same =
            m_fixture->sessionOf(person(u"grace-2"_s, u"hopper@corp.example"_s)).object();
        QCOMPARE(same.value("user"_L1).toObject().value("email"_L1),
                 QJsonValue(u"grace@corp.example"_s));
    }

    void invalidProviderResponsesFailLogin_data()
    {
        QTest::addColumn<ProviderManners>("manners");
        QTest::addColumn<QString>("fault");
        const auto changed = [](const QString &claim, const QJsonValue &value) {
            return ProviderManners{
                .changeClaims = [=](QJsonObject &claims) { claims.insert(claim, value); }};
        };
        const qint64 now = QDateTime::currentSecsSinceEpoch();
        QTest::newRow("issuer") << changed(u"iss"_s, u"https://x.example"_s) << u"rejected"_s;
        QTest::newRow("audience") << changed(u"aud"_s, u"shop"_s) << u"rejected"_s;
        QTest::newRow("nonce") << changed(u"nonce"_s, u"n"_s) << u"rejected"_s;
        QTest::newRow("expired") << changed(u"exp"_s, now - 90) << u"rejected"_s;
        QTest::newRow("from the future") << changed(u"iat"_s, now + 90) << u"rejected"_s;
        QTest::newRow("clock 50 s behind") << changed(u"iat"_s, now + 50) << QString();
        QTest::newRow("no signature") << ProviderManners{.algorithm = u"none"_s} << u"rejected"_s;
        QTest::newRow("shared secret") << ProviderManners{.algorithm = u"HS256"_s} << u"rejected"_s;
        QTest::newRow("unknown key")
            << ProviderManners{.header = {{u"kid"_s, u"?"_s}}} << u"rejected"_s;
        QTest::newRow("Ed25519") << ProviderManners{.algorithm = u"EdDSA"_s} << QString();
        QTest::newRow("expired code") << ProviderManners{.refusesCodes = true} << u"expired"_s;
        QTest::newRow("cancelled")
            << ProviderManners{.error = u"access_denied"_s} << u"cancelled"_s;
        QTest::newRow("slow provider") << ProviderManners{.delay = 5s} << u"provider_away"_s;
        QTest::newRow("no address")
            << ProviderManners{.person = {{u"sub"_s, u"no-address"_s}}} << u"no_email"_s;
        QTest::newRow("address in the user info")
            << ProviderManners{.person = {{u"sub"_s, u"thin"_s}},
                               .userInfo = {{u"sub"_s, u"thin"_s},
                                            {u"email"_s, u"thin@corp.example"_s}}}
            << QString();
        QTest::newRow("user info of another person")
            << ProviderManners{.person = {{u"sub"_s, u"thin"_s}},
                               .userInfo = {{u"sub"_s, u"eve"_s},
                                            {u"email"_s, u"eve@corp.example"_s}}}
            << u"rejected"_s;
        QTest::newRow("invalid address")
            << ProviderManners{.person = person(u"strange"_s, u"strange"_s)} << u"no_email"_s;
    }

    void invalidProviderResponsesFailLogin()
    {
        QFETCH(ProviderManners, manners);
        QFETCH(QString, fault);
        const QByteArray loginPage = m_fixture->begin();
        m_fixture->provider.behave(manners);
        const QString callback = m_fixture->passProvider(loginPage);
        const QByteArray end = m_fixture->comeBack(callback).header("location");
        QCOMPARE(valueIn(end, u"error"_s), fault);
        QCOMPARE(valueIn(end, u"state"_s), u"abc"_s);
        QCOMPARE(valueIn(end, u"code"_s).isEmpty(), !fault.isEmpty());
        QCOMPARE(valueIn(end, u"error_description"_s).isEmpty(), fault.isEmpty());
        // Each state works once. The second answer cannot know the program.
        const QByteArray again = m_fixture->comeBack(callback).header("location");
        QVERIFY2(again.startsWith(
                     (ProviderFixture::publicUrl + u"/api/v1/auth/oidc/result"_s).toLatin1()),
                 again.constData());
        QCOMPARE(valueIn(again, u"outcome"_s), u"expired"_s);
    }

    void loginSucceedsAfterProviderRotatesSigningKeys()
    {
        m_fixture->restart();
        QVERIFY(!valueIn(m_fixture->logIn(), u"code"_s).isEmpty());
        m_fixture->provider.replaceKeys();
        QVERIFY(!valueIn(m_fixture->logIn(), u"code"_s).isEmpty());
    }

    void loginStepsCanBeHandledByDifferentServers()
    {
        const auto other = broker().startAnother();
        test::HttpCaller otherHttp{QUrl(other->url())};
        const QString callback =
            m_fixture->passProvider(m_fixture->begin(u"&port=1&state=a"_s, &otherHttp));
        const QByteArray end = m_fixture->comeBack(callback).header("location");
        test::HttpCaller third{QUrl(other->url())};
        const Reply session =
            third.send({.method = "POST",
                        .path = QString::fromLatin1(routes::oidcToken),
                        .body = R"({"code":")" + valueIn(end, u"code"_s).toLatin1() +
                                R"(","verifier":")" + ProviderFixture::verifier + R"("})"});
        QCOMPARE(session.status, 200);
    }

    void linkingExistingAccountRequiresItsPasswordOnce()
    {
        m_fixture->restart();
        m_fixture->provider.behave({.person = person(u"dev-1"_s, u"Developer@example.org"_s)});
        const QString code = valueIn(m_fixture->logIn(), u"code"_s);
        const Reply asked = m_fixture->exchange(code);
        QCOMPARE(asked.error(), u"conflict"_s);
        QCOMPARE(asked.object().value("errors"_L1).toArray().first()["pointer"_L1],
                 QJsonValue(u"/password"_s));
        QCOMPARE(m_fixture->exchange(code, ProviderFixture::verifier, "wrong").error(),
                 u"invalid_credentials"_s);
        QCOMPARE(broker().count("user_identities WHERE subject = 'dev-1'"), 0);
        const Reply linked =
            m_fixture->exchange(code, ProviderFixture::verifier, BrokerFixture::password);
        QCOMPARE(linked.status, 200);
        QCOMPARE(broker().count("audit_events WHERE action = 'user.link' AND metadata ->> 'cause' "
                                "= 'password'"),
                 1);
        QCOMPARE(m_fixture->exchange(valueIn(m_fixture->logIn(), u"code"_s)).status, 200);
        // Somebody who gets the address later does not get the account.
        m_fixture->provider.behave({.person = person(u"dev-2"_s, u"developer@example.org"_s)});
        QCOMPARE(valueIn(m_fixture->logIn(), u"error"_s), u"address_taken"_s);
    }

    /// Somebody else may know this password, and have logged in with it.
    void linkingRemovesInitialPasswordAndItsSessions()
    {
        const QString me = QString::fromLatin1(routes::me);
        broker().addUser(u"starter"_s);
        const QByteArray other = broker().login(u"starter"_s);
        broker().sql("UPDATE users SET password_needs_change = true WHERE email LIKE 'starter@%'");
        m_fixture->provider.behave({.person = person(u"starter-1"_s, u"starter@example.org"_s)});
        const Reply linked =
            m_fixture->exchange(valueIn(m_fixture->logIn(), u"code"_s), ProviderFixture::verifier,
                                BrokerFixture::password);
        QCOMPARE(m_fixture->callWith(linked, me).status, 200);
        QCOMPARE(broker().http->send({.path = me, .headers = test::bearer(other)}).status, 401);
        QCOMPARE(broker().count("users WHERE email LIKE 'starter@%' AND password_hash IS NULL"), 1);
    }

    void verifiedEmailLinksAccountWhenEnabled()
    {
        m_fixture->adjust = [](config::ServerConfig &config) {
            config.providerLogin.linksVerifiedEmail = true;
        };
        m_fixture->restart();
        QJsonObject who = person(u"audit-1"_s, u"auditor@example.org"_s);
        QCOMPARE(m_fixture->sessionOf(who).error(), u"conflict"_s);
        who.insert(u"email_verified"_s, true);
        QCOMPARE(m_fixture->sessionOf(who).status, 200);
        m_fixture->adjust = [](config::ServerConfig &) {};
    }

    void unknownUserIsRejectedWhenAccountCreationIsOff()
    {
        m_fixture->adjust = [](config::ServerConfig &config) {
            config.providerLogin.createsUsers = false;
        };
        m_fixture->restart();
        m_fixture->provider.behave({.person = person(u"new-1"_s, u"new@corp.example"_s)});
        QCOMPARE(valueIn(m_fixture->logIn(), u"error"_s), u"no_account"_s);
        QCOMPARE(broker().count("users WHERE email = 'new@corp.example'"), 0);
        m_fixture->adjust = [](config::ServerConfig &) {};
    }

    void disabledAccountCannotLogIn()
    {
        m_fixture->restart();
        const QJsonObject who = person(u"leaver"_s, u"leaver@corp.example"_s);
        const QJsonObject user = m_fixture->sessionOf(who).object().value("user"_L1).toObject();
        const QString code = valueIn(m_fixture->logIn(), u"code"_s);
        QCOMPARE(broker()
                     .call("PUT",
                           u"/api/v1/users/"_s + user.value("id"_L1).toString() + u"/enabled"_s,
                           u"admin"_s, R"({"enabled":false})")
                     .status,
                 204);
        QCOMPARE(m_fixture->exchange(code).error(), u"invalid_credentials"_s);
        QCOMPARE(valueIn(m_fixture->logIn(), u"error"_s), u"disabled"_s);
    }

    void administratorsCanLinkAndUnlinkProviderIdentities()
    {
        m_fixture->restart();
        const QString path =
            contract::pathOf(routes::userIdentity, broker().addUser(u"linked"_s, {u"developer"_s}));
        const auto link = [&](const QString &at, const QByteArray &subject) {
            return broker().call("PUT", at, u"admin"_s, R"({"subject":")" + subject + R"("})");
        };
        QCOMPARE(broker().get(path, u"admin"_s).status, 404);
        QCOMPARE(link(path, "linked-1").status, 204);
        QCOMPARE(link(path, "linked-1").status, 204);
        QCOMPARE(broker().get(path, u"admin"_s).object().value("subject"_L1),
                 QJsonValue(u"linked-1"_s));
        const Reply session =
            m_fixture->sessionOf(person(u"linked-1"_s, u"new-address@corp.example"_s));
        QCOMPARE(session.object().value("user"_L1).toObject().value("email"_L1),
                 QJsonValue(u"new-address@corp.example"_s));

        const QString second = contract::pathOf(routes::userIdentity, broker().idOf(u"nobody"_s));
        QCOMPARE(link(second, "linked-1").error(), u"conflict"_s);
        QCOMPARE(
            link(contract::pathOf(routes::userIdentity, broker().addServiceAccount(u"robot"_s)),
                 "robot-1")
                .error(),
            u"wrong_state"_s);
        QCOMPARE(link(contract::pathOf(routes::userIdentity, QUuid::createUuid()), "x").status,
                 404);
        QCOMPARE(link(second, QByteArray(256, 'a')).error(), u"invalid_value"_s);
        // With a stolen session, nobody can link the account to themselves.
        QCOMPARE(link(contract::pathOf(routes::userIdentity, broker().idOf(u"admin"_s)), "own-1")
                     .error(),
                 u"forbidden"_s);
        // Whoever links an account could log in as its user.
        broker().sql("INSERT INTO roles (name, permissions) VALUES ('clerk', '[\"user.edit\"]')");
        broker().addUser(u"clerk"_s, {u"clerk"_s});
        QCOMPARE(broker()
                     .call("PUT", contract::pathOf(routes::userIdentity, broker().idOf(u"admin"_s)),
                           u"clerk"_s, R"({"subject":"clerk-2"})")
                     .error(),
                 u"escalation"_s);
        // Without the link, the account could get a password.
        QCOMPARE(broker().call("DELETE", path, u"clerk"_s).error(), u"escalation"_s);
        QCOMPARE(broker().call("DELETE", path, u"admin"_s).status, 204);
        QCOMPARE(broker().call("DELETE", path, u"admin"_s).status, 404);
        QCOMPARE(m_fixture->callWith(session, QString::fromLatin1(routes::me)).status, 401);
        QCOMPARE(broker().count("audit_events WHERE action IN ('user.link', 'user.unlink') AND "
                                "metadata ->> 'subject' = 'linked-1'"),
                 2);
    }

    /// Microsoft Entra ID puts line breaks into its description.
    void multilineProviderErrorDescriptionIsAccepted()
    {
        const QString state = valueIn(m_fixture->begin(), u"state"_s);
        const QByteArray end =
            m_fixture
                ->comeBack(QString::fromLatin1(routes::oidcCallback) + u"?state="_s + state +
                           u"&error=access_denied&error_description=a%0D%0Ab"_s)
                .header("location");
        QCOMPARE(valueIn(end, u"error"_s), u"cancelled"_s);
        QCOMPARE(broker().get(u"/api/v1/roles?limit=1%0A"_s, u"admin"_s).error(), u"bad_request"_s);
    }

    void unlinkOrProviderLogoutInvalidatesPendingLogin_data()
    {
        QTest::addColumn<QString>("by");
        QTest::newRow("unlink") << u"unlink"_s;
        QTest::newRow("logout at the provider") << u"logout"_s;
    }

    void unlinkOrProviderLogoutInvalidatesPendingLogin()
    {
        QFETCH(QString, by);
        const QJsonObject who = person(by, by + u"@corp.example"_s);
        const QString user =
            m_fixture->sessionOf(who).object().value("user"_L1)["id"_L1].toString();
        const QString code = valueIn(m_fixture->logIn(), u"code"_s);
        if (by == "unlink"_L1)
            QCOMPARE(broker()
                         .call("DELETE", contract::pathOf(routes::userIdentity, {user}), u"admin"_s)
                         .status,
                     204);
        else
            QCOMPARE(
                broker()
                    .http
                    ->send({.method = "POST",
                            .path = QString::fromLatin1(routes::oidcLogout),
                            .body = "logout_token=" + m_fixture->provider.logoutToken(by),
                            .headers = {{"Content-Type", "application/x-www-form-urlencoded"}}})
                    .status,
                200);
        QCOMPARE(m_fixture->exchange(code).error(), u"invalid_credentials"_s);
    }

    void resultPageShowsCodeForManualEntry()
    {
        m_fixture->restart();
        const Reply end = m_fixture->comeBack(
            m_fixture->passProvider(m_fixture->begin(u"&program=sbctl&host=%3Cb%3Ebuild-7"_s)));
        const QByteArray page = end.header("location");
        const QByteArray cookie = end.header("set-cookie");
        QVERIFY(cookie.contains("; Path=/base/api/v1/auth/oidc/result; "));
        QVERIFY(cookie.contains("; HttpOnly; SameSite=Lax; Secure"));
        // The address stays in the history of the browser, so the code is not in it.
        const QByteArray code = cookie.sliced(14, 43);
        QVERIFY(!page.contains(code));
        const Reply shown = broker().http->send(
            {.path = QString::fromLatin1(page.sliced(ProviderFixture::publicUrl.size())),
             .headers = {{"Cookie", "a=b; sb_login_code=" + code}}});
        QCOMPARE(shown.status, 200);
        QVERIFY(shown.body.contains("<code>" + code + "</code>"));
        QVERIFY(shown.body.contains("sbctl on &lt;b&gt;build-7 wants to log in as you."));
        QCOMPARE(m_fixture->exchange(QString::fromLatin1(code)).status, 200);
    }

    void passwordLoginCanBeLimitedToEmergencyAccounts()
    {
        m_fixture->adjust = [](config::ServerConfig &config) {
            config.hasPasswordLogin = false;
            config.emergencyUsers = QStringList{u"admin@example.org"_s};
        };
        m_fixture->restart();
        const auto login = [&](const QByteArray &name, const QByteArray &password) {
            return broker().post(QString::fromLatin1(routes::login), {},
                                 R"({"email":")" + name + R"(@example.org","password":")" +
                                     password + R"("})");
        };
        QCOMPARE(login("admin", BrokerFixture::password).status, 200);
        const Reply refused = login("approver", BrokerFixture::password);
        QCOMPARE(refused.error(), u"invalid_credentials"_s);
        // The answer does not tell which accounts are for emergencies.
        QCOMPARE(login("admin", "wrong").object().value("message"_L1),
                 refused.object().value("message"_L1));
        QCOMPARE(broker()
                     .get(QString::fromLatin1(routes::authMethods), {})
                     .object()
                     .value("password"_L1),
                 QJsonValue(false));
        // An account can still be linked with its password.
        m_fixture->provider.behave({.person = person(u"app-1"_s, u"approver@example.org"_s)});
        QVERIFY(!m_fixture
                     ->exchange(valueIn(m_fixture->logIn(), u"code"_s), ProviderFixture::verifier,
                                "wrong")
                     .object()
                     .value("message"_L1)
                     .toString()
                     .contains(u"emergency"_s));
        QCOMPARE(m_fixture
                     ->exchange(valueIn(m_fixture->logIn(), u"code"_s), ProviderFixture::verifier,
                                BrokerFixture::password)
                     .status,
                 200);
        m_fixture->adjust = [](config::ServerConfig &) {};
        m_fixture->restart();
    }

    void emergencyAccountKeepsEmailAndPasswordAfterLinking()
    {
        broker().addUser(u"rescue"_s);
        m_fixture->adjust = [](config::ServerConfig &config) {
            config.hasPasswordLogin = false;
            config.emergencyUsers = QStringList{u"rescue@example.org"_s};
            config.providerLogin.linksVerifiedEmail = true;
        };
        m_fixture->restart();
        QJsonObject who = person(u"rescue-1"_s, u"rescue@example.org"_s);
        who.insert(u"email_verified"_s, true);
        m_fixture->provider.behave({.person = who});
        const QString code = valueIn(m_fixture->logIn(), u"code"_s);
        QCOMPARE(m_fixture->exchange(code).error(), u"conflict"_s);
        QCOMPARE(
            m_fixture->exchange(code, ProviderFixture::verifier, BrokerFixture::password).status,
            200);
        who.insert(u"email"_s, u"renamed@corp.example"_s);
        QCOMPARE(m_fixture->sessionOf(who).status, 200);
        QCOMPARE(broker()
                     .post(QString::fromLatin1(routes::login), {},
                           R"({"email":"rescue@example.org","password":")" +
                               BrokerFixture::password + R"("})")
                     .status,
                 200);
        m_fixture->adjust = [](config::ServerConfig &) {};
        m_fixture->restart();
    }

    void loginStartRejectsInvalidQueryParameters_data()
    {
        QTest::addColumn<QString>("query");
        QTest::newRow("no challenge") << u"port=1"_s;
        QTest::newRow("short challenge") << u"challenge=abc"_s;
        QTest::newRow("port as text") << u"challenge="_s + challenge + u"&port=x"_s;
        QTest::newRow("port too high") << u"challenge="_s + challenge + u"&port=65536"_s;
        QTest::newRow("state with a space") << u"challenge="_s + challenge + u"&state=a%20b"_s;
        QTest::newRow("long host")
            << u"challenge="_s + challenge + u"&host="_s + QString(101, u'h');
    }

    void loginStartRejectsInvalidQueryParameters()
    {
        QFETCH(QString, query);
        const Reply reply = broker().get(QString::fromLatin1(routes::oidcStart) + u'?' + query, {});
        QCOMPARE(reply.error(), u"invalid_query"_s);
    }

    void providerOutageDoesNotEndSessions()
    {
        m_fixture->restart();
        const Reply session = m_fixture->sessionOf(person(u"stays"_s, u"stays@corp.example"_s));
        const QByteArray loginPage = m_fixture->begin();
        const QString callback = m_fixture->passProvider(loginPage);
        m_fixture->provider.goAway();
        QCOMPARE(valueIn(m_fixture->comeBack(callback).header("location"), u"error"_s),
                 u"provider_away"_s);
        QCOMPARE(m_fixture->callWith(session, QString::fromLatin1(routes::me)).status, 200);
        m_fixture->provider.comeBack();
    }

    void passwordGuessesDuringLinkingAreLimited()
    {
        const auto guess = [&](const QString &name) {
            m_fixture->provider.behave({.person = person(name, name + u"@example.org"_s)});
            return m_fixture->exchange(valueIn(m_fixture->logIn(), u"code"_s),
                                       ProviderFixture::verifier, "wrong");
        };
        broker().addUser(u"guessed"_s);
        broker().addUser(u"other"_s);
        broker().sql("DELETE FROM login_counters");
        for (int attempt = 1; attempt <= 5; ++attempt)
            QCOMPARE(guess(u"guessed"_s).status, 401);
        QCOMPARE(guess(u"guessed"_s).error(), u"locked_out"_s);
        m_fixture->adjust = [](config::ServerConfig &config) { config.loginsPerMinute = 1; };
        m_fixture->restart();
        QCOMPARE(guess(u"other"_s).error(), u"rate_limited"_s);
        m_fixture->adjust = [](config::ServerConfig &) {};
    }

    void loginMustFinishInBrowserThatStartedIt()
    {
        m_fixture->restart();
        const QString callback = m_fixture->passProvider(m_fixture->begin());
        const QByteArray end = broker().http->send({.path = callback}).header("location");
        QCOMPARE(valueIn(end, u"outcome"_s), u"other_browser"_s);
        // The browser may have begun several logins.
        const QString first = m_fixture->passProvider(m_fixture->begin());
        QVERIFY(!valueIn(m_fixture->comeBack(first).header("location"), u"code"_s).isEmpty());
    }

    /// RFC 9207: a response from another provider is not accepted as coming from this one.
    void callbackWithWrongIssuerIsRejected()
    {
        const auto endWith = [&](const QString &issuer) {
            const QString callback = m_fixture->passProvider(m_fixture->begin());
            return m_fixture
                ->comeBack(callback + u"&iss="_s +
                           QString::fromLatin1(QUrl::toPercentEncoding(issuer)))
                .header("location");
        };
        QCOMPARE(valueIn(endWith(u"https://other.example"_s), u"error"_s), u"rejected"_s);
        QVERIFY(!valueIn(endWith(m_fixture->provider.issuer()), u"code"_s).isEmpty());
    }

    void statesAndCodesExpire()
    {
        const QString callback = m_fixture->passProvider(m_fixture->begin());
        broker().sql("UPDATE provider_logins SET expires_at = now()");
        QCOMPARE(valueIn(m_fixture->comeBack(callback).header("location"), u"outcome"_s),
                 u"expired"_s);
        const QString code = valueIn(m_fixture->logIn(), u"code"_s);
        broker().sql("UPDATE login_codes SET expires_at = now()");
        QCOMPARE(m_fixture->exchange(code).error(), u"invalid_credentials"_s);
    }

    void unfinishedLoginsAreRateLimited()
    {
        m_fixture->adjust = [](config::ServerConfig &config) { config.loginsPerMinute = 1; };
        m_fixture->restart();
        broker().sql("DELETE FROM call_rates");
        QVERIFY(m_fixture->begin().startsWith(m_fixture->provider.issuer().toLatin1()));
        QCOMPARE(valueIn(m_fixture->begin(), u"error"_s), u"busy"_s);
        // Many colleagues can share one address.
        broker().sql("DELETE FROM call_rates");
        for (int login = 0; login < 3; ++login)
            QVERIFY(!valueIn(m_fixture->logIn(), u"code"_s).isEmpty());
        m_fixture->adjust = [](config::ServerConfig &) {};
        m_fixture->restart();
    }

    void concurrentFirstLoginsCreateOneAccount()
    {
        m_fixture->provider.behave({.person = person(u"twin"_s, u"twin@corp.example"_s)});
        std::vector<test::Call> callbacks;
        for (int browser = 0; browser < 2; ++browser) {
            const QString callback = m_fixture->passProvider(m_fixture->begin());
            callbacks.push_back({.path = callback, .headers = {{"Cookie", m_fixture->cookie()}}});
        }
        int loggedIn = 0;
        for (const Reply &end : broker().http->sendAll(callbacks))
            loggedIn += valueIn(end.header("location"), u"code"_s).isEmpty() ? 0 : 1;
        // One of them may have to try again.
        QVERIFY(loggedIn >= 1);
        QVERIFY(!valueIn(m_fixture->logIn(), u"code"_s).isEmpty());
        QCOMPARE(broker().count("users WHERE email = 'twin@corp.example'"), 1);
        QCOMPARE(broker().count("user_identities WHERE subject = 'twin'"), 1);
    }

    void disabledUsersEmailCanBeReusedByNewUser()
    {
        const QString old = m_fixture->sessionOf(person(u"old-1"_s, u"sales@corp.example"_s))
                                .object()
                                .value("user"_L1)["id"_L1]
                                .toString();
        QCOMPARE(broker()
                     .call("PUT", contract::pathOf(routes::userEnabled, {old}), u"admin"_s,
                           R"({"enabled":false})")
                     .status,
                 204);
        const Reply next = m_fixture->sessionOf(person(u"next-1"_s, u"sales@corp.example"_s));
        QCOMPARE(next.status, 200);
        QVERIFY(next.object().value("user"_L1)["id"_L1].toString() != old);
        const QString former =
            broker().value("SELECT email FROM users WHERE id = '" + old.toLatin1() + "'");
        QCOMPARE(former, u"sales@corp.example.former-%1.invalid"_s.arg(old.first(8)));
        QCOMPARE(
            broker().count("audit_events WHERE action = 'user.update' AND metadata ->> 'cause' "
                           "= 'address given to another person'"),
            1);
        // The leaver stays out.
        m_fixture->provider.behave({.person = person(u"old-1"_s, u"sales@corp.example"_s)});
        QCOMPARE(valueIn(m_fixture->logIn(), u"error"_s), u"disabled"_s);
    }

    void databaseFailuresAreReported()
    {
        m_fixture->restart();
        const auto callAllRoutes = [&] {
            const auto at = [](const char *route) { return QString::fromLatin1(route); };
            return std::vector<Reply>{
                broker().get(at(routes::oidcStart) + u"?port=1&challenge="_s + challenge, {}),
                broker().get(at(routes::oidcCallback) + u"?code=c&state=s"_s, {}),
                broker().post(at(routes::oidcToken), {}, R"({"code":"c","verifier":"v"})"),
                broker().post(u"/api/v1/auth/oidc/browser-login"_s, {},
                              R"({"code":"c","verifier":"v"})", {{"X-Secret-Broker"_ba, "1"_ba}}),
                broker().http->send(
                    {.method = "POST",
                     .path = at(routes::oidcLogout),
                     .body = "logout_token=" + m_fixture->provider.logoutToken(u"out-1"_s),
                     .headers = {{"Content-Type", "application/x-www-form-urlencoded"}}})};
        };
        // A browser gets a page, and a program an error that it can read.
        const auto check = [&](int status, const QString &error) {
            const std::vector<Reply> replies = callAllRoutes();
            for (std::size_t at = 0; at < replies.size(); ++at) {
                QCOMPARE(replies[at].status, status);
                if (at < 2)
                    QVERIFY2(replies[at].body.contains("<h1>You are not logged in</h1>") &&
                                 replies[at].body.contains("Request ID: "),
                             replies[at].body.constData());
                else
                    QCOMPARE(replies[at].error(), error);
            }
        };
        QCOMPARE(callAllRoutes().front().status, 303);
        broker().sql("ALTER TABLE provider_logins RENAME TO a; ALTER TABLE login_codes RENAME TO b;"
                     "ALTER TABLE user_identities RENAME TO c");
        check(500, u"internal_error"_s);
        PostgresFixture::instance().stop();
        check(503, u"unavailable"_s);
        PostgresFixture::instance().start();
    }
};

QTEST_GUILESS_MAIN(TestOidcLogin)
#include "tst_oidc_login.moc"
