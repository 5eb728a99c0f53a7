// Routes of /users/{id}/tokens (invariants S4, S7 and S9).
#include "server/identity/login/api_token_repository.h"
#include "server/identity/roles/user_role_repository.h"
#include "tests/support/broker/broker_fixture.h"

#include <atomic>
#include <thread>

#include <QCryptographicHash>
#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

QByteArray idText(const QUuid &id)
{
    return id.toByteArray(QUuid::WithoutBraces);
}

QString tokensOf(const QUuid &user)
{
    return u"/api/v1/users/"_s + user.toString(QUuid::WithoutBraces) + u"/tokens"_s;
}

Reply with(BrokerFixture &fixture, const QByteArray &token, const QByteArray &method,
           const QString &path, const QByteArray &body = {})
{
    return fixture.http->send(
        {.method = method, .path = path, .body = body, .headers = test::bearer(token)});
}

const QString mePath = u"/api/v1/users/me"_s;
const QByteArray hour = R"({"name":"ci","expires_in_seconds":3600})"_ba;

} // namespace

class TestTokenRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void userCanCreateOwnToken();
    void creatingInvalidOrOverprivilegedTokenIsRejected();
    void repeatedIdempotencyKeyCreatesOnlyOneToken();
    void tokenCanSubmitAndApproveRequests();
    void restrictedTokenHasOnlyItsListedPermissions();
    void tokenDoesNotGainPermissionsGrantedLater();
    void legacyTokensHaveOwnersCurrentPermissions();
    void auditEventsIncludeTokenName();
    void expiryAndRevocationTakeEffectImmediately();
    void tokensCannotCreateTokensPasswordsOrGrants();
    void tokenCanRevokeItselfButNotOwnersOtherTokens();
    void ownerCanRevokeAllTokensAtOnce();
    void revokeAllIncludesConcurrentlyCreatedToken();
    void serviceAccountTokensAreManagedWithoutEscalation();
    void serviceAccountsCannotVote();
    void otherUsersTokensAreInaccessible();
    void lastUseTimeIsRecorded();
    void invalidTokensAreAuditedOncePerMinute();
};

void TestTokenRoutes::userCanCreateOwnToken()
{
    BrokerFixture fixture;
    const QString path = tokensOf(fixture.idOf(u"developer"_s));
    const Reply made = fixture.post(
        path, u"developer"_s,
        R"({"name":" ci ","expires_in_seconds":3600,"permissions":["secret.request"]})");
    QCOMPARE(made.status, 201);
    const QJsonObject token = made.object();
    QCOMPARE(token.value("name"_L1).toString(), u"ci"_s);
    QCOMPARE(token.value("permissions"_L1).toArray(), QJsonArray{u"secret.request"_s});
    QCOMPARE(token.value("all_permissions"_L1), QJsonValue(false));
    const QByteArray secret = token.value("token"_L1).toString().toLatin1();
    QVERIFY(secret.startsWith("sbt_") && secret.size() == 4 + 43);
    QCOMPARE(
        fixture.value("SELECT round(extract(epoch FROM expires_at - created_at)) FROM api_tokens"),
        u"3600"_s);
    // The response shows the token once. The database stores only its hash.
    QCOMPARE(fixture.value("SELECT encode(token_hash, 'hex') FROM api_tokens").toLatin1(),
             QCryptographicHash::hash(secret, QCryptographicHash::Sha256).toHex());
    const Reply listed = fixture.get(path, u"developer"_s);
    QCOMPARE(listed.status, 200);
    QVERIFY(!listed.body.contains("sbt_"));
    QJsonObject expected = token;
    expected.remove("token"_L1);
    QCOMPARE(listed.json().toArray(), QJsonArray{expected});
    QCOMPARE(fixture.count("audit_events a WHERE a::text LIKE '%" + secret.mid(4) + "%'"), 0);
    QCOMPARE(fixture.count("audit_events WHERE action = 'token.create' AND resource = 'token:" +
                           token.value("id"_L1).toString().toLatin1() + "'"),
             1);
    const QJsonObject whole = fixture.post(path, u"developer"_s, hour).object();
    QCOMPARE(whole.value("all_permissions"_L1), QJsonValue(false));
    QCOMPARE(whole.value("permissions"_L1).toArray(),
             (QJsonArray{u"agent.list"_s, u"secret.list"_s, u"secret.request"_s}));
    QCOMPARE(fixture.get(path + u"?limit=1"_s, u"developer"_s).json().toArray().size(), 1);
}

