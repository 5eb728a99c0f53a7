// Roles that groups of the identity provider give, and what happens when they end.
#include "shared/contract/routes.h"
#include "tests/support/broker/provider_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ProviderFixture;
using test::Reply;
namespace routes = contract::routes;

namespace {

/// A person in these groups. Without a list, the provider does not tell the groups.
QJsonObject member(const QString &name, const std::optional<QStringList> &groups)
{
    QJsonObject claims{{u"sub"_s, name}, {u"email"_s, name + u"@corp.example"_s}};
    if (groups)
        claims.insert(u"groups"_s, QJsonArray::fromStringList(*groups));
    return claims;
}

} // namespace

class TestGroupRoles : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<ProviderFixture> m_fixture;

    [[nodiscard]] test::BrokerFixture &broker() const { return m_fixture->broker(); }

    QByteArray roleId(const QByteArray &name) const
    {
        return broker().value("SELECT id FROM roles WHERE name = '" + name + "'").toLatin1();
    }

    Reply give(const QByteArray &group, const QByteArray &role, const QString &by = u"admin"_s,
               const QByteArray &scope = "{}")
    {
        return broker().post(QString::fromLatin1(routes::groupRoles), by,
                             R"({"group_name":")" + group + R"(","role_id":")" + roleId(role) +
                                 R"(","scope":)" + scope + '}');
    }

    int take(const Reply &given)
    {
        return broker()
            .call("DELETE",
                  contract::pathOf(routes::groupRole, {given.object().value("id"_L1).toString()}),
                  u"admin"_s)
            .status;
    }

    /// Returns the roles of a person, each with `*` if it comes from a group.
    QString rolesOf(const QString &name) const
    {
        return broker().value(
            "SELECT coalesce(string_agg(r.name || CASE WHEN g.from_group THEN '*' ELSE '' END, ' ' "
            "ORDER BY r.name), '') FROM user_roles g JOIN roles r ON r.id = g.role_id JOIN users u "
            "ON u.id = g.user_id WHERE u.email = '" +
            name.toUtf8() + "@corp.example'");
    }

