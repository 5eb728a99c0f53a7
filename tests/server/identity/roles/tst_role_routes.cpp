// Routes of /roles (invariant S9).
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString rolesPath = u"/api/v1/roles"_s;
const QString adminRole = u"5b000000-0000-4000-8000-000000000001"_s;
const QString approverRole = u"5b000000-0000-4000-8000-000000000002"_s;

QString pathOf(const QString &role)
{
    return rolesPath + u'/' + role;
}

QString permissionsPath(const QString &role)
{
    return pathOf(role) + u"/permissions"_s;
}

Reply setPermissions(BrokerFixture &fixture, const QString &role, const QByteArray &list,
                     const QString &by = u"admin"_s)
{
    return fixture.call("PUT", permissionsPath(role), by, R"({"permissions":)" + list + "}");
}

QString makeRole(BrokerFixture &fixture, const QByteArray &name, const QByteArray &permissions)
{
    const Reply made = fixture.post(
        rolesPath, u"admin"_s, R"({"name":")" + name + R"(","permissions":)" + permissions + "}");
    if (made.status != 201)
        qFatal("role: %d %s", made.status, made.body.constData());
    return made.object().value("id"_L1).toString();
}

/// Returns the pointers of an error response in order.
QStringList pointersOf(const Reply &reply)
{
    QStringList pointers;
    for (const QJsonValue &fault : reply.object().value("errors"_L1).toArray())
        pointers.append(fault[u"pointer"].toString());
    return pointers;
}

QJsonObject auditOf(const BrokerFixture &fixture, const QByteArray &action)
{
    return QJsonDocument::fromJson(fixture
                                       .value("SELECT metadata FROM audit_events WHERE action = '" +
                                              action + "' ORDER BY id DESC LIMIT 1")
                                       .toUtf8())
        .object();
}

} // namespace

class TestRoleRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void createdRoleCanBeRetrieved();
    void invalidOrDuplicateRoleIsRejected();
    void repeatedIdempotencyKeyCreatesOnlyOneRole();
    void listIsPaginated();
    void setPermissionsReplacesAll();
    void descriptionCanBeUpdated();
    void updateOfDescriptionAndPermissionsIsAtomic();
    void getResponseIsAcceptedAsPutBody();
    void editorCannotAddPermissionsTheyLack();
    void editorCannotCreateRoleWithPermissionsTheyLack();
    void apiTokenCannotAddPermissionsToGrantedRole();
    void deletingRoleRevokesItsGrants();
    void systemRoleOrRoleInUseCannotBeDeleted();
    void staleIfMatchRejectsUpdateAndDelete();
    void roleChangeCannotRemoveLastAdministrator();
};

void TestRoleRoutes::createdRoleCanBeRetrieved()
{
    BrokerFixture fixture;
    const Reply made = fixture.post(
        rolesPath, u"admin"_s,
        R"({"name":" deployer ","description":"Ships.","permissions":["secret.request","agent.list"],"is_system":true})");
    QCOMPARE(made.status, 201);
    const QJsonObject role = made.object();
    QCOMPARE(role.value("name"_L1).toString(), u"deployer"_s);
    QCOMPARE(role.value("description"_L1).toString(), u"Ships."_s);
    QCOMPARE(role.value("permissions"_L1).toArray(),
             (QJsonArray{u"secret.request"_s, u"agent.list"_s}));
    QCOMPARE(role.value("is_system"_L1), QJsonValue(false));
    const QString id = role.value("id"_L1).toString();
    const Reply shown = fixture.get(pathOf(id), u"nobody"_s);
    QCOMPARE(shown.status, 200);
    QCOMPARE(shown.object(), role);

    QCOMPARE(fixture.value("SELECT actor || ' ' || resource FROM audit_events WHERE action = "
                           "'role.create'"),
             u"user:%1 role:%2"_s.arg(fixture.idOf(u"admin"_s).toString(QUuid::WithoutBraces), id));
    QCOMPARE(auditOf(fixture, "role.create").value("permissions"_L1).toArray().size(), 2);

    const QJsonObject bare = fixture.post(rolesPath, u"admin"_s, R"({"name":"bare"})").object();
    QCOMPARE(bare.value("permissions"_L1).toArray(), QJsonArray{});
    QVERIFY(!bare.contains("description"_L1));
    QCOMPARE(fixture.get(pathOf(u"00000000-0000-4000-8000-00000000000a"_s), u"admin"_s).status,
             404);
    QCOMPARE(fixture.get(pathOf(u"x"_s), u"admin"_s).status, 400);
}