void TestTokenRoutes::creatingInvalidOrOverprivilegedTokenIsRejected()
{
    BrokerFixture fixture;
    const QString path = tokensOf(fixture.idOf(u"developer"_s));
    const auto refused = [&](const QByteArray &body, int status, const QString &code,
                             const QString &pointer) {
        const Reply reply = fixture.post(path, u"developer"_s, body);
        QVERIFY2(reply.status == status && reply.error() == code, (body + reply.body).constData());
        const QString place =
            reply.object().value("errors"_L1).toArray().at(0)[u"pointer"].toString();
        QVERIFY2(place == pointer, (body + reply.body).constData());
    };
    refused(R"({"name":"","expires_in_seconds":60})", 422, u"invalid_value"_s, u"/name"_s);
    for (const QByteArray &seconds : {"0"_ba, "-1"_ba, "31536001"_ba, "9223372036854775807"_ba})
        refused(R"({"name":"a","expires_in_seconds":)" + seconds + "}", 422, u"invalid_value"_s,
                u"/expires_in_seconds"_s);
    refused(R"({"name":"a"})", 400, u"invalid_field"_s, u"/expires_in_seconds"_s);
    refused(R"({"name":"a","expires_in_seconds":60,"permissions":["secret.list","x"]})", 422,
            u"invalid_value"_s, u"/permissions/1"_s);
    refused(R"({"name":"a","expires_in_seconds":60,"permissions":["secret.approve"]})", 403,
            u"escalation"_s, {});
    QCOMPARE(fixture.count("api_tokens"), 0);
    QCOMPARE(
        fixture.post(path, u"developer"_s, R"({"name":"a","expires_in_seconds":31536000})").status,
        201);
    QCOMPARE(fixture.post(u"/api/v1/users/x/tokens"_s, u"admin"_s, hour).error(), u"invalid_id"_s);
    // A permission that the user holds only within a scope cannot be given to the token, either.
    fixture.grant(fixture.idOf(u"developer"_s), u"approver"_s, R"({"environment":"dev"})");
    refused(R"({"name":"a","expires_in_seconds":60,"permissions":["secret.approve"]})", 403,
            u"escalation"_s, {});
}

void TestTokenRoutes::repeatedIdempotencyKeyCreatesOnlyOneToken()
{
    BrokerFixture fixture;
    const QString path = tokensOf(fixture.idOf(u"developer"_s));
    const client::HttpHeaders key{{"Idempotency-Key"_ba, "token-1"_ba}};
    const Reply first = fixture.post(path, u"developer"_s, hour, key);
    const Reply again = fixture.post(path, u"developer"_s, hour, key);
    QCOMPARE(first.status, 201);
    QCOMPARE(again.status, 409);
    QCOMPARE(again.error(), u"already_done"_s);
    QVERIFY(again.body.contains(first.object().value("id"_L1).toString().toLatin1()));
    QVERIFY(!again.body.contains("sbt_"));
    QCOMPARE(fixture.count("api_tokens"), 1);
}