private Q_SLOTS:

    void initTestCase() { m_fixture = std::make_unique<ProviderFixture>(); }

    void cleanupTestCase() { m_fixture.reset(); }

    void rolesAreGrantedAndRevokedWithGroupMembership()
    {
        QCOMPARE(m_fixture->sessionOf(member(u"ada"_s, QStringList{u"Leads"_s, u"ops"_s})).status,
                 200);
        QCOMPARE(rolesOf(u"ada"_s), QString());
        // Everybody whose groups are known has the role at once.
        const Reply approver = give("Leads", "approver");
        QCOMPARE(approver.status, 201);
        QCOMPARE(approver.object().value("warnings"_L1), QJsonValue(QJsonArray()));
        QCOMPARE(rolesOf(u"ada"_s), u"approver*"_s);
        QCOMPARE(give("Leads", "approver").object().value("id"_L1),
                 approver.object().value("id"_L1));
        QCOMPARE(give("ops", "developer", u"admin"_s, R"({"environment":"dev"})").status, 201);
        QCOMPARE(rolesOf(u"ada"_s), u"approver* developer*"_s);
        QCOMPARE(
            broker().count("audit_events WHERE action = 'user_role.grant' AND actor = 'system' "
                           "AND metadata ->> 'cause' LIKE 'groups%'"),
            2);

        const Reply session = m_fixture->sessionOf(member(u"ada"_s, QStringList{u"ops"_s}));
        QCOMPARE(rolesOf(u"ada"_s), u"developer*"_s);
        const QJsonObject grant =
            m_fixture->callWith(session, QString::fromLatin1(routes::userRoles))
                .json()[0]
                .toObject();
        QCOMPARE(grant.value("from_group"_L1), QJsonValue(true));

        // Keycloak and Entra ID leave the claim out for somebody without groups.
        (void)m_fixture->sessionOf(member(u"ada"_s, std::nullopt));
        QCOMPARE(rolesOf(u"ada"_s), QString());
        // An administrator sees how the provider writes the names.
        QCOMPARE(
            broker().count("audit_events WHERE action = 'auth.login' AND metadata -> 'groups' = "
                           "'[\"Leads\", \"ops\"]'"),
            1);
        QCOMPARE(take(approver), 204);
        QCOMPARE(take(approver), 404);
    }

    void loginFailsIfUserInfoIsNeededButUnavailable()
    {
        m_fixture->provider.behave(
            {.person = member(u"ada"_s, std::nullopt), .breaksUserInfo = true});
        QCOMPARE(test::valueIn(m_fixture->logIn(), u"error"_s), u"provider_away"_s);
        m_fixture->provider.behave(
            {.person = member(u"ada"_s, QStringList{}), .breaksUserInfo = true});
        QCOMPARE(m_fixture->exchange(test::valueIn(m_fixture->logIn(), u"code"_s)).status, 200);
    }

    void directGrantsSurviveLeavingGroup()
    {
        const Reply given = give("auditors", "auditor");
        const Reply session = m_fixture->sessionOf(member(u"bob"_s, QStringList{u"auditors"_s}));
        const QByteArray id = session.object().value("user"_L1)["id"_L1].toString().toLatin1();
        const auto grant = [&](const QByteArray &role) {
            return broker()
                .post(QString::fromLatin1(routes::userRoles), u"admin"_s,
                      R"({"user_id":")" + id + R"(","role_id":")" + roleId(role) + R"("})")
                .status;
        };
        QCOMPARE(grant("developer"), 201);
        QCOMPARE(rolesOf(u"bob"_s), u"auditor* developer"_s);
        // An administrator who grants a role that the group gives already means it to stay.
        QCOMPARE(grant("auditor"), 201);
        QCOMPARE(rolesOf(u"bob"_s), u"auditor developer"_s);
        (void)m_fixture->sessionOf(member(u"bob"_s, QStringList{}));
        QCOMPARE(take(given), 204);
        QCOMPARE(rolesOf(u"bob"_s), u"auditor developer"_s);
    }

    void roleFromTwoGroupsLastsUntilBothMappingsAreRemoved()
    {
        const Reply first = give("a", "developer");
        const Reply second = give("b", "developer");
        (void)m_fixture->sessionOf(member(u"eve"_s, QStringList{u"a"_s, u"b"_s}));
        QCOMPARE(take(first), 204);
        QCOMPARE(rolesOf(u"eve"_s), u"developer*"_s);
        QCOMPARE(take(second), 204);
        QCOMPARE(rolesOf(u"eve"_s), QString());
    }

    void lastAdministratorKeepsRoleAfterLeavingGroup()
    {
        const Reply given = give("admins", "admin");
        (void)m_fixture->sessionOf(member(u"root"_s, QStringList{u"admins"_s}));
        broker().sql("UPDATE users SET enabled = false WHERE email = 'admin@example.org'");
        // An outage of the directory can look like this.
        (void)m_fixture->sessionOf(member(u"root"_s, QStringList{}));
        QCOMPARE(rolesOf(u"root"_s), u"admin*"_s);
        broker().sql("UPDATE users SET enabled = true WHERE email = 'admin@example.org'");
        (void)m_fixture->sessionOf(member(u"root"_s, QStringList{}));
        QCOMPARE(rolesOf(u"root"_s), QString());
        QCOMPARE(take(given), 204);
    }

    void accountHasGroupRolesOnlyWhileLinkedToProvider()
    {
        const Reply given = give("linked", "auditor");
        QJsonObject person = member(u"nobody"_s, QStringList{u"linked"_s});
        person.insert(u"email"_s, u"nobody@example.org"_s);
        m_fixture->provider.behave({.person = person});
        const QString code = test::valueIn(m_fixture->logIn(), u"code"_s);
        QCOMPARE(m_fixture->exchange(code).status, 409);
        const Reply session =
            m_fixture->exchange(code, ProviderFixture::verifier, test::BrokerFixture::password);
        QCOMPARE(session.status, 200);
        const QByteArray id = session.object().value("user"_L1)["id"_L1].toString().toLatin1();
        const QByteArray roles = "user_roles WHERE from_group AND user_id = '" + id + "'";
        QCOMPARE(broker().count(roles), 1);
        // Without the link, nobody knows the groups any more.
        QCOMPARE(broker()
                     .call("DELETE",
                           contract::pathOf(routes::userIdentity, broker().idOf(u"nobody"_s)),
                           u"admin"_s)
                     .status,
                 204);
        QCOMPARE(broker().count("user_roles WHERE from_group"), 0);
        QCOMPARE(take(given), 204);
    }

    /// Somebody who may edit users must not get the roles of a group through a user's account.
    void linkingIdentityRevokesPasswordAndItsSessions()
    {
        const Reply given = give("bosses", "auditor");
        broker().sql("INSERT INTO roles (name, permissions) VALUES ('editor', '[\"user.edit\"]')");
        broker().addUser(u"editor"_s, {u"editor"_s});
        const Reply first = m_fixture->sessionOf(member(u"boss"_s, QStringList{u"bosses"_s}));
        const QString boss = first.object().value("user"_L1)["id"_L1].toString();
        const QString identity = contract::pathOf(routes::userIdentity, {boss});
        const QString password = contract::pathOf(routes::userPassword, {boss});
        const QByteArray newPassword = R"({"password":"a long new password"})";
        // A linked user gets no password.
        QCOMPARE(broker().call("PUT", password, u"admin"_s, newPassword).error(), u"wrong_state"_s);
        broker().sql("DELETE FROM user_roles WHERE from_group; UPDATE user_identities SET groups = "
                     "NULL WHERE subject = 'boss'");
        QCOMPARE(broker().call("DELETE", identity, u"editor"_s).status, 204);
        QCOMPARE(broker().call("PUT", password, u"editor"_s, newPassword).status, 204);
        const auto logIn = [&] {
            return broker().post(
                QString::fromLatin1(routes::login), {},
                R"({"email":"boss@corp.example","password":"a long new password"})");
        };
        const Reply stolen = logIn();
        QCOMPARE(stolen.status, 200);
        QCOMPARE(broker().call("PUT", identity, u"editor"_s, R"({"subject":"boss"})").status, 204);
        (void)m_fixture->sessionOf(member(u"boss"_s, QStringList{u"bosses"_s}));
        QCOMPARE(rolesOf(u"boss"_s), u"auditor*"_s);
        QCOMPARE(m_fixture->callWith(stolen, QString::fromLatin1(routes::me)).status, 401);
        QCOMPARE(logIn().status, 401);
        QCOMPARE(take(given), 204);
    }

    void groupsFromPreviousProviderDoNotGrantRoles()
    {
        const Reply given = give("old", "auditor");
        const Reply session = m_fixture->sessionOf(member(u"mover"_s, QStringList{}));
        const QByteArray id = session.object().value("user"_L1)["id"_L1].toString().toLatin1();
        broker().sql("INSERT INTO user_identities (user_id, issuer, subject, groups) VALUES ('" +
                     id + R"(', 'https://old.example', 'm', '["old"]'))");
        (void)m_fixture->sessionOf(member(u"mover"_s, QStringList{}));
        QCOMPARE(rolesOf(u"mover"_s), QString());
        QCOMPARE(take(given), 204);
    }

    void roleFromGroupCannotBeRevokedManually()
    {
        const Reply given = give("fixed", "auditor");
        (void)m_fixture->sessionOf(member(u"fix"_s, QStringList{u"fixed"_s}));
        const QString grant =
            broker().value("SELECT g.id FROM user_roles g JOIN users u ON u.id = g.user_id WHERE "
                           "u.email = 'fix@corp.example'");
        QCOMPARE(broker()
                     .call("DELETE", contract::pathOf(routes::userRole, {grant}), u"admin"_s)
                     .error(),
                 u"wrong_state"_s);
        QCOMPARE(take(given), 204);
        QCOMPARE(rolesOf(u"fix"_s), QString());
    }

    void invalidOrEscalatingGroupGrantsAreRejected()
    {
        QCOMPARE(give(" ", "developer").error(), u"invalid_value"_s);
        QCOMPARE(give("a", "developer", u"admin"_s, R"({"environmnt":"x"})").error(),
                 u"invalid_value"_s);
        QCOMPARE(give("a", "developer", u"approver"_s).error(), u"missing_permission"_s);
        // A user cannot grant more than they hold, not even through a group.
        broker().sql("INSERT INTO roles (name, permissions) VALUES ('granter', "
                     "'[\"user_role.edit\"]')");
        broker().addUser(u"granter"_s, {u"granter"_s});
        QCOMPARE(give("a", "admin", u"granter"_s).error(), u"escalation"_s);

        // An API token cannot grant a permission by adding it to a role that a group has.
        const Reply given = give("a", "developer");
        const QByteArray token = broker().makeToken(u"admin"_s);
        const Reply edited = broker().http->send(
            {.method = "PUT",
             .path = contract::pathOf(routes::rolePermissions,
                                      {QString::fromLatin1(roleId("developer"))}),
             .body =
                 R"({"permissions":["secret.request","secret.list","agent.list","audit.read"]})",
             .headers = test::bearer(token)});
        QCOMPARE(edited.error(), u"forbidden"_s);
        QCOMPARE(take(given), 204);
    }
};

QTEST_GUILESS_MAIN(TestGroupRoles)
#include "tst_group_roles.moc"
