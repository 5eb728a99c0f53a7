// Groups that an identity provider manages over SCIM, the roles that they give, and SCIM tokens.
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

QByteArray patchOf(const QByteArray &operation)
{
    return R"({"schemas":["urn:ietf:params:scim:api:messages:2.0:PatchOp"],"Operations":[)" +
           operation + "]}";
}

QByteArray addition(const QString &user)
{
    return patchOf(R"({"op":"Add","path":"members","value":[{"$ref":null,"value":")" +
                   user.toLatin1() + R"("}]})");
}

QByteArray removal(const QString &user)
{
    return patchOf("{\"op\":\"remove\",\"path\":\"members[value eq \\\"" + user.toLatin1() +
                   "\\\"]\"}");
}

} // namespace

class TestScimGroups : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<ProviderFixture> m_fixture;

    [[nodiscard]] BrokerFixture &broker() const { return m_fixture->broker(); }

    QString created(const QString &path, const QByteArray &body) const
    {
        const Reply reply = broker().asScim("POST", path, body);
        if (reply.status != 201)
            qWarning("%d %s", reply.status, reply.body.constData());
        return reply.object().value("id"_L1).toString();
    }

    QString user(const QByteArray &name) const
    {
        return created(u"/Users"_s, R"({"externalId":")" + name + R"(","userName":")" + name +
                                        R"(@corp.example"})");
    }

    void giveToGroup(const QByteArray &group, const QByteArray &role) const
    {
        const QByteArray id =
            broker().value("SELECT id FROM roles WHERE name = '" + role + "'").toLatin1();
        QCOMPARE(broker()
                     .post(QString::fromLatin1(routes::groupRoles), u"admin"_s,
                           R"({"group_name":")" + group + R"(","role_id":")" + id + R"("})")
                     .status,
                 201);
    }

    void rename(const QString &group, const QByteArray &name) const
    {
        const QByteArray body =
            patchOf(R"({"op":"replace","path":"displayName","value":")" + name + R"("})");
        QCOMPARE(broker().asScim("PATCH", group, body).status, 204);
    }

    QString rolesOf(const QByteArray &name) const
    {
        return broker().value(
            "SELECT coalesce(string_agg(r.name, ' ' ORDER BY r.name), '') FROM user_roles g JOIN "
            "roles r ON r.id = g.role_id JOIN users u ON u.id = g.user_id WHERE u.email = '" +
            name + "@corp.example'");
    }

