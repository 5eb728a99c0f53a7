// Users that an identity provider manages over SCIM, and their logins. The bodies are those that
// Entra ID and Okta document.
#include "shared/contract/routes.h"
#include "tests/support/broker/provider_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::ProviderFixture;
using test::Reply;
using test::valueIn;
namespace routes = contract::routes;

namespace {

/// As Entra ID creates a user.
QByteArray entraUser(const QByteArray &externalId, const QByteArray &name, bool isActive = true)
{
    return R"({"schemas":["urn:ietf:params:scim:schemas:core:2.0:User",
        "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User"],
        "externalId":")" +
           externalId + R"(","userName":")" + name + R"(","active":)" +
           (isActive ? "true" : "false") + R"(,"addresses":null,
        "emails":[{"primary":true,"type":"work","value":")" +
           name + R"(@corp.example"}],"meta":{"resourceType":"User"},
        "name":{"formatted":"Given Family","familyName":"Family","givenName":"Given"},"roles":[]})";
}

QByteArray entraPatch(const QByteArray &path, const QByteArray &value)
{
    return R"({"schemas":["urn:ietf:params:scim:api:messages:2.0:PatchOp"],"Operations":[
        {"op":"Replace","path":")" +
           path + R"(","value":)" + value + "}]}";
}

const QByteArray leaves = entraPatch("active", R"("False")");
const QByteArray returns = entraPatch("active", R"("True")");

} // namespace