void TestTokenRoutes::tokenCanSubmitAndApproveRequests()
{
    BrokerFixture fixture;
    const QByteArray developer = fixture.makeToken(u"developer"_s);
    const QByteArray approver = fixture.makeToken(u"approver"_s);
    const QJsonObject me = with(fixture, developer, "GET", mePath).object();
    QCOMPARE(me.value("email"_L1).toString(), u"developer@example.org"_s);
    QVERIFY(!me.contains("session_expires_at"_L1));
    const Reply asked = with(
        fixture, developer, "POST", u"/api/v1/requests"_s,
        R"({"target_provider_type":"file","target_secret_ref":"a/b","justification":"x","key_values":{"K":"v"}})");
    QCOMPARE(asked.status, 201);
    const QString request = u"/api/v1/requests/"_s + asked.object().value("id"_L1).toString();
    // A vote with a user's token counts as that user's vote.
    QCOMPARE(with(fixture, approver, "POST", request + u"/approve"_s, "{}").status, 200);
    QCOMPARE(with(fixture, developer, "GET", request).object().value("status"_L1).toString(),
             u"approved"_s);
}

void TestTokenRoutes::restrictedTokenHasOnlyItsListedPermissions()
{
    BrokerFixture fixture;
    const QByteArray lists = fixture.makeToken(u"admin"_s, R"(["agent.list"])");
    const QByteArray nothing = fixture.makeToken(u"admin"_s, "[]");
    QCOMPARE(with(fixture, lists, "GET", u"/api/v1/agents"_s).status, 200);
    QCOMPARE(with(fixture, nothing, "GET", u"/api/v1/agents"_s).error(), u"missing_permission"_s);
    QCOMPARE(with(fixture, lists, "GET", u"/api/v1/audit-events"_s).error(),
             u"missing_permission"_s);
    QCOMPARE(with(fixture, lists, "GET", mePath).object().value("permissions"_L1).toArray(),
             QJsonArray{u"agent.list"_s});
    // Without the permission, the token shows no requests or grants of other users, either.
    const QString request = u"/api/v1/requests/"_s + fixture.submitPatch();
    QCOMPARE(with(fixture, lists, "GET", request).status, 404);
    QCOMPARE(with(fixture, lists, "GET", u"/api/v1/requests"_s).json().toArray().size(), 0);
    QCOMPARE(with(fixture, lists, "GET", u"/api/v1/user-roles"_s).json().toArray().size(), 1);
    const QByteArray roles = fixture.makeToken(u"admin"_s, R"(["role.edit"])");
    QCOMPARE(with(fixture, roles, "POST", u"/api/v1/roles"_s,
                  R"({"name":"x","permissions":["role.edit"]})")
                 .status,
             201);
    QCOMPARE(with(fixture, roles, "POST", u"/api/v1/roles"_s,
                  R"({"name":"y","permissions":["audit.read"]})")
                 .error(),
             u"escalation"_s);
}

/// Somebody else may have had the account before it got its role.
void TestTokenRoutes::tokenDoesNotGainPermissionsGrantedLater()
{
    BrokerFixture fixture;
    const QByteArray early = fixture.makeToken(u"nobody"_s);
    const QByteArray whole = fixture.makeToken(u"developer"_s);
    for (const QString &name : {u"nobody"_s, u"developer"_s})
        fixture.grant(fixture.idOf(name), u"approver"_s, "{}");
    const QString request = u"/api/v1/requests/"_s + fixture.submitPatch();
    QCOMPARE(with(fixture, early, "POST", request + u"/approve"_s, "{}").status, 404);
    QCOMPARE(with(fixture, whole, "GET", request).object().value("may_decide"_L1),
             QJsonValue(false));
    QCOMPARE(with(fixture, whole, "GET", u"/api/v1/agents"_s).status, 200);
    fixture.sql("DELETE FROM user_roles");
    QCOMPARE(with(fixture, whole, "GET", u"/api/v1/agents"_s).status, 403);
}