void TestRoleRoutes::invalidOrDuplicateRoleIsRejected()
{
    BrokerFixture fixture;
    const auto refused = [&](const QByteArray &body, int status, const QString &code,
                             const QStringList &pointers) {
        const Reply reply = fixture.post(rolesPath, u"admin"_s, body);
        QVERIFY2(reply.status == status, (body + reply.body).constData());
        QVERIFY2(reply.error() == code, (body + reply.body).constData());
        QVERIFY2(pointersOf(reply) == pointers, (body + reply.body).constData());
    };
    refused(R"({"name":" "})", 422, u"invalid_value"_s, {u"/name"_s});
    refused(R"({"name":")" + QByteArray(201, 'x') + "\"}", 422, u"invalid_value"_s, {u"/name"_s});
    refused(R"({"name":"a","description":")" + QByteArray(1001, 'x') + "\"}", 422,
            u"invalid_value"_s, {u"/description"_s});
    refused(R"({"name":"a","description":"bell\u0007"})", 422, u"invalid_value"_s,
            {u"/description"_s});
    refused(R"({"name":"a","permissions":["secret.list","secret.eat","*","secret.list"]})", 422,
            u"invalid_value"_s, {u"/permissions/1"_s, u"/permissions/2"_s, u"/permissions/3"_s});
    refused(R"({"name":"approver"})", 409, u"conflict"_s, {u"/name"_s});
    refused(R"({"permissions":[]})", 400, u"invalid_field"_s, {u"/name"_s});
    QCOMPARE(fixture.count("roles"), 4);
    QCOMPARE(fixture.count("audit_events WHERE action = 'role.create'"), 0);
}

void TestRoleRoutes::repeatedIdempotencyKeyCreatesOnlyOneRole()
{
    BrokerFixture fixture;
    const client::HttpHeaders key{{"Idempotency-Key"_ba, "one"_ba}};
    const Reply first = fixture.post(rolesPath, u"admin"_s, R"({"name":"twice"})", key);
    const Reply again = fixture.post(rolesPath, u"admin"_s, R"({"name":"twice"})", key);
    QCOMPARE(first.status, 201);
    QCOMPARE(again.status, 201);
    QCOMPARE(again.object(), first.object());
    QCOMPARE(again.header("idempotency-replayed"), "true"_ba);
    QCOMPARE(fixture.post(rolesPath, u"admin"_s, R"({"name":"other"})", key).error(),
             u"idempotency_mismatch"_s);
    QCOMPARE(fixture.count("roles WHERE name = 'twice'"), 1);
}

void TestRoleRoutes::listIsPaginated()
{
    BrokerFixture fixture;
    for (const char *name : {"e", "d", "c"})
        makeRole(fixture, name, "[]");
    const QJsonArray all = fixture.get(rolesPath, u"nobody"_s).json().toArray();
    QCOMPARE(all.size(), 7);
    QStringList seen;
    QString next = rolesPath + u"?limit=3"_s;
    for (int pages = 0; !next.isEmpty(); ++pages) {
        QVERIFY(pages < 3);
        const Reply page = fixture.get(next, u"nobody"_s);
        for (const QJsonValue &role : page.json().toArray())
            seen.append(role[u"name"].toString());
        const QString link = QString::fromLatin1(page.header("link"));
        next = link.section(u'<', 1).section(u'>', 0, 0);
    }
    QStringList expected;
    for (const QJsonValue &role : all)
        expected.append(role[u"name"].toString());
    QCOMPARE(seen, expected);
    QCOMPARE(expected.mid(4), (QStringList{u"e"_s, u"d"_s, u"c"_s}));
    QCOMPARE(fixture.get(rolesPath + u"?limit=0"_s, u"nobody"_s).error(), u"invalid_query"_s);
}