class TestScimUsers : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<ProviderFixture> m_fixture;

    [[nodiscard]] BrokerFixture &broker() const { return m_fixture->broker(); }

    /// Creates a user and returns the ID.
    QString created(const QByteArray &body) const
    {
        const Reply reply = broker().asScim("POST", u"/Users"_s, body);
        if (reply.status != 201)
            qWarning("%d %s", reply.status, reply.body.constData());
        return reply.object().value("id"_L1).toString();
    }

    Reply patch(const QString &id, const QByteArray &body) const
    {
        return broker().asScim("PATCH", u"/Users/"_s + id, body);
    }

    /// Logs in as a person whom Entra ID names.
    Reply logIn(const QString &objectId, const QString &name) const
    {
        return m_fixture->sessionOf({{u"sub"_s, u"sub-of-"_s + objectId},
                                     {u"oid"_s, objectId},
                                     {u"email"_s, name + u"@corp.example"_s}});
    }

    /// Returns why the person cannot log in.
    QString errorTextOf(const QString &objectId, const QString &name) const
    {
        m_fixture->provider.behave({.person = {{u"sub"_s, u"sub-of-"_s + objectId},
                                               {u"oid"_s, objectId},
                                               {u"email"_s, name + u"@corp.example"_s}}});
        return valueIn(m_fixture->logIn(), u"error"_s);
    }

    static QString userOf(const Reply &session)
    {
        return session.object().value("user"_L1)["id"_L1].toString();
    }

    int switchByHand(const QString &userId, bool isEnabled) const
    {
        return broker()
            .call("PUT", contract::pathOf(routes::userEnabled, {userId}), u"admin"_s,
                  isEnabled ? R"({"enabled":true})" : R"({"enabled":false})")
            .status;
    }

    Reply eraseName(const QString &userId) const
    {
        return broker().post(contract::pathOf(routes::userEraseName, {userId}), u"admin"_s);
    }

    int enabledOf(const QByteArray &name) const
    {
        return broker().count("users WHERE enabled AND email = '" + name + "@corp.example'");
    }

    int rolesOf(const QByteArray &name) const
    {
        return broker().count("user_roles g JOIN users u ON u.id = g.user_id WHERE u.email = '" +
                              name + "@corp.example'");
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<ProviderFixture>();
        m_fixture->adjust = [](config::ServerConfig &config) {
            config.providerLogin.externalIdClaim = u"oid"_s;
        };
        m_fixture->restart();
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void discoveryEndpointsDescribeService()
    {
        for (const QString &path :
             {u"/ServiceProviderConfig"_s, u"/ResourceTypes"_s, u"/Schemas"_s}) {
            const Reply reply = broker().asScim("GET", path);
            QCOMPARE(reply.status, 200);
            QCOMPARE(reply.header("content-type"), "application/scim+json"_ba);
        }
        for (const QString &list : {u"/Schemas"_s, u"/ResourceTypes"_s}) {
            const QJsonArray all =
                broker().asScim("GET", list).object().value("Resources"_L1).toArray();
            QCOMPARE(all.size(), 2);
            for (const QJsonValue each : all) {
                const QString id = each["id"_L1].toString();
                const QString location = each["meta"_L1]["location"_L1].toString();
                QVERIFY2(location.endsWith(u"/api/v1/scim/v2"_s + list + u'/' + id),
                         qPrintable(location));
                QCOMPARE(broker().asScim("GET", list + u'/' + id).object(), each.toObject());
            }
            QCOMPARE(broker().asScim("GET", list + u"/urn:x"_s).error(), u"not_found"_s);
        }
    }

    void entraUserLifecycleIsSupported()
    {
        const QString search = u"/Users?filter=userName%20eq%20%22Test_User_1%22"_s;
        QCOMPARE(broker().asScim("GET", search).object().value("totalResults"_L1).toInt(), 0);
        const Reply made =
            broker().asScim("POST", u"/Users"_s, entraUser("entra-1", "Test_User_1"));
        QCOMPARE(made.status, 201);
        const QString id = made.object().value("id"_L1).toString();
        QVERIFY(made.header("location").endsWith("/api/v1/scim/v2/Users/" + id.toLatin1()));
        QVERIFY(made.object().value("meta"_L1)["location"_L1].toString().endsWith(
            u"/api/v1/scim/v2/Users/"_s + id));
        QCOMPARE(made.object().value("userName"_L1), QJsonValue(u"Test_User_1"_s));
        QCOMPARE(broker().asScim("POST", u"/Users"_s, entraUser("entra-1", "other")).error(),
                 u"conflict"_s);
        const Reply changed = patch(
            id, entraPatch("emails[type eq \\\"work\\\"].value", R"("updated@corp.example")"));
        QCOMPARE(changed.status, 200);
        QCOMPARE(changed.object().value("emails"_L1)[0]["value"_L1],
                 QJsonValue(u"updated@corp.example"_s));
        QCOMPARE(enabledOf("updated"), 1);
        const QJsonObject found =
            broker()
                .asScim("GET", search.toUpper().replace(u"/USERS?FILTER"_s, u"/Users?filter"_s))
                .object();
        QCOMPARE(found.value("Resources"_L1)[0]["id"_L1], QJsonValue(id));
        QCOMPARE(patch(id, leaves).object().value("active"_L1), QJsonValue(false));
        const QString manager =
            u"urn:ietf:params:scim:schemas:extension:enterprise:2.0:User:manager"_s;
        QCOMPARE(broker()
                     .asScim("GET", u"/Users?filter=id%20eq%20%22"_s + id + u"%22%20and%20"_s +
                                        manager + u"%20eq%20%22"_s + id + u"%22"_s)
                     .object()
                     .value("totalResults"_L1)
                     .toInt(),
                 0);
        // Inactive users are still found.
        QCOMPARE(broker().asScim("GET", search).object().value("totalResults"_L1).toInt(), 1);
        QCOMPARE(broker().asScim("DELETE", u"/Users/"_s + id).status, 204);
        QCOMPARE(broker().asScim("GET", u"/Users/"_s + id).status, 404);
        QCOMPARE(enabledOf("updated"), 0);
    }

    void oktaUserLifecycleIsSupported()
    {
        const Reply none = broker().asScim(
            "GET",
            u"/Users?filter=userName%20eq%20%22test.user%40corp.example%22&startIndex=1&count=100"_s);
        QCOMPARE(none.object().value("Resources"_L1).toArray(), QJsonArray());
        const QString id = created(R"({"schemas":["urn:ietf:params:scim:schemas:core:2.0:User"],
            "userName":"test.user@corp.example","name":{"givenName":"Test","familyName":"User"},
            "emails":[{"primary":true,"value":"test.user@corp.example","type":"work"}],
            "displayName":"Test User","locale":"en-US","externalId":"00ujl29u0le5T6Aj10h7",
            "groups":[],"password":"1mz050nq","active":true})");
        QCOMPARE(broker().count("users WHERE email = 'test.user@corp.example' AND password_hash IS "
                                "NULL AND display_name = 'Test User'"),
                 1);
        // Okta's changes have no externalId.
        const Reply replaced = broker().asScim("PUT", u"/Users/"_s + id, R"({
            "schemas":["urn:ietf:params:scim:schemas:core:2.0:User"],"id":"x",
            "userName":"test.user@corp.example","displayName":"Another User",
            "name":{"givenName":"Another","middleName":"Excited","familyName":"User"},
            "emails":[{"primary":true,"value":"test.user@corp.example","type":"work","display":"x"}],
            "active":true,"groups":[],"meta":{"resourceType":"User"}})");
        QCOMPARE(replaced.status, 200);
        QCOMPARE(replaced.object().value("externalId"_L1), QJsonValue(u"00ujl29u0le5T6Aj10h7"_s));
        QCOMPARE(broker().count("users WHERE display_name = 'Another User'"), 1);
        QCOMPARE(patch(id, R"({"schemas":["urn:ietf:params:scim:api:messages:2.0:PatchOp"],
                     "Operations":[{"op":"replace","value":{"active":false}}]})")
                     .status,
                 200);
        QCOMPARE(enabledOf("test.user"), 0);
    }

    /// One person has one account, and is locked out at once.
    void deactivationEndsAccessOfProvisionedUser()
    {
        const QString id = created(entraUser("oid-ada", "ada"));
        const Reply session = logIn(u"oid-ada"_s, u"ada"_s);
        QCOMPARE(session.status, 200);
        QCOMPARE(broker().count("users WHERE email = 'ada@corp.example'"), 1);
        const QString user = userOf(session);
        const Reply token = broker().http->send(
            {.method = "POST",
             .path = contract::pathOf(routes::userTokens, {user}),
             .body = R"({"name":"ci","expires_in_seconds":600})",
             .headers = test::bearer(session.object().value("token"_L1).toString().toLatin1())});
        QCOMPARE(token.status, 201);
        const QString me = QString::fromLatin1(routes::me);
        QCOMPARE(m_fixture->callWith(token, me).status, 200);
        const QString code = valueIn(m_fixture->logIn(), u"code"_s);

        QCOMPARE(patch(id, leaves).status, 200);
        QCOMPARE(m_fixture->callWith(session, me).status, 401);
        QCOMPARE(m_fixture->callWith(token, me).status, 401);
        QCOMPARE(m_fixture->exchange(code).error(), u"invalid_credentials"_s);
        QCOMPARE(errorTextOf(u"oid-ada"_s, u"ada"_s), u"deactivated"_s);
        QCOMPARE(broker().count("audit_events WHERE action = 'user.disable' AND actor LIKE "
                                "'scim_token:%' AND metadata ->> 'cause' = 'SCIM' AND metadata ->> "
                                "'sessions_ended' = '1' AND resource = 'user:" +
                                user.toLatin1() + "'"),
                 1);
        // An administrator cannot open this way either.
        QCOMPARE(switchByHand(user, true), 409);
        QCOMPARE(errorTextOf(u"oid-ada"_s, u"ada"_s), u"deactivated"_s);
        QCOMPARE(patch(id, leaves).status, 200);
        QCOMPARE(patch(id, returns).status, 200);
        QCOMPARE(userOf(logIn(u"oid-ada"_s, u"ada"_s)), user);
        QCOMPARE(m_fixture->callWith(session, me).status, 401);
    }

    void scimAdoptsAccountCreatedByLogin()
    {
        const Reply session = logIn(u"oid-grace"_s, u"grace"_s);
        const QString id = created(entraUser("oid-grace", "grace.hopper"));
        QCOMPARE(
            broker().value("SELECT user_id FROM scim_users WHERE id = '" + id.toLatin1() + "'"),
            userOf(session));
        QCOMPARE(enabledOf("grace.hopper"), 1);
        QCOMPARE(broker().asScim("DELETE", u"/Users/"_s + id).status, 204);
        QCOMPARE(m_fixture->callWith(session, QString::fromLatin1(routes::me)).status, 401);
        QCOMPARE(errorTextOf(u"oid-grace"_s, u"new-name"_s), u"deactivated"_s);
        // Who comes back gets the same account.
        QCOMPARE(created(entraUser("oid-grace", "grace.hopper")), id);
        QCOMPARE(userOf(logIn(u"oid-grace"_s, u"grace.hopper"_s)), userOf(session));
    }

    /// Some providers create a person again whom they have only deactivated.
    void recreatingDeactivatedUserReactivatesAccount()
    {
        const QString id = created(entraUser("oid-back", "back"));
        const QString user = userOf(logIn(u"oid-back"_s, u"back"_s));
        QCOMPARE(patch(id, leaves).status, 200);
        QCOMPARE(enabledOf("back"), 0);
        QCOMPARE(created(entraUser("oid-back", "back")), id);
        QCOMPARE(enabledOf("back"), 1);
        QCOMPARE(userOf(logIn(u"oid-back"_s, u"back"_s)), user);
        QCOMPARE(broker().asScim("POST", u"/Users"_s, entraUser("oid-back", "back")).error(),
                 u"conflict"_s);
        // Only an administrator opens an account that an administrator has closed.
        QCOMPARE(patch(id, leaves).status, 200);
        QCOMPARE(switchByHand(user, false), 204);
        QCOMPARE(created(entraUser("oid-back", "back")), id);
        QCOMPARE(enabledOf("back"), 0);
    }

    /// SCIM could not disable the account that such a login creates.
    void loginWithoutExternalIdClaimIsRejected()
    {
        m_fixture->provider.behave(
            {.person = {{u"sub"_s, u"no-oid"_s}, {u"email"_s, u"no-oid@corp.example"_s}}});
        QCOMPARE(valueIn(m_fixture->logIn(), u"error"_s), u"rejected"_s);
        QCOMPARE(enabledOf("no-oid"), 0);
    }

    /// An older version has not stored the ID of a person who logged in.
    void duplicateAccountsAreMergedAtLogin()
    {
        const QString user = userOf(logIn(u"oid-two"_s, u"two"_s));
        broker().sql("UPDATE user_identities SET external_id = NULL");
        const QString id = created(entraUser("oid-two", "second"));
        QCOMPARE(enabledOf("second"), 1);
        const QByteArray role =
            broker().value("SELECT id FROM roles WHERE name = 'developer'").toLatin1();
        QCOMPARE(broker()
                     .post(QString::fromLatin1(routes::groupRoles), u"admin"_s,
                           R"({"group_name":"twins","role_id":")" + role + R"("})")
                     .status,
                 201);
        QCOMPARE(broker()
                     .asScim("POST", u"/Groups"_s,
                             R"({"displayName":"twins","members":[{"value":")" + id.toLatin1() +
                                 R"("}]})")
                     .status,
                 201);
        QCOMPARE(rolesOf("second"), 1);
        QCOMPARE(userOf(logIn(u"oid-two"_s, u"two"_s)), user);
        QCOMPARE(enabledOf("second"), 0);
        // The roles move, too, although the tokens have no groups.
        QCOMPARE(rolesOf("second"), 0);
        QCOMPARE(rolesOf("two"), 1);
        QCOMPARE(patch(id, leaves).status, 200);
        QCOMPARE(enabledOf("two"), 0);
    }

    /// Before SCIM, logins told no other ID than the subject.
    void userDisabledBeforeScimStaysDisabled()
    {
        const auto before = m_fixture->adjust;
        m_fixture->adjust = [](config::ServerConfig &) {};
        m_fixture->restart();
        const QString user = userOf(logIn(u"oid-early"_s, u"early"_s));
        m_fixture->adjust = before;
        m_fixture->restart();
        QCOMPARE(switchByHand(user, false), 204);
        QCOMPARE(broker().asScim("POST", u"/Users"_s, entraUser("oid-early", "early")).status, 409);
        QCOMPARE(enabledOf("early"), 0);
    }

    void manuallyDisabledUserStaysDisabled()
    {
        const QString id = created(entraUser("oid-bad", "bad"));
        const QString user =
            broker().value("SELECT id FROM users WHERE email = 'bad@corp.example'");
        QCOMPARE(switchByHand(user, false), 204);
        QCOMPARE(broker().asScim("PUT", u"/Users/"_s + id, entraUser("oid-bad", "bad")).status,
                 200);
        QCOMPARE(patch(id, entraPatch("displayName", R"("Bad")")).status, 200);
        QCOMPARE(patch(id, leaves).status, 200);
        QCOMPARE(patch(id, returns).status, 200);
        QCOMPARE(enabledOf("bad"), 0);
        QCOMPARE(switchByHand(user, true), 204);
        // The same if SCIM was first.
        QCOMPARE(patch(id, leaves).status, 200);
        QCOMPARE(switchByHand(user, false), 204);
        QCOMPARE(patch(id, returns).status, 200);
        QCOMPARE(enabledOf("bad"), 0);
    }

    /// A provider deactivates everybody when its SCIM application is removed.
    void adminCanReenableUserAfterScimTokensAreRevoked()
    {
        const QString id = created(entraUser("oid-stays", "stays"));
        const QString user = userOf(logIn(u"oid-stays"_s, u"stays"_s));
        QCOMPARE(patch(id, leaves).status, 200);
        broker().sql("UPDATE scim_tokens SET revoked_at = now()");
        QCOMPARE(errorTextOf(u"oid-stays"_s, u"stays"_s), u"disabled"_s);
        QCOMPARE(switchByHand(user, true), 204);
        QCOMPARE(userOf(logIn(u"oid-stays"_s, u"stays"_s)), user);
        broker().sql("UPDATE scim_tokens SET revoked_at = NULL");
        QCOMPARE(errorTextOf(u"oid-stays"_s, u"stays"_s), u"deactivated"_s);
    }

    void matchingEmailAloneDoesNotLinkAccount()
    {
        broker().addUser(u"owner"_s, {u"approver"_s});
        const QByteArray body = R"({"externalId":"oid-thief","userName":"owner@example.org"})";
        const Reply taken = broker().asScim("POST", u"/Users"_s, body);
        QCOMPARE(taken.status, 409);
        QCOMPARE(taken.object().value("scimType"_L1), QJsonValue(u"uniqueness"_s));
        broker().addServiceAccount(u"robot"_s);
        QCOMPARE(
            broker()
                .asScim("POST", u"/Users"_s, R"({"externalId":"r","userName":"robot@example.org"})")
                .status,
            409);
        const QString id = created(entraUser("oid-first", "shared"));
        QCOMPARE(errorTextOf(u"oid-second"_s, u"shared"_s), u"address_taken"_s);
        // After the first person has left, the address belongs to the second one.
        QCOMPARE(patch(id, leaves).status, 200);
        const QString next = created(entraUser("oid-second", "shared"));
        QVERIFY(!next.isEmpty() && next != id);
        QCOMPARE(enabledOf("shared"), 1);
        QCOMPARE(patch(id, returns).error(), u"conflict"_s);
        QCOMPARE(errorTextOf(u"oid-first"_s, u"shared"_s), u"deactivated"_s);
        QCOMPARE(broker()
                     .asScim("GET", u"/Users?filter=userName%20eq%20%22shared%22"_s)
                     .object()
                     .value("Resources"_L1)[0]["id"_L1],
                 QJsonValue(next));
    }

    /// The provider reports the new address of one person before that of another.
    void emailChangeConflictsUntilAddressIsFree()
    {
        const QString ann = created(entraUser("oid-ann", "ann"));
        const QString bob = created(entraUser("oid-bob", "team"));
        const auto move = [&](const QString &id, const QByteArray &name) {
            return patch(id, entraPatch("emails", '"' + name + "@corp.example\"")).status;
        };
        QCOMPARE(move(ann, "team"), 409);
        QCOMPARE(move(bob, "bob"), 200);
        QCOMPARE(move(ann, "team"), 200);
        QCOMPARE(enabledOf("ann"), 0);
        // The same if a login has created the account.
        QCOMPARE(logIn(u"oid-cleo"_s, u"cleo"_s).status, 200);
        QCOMPARE(broker().asScim("POST", u"/Users"_s, entraUser("oid-cleo", "bob")).status, 409);
        // Who leaves is locked out in any case.
        QCOMPARE(broker()
                     .asScim("PUT", u"/Users/"_s + ann,
                             R"({"active":false,"emails":"bob@corp.example"})")
                     .status,
                 200);
        QCOMPARE(enabledOf("team"), 0);
    }

    void externalIdChangeCannotTransferDirectGrants()
    {
        const QString id = created(entraUser("oid-chosen", "chosen"));
        broker().grant(QUuid::fromString(broker().value(
                           "SELECT id FROM users WHERE email = 'chosen@corp.example'")),
                       u"approver"_s, "{}");
        const QByteArray swap = entraPatch("externalId", R"("oid-eve")");
        QCOMPARE(patch(id, swap).error(), u"forbidden"_s);
        QCOMPARE(broker().asScim("PUT", u"/Users/"_s + id, R"({"externalId":"oid-eve"})").status,
                 403);
        QCOMPARE(logIn(u"oid-chosen"_s, u"chosen"_s).status, 200);
        QCOMPARE(patch(id, swap).error(), u"forbidden"_s);
        QCOMPARE(errorTextOf(u"oid-eve"_s, u"eve"_s), QString());
        // After a change of the provider, nobody is linked to the new one yet.
        broker().sql("UPDATE user_identities SET issuer = 'old' WHERE external_id = 'oid-chosen'");
        const QByteArray next = entraPatch("externalId", R"("oid-new")");
        QCOMPARE(patch(id, next).error(), u"forbidden"_s);
        broker().sql(
            "DELETE FROM user_roles g USING users u WHERE u.id = g.user_id AND u.email = "
            "'chosen@corp.example'; UPDATE users SET password_hash = 'known' WHERE email = "
            "'chosen@corp.example'; INSERT INTO api_tokens (user_id, name, token_hash, expires_at) "
            "SELECT id, 'old', sha256('x'), now() + interval '1 day' FROM users "
            "WHERE email = 'chosen@corp.example'");
        const QByteArray ofThem = " t JOIN users u ON u.id = t.user_id "
                                  "WHERE u.email = 'chosen@corp.example' AND t.revoked_at IS NULL";
        QVERIFY(broker().count("sessions" + ofThem) > 0);
        QCOMPARE(patch(id, next).status, 200);
        QCOMPARE(broker().asScim("GET", u"/Users/"_s + id).object().value("externalId"_L1),
                 QJsonValue(u"oid-new"_s));
        QCOMPARE(broker().count("users WHERE password_hash = 'known'"), 0);
        QCOMPARE(broker().count("sessions" + ofThem) + broker().count("api_tokens" + ofThem), 0);
    }

    /// Entra ID finds users by their name, also those who have left.
    void reusedUserNameDoesNotGiveAccessToDeactivatedAccount()
    {
        const QString id = created(entraUser("oid-leaver", "smith"));
        QCOMPARE(logIn(u"oid-leaver"_s, u"smith"_s).status, 200);
        QCOMPARE(patch(id, leaves).status, 200);
        for (const QByteArray &change :
             {R"({"externalId":"oid-next","active":true})"_ba, R"({"externalId":"oid-next"})"_ba})
            QCOMPARE(broker().asScim("PUT", u"/Users/"_s + id, change).error(), u"forbidden"_s);
        QCOMPARE(enabledOf("smith"), 0);
        QCOMPARE(broker().asScim("DELETE", u"/Users/"_s + id).status, 204);
        const QString next = created(entraUser("oid-next", "smith"));
        QVERIFY(!next.isEmpty() && next != id);
        QCOMPARE(logIn(u"oid-next"_s, u"smith"_s).status, 200);
        QCOMPARE(errorTextOf(u"oid-leaver"_s, u"smith"_s), u"deactivated"_s);
    }

    /// SCIM can give the user the roles of a group at any time.
    void onlyAdminsCanSetPasswordOrIdentityOfScimUser()
    {
        (void)created(entraUser("oid-starter", "starter"));
        const QString user =
            broker().value("SELECT id FROM users WHERE email = 'starter@corp.example'");
        broker().sql("INSERT INTO roles (name, permissions) VALUES ('clerk', '[\"user.edit\"]')");
        broker().addUser(u"clerk"_s, {u"clerk"_s});
        for (const auto &[route, body] :
             {std::pair(routes::userPassword, R"({"password":"a long new password"})"_ba),
              std::pair(routes::userIdentity, R"({"subject":"another-person"})"_ba)}) {
            const QString path = contract::pathOf(route, {user});
            QCOMPARE(broker().call("PUT", path, u"clerk"_s, body).error(), u"escalation"_s);
            QCOMPARE(broker().call("PUT", path, u"admin"_s, body).status, 204);
        }
    }

    void scimCannotChangeEmergencyAccounts()
    {
        const QString id = created(entraUser("oid-911", "emergency"));
        // SCIM has created a second account for the owner of this one.
        const QString rescue = userOf(logIn(u"oid-112"_s, u"rescue"_s));
        broker().sql("UPDATE user_identities SET external_id = NULL WHERE external_id = 'oid-112'");
        (void)created(entraUser("oid-112", "usual"));
        const QByteArray gone = entraUser("oid-gone", "gone");
        QCOMPARE(broker().asScim("DELETE", u"/Users/"_s + created(gone)).status, 204);
        const auto before = m_fixture->adjust;
        m_fixture->adjust = [=](config::ServerConfig &config) {
            before(config);
            config.hasPasswordLogin = false;
            config.emergencyUsers = QStringList{u"emergency@corp.example"_s,
                                                u"rescue@corp.example"_s, u"gone@corp.example"_s};
        };
        m_fixture->restart();
        for (const Reply &reply :
             {patch(id, leaves), broker().asScim("PUT", u"/Users/"_s + id, "{}"),
              broker().asScim("DELETE", u"/Users/"_s + id),
              broker().asScim("POST", u"/Users"_s, gone)})
            QCOMPARE(reply.error(), u"forbidden"_s);
        QCOMPARE(enabledOf("emergency"), 1);
        QCOMPARE(userOf(logIn(u"oid-112"_s, u"rescue"_s)), rescue);
        QCOMPARE(enabledOf("usual"), 1);
        m_fixture->adjust = before;
        m_fixture->restart();
    }

    void lastAdministratorCannotBeDeactivatedOrDeleted()
    {
        broker().sql(
            "INSERT INTO user_identities (user_id, issuer, subject, external_id) SELECT id, '" +
            m_fixture->provider.issuer().toLatin1() +
            "', 'root', 'oid-root' FROM users WHERE email = 'admin@example.org'");
        QCOMPARE(broker().asScim("POST", u"/Users"_s, entraUser("oid-root", "root", false)).error(),
                 u"last_admin"_s);
        const QString id = created(entraUser("oid-root", "root"));
        for (const Reply &reply :
             {patch(id, leaves),
              broker().asScim("PUT", u"/Users/"_s + id, entraUser("oid-root", "root", false)),
              broker().asScim("DELETE", u"/Users/"_s + id)}) {
            QCOMPARE(reply.status, 409);
            QCOMPARE(reply.error(), u"last_admin"_s);
        }
        QCOMPARE(enabledOf("root"), 1);
        broker().sql(
            "UPDATE users SET email = 'admin@example.org' WHERE email = 'root@corp.example'");
    }

    void invalidInputReturnsSpecificErrorCode()
    {
        const QString id = created(entraUser("oid-wrong", "wrong"));
        (void)created(entraUser("oid-other", "other"));
        const QString one = u"/Users/"_s + id;
        const QString unknown = u"/Users/no-such-id"_s;
        const QByteArray badPatch = entraPatch("active", "7");
        for (const auto &[method, path, body, error] :
             {std::tuple("POST"_ba, u"/Users"_s, "{"_ba, u"invalid_json"_s),
              std::tuple("PUT"_ba, one, "{"_ba, u"invalid_json"_s),
              std::tuple("PATCH"_ba, one, "[]"_ba, u"invalid_json"_s),
              std::tuple("POST"_ba, u"/Users"_s, "{}"_ba, u"invalid_field"_s),
              std::tuple("POST"_ba, u"/Users"_s, R"({"userName":"x"})"_ba, u"invalid_field"_s),
              std::tuple("PUT"_ba, one, R"({"userName":""})"_ba, u"invalid_field"_s),
              std::tuple("PATCH"_ba, one, badPatch, u"invalid_field"_s),
              std::tuple("PUT"_ba, one, R"({"userName":"OTHER"})"_ba, u"conflict"_s),
              std::tuple("PATCH"_ba, one, entraPatch("externalId", R"("oid-other")"),
                         u"conflict"_s),
              std::tuple("GET"_ba, unknown, ""_ba, u"not_found"_s),
              std::tuple("PUT"_ba, unknown, "{}"_ba, u"not_found"_s),
              std::tuple("PATCH"_ba, unknown, leaves, u"not_found"_s),
              std::tuple("DELETE"_ba, unknown, ""_ba, u"not_found"_s),
              std::tuple("GET"_ba, u"/Users?filter=title%20eq%20%22x%22"_s, ""_ba,
                         u"invalid_query"_s),
              std::tuple("GET"_ba, u"/Users?filter=userName"_s, ""_ba, u"invalid_query"_s),
              std::tuple("GET"_ba, u"/Users?count=x"_s, ""_ba, u"invalid_query"_s)}) {
            const Reply reply = broker().asScim(method, path, body);
            QVERIFY2(reply.error() == error, (method + path.toLatin1() + reply.body).constData());
            QCOMPARE(reply.header("content-type"), "application/scim+json"_ba);
            QCOMPARE(reply.object().value("status"_L1).toString().toInt(), reply.status);
        }
    }

    void listIsPaginated()
    {
        const auto page = [&](const QString &query) {
            return broker().asScim("GET", u"/Users?"_s + query).object();
        };
        const int total = page({}).value("totalResults"_L1).toInt();
        QVERIFY(total > 4);
        const QJsonObject second = page(u"startIndex=3&count=2&attributes=userName"_s);
        QCOMPARE(second.value("totalResults"_L1).toInt(), total);
        QCOMPARE(second.value("startIndex"_L1).toInt(), 3);
        QCOMPARE(second.value("itemsPerPage"_L1).toInt(), 2);
        QCOMPARE(second.value("Resources"_L1)[0].toObject().keys(),
                 (QStringList{u"id"_s, u"schemas"_s, u"userName"_s}));
        QCOMPARE(page(u"count=0"_s).value("Resources"_L1).toArray().size(), 0);
        QCOMPARE(page(u"startIndex=-1&count=-5"_s).value("startIndex"_L1).toInt(), 1);
    }

    void newUserWithSameNameAsErasedUserGetsSeparateAccount()
    {
        const QString id = created(entraUser("oid-e1", "hopper"));
        const QString account = userOf(logIn(u"oid-e1"_s, u"hopper"_s));
        QCOMPARE(patch(id, entraPatch("displayName", R"("Grace Hopper")")).status, 200);
        QCOMPARE(broker().asScim("DELETE", u"/Users/"_s + id).status, 204);
        QCOMPARE(eraseName(account).status, 200);
        QCOMPARE(broker().count("scim_users s JOIN users u ON u.id = s.user_id WHERE external_id = "
                                "'oid-e1' AND concat(s, u) !~* 'hopper|given|family'"),
                 1);
        QVERIFY(!errorTextOf(u"oid-e1"_s, u"hopper"_s).isEmpty());

        QVERIFY(created(entraUser("oid-e2", "hopper")) != id);
        const QString namesake = userOf(logIn(u"oid-e2"_s, u"hopper"_s));
        QVERIFY(!namesake.isEmpty() && namesake != account);
        QCOMPARE(broker().asScim("POST", u"/Users"_s, entraUser("oid-e1", "hopper")).status, 409);

        QCOMPARE(created(entraUser("oid-e1", "g.hopper")), id);
        QCOMPARE(enabledOf("g.hopper"), 1);
        QCOMPARE(userOf(logIn(u"oid-e1"_s, u"g.hopper"_s)), account);
    }

    void erasedUserCanBeReactivated()
    {
        const QString id = created(entraUser("oid-e3", "noether"));
        const QString account = userOf(logIn(u"oid-e3"_s, u"noether"_s));
        QCOMPARE(switchByHand(account, false), 204);
        QVERIFY(eraseName(account).body.contains("still active in the identity provider"));
        QCOMPARE(switchByHand(account, true), 204);
        QCOMPARE(patch(id, leaves).status, 200);
        QCOMPARE(eraseName(account).status, 200);

        QCOMPARE(patch(id, returns).status, 200);
        QCOMPARE(userOf(logIn(u"oid-e3"_s, u"noether"_s)), account);
        // A partial update must not bring the placeholder back.
        QCOMPARE(patch(id, entraPatch("displayName", R"("Emmy Noether")")).status, 200);
        QCOMPARE(enabledOf("noether"), 1);
    }

    void concurrentCreatesProduceOneUser()
    {
        const std::vector<test::Call> calls(2, {.method = "POST",
                                                .path = u"/api/v1/scim/v2/Users"_s,
                                                .body = entraUser("oid-once", "once"),
                                                .headers = test::bearer(broker().scimToken())});
        const auto replies = broker().http->sendAll(calls);
        QCOMPARE(replies[0].status + replies[1].status, 201 + 409);
        QCOMPARE(enabledOf("once"), 1);
    }
};

QTEST_GUILESS_MAIN(TestScimUsers)
#include "tst_scim_users.moc"