/// Servers up to version 0.2.0 created tokens without a list.
void TestTokenRoutes::legacyTokensHaveOwnersCurrentPermissions()
{
    BrokerFixture fixture;
    const QByteArray whole = fixture.makeToken(u"developer"_s);
    fixture.sql("UPDATE api_tokens SET permissions = NULL");
    QCOMPARE(with(fixture, whole, "GET", u"/api/v1/audit-events"_s).status, 403);
    fixture.grant(fixture.idOf(u"developer"_s), u"auditor"_s, "{}");
    QCOMPARE(with(fixture, whole, "GET", u"/api/v1/audit-events"_s).status, 200);
    const QJsonValue shown =
        fixture.get(tokensOf(fixture.idOf(u"developer"_s)), u"developer"_s).json()[0];
    QCOMPARE(shown[u"all_permissions"], QJsonValue(true));
    QVERIFY(shown[u"permissions"].toArray().contains(u"audit.read"_s));
}

void TestTokenRoutes::auditEventsIncludeTokenName()
{
    BrokerFixture fixture;
    const QByteArray token = fixture.makeToken(u"admin"_s);
    const QByteArray id = fixture.value("SELECT id FROM api_tokens").toLatin1();
    QCOMPARE(with(fixture, token, "POST", u"/api/v1/roles"_s, R"({"name":"made by token"})").status,
             201);
    QCOMPARE(fixture.count("audit_events WHERE action = 'role.create' AND actor = 'user:" +
                           idText(fixture.idOf(u"admin"_s)) +
                           R"(' AND metadata @> '{"token_id":")" + id +
                           R"(","token_name":"of admin","name":"made by token"}')"),
             1);
    // Rejected calls are audited with the token's name, too.
    QCOMPARE(with(fixture, token, "POST", u"/api/v1/user-roles"_s, "{}").status, 403);
    QCOMPARE(fixture.count("audit_events WHERE status = 'denied' AND metadata->>'token_id' = '" +
                           id + "'"),
             1);
    QCOMPARE(fixture.post(u"/api/v1/roles"_s, u"admin"_s, R"({"name":"made by session"})").status,
             201);
    QCOMPARE(fixture.count("audit_events WHERE action = 'role.create' AND jsonb_exists(metadata, "
                           "'token_id')"),
             1);
}

void TestTokenRoutes::expiryAndRevocationTakeEffectImmediately()
{
    BrokerFixture fixture;
    const QString path = tokensOf(fixture.idOf(u"developer"_s));
    const QByteArray token = fixture.makeToken(u"developer"_s);
    const QString id = fixture.value("SELECT id FROM api_tokens");
    QCOMPARE(with(fixture, token, "GET", mePath).status, 200);
    QCOMPARE(fixture.call("DELETE", path + u'/' + id, u"developer"_s).status, 204);
    const Reply refused = with(fixture, token, "GET", mePath);
    QCOMPARE(refused.status, 401);
    QCOMPARE(refused.error(), u"unauthenticated"_s);
    QCOMPARE(fixture.get(path, u"developer"_s).json().toArray().size(), 0);
    QCOMPARE(fixture.call("DELETE", path + u'/' + id, u"developer"_s).status, 404);
    QCOMPARE(fixture.call("DELETE", path + u"/x"_s, u"developer"_s).error(), u"invalid_id"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'token.revoke' AND metadata->>'name' = "
                           "'of developer'"),
             1);
    const QByteArray other = fixture.makeToken(u"developer"_s);
    fixture.sql("UPDATE api_tokens SET expires_at = now()");
    QCOMPARE(with(fixture, other, "GET", mePath).status, 401);
    // Expired tokens stay in the list, so that users can distinguish them from unknown ones.
    QCOMPARE(fixture.get(path, u"developer"_s).json().toArray().size(), 1);
}