void TestRoleRoutes::descriptionCanBeUpdated()
{
    BrokerFixture fixture;
    const QString path = pathOf(makeRole(fixture, "writer", R"(["secret.list"])"));
    const auto put = [&](const QByteArray &body, const client::HttpHeaders &headers = {}) {
        return fixture.call("PUT", path, u"admin"_s, body, headers);
    };
    const QByteArray firstTag = fixture.get(path, u"admin"_s).header("etag");
    QCOMPARE(put(R"({"description":" Lists. "})").status, 204);
    const Reply role = fixture.get(path, u"admin"_s);
    QCOMPARE(role.object().value("description"_L1).toString(), u"Lists."_s);
    QCOMPARE(role.object().value("permissions"_L1).toArray(), QJsonArray{u"secret.list"_s});
    QCOMPARE(auditOf(fixture, "role.update").value("after"_L1)[u"description"].toString(),
             u"Lists."_s);
    QCOMPARE(put(role.body).status, 204);
    QCOMPARE(fixture.count("audit_events WHERE action IN ('role.update', 'role.set_permissions')"),
             1);
    QCOMPARE(put(R"({"description":"Late."})", {{"If-Match"_ba, firstTag}}).status, 412);
    QCOMPARE(pointersOf(put(R"({"description":")" + QByteArray(100'000, 'x') + "\"}")),
             QStringList{u"/description"_s});
    QCOMPARE(put(R"({"description":""})").status, 204);
    QVERIFY(!fixture.get(path, u"admin"_s).object().contains("description"_L1));
    QCOMPARE(fixture
                 .call("PUT", pathOf(u"00000000-0000-4000-8000-00000000000a"_s), u"admin"_s,
                       R"({"description":""})")
                 .status,
             404);
}

void TestRoleRoutes::updateOfDescriptionAndPermissionsIsAtomic()
{
    BrokerFixture fixture;
    const QString id = makeRole(fixture, "writer", "[]");
    makeRole(fixture, "editor", R"(["role.edit","secret.list"])");
    fixture.addUser(u"editor"_s, {u"editor"_s});
    fixture.addUser(u"pat"_s, {u"writer"_s});
    const auto edit = [&](const QString &role, const QString &by, const QByteArray &list) {
        return fixture.call("PUT", pathOf(role), by,
                            R"({"description":"New.","permissions":)" + list + "}");
    };
    QCOMPARE(edit(id, u"editor"_s, R"(["secret.approve"])").error(), u"escalation"_s);
    QCOMPARE(edit(adminRole, u"admin"_s, R"(["role.edit"])").error(), u"last_admin"_s);
    QCOMPARE(fixture
                 .call("PUT", pathOf(id), {},
                       R"({"description":"New.","permissions":["secret.list"]})",
                       {{"Authorization"_ba, "Bearer " + fixture.makeToken(u"admin"_s)}})
                 .error(),
             u"forbidden"_s);
    QCOMPARE(fixture.count("roles WHERE description = 'New.'"), 0);
    QCOMPARE(edit(id, u"editor"_s, R"(["secret.list"])").status, 204);
    QCOMPARE(
        fixture.count(R"(roles WHERE description = 'New.' AND permissions = '["secret.list"]')"),
        1);
}

void TestRoleRoutes::setPermissionsReplacesAll()
{
    BrokerFixture fixture;
    const QString id = makeRole(fixture, "writer", R"(["secret.request","secret.list"])");
    fixture.addUser(u"pat"_s, {u"writer"_s});
    QCOMPARE(fixture.get(u"/api/v1/agents"_s, u"pat"_s).status, 403);
    QCOMPARE(setPermissions(fixture, id, R"(["agent.list","secret.list"])").status, 204);
    // The change applies to existing sessions at once.
    QCOMPARE(fixture.get(u"/api/v1/agents"_s, u"pat"_s).status, 200);
    const QJsonObject audit = auditOf(fixture, "role.set_permissions");
    QCOMPARE(audit.value("before"_L1)[u"permissions"].toArray(),
             (QJsonArray{u"secret.request"_s, u"secret.list"_s}));
    QCOMPARE(audit.value("after"_L1)[u"permissions"].toArray(),
             (QJsonArray{u"agent.list"_s, u"secret.list"_s}));
    // The permissions are unchanged, so no row is added.
    QCOMPARE(setPermissions(fixture, id, R"(["agent.list","secret.list"])").status, 204);
    QCOMPARE(fixture.count("audit_events WHERE action = 'role.set_permissions'"), 1);
    QCOMPARE(setPermissions(fixture, id, "[]").status, 204);
    QCOMPARE(fixture.get(u"/api/v1/agents"_s, u"pat"_s).status, 403);
    // An administrator can edit the permissions of a system role, too.
    QCOMPARE(setPermissions(fixture, approverRole, R"(["secret.approve"])").status, 204);

    const Reply unknown = setPermissions(fixture, id, R"(["secret.list","secret.*"])");
    QCOMPARE(unknown.status, 422);
    QCOMPARE(pointersOf(unknown), QStringList{u"/permissions/1"_s});
    QCOMPARE(setPermissions(fixture, u"00000000-0000-4000-8000-00000000000a"_s, "[]").status, 404);
    QCOMPARE(fixture.call("PUT", permissionsPath(id), u"admin"_s, "{}").status, 400);
    QCOMPARE(fixture.call("PUT", permissionsPath(id), u"admin"_s, R"({"permissions":null})").status,
             400);
    QCOMPARE(setPermissions(fixture, id, "[]", u"developer"_s).error(), u"missing_permission"_s);
}

