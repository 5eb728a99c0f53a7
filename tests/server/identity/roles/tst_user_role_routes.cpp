// Routes of /user-roles and GET /users/{id}/roles (invariant S9).
#include "shared/model/permission.h"
#include "tests/support/broker/broker_fixture.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString grantsPath = u"/api/v1/user-roles"_s;
const QByteArray adminRole = "5b000000-0000-4000-8000-000000000001";
const QByteArray approverRole = "5b000000-0000-4000-8000-000000000002";
const QByteArray developerRole = "5b000000-0000-4000-8000-000000000003";

QByteArray idText(const QUuid &id)
{
    return id.toByteArray(QUuid::WithoutBraces);
}

QByteArray grantBody(const QUuid &user, const QByteArray &role, const QByteArray &more = {})
{
    return R"({"user_id":")" + idText(user) + R"(","role_id":")" + role + "\"" + more + "}";
}

QString grantPath(const QJsonObject &grant)
{
    return grantsPath + u'/' + grant.value("id"_L1).toString();
}

QString rolesOf(const QUuid &user)
{
    return u"/api/v1/users/"_s + user.toString(QUuid::WithoutBraces) + u"/roles"_s;
}

QString pointerOf(const Reply &reply)
{
    return reply.object().value("errors"_L1).toArray().at(0)[u"pointer"].toString();
}

} // namespace

class TestUserRoleRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void grantingRoleGivesAccessAndRevokingRemovesIt();
    void invalidOrUnauthorizedGrantIsRejected();
    void scopeIsValidatedWhenGrantingRole();
    void grantedByMustMatchCaller();
    void usersCannotGrantPermissionsTheyLack();
    void onlyAdminsAndAuditorsSeeOtherUsersGrants();
    void listIsPaginated();
    void repeatedIdempotencyKeyCreatesOnlyOneGrant();
    void duplicateGrantReturnsExistingGrant();
    void concurrentIdenticalGrantsCreateOneGrant();
    void lastAdministratorsGrantCannotBeRevoked();
    void permissionCannotBeRemovedFromLastRoleThatHasIt();
    void concurrentRemovalsLeaveAtLeastOneAdministrator();
};

void TestUserRoleRoutes::grantingRoleGivesAccessAndRevokingRemovesIt()
{
    BrokerFixture fixture;
    const QUuid user = fixture.idOf(u"nobody"_s);
    QCOMPARE(fixture.get(u"/api/v1/agents"_s, u"nobody"_s).status, 403);
    const Reply made = fixture.post(grantsPath, u"admin"_s, grantBody(user, approverRole));
    QCOMPARE(made.status, 201);
    QJsonObject grant = made.object();
    QCOMPARE(grant.take("warnings"_L1), QJsonValue(QJsonArray()));
    QCOMPARE(grant.take("access"_L1)[u"text"].toString(),
             u"“nobody@example.org” now has the role “approver” everywhere."_s);
    QCOMPARE(grant.value("user_id"_L1).toString().toLatin1(), idText(user));
    QCOMPARE(grant.value("role_id"_L1).toString().toLatin1(), approverRole);
    QCOMPARE(grant.value("scope"_L1).toObject(), QJsonObject{});
    QCOMPARE(grant.value("granted_by"_L1).toString(),
             u"user:"_s + fixture.idOf(u"admin"_s).toString(QUuid::WithoutBraces));
    QVERIFY(!grant.value("granted_at"_L1).toString().isEmpty());
    QCOMPARE(fixture.get(u"/api/v1/agents"_s, u"nobody"_s).status, 200);
    grant.insert(u"is_emergency_role"_s, false);
    QCOMPARE(fixture.get(rolesOf(user), u"admin"_s).json().toArray(), QJsonArray{grant});
    QCOMPARE(fixture.value("SELECT metadata->>'role' FROM audit_events WHERE action = "
                           "'user_role.grant' ORDER BY id DESC LIMIT 1"),
             u"approver"_s);

    QCOMPARE(fixture.call("DELETE", grantPath(grant), u"developer"_s).error(),
             u"missing_permission"_s);
    QCOMPARE(fixture.call("DELETE", grantPath(grant), u"admin"_s).status, 204);
    QCOMPARE(fixture.get(u"/api/v1/agents"_s, u"nobody"_s).status, 403);
    QCOMPARE(fixture.call("DELETE", grantPath(grant), u"admin"_s).status, 404);
    QCOMPARE(fixture.call("DELETE", grantsPath + u"/x"_s, u"admin"_s).error(), u"invalid_id"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user_role.revoke' AND actor = 'user:" +
                           idText(fixture.idOf(u"admin"_s)) + "'"),
             1);
}

