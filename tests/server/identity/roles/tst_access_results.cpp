// What the server says about a person's access is what the person can do afterwards.
#include "tests/support/broker/provider_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::Reply;

namespace {

QByteArray idIn(const Reply &reply)
{
    return reply.object().value(u"id").toString().toLatin1();
}

QString sentenceIn(const Reply &reply)
{
    return reply.json()[u"access"][u"text"].toString();
}

QString linesOf(const QJsonValue &list)
{
    return list.toVariant().toStringList().join(u'\n');
}

QString warningsIn(const Reply &reply)
{
    return linesOf(reply.json()[u"access"][u"warnings"]);
}

const QByteArray inShop = R"(,"scope":{"secret_ref_prefix":"shop/"})";
const QByteArray withEnd = R"(,"ends_at":"2097-01-10T12:00:00Z")";

} // namespace

class TestAccessResults : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<test::ProviderFixture> m_fixture;

    [[nodiscard]] test::BrokerFixture &broker() const { return m_fixture->broker(); }

    Reply call(const QByteArray &method, const QByteArray &path, const QByteArray &body = {},
               const QString &by = u"admin"_s) const
    {
        return broker().call(method, u"/api/v1"_s + QString::fromLatin1(path), by, body,
                             {{"Prefer", "return=representation"}});
    }

    QByteArray kim() const
    {
        return broker().value("SELECT id FROM users WHERE email = 'kim@corp.example'").toLatin1();
    }

    QByteArray roleId(const QByteArray &name) const
    {
        return broker().value("SELECT id FROM roles WHERE name = '" + name + "'").toLatin1();
    }

    Reply grant(const QByteArray &role, const QByteArray &more = {},
                const QString &by = u"admin"_s) const
    {
        return call(
            "POST", "/user-roles",
            R"({"user_id":")" + kim() + R"(","role_id":")" + roleId(role) + '"' + more + '}', by);
    }

    Reply give(const QByteArray &group, const QByteArray &role) const
    {
        return call("POST", "/group-roles",
                    R"({"group_name":")" + group + R"(","role_id":")" + roleId(role) + R"("})");
    }

    /// Without `groups`, the token lacks the claim.
    void logIn(const std::optional<QStringList> &groups = {}) const
    {
        QJsonObject person{{u"sub"_s, u"kim"_s}, {u"email"_s, u"kim@corp.example"_s}};
        if (groups)
            person.insert(u"groups"_s, QJsonArray::fromStringList(*groups));
        QCOMPARE(m_fixture->sessionOf(person).status, 200);
    }

    void logInAsLead() const { logIn(QStringList{u"leads"_s}); }

    int grantsOfKim() const { return broker().count("held_roles WHERE user_id = '" + kim() + "'"); }

    QByteArray provisionKim() const
    {
        return idIn(broker().asScim("POST", u"/Users"_s,
                                    R"({"externalId":"kim","userName":"kim@corp.example"})"));
    }

    QString pushLeads() const
    {
        const Reply made = broker().asScim(
            "POST", u"/Groups"_s, R"({"displayName":"leads","externalId":"g-1","members":[]})");
        return u"/Groups/"_s + QString::fromLatin1(idIn(made));
    }

    void patch(const QString &path, const QByteArray &op, const QByteArray &member,
               const QByteArray &value) const
    {
        const Reply reply = broker().asScim("PATCH", path,
                                            R"({"Operations":[{"op":")" + op + R"(","path":")" +
                                                member + R"(","value":)" + value + "}]}");
        QVERIFY2(reply.status < 300, reply.body.constData());
    }

    void patchMember(const QString &group, const QByteArray &op, const QByteArray &user) const
    {
        patch(group, op, "members", R"([{"value":")" + user + R"("}])");
    }

    /// Makes Kim the only approver of a folder.
    void protectShop() const
    {
        broker().sql("INSERT INTO stores (provider_type, name) VALUES ('file', 'eu')");
        const Reply made =
            call("POST", "/protections",
                 R"({"folder":"shop/","approvers":["kim@corp.example"],"anyway":true})");
        QVERIFY2(made.status < 300, made.body.constData());
    }

    /// Lets each read of the policies divide by zero while the condition holds.
    void failReadsOfRules(const QByteArray &condition) const
    {
        broker().sql("ALTER TABLE policy_rules RENAME TO stored_rules; CREATE VIEW policy_rules AS "
                     "SELECT * FROM stored_rules WHERE 1 / (NOT " +
                     condition + ")::int = 1; GRANT SELECT ON policy_rules TO PUBLIC");
    }

    QJsonValue report() const { return call("GET", "/reports/access", {}, u"auditor"_s).json(); }

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<test::ProviderFixture>(); }

    void cleanup() { m_fixture.reset(); }

    void revokingDirectGrantWarnsThatGroupRoleRemains()
    {
        logInAsLead();
        const QByteArray byHand = idIn(grant("approver"));
        const QByteArray ofGroup = idIn(give("leads", "approver"));
        const QJsonValue listed = call("GET", "/users/" + kim() + "/roles").json()[0];
        const Reply removed = call("DELETE", "/user-roles/" + byHand);
        QCOMPARE(grantsOfKim(), 1);
        QCOMPARE(linesOf(listed[u"from_groups"]), u"leads"_s);
        QCOMPARE(sentenceIn(removed), u"“kim@corp.example” still has the role “approver” "
                                      u"everywhere, through the group “leads”."_s);
        QVERIFY(!warningsIn(removed).isEmpty());

        const QByteArray scoped = idIn(grant("approver", inShop));
        QVERIFY(
            warningsIn(call("DELETE", "/group-roles/" + ofGroup)).contains(u"“kim@corp.example”"));
        const Reply last = call("DELETE", "/user-roles/" + scoped);
        QCOMPARE(sentenceIn(last), u"“kim@corp.example” no longer has the role “approver”."_s);
        QCOMPARE(warningsIn(last), QString());
    }

    void endDateOfDirectGrantDoesNotAffectGroupRole()
    {
        logInAsLead();
        grant("approver");
        give("leads", "approver");
        const Reply ending = grant("approver", withEnd);
        broker().sql("UPDATE user_roles SET ends_at = now() WHERE ends_at IS NOT NULL");
        QCOMPARE(grantsOfKim(), 1);
        QVERIFY(warningsIn(ending).contains(u"The end date has no effect"));
    }

    void warnsWhenGrantingSameRoleInAnotherScope()
    {
        logIn();
        QCOMPARE(warningsIn(grant("approver", inShop)), QString());
        const Reply wider = grant("approver", withEnd);
        QCOMPARE(sentenceIn(wider), u"“kim@corp.example” now has the role “approver” everywhere "
                                    u"until {time:2097-01-10T12:00:00Z}, and in folder shop/."_s);
        QVERIFY(warningsIn(wider).contains(u"also has the role “approver” in folder shop/"));
        QCOMPARE(wider.json()[u"warnings"][0][u"detail"].toString(), warningsIn(wider));
        QCOMPARE(wider.json()[u"access"][u"probable_scope"][u"secret_ref_prefix"].toString(),
                 u"shop/"_s);
        // This moves the end of a grant that exists.
        QVERIFY(!grant("approver", withEnd).body.contains("probable_scope"));
        QVERIFY(warningsIn(grant("approver", inShop)).contains(u"everywhere"));
        QVERIFY(warningsIn(grant("auditor", inShop)).contains(u"audit.read"));
    }

    void grantResponseNamesCorrectProjectForEachGrant()
    {
        logIn();
        const auto inNewProject = [&](const QByteArray &name) -> QByteArray {
            return R"(,"scope":{"project_id":")" +
                   idIn(call("POST", "/projects", R"({"name":")" + name + R"("})")) + R"("})";
        };
        grant("approver", inNewProject("billing"));
        const Reply second = grant("approver", inNewProject("search") + withEnd);
        QVERIFY2(sentenceIn(second).contains(u"in project search until"), second.body.constData());
        QVERIFY(sentenceIn(second).contains(u"in project billing"));
        QVERIFY(warningsIn(second).contains(u"also has the role “approver” in project billing."));
    }

    void warnsWhenGrantingFolderRoleOutsideItsFolder()
    {
        logIn();
        protectShop();
        const QString folderWarning = u"is meant for approvals in folder shop/"_s;
        const Reply toGroup = give("leads", "shop approvers");
        QVERIFY2(warningsIn(toGroup).contains(folderWarning), toGroup.body.constData());
        QVERIFY(toGroup.json()[u"access"][u"is_beyond_folder"].toBool());
        QJsonObject scope = toGroup.json()[u"access"][u"probable_scope"].toObject();
        const auto warningsFor = [&](const QString &prefix) {
            scope.insert(u"secret_ref_prefix"_s, prefix);
            return warningsIn(
                grant("shop approvers", R"(,"scope":)" + QJsonDocument(scope).toJson()));
        };
        QCOMPARE(warningsFor(u"shop/"_s), QString());
        QVERIFY(!warningsFor(u"shop/eu/"_s).contains(folderWarning));
        QVERIFY(warningsFor(u"shop"_s).contains(folderWarning));
        QVERIFY(warningsIn(grant("shop approvers")).contains(folderWarning));
        // As on a server that has got the rules from a file.
        broker().sql("DELETE FROM protections");
        QVERIFY(warningsIn(grant("shop approvers")).contains(folderWarning));
    }

    void scopeOfGroupGrantIsNotSuggestedForDirectGrant()
    {
        logInAsLead();
        call("POST", "/group-roles",
             R"({"group_name":"leads","role_id":")" + roleId("approver") + '"' + inShop + '}');
        const Reply wider = grant("approver");
        QVERIFY(!warningsIn(wider).isEmpty() && !wider.body.contains("probable_scope"));
    }

    void accessReportWarnsWhenUserWillRegainGroupRole()
    {
        logInAsLead();
        give("leads", "approver");
        broker().sql("DELETE FROM user_roles WHERE from_group");
        QVERIFY(linesOf(report()[u"warnings"]).contains(u"will regain a role"));
    }

    void formerExternalIdOfGroupDoesNotGrantRole()
    {
        provisionKim();
        give("g-1", "approver");
        logIn(QStringList{u"g-1"_s});
        const QString leads = pushLeads();
        patch(leads, "replace", "displayName", R"("heads")");
        QCOMPARE(grantsOfKim(), 1);
        patch(leads, "replace", "externalId", R"("g-2")");
        QCOMPARE(grantsOfKim(), 0);
    }

    void permissionToGrantRolesDoesNotExposeUserOrGroupNames()
    {
        logInAsLead();
        broker().sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('granter', '["user_role.edit"]'))");
        broker().addUser(u"granter"_s, {u"granter"_s});
        give("leads", "granter");
        const QByteArray listed = call("GET", "/user-roles", {}, u"granter"_s).body;
        QVERIFY(listed.contains(R"("from_group":true)") && !listed.contains("outlasts_group"));
        const Reply made = grant("granter", {}, u"granter"_s);
        QCOMPARE(
            sentenceIn(made),
            u"The user now has the role “granter” everywhere, directly and through a group."_s);
        QVERIFY(!made.body.contains("leads") && !made.body.contains("kim@"));
        QVERIFY(!call("GET", "/user-roles", {}, u"granter"_s).body.contains("leads"));
        QCOMPARE(call("GET", "/group-roles", {}, u"granter"_s).error(), u"missing_permission"_s);
    }

    void roleKeptByLastAdministratorCanBeRevokedOnceAnotherExists()
    {
        give("leads", "admin");
        logInAsLead();
        broker().sql("UPDATE users SET enabled = false WHERE email = 'admin@example.org'");
        logIn(QStringList());
        broker().sql("UPDATE users SET enabled = true");
        const QJsonValue kept = call("GET", "/users/" + kim() + "/roles").json()[0];
        QVERIFY(kept[u"outlasts_group"].toBool());
        QCOMPARE(call("DELETE", "/user-roles/" + kept[u"id"].toString().toLatin1()).status, 200);
        QCOMPARE(grantsOfKim(), 0);
    }

    void warnsAboutEveryChangeThatRemovesLastApprover()
    {
        logInAsLead();
        protectShop();
        const auto warns = [](const Reply &reply) {
            return warningsIn(reply).contains(u"no one can approve");
        };
        const QByteArray user = "/users/" + kim();
        QVERIFY(warns(call("PUT", user + "/enabled", R"({"enabled":false})")));
        const Reply enabled = call("PUT", user + "/enabled", R"({"enabled":true})");
        QVERIFY(!warns(enabled) && sentenceIn(enabled).contains(u"“shop approvers”"));
        const QByteArray role = "/roles/" + roleId("shop approvers");
        const Reply edited =
            call("PUT", role, R"({"description":"","permissions":["secret.approve"]})");
        QVERIFY(!warns(edited) && !edited.header("etag").isEmpty());
        QCOMPARE(sentenceIn(edited), u"This affects “kim@corp.example”."_s);
        QVERIFY(warns(call("PUT", role + "/permissions", R"({"permissions":[]})")));
        const QByteArray voter =
            idIn(call("POST", "/roles", R"({"name":"voter","permissions":["secret.approve"]})"));
        grant("voter");
        const Reply deleted = call("DELETE", "/roles/" + voter);
        QVERIFY(warns(deleted) && sentenceIn(deleted).contains(u"“kim@corp.example”"));
        QVERIFY(warns(call("DELETE", "/user-roles/" + idIn(grant("approver")))));
        QVERIFY(warns(call("DELETE", "/group-roles/" + idIn(give("leads", "approver")))));
        give("leads", "approver");
        QVERIFY(warns(call("DELETE", user + "/identity")));
        QVERIFY(!warns(call("PUT", user + "/identity", R"({"subject":"kim"})")));
        logInAsLead();
        QVERIFY(warns(call("PUT", user + "/identity", R"({"subject":"other"})")));
    }

    void loginClaimsSetGroupsAfterScimTokensAreRevoked()
    {
        const QByteArray user = provisionKim();
        const QString leads = pushLeads();
        patchMember(leads, "add", user);
        give("g-1", "approver");
        logIn(QStringList());
        QCOMPARE(grantsOfKim(), 1);
        broker().sql("UPDATE scim_tokens SET revoked_at = now()");
        logIn();
        QCOMPARE(grantsOfKim(), 1);
        for (const QString &name : {u"leads"_s, u"g-1"_s}) {
            logIn(QStringList{u"staff"_s});
            QCOMPARE(grantsOfKim(), 0);
            logIn();
            QCOMPARE(grantsOfKim(), 0);
            logIn(QStringList{name});
            logIn();
            QCOMPARE(grantsOfKim(), 1);
        }
        logIn(QStringList());
        broker().sql("UPDATE scim_tokens SET revoked_at = NULL");
        logIn(QStringList());
        QCOMPARE(grantsOfKim(), 0);
        QCOMPARE(broker().count("scim_members"), 1);
        const QByteArray changes = "audit_events WHERE action = 'user.update' AND metadata ->> "
                                   "'group_name' = 'leads' AND metadata ->> 'membership' = ";
        QCOMPARE(broker().count(changes + "'suspended'"), 3);
        QCOMPARE(broker().count(changes + "'restored'"), 2);
        // A provider adds only the members that it misses.
        QVERIFY(!broker().asScim("GET", leads).body.contains(user));
        patchMember(leads, "add", user);
        QCOMPARE(grantsOfKim(), 1);
    }

    void reactivatedUserHasOnlyReconfirmedGroups_data()
    {
        QTest::addColumn<bool>("isDisabled");
        QTest::newRow("enabled") << false;
        QTest::newRow("disabled by hand") << true;
    }

    void reactivatedUserHasOnlyReconfirmedGroups()
    {
        QFETCH(const bool, isDisabled);
        const QByteArray id = provisionKim();
        const QString user = u"/Users/"_s + QString::fromLatin1(id);
        const QString leads = pushLeads();
        patchMember(leads, "add", id);
        give("g-1", "approver");
        give("only in logins", "auditor");
        logIn(QStringList{u"only in logins"_s});
        QCOMPARE(grantsOfKim(), 2);
        const auto leaveAndReturn = [&] {
            if (isDisabled)
                call("PUT", "/users/" + kim() + "/enabled", R"({"enabled":false})");
            patch(user, "replace", "active", "false");
            patch(user, "replace", "active", "true");
            call("PUT", "/users/" + kim() + "/enabled", R"({"enabled":true})");
            return grantsOfKim();
        };
        const auto isNamed = [&] {
            return linesOf(report()[u"warnings"]).contains(u"“kim@corp.example”");
        };
        QCOMPARE(leaveAndReturn(), 0);
        QCOMPARE(broker().count("audit_events WHERE metadata ->> 'membership' = 'suspended'"), 1);
        logIn(QStringList{u"developers"_s});
        QVERIFY(grantsOfKim() == 0 && !isNamed());
        logIn(QStringList{u"g-1"_s});
        QCOMPARE(grantsOfKim(), 1);

        QCOMPARE(leaveAndReturn(), 0);
        logIn();
        QVERIFY(grantsOfKim() == 0 && isNamed());
        patchMember(leads, "add", id);
        QVERIFY(grantsOfKim() == 1 && !isNamed());
        QCOMPARE(leaveAndReturn(), 0);
        patchMember(leads, "remove", id);
        QVERIFY(!isNamed());
    }

    void helpdeskUserCannotEnableDisabledAdministrator()
    {
        const QByteArray id = provisionKim();
        patchMember(pushLeads(), "add", id);
        give("g-1", "admin");
        const QByteArray path = "/users/" + kim() + "/enabled";
        call("PUT", path, R"({"enabled":false})");
        for (const char *isActive : {"false", "true"})
            patch(u"/Users/"_s + QString::fromLatin1(id), "replace", "active", isActive);
        broker().sql(R"(INSERT INTO roles (name, permissions) VALUES ('desk', '["user.edit"]'))");
        broker().addUser(u"desk"_s, {u"desk"_s});
        QCOMPARE(call("PUT", path, R"({"enabled":true})", u"desk"_s).error(), u"escalation"_s);
    }

    void groupGrantAndAccessReportShowKnownMemberCount()
    {
        logInAsLead();
        const auto doubtsIn = [](const Reply &reply) {
            return linesOf(reply.json()[u"access"][u"shortfalls"]);
        };
        const Reply real = give("leads", "approver");
        QVERIFY(sentenceIn(real).contains(u"(1 known member)") && doubtsIn(real).isEmpty());
        QVERIFY(linesOf(report()[u"groups"]).contains(u"(1 known member)"));
        QVERIFY(doubtsIn(give("Leads", "approver")).endsWith(u"Did you mean “leads”?"));
        call("PUT", "/users/" + kim() + "/enabled", R"({"enabled":false})");
        QVERIFY(doubtsIn(give("leads", "auditor"))
                    .startsWith(u"The group “leads” has no known members."));
    }

    void scopeWithOldOrNewStoreNameIsNotReportedAsBroader()
    {
        logIn();
        protectShop();
        const QByteArray store = broker().value("SELECT id FROM stores").toLatin1();
        QVERIFY(call("PUT", "/stores/" + store + "/name", R"({"name":"west"})").status < 300);
        const auto isWider = [&](const QByteArray &name) {
            return warningsIn(
                       grant(
                           "shop approvers",
                           R"(,"scope":{"provider_type":"file","secret_ref_prefix":"shop/","cluster_name":")" +
                               name + R"("})"))
                .contains(u"may be broader");
        };
        QVERIFY(!isWider("west") && !isWider("eu") && isWider("us"));
    }

    void warnsThatEnvironmentTypeScopeLimitsProjectEditPermission()
    {
        logIn();
        call("POST", "/roles", R"({"name":"owner","permissions":["project.edit"]})");
        QVERIFY(warningsIn(grant("owner", R"(,"scope":{"environment_type":"prod"})"))
                    .contains(u"but not projects or environments"));
    }

    void removingRoleWarnsAboutRemainingTimedAccess()
    {
        logInAsLead();
        const QString id = broker().submitRead();
        broker().sql("UPDATE access_requests SET access_seconds = 3600, requester_id = '" + kim() +
                     "'");
        broker().sql("INSERT INTO request_accesses SELECT id, now(), now() + interval '1 hour' "
                     "FROM access_requests");
        const auto namesIt = [&](const Reply &reply) {
            return warningsIn(reply).contains(
                u"“kim@corp.example” still has timed access through request "_s + id.first(8));
        };
        const QByteArray role =
            "/roles/" + idIn(call("POST", "/roles", R"({"name":"on-call","permissions":[]})"));
        QVERIFY(namesIt(call("DELETE", "/user-roles/" + idIn(grant("on-call")))));
        QVERIFY(namesIt(call("DELETE", "/group-roles/" + idIn(give("leads", "on-call")))));
        QVERIFY(!namesIt(call("DELETE", "/group-roles/" + idIn(give("others", "on-call")))));
        give("leads", "on-call");
        QVERIFY(namesIt(call("DELETE", "/users/" + kim() + "/identity")));
        grant("on-call");
        QVERIFY(!namesIt(call("PUT", role, R"({"permissions":["secret.list"]})")));
        QVERIFY(namesIt(call("PUT", role, R"({"permissions":[]})")));
        QVERIFY(namesIt(call("DELETE", role)));
        QVERIFY(!namesIt(call("PUT", "/users/" + kim() + "/enabled", R"({"enabled":false})")));
    }

    void removingAccessDoesNotReadRulesWhileHoldingGrantLock()
    {
        logInAsLead();
        protectShop();
        const QByteArray byHand = idIn(grant("approver", inShop));
        const QByteArray ofGroup = idIn(give("leads", "approver"));
        const QByteArray role = "/roles/" + roleId("shop approvers");
        failReadsOfRules(
            "EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid())");
        for (const Reply &reply :
             {call("DELETE", "/user-roles/" + byHand), call("DELETE", "/group-roles/" + ofGroup),
              call("DELETE", "/users/" + kim() + "/identity"),
              call("PUT", role, R"({"permissions":["secret.approve"]})")})
            QVERIFY2(reply.status == 200 && !reply.body.contains("could not check"),
                     reply.body.constData());
        QVERIFY(warningsIn(call("PUT", "/users/" + kim() + "/enabled", R"({"enabled":false})"))
                    .contains(u"no one can approve"));
    }

    void disablingUserSucceedsWithWarningIfRuleCheckFails()
    {
        logIn();
        grant("approver");
        failReadsOfRules("EXISTS (SELECT FROM users WHERE NOT enabled)");
        // First the read after the change fails, and then also the one before it.
        for (int round = 0; round < 2; ++round)
            QVERIFY(warningsIn(call("PUT", "/users/" + kim() + "/enabled", R"({"enabled":false})"))
                        .contains(u"could not check"));
        QCOMPARE(broker().count("users WHERE NOT enabled"), 1);
    }

    void scimGroupRemovalOverridesMembershipFromEarlierLogin()
    {
        const QByteArray user = provisionKim();
        give("leads", "approver");
        logInAsLead();
        const QString leads = pushLeads();
        patchMember(leads, "add", user);
        const std::vector<std::function<void()>> reports{
            [&] { patchMember(leads, "remove", user); },
            // Now only her login has made her a member.
            [&] { patchMember(leads, "remove", user); },
            [&] { patch(leads, "replace", "members", "[]"); },
            [&] {
                patchMember(leads, "add", user);
                patch(leads, "replace", "displayName", R"("heads")");
                patchMember(leads, "remove", user);
                patch(leads, "replace", "displayName", R"("leads")");
            },
            [&] { QCOMPARE(broker().asScim("DELETE", leads).status, 204); }};
        for (const auto &reportThatSheLeft : reports) {
            QCOMPARE(grantsOfKim(), 1);
            reportThatSheLeft();
            QCOMPARE(grantsOfKim(), 0);
            logInAsLead();
        }
    }

    void adminCannotUndoScimDeactivationWhileScimIsActive()
    {
        const QString user = u"/Users/"_s + QString::fromLatin1(provisionKim());
        logIn();
        patch(user, "replace", "active", "false");
        const auto enable = [&] {
            return call("PUT", "/users/" + kim() + "/enabled", R"({"enabled":true})");
        };
        QCOMPARE(enable().error(), u"wrong_state"_s);
        QVERIFY(test::valueIn(m_fixture->logIn(), u"error_description"_s).contains(u"deactivated"));
        broker().sql("UPDATE scim_tokens SET revoked_at = now()");
        QCOMPARE(enable().status, 200);
        QCOMPARE(linesOf(report()[u"warnings"]), QString());
        broker().sql("UPDATE scim_tokens SET revoked_at = NULL");
        QVERIFY(linesOf(report()[u"warnings"]).contains(u"“kim@corp.example”"));
    }

    void unlinkingOrDisablingUserWarnsAboutRemainingScimAccess()
    {
        provisionKim();
        logIn();
        QVERIFY(warningsIn(call("DELETE", "/users/" + kim() + "/identity")).contains(u"SCIM"));
        broker().sql("UPDATE scim_tokens SET created_by = 'user:" + kim() + "'");
        QVERIFY(warningsIn(call("PUT", "/users/" + kim() + "/enabled", R"({"enabled":false})"))
                    .contains(u"“directory”"));
    }

    void accessReportFlagsGroupRolesRetainedThroughPasswordLogin()
    {
        give("leads", "approver");
        QCOMPARE(call("GET", "/group-roles", {}, u"auditor"_s).json().toArray().size(), 1);
        QCOMPARE(linesOf(report()[u"groups"]), u"Everyone in the group “leads” (0 known members) "
                                               u"will have the role “approver” everywhere."_s);
        logInAsLead();
        QCOMPARE(linesOf(report()[u"warnings"]), QString());
        broker().sql("UPDATE users SET password_hash = (SELECT max(password_hash) FROM users) "
                     "WHERE email = 'kim@corp.example'");
        const auto flagged = [&] {
            return call("GET", "/reports/access").body.count(R"("password_keeps_role":true)");
        };
        QCOMPARE(flagged(), 0);

        m_fixture->adjust = [](config::ServerConfig &config) {
            config.emergencyUsers = QStringList{u"kim@corp.example"_s};
        };
        m_fixture->restart();
        QCOMPARE(flagged(), 1);
    }
};

QTEST_GUILESS_MAIN(TestAccessResults)
#include "tst_access_results.moc"