void TestRoleRoutes::getResponseIsAcceptedAsPutBody()
{
    BrokerFixture fixture;
    const QString id = makeRole(fixture, "writer", R"(["secret.list"])");
    for (const QString &role : {id, adminRole}) {
        const QByteArray body = fixture.get(pathOf(role), u"admin"_s).body;
        QCOMPARE(fixture.call("PUT", permissionsPath(role), u"admin"_s, body).status, 204);
    }
    // The body may contain fields that a later version of the server adds to a role.
    QCOMPARE(fixture.call("PUT", permissionsPath(id), u"admin"_s, R"({"permissions":[],"mood":3})")
                 .status,
             204);
}

void TestRoleRoutes::editorCannotAddPermissionsTheyLack()
{
    BrokerFixture fixture;
    makeRole(fixture, "role-editor", R"(["role.edit","secret.list"])");
    fixture.addUser(u"editor"_s, {u"role-editor"_s});
    fixture.grant(fixture.idOf(u"editor"_s), u"approver"_s, R"({"environment":"dev"})");
    const QString id = makeRole(fixture, "theirs", R"(["audit.read"])");
    fixture.grant(fixture.idOf(u"editor"_s), u"theirs"_s, R"({"environment":"dev"})");

    const Reply own = setPermissions(fixture, id, R"(["audit.read","user.edit"])", u"editor"_s);
    QCOMPARE(own.status, 403);
    QCOMPARE(own.error(), u"escalation"_s);
    QVERIFY(own.body.contains("user.edit"));
    // A permission that the editor holds only within a scope cannot be added.
    QCOMPARE(setPermissions(fixture, id, R"(["secret.approve"])", u"editor"_s).error(),
             u"escalation"_s);
    // The editor can keep permissions of the role, and add their own.
    QCOMPARE(setPermissions(fixture, id, R"(["audit.read","secret.list"])", u"editor"_s).status,
             204);
    // While somebody has the role, the editor can take away only their own permissions.
    QCOMPARE(setPermissions(fixture, id, R"(["secret.list"])", u"editor"_s).error(),
             u"escalation"_s);
    QCOMPARE(fixture.call("DELETE", pathOf(id), u"editor"_s).error(), u"escalation"_s);
    QCOMPARE(setPermissions(fixture, id, R"(["audit.read"])", u"editor"_s).status, 204);
    fixture.sql("DELETE FROM user_roles WHERE role_id = '" + id.toLatin1() + "'");
    QCOMPARE(setPermissions(fixture, id, R"(["secret.list"])", u"editor"_s).status, 204);
    QCOMPARE(setPermissions(fixture, id, R"(["secret.list","audit.read"])", u"editor"_s).error(),
             u"escalation"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'escalation' AND status = 'denied' AND "
                           "actor = 'user:" +
                           fixture.idOf(u"editor"_s).toByteArray(QUuid::WithoutBraces) + "'"),
             5);
}