void TestUserRoleRoutes::invalidOrUnauthorizedGrantIsRejected()
{
    BrokerFixture fixture;
    const QUuid user = fixture.idOf(u"nobody"_s);
    const Reply noUser =
        fixture.post(grantsPath, u"admin"_s, grantBody(QUuid::createUuid(), approverRole));
    QCOMPARE(noUser.status, 422);
    QCOMPARE(pointerOf(noUser), u"/user_id"_s);
    const Reply noRole =
        fixture.post(grantsPath, u"admin"_s, grantBody(user, idText(QUuid::createUuid())));
    QCOMPARE(noRole.status, 422);
    QCOMPARE(pointerOf(noRole), u"/role_id"_s);
    QCOMPARE(fixture.post(grantsPath, u"admin"_s, R"({"user_id":"x","role_id":"y"})").status, 400);
    QCOMPARE(fixture.post(grantsPath, u"developer"_s, grantBody(user, approverRole)).status, 403);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user_role.grant'"), 0);
}

void TestUserRoleRoutes::scopeIsValidatedWhenGrantingRole()
{
    BrokerFixture fixture;
    const QUuid user = fixture.idOf(u"nobody"_s);
    fixture.sql("INSERT INTO projects (id, name) VALUES ('00000000-0000-4000-8000-0000000000aa', "
                "'shop')");
    const auto grant = [&](const QByteArray &scope) {
        return fixture.post(grantsPath, u"admin"_s,
                            grantBody(user, approverRole, R"(,"scope":)" + scope));
    };
    for (const auto &[scope, pointer] : std::vector<std::pair<QByteArray, QString>>{
             {R"({"cluster":"a"})", u"/scope/cluster"_s},
             {R"({"environment":""})", u"/scope/environment"_s},
             {R"({"environment":5})", u"/scope/environment"_s},
             {R"({"environment":null})", u"/scope/environment"_s},
             {R"({"environment":["dev"]})", u"/scope/environment"_s},
             {R"({"project_id":"shop"})", u"/scope/project_id"_s},
             {R"({"project_id":"00000000-0000-4000-8000-0000000000ab"})",
              u"/scope/project_id"_s}}) {
        const Reply reply = grant(scope);
        QVERIFY2(reply.status == 422, (scope + reply.body).constData());
        QVERIFY2(pointerOf(reply) == pointer, (scope + reply.body).constData());
    }
    QCOMPARE(grant(R"([])").status, 400);
    QCOMPARE(fixture.count("user_roles WHERE user_id = '" + idText(user) + "'"), 0);
    const QByteArray full =
        R"({"project_id":"00000000-0000-4000-8000-0000000000AA","environment":"dev","provider_type":"vault",)"
        R"("secret_ref_prefix":"app/","cluster_name":"one","kv_mount":"kv"})";
    const Reply made = grant(full);
    QCOMPARE(made.status, 201);
    const QJsonObject scope = made.object().value("scope"_L1).toObject();
    QCOMPARE(scope.size(), 6);
    QCOMPARE(scope.value("project_id"_L1).toString(), u"00000000-0000-4000-8000-0000000000aa"_s);
    const Reply open = grant(R"({"secret_ref_prefix":"shop"})");
    QCOMPARE(open.status, 201);
    QCOMPARE(open.object().value("warnings"_L1)[0]["code"_L1].toString(),
             u"prefix_without_slash"_s);
    // A grant with a scope is not enough for a route that needs a global one.
    QCOMPARE(fixture.get(u"/api/v1/agents"_s, u"nobody"_s).status, 403);
}

void TestUserRoleRoutes::grantedByMustMatchCaller()
{
    BrokerFixture fixture;
    const QUuid user = fixture.idOf(u"nobody"_s);
    const auto grant = [&](const QByteArray &by) {
        return fixture.post(grantsPath, u"admin"_s,
                            grantBody(user, approverRole, R"(,"granted_by":")" + by + "\""));
    };
    const Reply foreign = grant(idText(fixture.idOf(u"developer"_s)));
    QCOMPARE(foreign.status, 403);
    QCOMPARE(foreign.error(), u"identity_mismatch"_s);
    QCOMPARE(grant(idText(fixture.idOf(u"admin"_s)).toUpper()).status, 201);
}