void TestTokenRoutes::tokensCannotCreateTokensPasswordsOrGrants()
{
    BrokerFixture fixture;
    const QByteArray token = fixture.makeToken(u"admin"_s);
    const QUuid admin = fixture.idOf(u"admin"_s);
    const QUuid robot = fixture.addServiceAccount(u"robot"_s);
    const QString developer = fixture.idOf(u"developer"_s).toString(QUuid::WithoutBraces);
    for (const auto &[method, path, body] :
         std::vector<std::tuple<QByteArray, QString, QByteArray>>{
             {"POST", tokensOf(admin), hour},
             {"POST", tokensOf(robot), hour},
             {"PUT", u"/api/v1/users/%1/password"_s.arg(developer),
              R"({"password":"a quite different one"})"},
             {"POST", u"/api/v1/auth/password"_s,
              R"({"current_password":"x","new_password":"a quite different one"})"},
             {"POST", u"/api/v1/user-roles"_s,
              R"({"user_id":")" + developer.toLatin1() +
                  R"(","role_id":"5b000000-0000-4000-8000-000000000001"})"},
             {"POST", u"/api/v1/auth/logout"_s, ""}}) {
        const Reply reply = with(fixture, token, method, path, body);
        QVERIFY2(reply.status == 403, qPrintable(path));
        QVERIFY2(reply.error() == u"forbidden", qPrintable(path));
    }
    QCOMPARE(fixture.count("api_tokens"), 1);
    QCOMPARE(fixture.count("user_roles"), 4);
}

void TestTokenRoutes::tokenCanRevokeItselfButNotOwnersOtherTokens()
{
    BrokerFixture fixture;
    const QString path = tokensOf(fixture.idOf(u"developer"_s));
    const QByteArray first = fixture.makeToken(u"developer"_s);
    const QString firstId = fixture.value("SELECT id FROM api_tokens");
    const QByteArray second = fixture.makeToken(u"developer"_s);
    QCOMPARE(with(fixture, first, "GET", path).json().toArray().size(), 2);
    const QString secondId =
        fixture.value("SELECT id FROM api_tokens WHERE id <> '" + firstId.toLatin1() + "'");
    QCOMPARE(with(fixture, first, "DELETE", path + u'/' + secondId).error(), u"forbidden"_s);
    QCOMPARE(with(fixture, first, "DELETE", path + u'/' + firstId).status, 204);
    QCOMPARE(with(fixture, first, "GET", mePath).status, 401);
    QCOMPARE(with(fixture, second, "GET", mePath).status, 200);
}

void TestTokenRoutes::ownerCanRevokeAllTokensAtOnce()
{
    BrokerFixture fixture;
    const QString path = tokensOf(fixture.idOf(u"developer"_s));
    const QByteArray first = fixture.makeToken(u"developer"_s);
    const QByteArray second = fixture.makeToken(u"developer"_s);
    const QByteArray others = fixture.makeToken(u"approver"_s);
    const auto revokeAll = [&](const QString &who) { return fixture.call("DELETE", path, who); };
    QCOMPARE(with(fixture, first, "DELETE", path).error(), u"forbidden"_s);
    QCOMPARE(revokeAll(u"approver"_s).status, 404);
    QCOMPARE(revokeAll(u"admin"_s).error(), u"forbidden"_s);
    QCOMPARE(revokeAll(u"developer"_s).object(),
             (QJsonObject{{u"revoked"_s, 2}, {u"trusts_deleted"_s, 0}}));
    for (const QByteArray &token : {first, second})
        QCOMPARE(with(fixture, token, "GET", mePath).status, 401);
    QCOMPARE(with(fixture, others, "GET", mePath).status, 200);
    QCOMPARE(revokeAll(u"developer"_s).object(),
             (QJsonObject{{u"revoked"_s, 0}, {u"trusts_deleted"_s, 0}}));
    QCOMPARE(fixture.count("audit_events WHERE action = 'token.revoke'"), 1);
}