void TestRoleRoutes::editorCannotCreateRoleWithPermissionsTheyLack()
{
    BrokerFixture fixture;
    makeRole(fixture, "role-editor", R"(["role.edit","secret.list"])");
    fixture.addUser(u"editor"_s, {u"role-editor"_s});
    QCOMPARE(fixture.post(rolesPath, u"editor"_s, R"({"name":"a","permissions":["secret.list"]})")
                 .status,
             201);
    const Reply more = fixture.post(rolesPath, u"editor"_s,
                                    R"({"name":"b","permissions":["secret.list","agent.mint"]})");
    QCOMPARE(more.status, 403);
    QCOMPARE(more.error(), u"escalation"_s);
    QCOMPARE(fixture.count("roles WHERE name = 'b'"), 0);
}

/// API tokens cannot grant permissions. A permission that is added to a role is granted to all its
/// users.
void TestRoleRoutes::apiTokenCannotAddPermissionsToGrantedRole()
{
    BrokerFixture fixture;
    fixture.addServiceAccount(u"robot"_s, {u"admin"_s});
    const auto headers = test::bearer(fixture.makeToken(u"robot"_s, {}, u"admin"_s));
    const auto set = [&](const QString &role, const QByteArray &list) {
        return fixture.http->send({.method = "PUT",
                                   .path = permissionsPath(role),
                                   .body = R"({"permissions":)" + list + "}",
                                   .headers = headers});
    };
    const Reply made = fixture.http->send({.method = "POST",
                                           .path = rolesPath,
                                           .body = R"({"name":"ops","permissions":["audit.read"]})",
                                           .headers = headers});
    QCOMPARE(made.status, 201);
    const QString ops = made.object().value("id"_L1).toString();
    QCOMPARE(set(ops, R"(["audit.read","secret.list"])").status, 204);

    fixture.grant(fixture.idOf(u"nobody"_s), u"ops"_s, R"({"environment":"dev"})");
    const Reply refused = set(ops, R"(["audit.read","secret.list","secret.approve"])");
    QCOMPARE(refused.status, 403);
    QCOMPARE(refused.error(), u"forbidden"_s);
    QCOMPARE(fixture.count("roles WHERE name = 'ops' AND permissions ? 'secret.approve'"), 0);
    // A token can remove permissions, and a user with a session can add them.
    QCOMPARE(set(ops, R"(["secret.list"])").status, 204);
    QCOMPARE(setPermissions(fixture, ops, R"(["secret.list","secret.approve"])").status, 204);
}

void TestRoleRoutes::deletingRoleRevokesItsGrants()
{
    BrokerFixture fixture;
    const QString id = makeRole(fixture, "writer", R"(["agent.list"])");
    fixture.addUser(u"pat"_s, {u"writer"_s});
    fixture.addUser(u"kim"_s, {u"writer"_s});
    QCOMPARE(fixture.get(u"/api/v1/agents"_s, u"pat"_s).status, 200);
    QCOMPARE(fixture.call("DELETE", pathOf(id), u"developer"_s).error(), u"missing_permission"_s);
    QCOMPARE(fixture.call("DELETE", pathOf(id), u"admin"_s).status, 204);
    QCOMPARE(fixture.get(u"/api/v1/agents"_s, u"pat"_s).status, 403);
    QCOMPARE(fixture.get(pathOf(id), u"admin"_s).status, 404);
    QCOMPARE(fixture.call("DELETE", pathOf(id), u"admin"_s).status, 404);
    // The audit trail names each user who lost the role.
    QCOMPARE(fixture.count("audit_events WHERE action = 'user_role.revoke'"), 2);
    QCOMPARE(auditOf(fixture, "role.delete").value("assignments"_L1).toInt(), 2);
    QCOMPARE(fixture.call("DELETE", pathOf(u"nonsense"_s), u"admin"_s).error(), u"invalid_id"_s);
}

void TestRoleRoutes::systemRoleOrRoleInUseCannotBeDeleted()
{
    BrokerFixture fixture;
    const Reply system = fixture.call("DELETE", pathOf(approverRole), u"admin"_s);
    QCOMPARE(system.status, 409);
    QCOMPARE(system.error(), u"wrong_state"_s);

    const QString id = makeRole(fixture, "seniors", R"(["secret.approve"])");
    fixture.sql("UPDATE workflow_definitions SET approver_role_id = '" + id.toLatin1() + "'");
    const Reply named = fixture.call("DELETE", pathOf(id), u"admin"_s);
    QCOMPARE(named.status, 409);
    QVERIFY(named.body.contains("standard"));
    const QString request = fixture.submitPatch();
    fixture.sql("UPDATE workflow_definitions SET approver_role_id = NULL");
    // The open request still needs approvals by users with that role.
    const Reply open = fixture.call("DELETE", pathOf(id), u"admin"_s);
    QCOMPARE(open.status, 409);
    QVERIFY(open.body.contains("open request"));
    QCOMPARE(fixture.post(u"/api/v1/requests/"_s + request + u"/cancel"_s, u"developer"_s).status,
             200);
    QCOMPARE(fixture.call("DELETE", pathOf(id), u"admin"_s).status, 204);
}