void TestUserRoleRoutes::usersCannotGrantPermissionsTheyLack()
{
    BrokerFixture fixture;
    fixture.sql(
        "INSERT INTO roles (name, permissions) VALUES "
        "('granter', '[\"user_role.edit\",\"secret.request\",\"secret.list\",\"agent.list\"]')");
    const QUuid granter = fixture.addUser(u"granter"_s, {u"granter"_s});
    fixture.grant(granter, u"approver"_s, R"({"environment":"dev"})");
    const QUuid user = fixture.idOf(u"nobody"_s);
    QCOMPARE(fixture.post(grantsPath, u"granter"_s, grantBody(user, developerRole)).status, 201);
    for (const QByteArray &more : {""_ba, R"(,"scope":{"environment":"dev"})"_ba}) {
        const Reply reply =
            fixture.post(grantsPath, u"granter"_s, grantBody(user, approverRole, more));
        QCOMPARE(reply.status, 403);
        QCOMPARE(reply.error(), u"escalation"_s);
        QVERIFY(reply.body.contains("secret.approve"));
    }
    QCOMPARE(fixture.post(grantsPath, u"granter"_s, grantBody(granter, adminRole)).error(),
             u"escalation"_s);
    QCOMPARE(fixture.count("user_roles WHERE user_id = '" + idText(user) + "'"), 1);
}

void TestUserRoleRoutes::onlyAdminsAndAuditorsSeeOtherUsersGrants()
{
    BrokerFixture fixture;
    const QUuid developer = fixture.idOf(u"developer"_s);
    const auto sizeOf = [&](const QString &path, const QString &name) {
        const Reply reply = fixture.get(path, name);
        return reply.status == 200 ? int(reply.json().toArray().size()) : -reply.status;
    };
    // Users who can grant roles and auditors see all grants. Other users see their own.
    QCOMPARE(sizeOf(grantsPath, u"admin"_s), 4);
    QCOMPARE(sizeOf(grantsPath, u"auditor"_s), 4);
    QCOMPARE(sizeOf(grantsPath, u"developer"_s), 1);
    QCOMPARE(sizeOf(grantsPath, u"nobody"_s), 0);
    QCOMPARE(sizeOf(rolesOf(developer), u"admin"_s), 1);
    QCOMPARE(sizeOf(rolesOf(developer), u"developer"_s), 1);
    QCOMPARE(sizeOf(rolesOf(developer), u"approver"_s), 0);
    QCOMPARE(sizeOf(rolesOf(QUuid::createUuid()), u"admin"_s), 0);
    QCOMPARE(fixture.get(u"/api/v1/users/x/roles"_s, u"admin"_s).error(), u"invalid_id"_s);
}

void TestUserRoleRoutes::listIsPaginated()
{
    BrokerFixture fixture;
    const QUuid user = fixture.idOf(u"nobody"_s);
    for (int i = 0; i < 5; ++i)
        fixture.grant(user, u"auditor"_s, R"({"environment":"e)" + QByteArray::number(i) + "\"}");
    for (const auto &[path, total] : {std::pair(grantsPath, 9), std::pair(rolesOf(user), 5)}) {
        QSet<QString> seen;
        QString next = path + u"?limit=2"_s;
        while (!next.isEmpty()) {
            const Reply page = fixture.get(next, u"admin"_s);
            QCOMPARE(page.status, 200);
            for (const QJsonValue &grant : page.json().toArray()) {
                QVERIFY(!seen.contains(grant[u"id"].toString()));
                seen.insert(grant[u"id"].toString());
            }
            next = QString::fromLatin1(page.header("link")).section(u'<', 1).section(u'>', 0, 0);
        }
        QCOMPARE(int(seen.size()), total);
    }
}

void TestUserRoleRoutes::repeatedIdempotencyKeyCreatesOnlyOneGrant()
{
    BrokerFixture fixture;
    const QByteArray body = grantBody(fixture.idOf(u"nobody"_s), approverRole);
    const client::HttpHeaders key{{"Idempotency-Key"_ba, "grant-1"_ba}};
    const Reply first = fixture.post(grantsPath, u"admin"_s, body, key);
    const Reply again = fixture.post(grantsPath, u"admin"_s, body, key);
    QCOMPARE(first.status, 201);
    QCOMPARE(again.object(), first.object());
    QCOMPARE(
        fixture.count("user_roles WHERE user_id = '" + idText(fixture.idOf(u"nobody"_s)) + "'"), 1);
}