void TestTokenRoutes::revokeAllIncludesConcurrentlyCreatedToken()
{
    BrokerFixture fixture;
    const QUuid developer = fixture.idOf(u"developer"_s);
    (void)fixture.tokenOf(u"developer"_s);
    std::atomic<bool> isCreated = false;
    std::atomic<bool> hasResponse = false;
    std::thread creation([&] {
        {
            storage::Transaction tx(fixture.db.database.connection());
            storage::user_roles::lockChanges(tx);
            const QUuid id = QUuid::createUuid();
            storage::api_tokens::insert(tx, {.id = id, .userId = developer, .name = u"new"_s},
                                        QByteArray(32, 'h'), 3600);
            isCreated = storage::api_tokens::find(tx, id).has_value();
            while (!hasResponse &&
                   fixture.count("pg_stat_activity WHERE wait_event_type = 'Lock' AND "
                                 "datname = current_database()") == 0)
                QTest::qSleep(5);
            tx.commit();
        }
        fixture.db.database.closeThreadConnection();
    });
    while (!isCreated)
        QTest::qSleep(5);
    const Reply revoked = fixture.call("DELETE", tokensOf(developer), u"developer"_s);
    hasResponse = true;
    creation.join();
    QCOMPARE(revoked.object(), (QJsonObject{{u"revoked"_s, 1}, {u"trusts_deleted"_s, 0}}));
}

void TestTokenRoutes::serviceAccountTokensAreManagedWithoutEscalation()
{
    BrokerFixture fixture;
    fixture.sql("INSERT INTO roles (name, permissions) VALUES "
                "('users', '[\"user.edit\",\"agent.list\",\"secret.list\"]')");
    fixture.addUser(u"helper"_s, {u"users"_s});
    const QUuid robot = fixture.addServiceAccount(u"robot"_s, {u"developer"_s});
    const QString path = tokensOf(robot);
    // A token with all permissions of the account would exceed those of `helper`.
    const Reply more = fixture.post(path, u"helper"_s, hour);
    QCOMPARE(more.status, 403);
    QCOMPARE(more.error(), u"escalation"_s);
    const QByteArray narrow = fixture.makeToken(u"robot"_s, R"(["agent.list"])", u"helper"_s);
    const QJsonObject me = with(fixture, narrow, "GET", mePath).object();
    QCOMPARE(me.value("kind"_L1).toString(), u"service"_s);
    QCOMPARE(me.value("permissions"_L1).toArray(), QJsonArray{u"agent.list"_s});
    // Without a list, the token gets the account's current permissions, but not later ones.
    const QByteArray whole = fixture.makeToken(u"robot"_s, {}, u"admin"_s);
    fixture.grant(robot, u"auditor"_s, "{}");
    QCOMPARE(with(fixture, whole, "GET", u"/api/v1/audit-events"_s).error(),
             u"missing_permission"_s);
    QCOMPARE(with(fixture, whole, "GET", u"/api/v1/agents"_s).status, 200);
    QCOMPARE(fixture.count("audit_events WHERE action = 'token.create' AND actor = 'user:" +
                           idText(fixture.idOf(u"helper"_s)) + "'"),
             1);
    // An administrator's token can revoke tokens, because that grants nothing.
    const QByteArray admin = fixture.makeToken(u"admin"_s);
    const QJsonArray listed = fixture.get(path, u"helper"_s).json().toArray();
    QCOMPARE(listed.size(), 2);
    QCOMPARE(with(fixture, admin, "DELETE", path + u'/' + listed[0][u"id"].toString()).status, 204);
    QCOMPARE(fixture.call("DELETE", path + u'/' + listed[1][u"id"].toString(), u"helper"_s).status,
             204);
    QCOMPARE(with(fixture, whole, "GET", mePath).status, 401);
    QCOMPARE(with(fixture, narrow, "GET", mePath).status, 401);
}

