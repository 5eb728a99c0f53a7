// Someone who was removed at the identity provider, or from one of its groups, must not keep their
// access through a password, an API token or outdated groups. Administrators can still get in while
// the provider is down.
#include "shared/contract/routes.h"
#include "tests/support/broker/provider_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::ProviderFixture;
using test::Reply;
namespace routes = contract::routes;

namespace {

const QString me = QString::fromLatin1(routes::me);

QJsonObject claimsOf(const QString &name, QJsonObject more = {})
{
    more.insert(u"sub"_s, name);
    more.insert(u"email"_s, name + u"@example.org"_s);
    return more;
}

QJsonObject inGroups(const QStringList &groups)
{
    return claimsOf(u"kim"_s, {{u"groups"_s, QJsonArray::fromStringList(groups)}});
}

/// Entra ID sends this instead of more than 200 groups.
QJsonObject inTooManyGroups()
{
    return claimsOf(u"kim"_s, {{u"_claim_names"_s, QJsonObject{{u"groups"_s, u"src1"_s}}}});
}

} // namespace

class TestPeopleWhoLeft : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<ProviderFixture> m_fixture;

    [[nodiscard]] BrokerFixture &broker() const { return m_fixture->broker(); }

    void restartWith(const std::function<void(config::ServerConfig &)> &adjust)
    {
        m_fixture->adjust = adjust;
        m_fixture->restart();
    }

    /// Links the account the way its owner does, by entering the password once.
    void link(const QString &name)
    {
        m_fixture->provider.behave({.person = claimsOf(name)});
        const QString code = test::valueIn(m_fixture->logIn(), u"code"_s);
        QCOMPARE(
            m_fixture->exchange(code, ProviderFixture::verifier, BrokerFixture::password).status,
            200);
    }

    Reply logIn(const QByteArray &name, const QByteArray &password = BrokerFixture::password)
    {
        return broker().post(QString::fromLatin1(routes::login), {},
                             R"({"email":")" + name + R"(@example.org","password":")" + password +
                                 R"("})");
    }

    Reply callWith(const QByteArray &token)
    {
        return broker().http->send({.path = me, .headers = test::bearer(token)});
    }

    void moveLoginsBack(const QByteArray &interval)
    {
        broker().sql("UPDATE users SET last_login_at = now() - interval '" + interval + "'");
    }

    /// Returns the SCIM ID.
    QByteArray provision(const QByteArray &name)
    {
        const Reply reply = broker().asScim("POST", u"/Users"_s,
                                            R"({"externalId":")" + name + R"(","userName":")" +
                                                name + R"(@example.org"})");
        return reply.object().value("id"_L1).toString().toLatin1();
    }

    void addScimGroup(const QByteArray &name, const QByteArray &member)
    {
        QCOMPARE(broker()
                     .asScim("POST", u"/Groups"_s,
                             R"({"displayName":")" + name + R"(","members":[{"value":")" + member +
                                 R"("}]})")
                     .status,
                 201);
    }

    void give(const QByteArray &group, const QByteArray &role)
    {
        const QByteArray id =
            broker().value("SELECT id FROM roles WHERE name = '" + role + "'").toLatin1();
        QCOMPARE(broker()
                     .post(QString::fromLatin1(routes::groupRoles), u"admin"_s,
                           R"({"group_name":")" + group + R"(","role_id":")" + id + R"("})")
                     .status,
                 201);
    }

    struct Account
    {
        QStringList roles = {};
        QString warning = {};
    };

    Account afterLogin(const QJsonObject &claims)
    {
        const QJsonValue user = m_fixture->callWith(m_fixture->sessionOf(claims), me).json();
        Account account{.warning = user[u"warnings"][0].toString()};
        for (const QJsonValue grant : user[u"grants"].toArray())
            account.roles.append(grant[u"role_name"].toString());
        account.roles.sort();
        return account;
    }

    /// Returns the first warning that `sbctl doctor` would show.
    QString doctorsWarning()
    {
        return broker()
            .get(u"/api/v1/reports/access?only_warnings=true"_s, u"admin"_s)
            .json()[u"warnings"][0]
            .toString();
    }

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<ProviderFixture>(); }

    void cleanup() { m_fixture.reset(); }

    void linkedAccountCannotLogInWithPassword()
    {
        QCOMPARE(logIn("approver").status, 200);
        link(u"approver"_s);
        const Reply refused = logIn("approver");
        QCOMPARE(refused.error(), u"invalid_credentials"_s);
        QVERIFY2(refused.body.contains("sbctl login --sso"), refused.body.constData());
        // The response reveals neither that the account is linked nor that the password is right.
        QCOMPARE(logIn("developer", "wrong").json()[u"message"], refused.json()[u"message"]);
        QCOMPARE(logIn("developer").status, 200);
    }

    void tokenIsInactiveFromSevenDaysAfterLoginUntilNextLogin()
    {
        const QByteArray token = broker().makeToken(u"approver"_s);
        link(u"approver"_s);
        moveLoginsBack("6 days 22 hours");
        QCOMPARE(callWith(token).status, 200);
        // Using the token isn't a login.
        broker().sql("UPDATE users SET last_login_at = last_login_at - interval '4 hours'");
        const Reply refused = callWith(token);
        QCOMPARE(refused.error(), u"unauthenticated"_s);
        QVERIFY2(refused.body.contains("One login reactivates it"), refused.body.constData());
        QCOMPARE(broker().count("audit_events WHERE action = 'auth.token' AND "
                                "metadata ->> 'error_kind' = 'no_recent_login'"),
                 1);
        QCOMPARE(m_fixture->sessionOf(claimsOf(u"approver"_s)).status, 200);
        QCOMPARE(callWith(token).status, 200);
    }

    void tokenThatWouldBeInactiveIsNotCreated()
    {
        const QString path = contract::pathOf(routes::userTokens, broker().idOf(u"approver"_s));
        const auto create = [&] {
            return broker().post(path, u"approver"_s,
                                 R"({"name":"laptop","expires_in_seconds":3600})");
        };
        // This session stays open throughout the test.
        QVERIFY(!broker().tokenOf(u"approver"_s).isEmpty());
        link(u"approver"_s);
        moveLoginsBack("8 days");
        const Reply refused = create();
        QCOMPARE(refused.error(), u"forbidden"_s);
        QVERIFY2(refused.body.contains("Log in again"), refused.body.constData());
        QCOMPARE(broker().count("api_tokens"), 0);

        QCOMPARE(m_fixture->sessionOf(claimsOf(u"approver"_s)).status, 200);
        const Reply created = create();
        QCOMPARE(created.status, 201);
        QCOMPARE(callWith(created.object().value("token"_L1).toString().toLatin1()).status, 200);
    }

    void tokensOfUnlinkedAndServiceAccountsNeedNoLogin()
    {
        const QByteArray personal = broker().makeToken(u"developer"_s);
        broker().addServiceAccount(u"ci"_s, {u"developer"_s});
        const QByteArray service = broker().makeToken(u"ci"_s, {}, u"admin"_s);
        moveLoginsBack("35 days");
        QCOMPARE(callWith(personal).status, 200);
        QCOMPARE(callWith(service).status, 200);
    }

    void tokenNeedsNoLoginWhileScimManagesItsOwner()
    {
        const QByteArray token = broker().makeToken(u"approver"_s);
        link(u"approver"_s);
        moveLoginsBack("35 days");
        QVERIFY(!provision("kim").isEmpty());
        QCOMPARE(callWith(token).status, 401);
        QVERIFY(!provision("approver").isEmpty());
        QCOMPARE(callWith(token).status, 200);
        broker().sql("UPDATE scim_tokens SET revoked_at = now()");
        QCOMPARE(callWith(token).status, 401);
    }

    void passwordAndTokenWorkAgainWithoutProvider()
    {
        const QByteArray token = broker().makeToken(u"approver"_s);
        link(u"approver"_s);
        moveLoginsBack("35 days");
        restartWith([](config::ServerConfig &config) { config.providerLogin.client = {}; });
        QCOMPARE(callWith(token).status, 200);
        QCOMPARE(callWith(broker().makeToken(u"approver"_s)).status, 200);
        QCOMPARE(logIn("approver").status, 200);
    }

    void emergencyAccountCanAdministerWhileProviderIsDown()
    {
        link(u"admin"_s);
        m_fixture->provider.goAway();
        QCOMPARE(logIn("admin").status, 401);
        restartWith([](config::ServerConfig &config) {
            config.emergencyUsers = QStringList{u"admin@example.org"_s};
        });
        QCOMPARE(test::valueIn(m_fixture->begin(), u"error"_s), u"provider_away"_s);
        QCOMPARE(m_fixture->callWith(logIn("admin"), QString::fromLatin1(routes::users)).status,
                 200);
        // The list doesn't turn off passwords for unlinked accounts.
        QCOMPARE(logIn("developer").status, 200);
    }

    void administratorCannotLinkEmergencyAccount()
    {
        restartWith([](config::ServerConfig &config) {
            config.emergencyUsers = QStringList{u"approver@example.org"_s};
        });
        const Reply refused = broker().call(
            "PUT", contract::pathOf(routes::userIdentity, broker().idOf(u"approver"_s)), u"admin"_s,
            R"({"subject":"approver"})");
        QCOMPARE(refused.error(), u"wrong_state"_s);
        QVERIFY2(refused.body.contains("SB_PASSWORD_LOGIN_USERS"), refused.body.constData());
        QCOMPARE(broker().count("user_identities"), 0);
        QCOMPARE(logIn("approver").status, 200);
    }

    void rolesAreSuspendedWhileGroupsDoNotFitInToken()
    {
        // Without roles for groups, there is nothing to suspend.
        QCOMPARE(afterLogin(inTooManyGroups()).warning, QString());
        give("leads", "approver");
        QCOMPARE(afterLogin(inGroups({u"leads"_s})).roles, QStringList{u"approver"_s});

        const Account suspended = afterLogin(inTooManyGroups());
        QCOMPARE(suspended.roles, QStringList());
        for (const QString &warning : {suspended.warning, doctorsWarning()}) {
            QVERIFY2(warning.contains(u"too many groups"_s), qPrintable(warning));
            QVERIFY2(warning.contains(u"Groups assigned to the application"_s),
                     qPrintable(warning));
        }
        QVERIFY(doctorsWarning().contains(u"“kim@example.org”"_s));
        // Reading only the warnings isn't an export.
        QCOMPARE(broker().count("audit_events WHERE action = 'report.access'"), 0);

        const Account restored = afterLogin(inGroups({u"leads"_s}));
        QCOMPARE(restored.roles, QStringList{u"approver"_s});
        QCOMPARE(restored.warning + doctorsWarning(), QString());
    }

    void groupsFromScimCountEvenIfTokenHasTooMany()
    {
        addScimGroup("developers", provision("kim"));
        give("developers", "developer");
        const Account complete = afterLogin(inTooManyGroups());
        QCOMPARE(complete.roles, QStringList{u"developer"_s});
        QCOMPARE(complete.warning + doctorsWarning(), QString());

        give("leads", "approver");
        QCOMPARE(afterLogin(inGroups({u"leads"_s})).roles.size(), 2);
        const Account partial = afterLogin(inTooManyGroups());
        QCOMPARE(partial.roles, QStringList{u"developer"_s});
        QVERIFY(!partial.warning.isEmpty());

        // Without a SCIM token, nothing would report that Kim has left the group.
        broker().sql("UPDATE scim_tokens SET revoked_at = now()");
        QCOMPARE(afterLogin(inTooManyGroups()).roles, QStringList());
    }
};

QTEST_GUILESS_MAIN(TestPeopleWhoLeft)
#include "tst_people_who_left.moc"