private Q_SLOTS:

    void initTestCase() { m_fixture = std::make_unique<ProviderFixture>(); }

    void cleanupTestCase() { m_fixture.reset(); }

    void filtersAreCaseInsensitiveForNonAsciiLetters()
    {
        const auto found = [&](const QString &list, const QString &filter) {
            const QString query = QString::fromLatin1(filter.toUtf8().toPercentEncoding());
            const QJsonValue all = broker().asScim("GET", list + u"?filter="_s + query).json();
            return all["Resources"_L1][0]["id"_L1].toString();
        };
        const QString group = created(u"/Groups"_s, R"({"displayName":"Ärzte"})");
        QCOMPARE(found(u"/Groups"_s, u"displayName eq \"äRZTE\""_s), group);
        const QString person = created(
            u"/Users"_s, R"({"externalId":"oe","userName":"Ömer.Yıldız","displayName":"Ömer",)"
                         R"("emails":[{"value":"oe@corp.example"}]})");
        QVERIFY(!group.isEmpty() && !person.isEmpty());
        QCOMPARE(found(u"/Users"_s, u"userName eq \"ömer.yıldız\""_s), person);
        QCOMPARE(found(u"/Users"_s, u"displayName eq \"öMER\""_s), person);
        QCOMPARE(found(u"/Users"_s, u"userName eq \"ömer.yildiz\""_s), QString());
        QCOMPARE(broker().asScim("DELETE", u"/Groups/"_s + group).status, 204);
        QCOMPARE(broker().asScim("DELETE", u"/Users/"_s + person).status, 204);
    }

    void groupCanBeCreatedUpdatedAndDeleted()
    {
        const QString ada = user("ada");
        const QString bob = user("bob");
        const QString id = created(
            u"/Groups"_s,
            R"({"schemas":["urn:ietf:params:scim:schemas:core:2.0:Group"],)"
            R"("externalId":"8aa1a0c0","displayName":"Shop leads","meta":{"resourceType":"Group"}})");
        const QString one = u"/Groups/"_s + id;
        const QJsonObject found =
            broker()
                .asScim(
                    "GET",
                    u"/Groups?excludedAttributes=members&filter=displayName%20eq%20%22shop%20leads%22"_s)
                .object();
        QCOMPARE(found.value("Resources"_L1)[0]["id"_L1], QJsonValue(id));
        const auto members = [&] {
            QStringList ids;
            for (const QJsonValue member :
                 broker().asScim("GET", one).object().value("members"_L1).toArray())
                ids.append(member["value"_L1].toString());
            return QSet<QString>(ids.begin(), ids.end());
        };
        QCOMPARE(broker().asScim("PATCH", one, addition(ada)).status, 204);
        QCOMPARE(broker().asScim("PATCH", one, addition(bob)).status, 204);
        QCOMPARE(members(), (QSet<QString>{ada, bob}));
        // Entra ID asks in this way whether it must add a member.
        const auto has = [&](const QString &member) {
            return broker()
                .asScim("GET", u"/Groups?filter=id%20eq%20%22"_s + id +
                                   u"%22%20and%20members%20eq%20%22"_s + member + u"%22"_s)
                .object()
                .value("totalResults"_L1)
                .toInt();
        };
        QCOMPARE(has(bob), 1);
        QCOMPARE(has(id), 0);
        // As Entra ID removes a member, and as Okta and the standard do.
        QCOMPARE(broker()
                     .asScim("PATCH", one,
                             patchOf(R"({"op":"Remove","path":"members","value":[{"value":")" +
                                     ada.toLatin1() + R"("}]})"))
                     .status,
                 204);
        QCOMPARE(members(), QSet<QString>{bob});
        QCOMPARE(broker().asScim("PATCH", one, removal(bob)).status, 204);
        QCOMPARE(members(), QSet<QString>());
        const Reply replaced = broker().asScim("PUT", one,
                                               R"({"displayName":"Leads","members":[{"value":")" +
                                                   ada.toLatin1() + R"(","display":"Ada"}]})");
        QCOMPARE(replaced.object().value("displayName"_L1), QJsonValue(u"Leads"_s));
        QCOMPARE(replaced.object().value("members"_L1),
                 QJsonValue(QJsonArray{QJsonObject{{u"value"_s, ada}}}));
        QCOMPARE(members(), QSet<QString>{ada});
        QCOMPARE(
            broker()
                .asScim(
                    "PATCH", one,
                    patchOf(R"({"op":"replace","value":{"id":"x","displayName":"Shop leads"}})"))
                .status,
            204);
        QCOMPARE(broker()
                     .asScim("GET", one + u"?excludedAttributes=members"_s)
                     .object()
                     .contains("members"_L1),
                 false);
        QCOMPARE(broker().asScim("DELETE", one).status, 204);
        QCOMPARE(broker().asScim("GET", one).status, 404);
    }

    void groupMembershipGrantsOnlyMappedRoles()
    {
        const QString eve = user("eve");
        const QString ops = u"/Groups/"_s + created(u"/Groups"_s, R"({"displayName":"ops"})");
        const QString admins = u"/Groups/"_s + created(u"/Groups"_s, R"({"displayName":"admin"})");
        for (const QString &group : {ops, admins})
            QCOMPARE(broker().asScim("PATCH", group, addition(eve)).status, 204);
        QCOMPARE(rolesOf("eve"), QString());
        giveToGroup("ops", "developer");
        QCOMPARE(rolesOf("eve"), u"developer"_s);
        broker().grant(QUuid::fromString(
                           broker().value("SELECT id FROM users WHERE email = 'eve@corp.example'")),
                       u"auditor"_s, "{}");
        QCOMPARE(broker().asScim("PATCH", ops, removal(eve)).status, 204);
        QCOMPARE(rolesOf("eve"), u"auditor"_s);
        QCOMPARE(broker().count("audit_events WHERE action = 'user_role.revoke' AND actor LIKE "
                                "'scim_token:%' AND metadata ->> 'cause' = 'groups of SCIM'"),
                 1);
        QCOMPARE(broker()
                     .get(u"/api/v1/audit-events?action=user_role.revoke"_s, u"auditor"_s)
                     .json()[0]["actor_display"_L1],
                 QJsonValue(u"directory"_s));
    }

    /// The last login and SCIM both name groups. A removal over SCIM is newer than the login.
    void groupsFromLoginClaimsGrantRolesUntilScimRemovesThem()
    {
        const QString kim = user("kim");
        giveToGroup("leads", "approver");
        const QJsonObject who{{u"sub"_s, u"kim"_s},
                              {u"email"_s, u"kim@corp.example"_s},
                              {u"groups"_s, QJsonArray{u"leads"_s}}};
        QCOMPARE(m_fixture->sessionOf(who).status, 200);
        QCOMPARE(rolesOf("kim"), u"approver"_s);
        const QString leads = u"/Groups/"_s + created(u"/Groups"_s, R"({"displayName":"leads"})");
        QCOMPARE(rolesOf("kim"), u"approver"_s);
        QCOMPARE(broker().asScim("PATCH", leads, addition(kim)).status, 204);
        QCOMPARE(broker().asScim("PATCH", leads, removal(kim)).status, 204);
        QCOMPARE(rolesOf("kim"), QString());
    }

    void recreatedUserDoesNotRegainOldGroups()
    {
        const QString zoe = user("zoe");
        giveToGroup("old-team", "approver");
        QCOMPARE(m_fixture
                     ->sessionOf({{u"sub"_s, u"zoe"_s},
                                  {u"email"_s, u"zoe@corp.example"_s},
                                  {u"groups"_s, QJsonArray{u"old-team"_s}}})
                     .status,
                 200);
        QCOMPARE(rolesOf("zoe"), u"approver"_s);
        QCOMPARE(broker().asScim("DELETE", u"/Users/"_s + zoe).status, 204);
        QCOMPARE(user("zoe"), zoe);
        QCOMPARE(rolesOf("zoe"), QString());
        // The same after a deactivation.
        const QString team = u"/Groups/"_s + created(u"/Groups"_s, R"({"displayName":"old-team"})");
        QCOMPARE(broker().asScim("PATCH", team, addition(zoe)).status, 204);
        QCOMPARE(rolesOf("zoe"), u"approver"_s);
        const QByteArray leaves = patchOf(R"({"op":"replace","path":"active","value":false})");
        QCOMPARE(broker().asScim("PATCH", u"/Users/"_s + zoe, leaves).status, 200);
        QCOMPARE(user("zoe"), zoe);
        QCOMPARE(rolesOf("zoe"), QString());
    }

    void renamedGroupKeepsItsRoles()
    {
        const QString una = user("una");
        giveToGroup("crew", "developer");
        const Reply made = broker().asScim("POST", u"/Groups"_s,
                                           R"({"displayName":"crew","members":[{"value":")" +
                                               una.toLatin1() + R"("}]})");
        QCOMPARE(made.object().value("members"_L1)[0]["value"_L1], QJsonValue(una));
        const QString crew = u"/Groups/"_s + made.object().value("id"_L1).toString();
        giveToGroup("crew", "auditor");
        giveToGroup("squad", "auditor");
        rename(crew, "squad");
        QCOMPARE(rolesOf("una"), u"auditor developer"_s);
        // Logins tell the new name from now on.
        QCOMPARE(m_fixture
                     ->sessionOf({{u"sub"_s, u"lee"_s},
                                  {u"email"_s, u"lee@corp.example"_s},
                                  {u"groups"_s, QJsonArray{u"squad"_s}}})
                     .status,
                 200);
        QCOMPARE(rolesOf("lee"), u"auditor developer"_s);
        // Another group may get the old name.
        QCOMPARE(broker().count("group_roles WHERE group_name = 'crew'"), 0);
        QCOMPARE(m_fixture
                     ->sessionOf({{u"sub"_s, u"kai"_s},
                                  {u"email"_s, u"kai@corp.example"_s},
                                  {u"groups"_s, QJsonArray{u"crew"_s}}})
                     .status,
                 200);
        QCOMPARE(rolesOf("kai"), QString());
    }

    /// Otherwise the owner of any group could take the roles of another one away.
    void groupDoesNotGainRolesByTemporarilyTakingAnotherName()
    {
        const QString jim = user("jim");
        giveToGroup("voters", "approver");
        const QString club = u"/Groups/"_s + created(u"/Groups"_s, R"({"displayName":"club"})");
        QCOMPARE(broker().asScim("PATCH", club, addition(jim)).status, 204);
        rename(club, "voters");
        rename(club, "club");
        QCOMPARE(rolesOf("jim"), QString());
        QCOMPARE(broker().count("group_roles WHERE group_name = 'voters'"), 1);
    }

    /// The owners of a group choose its name, and can read the IDs of other groups.
    void renamingGroupToAnotherGroupsIdDoesNotAffectRoles()
    {
        const QString mia = user("mia");
        giveToGroup("id-of-voters", "approver");
        giveToGroup("id-of-readers", "auditor");
        const QString readers =
            u"/Groups/"_s +
            created(u"/Groups"_s, R"({"displayName":"readers","externalId":"id-of-readers"})");
        const QByteArray rename =
            patchOf(R"({"op":"replace","path":"displayName","value":"id-of-voters"})");
        QCOMPARE(broker().asScim("PATCH", readers, addition(mia)).status, 204);
        QCOMPARE(broker().asScim("PATCH", readers, rename).status, 204);
        QCOMPARE(rolesOf("mia"), u"auditor"_s);
        // The name does not take another group of SCIM away either.
        (void)created(u"/Groups"_s, R"({"displayName":"all voters","externalId":"id-of-voters"})");
        QCOMPARE(m_fixture
                     ->sessionOf({{u"sub"_s, u"mia"_s},
                                  {u"email"_s, u"mia@corp.example"_s},
                                  {u"groups"_s, QJsonArray{u"id-of-voters"_s}}})
                     .status,
                 200);
        QCOMPARE(rolesOf("mia"), u"approver auditor"_s);
        QCOMPARE(broker().asScim("PATCH", readers, removal(mia)).status, 204);
        QCOMPARE(rolesOf("mia"), u"approver"_s);
    }

    void invalidInputReturnsSpecificErrorCode()
    {
        const QString one = u"/Groups/"_s + created(u"/Groups"_s, R"({"displayName":"one"})");
        (void)created(u"/Groups"_s, R"({"displayName":"two"})");
        const QString unknown = u"/Groups/"_s + QUuid::createUuid().toString(QUuid::WithoutBraces);
        const QByteArray nobody = addition(QUuid::createUuid().toString(QUuid::WithoutBraces));
        const QByteArray rename = patchOf(R"({"op":"replace","path":"displayName","value":"TWO"})");
        for (const auto &[method, path, body, error] :
             {std::tuple("POST"_ba, u"/Groups"_s, "{"_ba, u"invalid_json"_s),
              std::tuple("PUT"_ba, one, "{"_ba, u"invalid_json"_s),
              std::tuple("PATCH"_ba, one, "{"_ba, u"invalid_json"_s),
              std::tuple("POST"_ba, u"/Groups"_s, "{}"_ba, u"invalid_field"_s),
              std::tuple("PUT"_ba, one, R"({"displayName":""})"_ba, u"invalid_field"_s),
              std::tuple("PATCH"_ba, one, nobody, u"invalid_field"_s),
              std::tuple("POST"_ba, u"/Groups"_s, R"({"displayName":"Two"})"_ba, u"conflict"_s),
              std::tuple("PUT"_ba, one, R"({"displayName":"Two"})"_ba, u"conflict"_s),
              std::tuple("PATCH"_ba, one, rename, u"conflict"_s),
              std::tuple("GET"_ba, unknown, ""_ba, u"not_found"_s),
              std::tuple("PUT"_ba, unknown, "{}"_ba, u"not_found"_s),
              std::tuple("PATCH"_ba, unknown, nobody, u"not_found"_s),
              std::tuple("DELETE"_ba, unknown, ""_ba, u"not_found"_s),
              std::tuple("GET"_ba, u"/Groups?filter=members%20eq%20%22x%22"_s, ""_ba,
                         u"invalid_query"_s)}) {
            const Reply reply = broker().asScim(method, path, body);
            QVERIFY2(reply.error() == error, (method + path.toLatin1() + reply.body).constData());
        }
    }

    void scimTokensCanBeRotatedWithoutDowntime()
    {
        const QString path = QString::fromLatin1(routes::scimTokens);
        const auto make = [&](const QString &by, const QByteArray &name) {
            return broker().post(path, by, R"({"name":")" + name + R"("})");
        };
        const auto statusOf = [&](const Reply &made) {
            return broker()
                .http
                ->send({.path = u"/api/v1/scim/v2/Users"_s,
                        .headers =
                            test::bearer(made.object().value("token"_L1).toString().toLatin1())})
                .status;
        };
        const Reply first = make(u"admin"_s, "Entra ID");
        const Reply second = make(u"admin"_s, "Entra ID");
        QCOMPARE(statusOf(first), 200);
        QCOMPARE(statusOf(second), 200);
        // As some providers send it.
        QCOMPARE(broker()
                     .http
                     ->send({.path = u"/api/v1/scim/v2/Users"_s,
                             .headers = {{"Authorization", broker().scimToken()}}})
                     .status,
                 200);
        const QString one = path + u'/' + first.object().value("id"_L1).toString();
        QCOMPARE(broker().call("DELETE", one, u"admin"_s).status, 204);
        QCOMPARE(broker().call("DELETE", one, u"admin"_s).status, 404);
        QCOMPARE(statusOf(first), 401);
        QCOMPARE(statusOf(second), 200);
        const Reply list = broker().get(path, u"admin"_s);
        QVERIFY(list.body.contains("last_used_at") && !list.body.contains("sbs_"));
        QCOMPARE(make(u"admin"_s, QByteArray(201, 'x')).error(), u"invalid_value"_s);
        // Otherwise the holder of one permission could get all others through a group.
        broker().sql(
            "INSERT INTO roles (name, permissions) VALUES ('granter', '[\"user_role.edit\"]')");
        broker().addUser(u"granter"_s, {u"granter"_s});
        QCOMPARE(make(u"granter"_s, "mine").error(), u"escalation"_s);
    }

    void patchIgnoresNestedGroupButAppliesOtherMemberChanges()
    {
        const QByteArray leaver = user("kira").toLatin1();
        const QByteArray inner =
            created(u"/Groups"_s,
                    R"({"displayName":"inner","members":[{"value":")" + leaver + R"("}]})")
                .toLatin1();
        const QString outer =
            u"/Groups/"_s +
            created(u"/Groups"_s,
                    R"({"displayName":"outer","members":[{"value":")" + leaver + R"("}]})");
        giveToGroup("outer", "approver");
        const QByteArray members = R"("path":"members","value":[{"value":")" + inner +
                                   R"("},{"value":")" + user("leon").toLatin1() + R"("}]})";
        const QByteArray change = R"({"op":"add",)" + members +
                                  R"(,{"op":"remove","path":"members","value":[{"value":")" +
                                  leaver + R"("}]})";
        QCOMPARE(broker().asScim("PATCH", outer, patchOf(change)).status, 204);
        QCOMPARE(rolesOf("kira"), QString());
        QCOMPARE(broker().asScim("PATCH", outer, patchOf(R"({"op":"replace",)" + members)).status,
                 204);
        QCOMPARE(rolesOf("leon"), u"approver"_s);
    }
};

QTEST_GUILESS_MAIN(TestScimGroups)
#include "tst_scim_groups.moc"