void TestTokenRoutes::serviceAccountsCannotVote()
{
    BrokerFixture fixture;
    fixture.addServiceAccount(u"robot"_s, {u"approver"_s, u"developer"_s});
    const QByteArray token = fixture.makeToken(u"robot"_s, {}, u"admin"_s);
    const QString request = u"/api/v1/requests/"_s + fixture.submitPatch();
    const Reply vote = with(fixture, token, "POST", request + u"/approve"_s, "{}");
    QCOMPARE(vote.status, 403);
    QCOMPARE(vote.error(), u"not_eligible"_s);
    QCOMPARE(with(fixture, token, "POST", request + u"/reject"_s, R"({"reason":"no"})").status,
             403);
    QCOMPARE(fixture.count("approvals"), 0);
    // A service account can submit requests.
    QCOMPARE(
        with(fixture, token, "POST", u"/api/v1/requests/read"_s,
             R"({"target_provider_type":"file","target_secret_ref":"a/b","justification":"x"})")
            .status,
        201);
}

void TestTokenRoutes::otherUsersTokensAreInaccessible()
{
    BrokerFixture fixture;
    const QString path = tokensOf(fixture.idOf(u"developer"_s));
    fixture.makeToken(u"developer"_s);
    const QString token = path + u'/' + fixture.value("SELECT id FROM api_tokens");
    // Users who cannot list users get 404. Administrators get 403, because these tokens belong to
    // their owner.
    for (const auto &[name, status] : {std::pair(u"approver"_s, 404), std::pair(u"auditor"_s, 404),
                                       std::pair(u"admin"_s, 403)}) {
        QCOMPARE(fixture.get(path, name).status, status);
        QCOMPARE(fixture.post(path, name, hour).status, status);
        QCOMPARE(fixture.call("DELETE", token, name).status, status);
    }
    QCOMPARE(fixture.get(tokensOf(QUuid::createUuid()), u"admin"_s).status, 404);
    // A token has no path under another user.
    const QString robot = tokensOf(fixture.addServiceAccount(u"robot"_s));
    QCOMPARE(fixture.call("DELETE", robot + u'/' + token.section(u'/', -1), u"admin"_s).status,
             404);
    QCOMPARE(fixture.count("api_tokens WHERE revoked_at IS NULL"), 1);
}

void TestTokenRoutes::lastUseTimeIsRecorded()
{
    BrokerFixture fixture;
    const QString path = tokensOf(fixture.idOf(u"developer"_s));
    const QByteArray token = fixture.makeToken(u"developer"_s);
    const auto shown = [&] {
        return fixture.get(path, u"developer"_s).json()[0][u"last_used_at"].toString();
    };
    QCOMPARE(shown(), QString());
    QCOMPARE(with(fixture, token, "GET", mePath).status, 200);
    const QString first = shown();
    QVERIFY(!first.isEmpty());
    // The time is updated at most once a minute.
    QCOMPARE(with(fixture, token, "GET", mePath).status, 200);
    QCOMPARE(shown(), first);
    fixture.sql("UPDATE api_tokens SET last_used_at = now() - interval '2 minutes'");
    QCOMPARE(with(fixture, token, "GET", mePath).status, 200);
    QVERIFY(shown() >= first);
}

void TestTokenRoutes::invalidTokensAreAuditedOncePerMinute()
{
    BrokerFixture fixture;
    const QByteArray token = fixture.makeToken(u"developer"_s);
    for (const QByteArray &wrong :
         {token.left(46) + (token.endsWith('A') ? "B" : "A"), token.toUpper(), token.chopped(1),
          token + "A", "sbt_" + QByteArray(43, 'A')})
        QCOMPARE(with(fixture, wrong, "GET", mePath).status, 401);
    // One row for all attempts of a minute, or two if the minute changes in between.
    const int rows =
        fixture.count("audit_events WHERE action = 'auth.token' AND status = 'denied'");
    QVERIFY(rows >= 1 && rows <= 2);
}

QTEST_GUILESS_MAIN(TestTokenRoutes)
#include "tst_token_routes.moc"