/// A repeated grant returns the existing one. A duplicate would remain in force after the user's
/// role is revoked.
void TestUserRoleRoutes::duplicateGrantReturnsExistingGrant()
{
    BrokerFixture fixture;
    const QUuid user = fixture.idOf(u"nobody"_s);
    const auto grant = [&](const QByteArray &more) {
        const Reply reply =
            fixture.post(grantsPath, u"admin"_s, grantBody(user, approverRole, more));
        QJsonObject made = reply.status == 201 ? reply.object() : QJsonObject{};
        // Only the call that changes something has an effect.
        made.remove(u"effect");
        return made;
    };
    const QJsonObject everywhere = grant({});
    QVERIFY(!everywhere.isEmpty());
    QCOMPARE(grant(R"(,"scope":{})"), everywhere);
    const QJsonObject scoped =
        grant(R"(,"scope":{"environment":"dev","secret_ref_prefix":"app/"})");
    QVERIFY(scoped != everywhere);
    QCOMPARE(grant(R"(,"scope":{"secret_ref_prefix":"app/","environment":"dev"})"), scoped);
    // Scopes are case-sensitive, as policies are.
    QVERIFY(grant(R"(,"scope":{"environment":"Dev","secret_ref_prefix":"app/"})") != scoped);
    QCOMPARE(fixture.count("user_roles WHERE user_id = '" + idText(user) + "'"), 3);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user_role.grant'"), 3);
    // The scope is longer than the maximum size of an index entry.
    const QByteArray longest =
        R"(,"scope":{"secret_ref_prefix":")" +
        QCryptographicHash::hash("x", QCryptographicHash::Sha512).toHex().repeated(60) + "\"}";
    QCOMPARE(grant(longest), grant(longest));

    QCOMPARE(fixture.call("DELETE", grantPath(everywhere), u"admin"_s).status, 204);
    QCOMPARE(fixture.get(u"/api/v1/agents"_s, u"nobody"_s).status, 403);
}