void TestRoleRoutes::staleIfMatchRejectsUpdateAndDelete()
{
    BrokerFixture fixture;
    const Reply made = fixture.post(rolesPath, u"admin"_s, R"({"name":"shared"})");
    const QString id = made.object().value("id"_L1).toString();
    QCOMPARE(made.header("etag"), "\"1\""_ba);
    const auto edit = [&](const QByteArray &list, const QByteArray &ifMatch) {
        return fixture.call("PUT", permissionsPath(id), u"admin"_s,
                            R"({"permissions":)" + list + "}", {{"If-Match"_ba, ifMatch}});
    };
    const Reply first = edit(R"(["secret.list"])", "\"1\"");
    QCOMPARE(first.status, 204);
    QCOMPARE(first.header("etag"), "\"2\""_ba);
    const Reply late = edit(R"(["audit.read"])", "\"1\"");
    QCOMPARE(late.status, 412);
    QCOMPARE(late.error(), u"precondition_failed"_s);
    QCOMPARE(edit("[]", "1").error(), u"invalid_header"_s);
    const Reply shown = fixture.get(pathOf(id), u"admin"_s);
    QCOMPARE(shown.header("etag"), "\"2\""_ba);
    QCOMPARE(shown.object().value("permissions"_L1).toArray(), QJsonArray{u"secret.list"_s});
    const auto removeIf = [&](const QByteArray &ifMatch) {
        return fixture.call("DELETE", pathOf(id), u"admin"_s, {}, {{"If-Match"_ba, ifMatch}})
            .status;
    };
    QCOMPARE(removeIf("\"1\""), 412);
    QCOMPARE(removeIf("\"2\""), 204);
}

void TestRoleRoutes::roleChangeCannotRemoveLastAdministrator()
{
    BrokerFixture fixture;
    const Reply byPermissions = setPermissions(fixture, adminRole, R"(["role.edit"])");
    QCOMPARE(byPermissions.status, 409);
    QCOMPARE(byPermissions.error(), u"last_admin"_s);
    // The only administrator holds the permission through a role that can be deleted.
    const QString id = makeRole(fixture, "keepers", R"(["user_role.edit","role.edit"])");
    fixture.addUser(u"keeper"_s, {u"keepers"_s});
    fixture.sql("DELETE FROM user_roles WHERE user_id = (SELECT id FROM users WHERE email LIKE "
                "'admin@%')");
    const Reply byRole = fixture.call("DELETE", pathOf(id), u"keeper"_s);
    QCOMPARE(byRole.status, 409);
    QCOMPARE(byRole.error(), u"last_admin"_s);
    QCOMPARE(setPermissions(fixture, id, R"(["role.edit"])", u"keeper"_s).error(), u"last_admin"_s);
    QCOMPARE(
        fixture.count("user_roles g JOIN roles r ON r.id = g.role_id WHERE r.name = 'keepers'"), 1);
    // Service accounts, disabled users and grants with a scope do not count as administrators.
    fixture.addUser(u"robot"_s, {u"admin"_s});
    fixture.addUser(u"gone"_s, {u"admin"_s});
    fixture.grant(fixture.addUser(u"local"_s), u"admin"_s, R"({"environment":"dev"})");
    fixture.sql("UPDATE users SET kind = 'service' WHERE email LIKE 'robot@%';"
                "UPDATE users SET enabled = false WHERE email LIKE 'gone@%'");
    QCOMPARE(fixture.call("DELETE", pathOf(id), u"keeper"_s).error(), u"last_admin"_s);
    fixture.addUser(u"second"_s, {u"admin"_s});
    QCOMPARE(fixture.call("DELETE", pathOf(id), u"keeper"_s).status, 204);
}

QTEST_GUILESS_MAIN(TestRoleRoutes)
#include "tst_role_routes.moc"