void TestUserRoleRoutes::concurrentIdenticalGrantsCreateOneGrant()
{
    BrokerFixture fixture;
    const QUuid user = fixture.idOf(u"nobody"_s);
    const test::Call call{.method = "POST",
                          .path = grantsPath,
                          .body = grantBody(user, approverRole),
                          .headers = test::bearer(fixture.tokenOf(u"admin"_s))};
    QSet<QString> ids;
    for (const Reply &reply : fixture.http->sendAll(std::vector<test::Call>(8, call))) {
        QCOMPARE(reply.status, 201);
        ids.insert(reply.object().value("id"_L1).toString());
    }
    QCOMPARE(ids.size(), 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user_role.grant'"), 1);
}

void TestUserRoleRoutes::lastAdministratorsGrantCannotBeRevoked()
{
    BrokerFixture fixture;
    const QString own =
        grantsPath + u'/' +
        fixture.value("SELECT g.id FROM user_roles g WHERE g.role_id = '" + adminRole + "'");
    const Reply refused = fixture.call("DELETE", own, u"admin"_s);
    QCOMPARE(refused.status, 409);
    QCOMPARE(refused.error(), u"last_admin"_s);
    QCOMPARE(fixture.count("user_roles WHERE role_id = '" + adminRole + "'"), 1);
    // Whoever can only grant roles could not give it back.
    fixture.sql("INSERT INTO roles (name, permissions) VALUES ('granter', '[\"user_role.edit\"]')");
    fixture.addUser(u"granter"_s, {u"granter"_s});
    QCOMPARE(fixture.call("DELETE", own, u"granter"_s).error(), u"last_admin"_s);
    fixture.addUser(u"second"_s, {u"admin"_s});
    QCOMPARE(fixture.call("DELETE", own, u"granter"_s).status, 204);
    // Where nobody holds all permissions, the last user who can grant roles stays.
    const QByteArray second = idText(fixture.idOf(u"second"_s));
    fixture.sql("UPDATE roles SET permissions = permissions - 'secret.approve' WHERE id = '" +
                adminRole + "'");
    const QString its = grantsPath + u'/' +
                        fixture.value("SELECT id FROM user_roles WHERE user_id = '" + second + "'");
    QCOMPARE(fixture.call("DELETE", its, u"granter"_s).status, 204);
    const QString last = grantsPath + u'/' +
                         fixture.value("SELECT id FROM user_roles WHERE user_id = '" +
                                       idText(fixture.idOf(u"granter"_s)) + "'");
    QCOMPARE(fixture.call("DELETE", last, u"granter"_s).error(), u"last_admin"_s);
}

/// Only a user who holds a permission can add it to a role. The last holder must therefore keep it.
void TestUserRoleRoutes::permissionCannotBeRemovedFromLastRoleThatHasIt()
{
    BrokerFixture fixture;
    QJsonArray rest;
    for (const model::Permission &permission : model::permissionCatalogue()) {
        if (permission.key != model::permissions::workflowEdit)
            rest.append(permission.key);
    }
    const auto replace = [&] {
        return fixture.call(
            "PUT", u"/api/v1/roles/%1/permissions"_s.arg(QLatin1StringView(adminRole)), u"admin"_s,
            QJsonDocument(QJsonObject{{u"permissions"_s, rest}}).toJson());
    };
    const Reply refused = replace();
    QCOMPARE(refused.status, 409);
    QCOMPARE(refused.error(), u"last_admin"_s);
    const Reply keeper = fixture.post(u"/api/v1/roles"_s, u"admin"_s,
                                      R"({"name":"keepers","permissions":["workflow.edit"]})");
    QCOMPARE(replace().status, 204);
    const QString path = u"/api/v1/roles/"_s + keeper.object().value("id"_L1).toString();
    QCOMPARE(fixture.call("DELETE", path, u"admin"_s).error(), u"last_admin"_s);
}

/// Four users with a role each remove each other's permission at the same time, in four ways. At
/// least one of them keeps it.
void TestUserRoleRoutes::concurrentRemovalsLeaveAtLeastOneAdministrator()
{
    BrokerFixture fixture;
    std::vector<QByteArray> users;
    for (int at = 0; at < 4; ++at) {
        const QString name = u"racer%1"_s.arg(at);
        users.push_back(idText(fixture.addUser(name)));
        fixture.tokenOf(name);
    }
    for (int round = 0; round < 20; ++round) {
        fixture.sql("DELETE FROM user_roles; DELETE FROM roles WHERE NOT is_system;"
                    "UPDATE users SET enabled = true; UPDATE sessions SET revoked_at = NULL");
        std::vector<test::Call> calls;
        for (std::size_t at = 0; at < users.size(); ++at) {
            const QByteArray number = QByteArray::number(int(at));
            const QByteArray role = "00000000-0000-4000-8000-0000000000a" + number;
            const QByteArray grant = "00000000-0000-4000-8000-0000000000b" + number;
            fixture.sql("INSERT INTO roles (id, name, permissions) VALUES ('" + role + "', 'r" +
                        number + "', '[\"user_role.edit\",\"role.edit\",\"user.edit\"]');" +
                        "INSERT INTO user_roles (id, user_id, role_id) VALUES ('" + grant + "', '" +
                        users[at] + "', '" + role + "')");
            const QString rolePath = u"/api/v1/roles/"_s + QString::fromLatin1(role);
            test::Call call;
            call.headers = test::bearer(fixture.tokenOf(u"racer%1"_s.arg((at + 1) % 4)));
            const QString user = QString::fromLatin1(users[at]);
            if (at == 0)
                call = {"DELETE", grantsPath + u'/' + QString::fromLatin1(grant), {}, call.headers};
            else if (at == 1)
                call = {"PUT", rolePath + u"/permissions"_s, R"({"permissions":["role.edit"]})",
                        call.headers};
            else if (at == 2)
                call = {"DELETE", rolePath, {}, call.headers};
            else
                call = {"PUT", u"/api/v1/users/"_s + user + u"/enabled"_s, R"({"enabled":false})",
                        call.headers};
            calls.push_back(call);
        }
        int done = 0;
        for (const Reply &reply : fixture.http->sendAll(calls)) {
            // The user is the last administrator, or the caller has already lost the permission.
            const bool isExpected = reply.status == 204 || reply.error() == u"last_admin" ||
                                    reply.error() == u"missing_permission" ||
                                    reply.error() == u"unauthenticated";
            QVERIFY2(isExpected, reply.body.constData());
            done += reply.status == 204;
        }
        QVERIFY(done < 4);
        QCOMPARE(
            fixture.count("user_roles g JOIN roles r ON r.id = g.role_id JOIN users u ON u.id = "
                          "g.user_id WHERE u.enabled AND "
                          "jsonb_exists(r.permissions, 'user_role.edit')"),
            4 - done);
    }
}

QTEST_GUILESS_MAIN(TestUserRoleRoutes)
#include "tst_user_role_routes.moc"
