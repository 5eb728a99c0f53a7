// Each call counts the caller's rights of that moment (S7). Here they change between two calls.
#include "tests/support/broker/broker_fixture.h"

#include <chrono>
#include <thread>

#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

/// Other tests have databases in the same cluster.
QByteArray locksWhere(const QByteArray &condition)
{
    return "pg_locks l JOIN pg_database d ON d.oid = l.database "
           "WHERE d.datname = current_database() AND " +
           condition;
}

bool waitForLock(const BrokerFixture &fixture, const QByteArray &condition)
{
    return test::waitUntil([&] { return fixture.count(locksWhere(condition)) == 1; });
}

} // namespace

class TestChangedRights : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void lossOfSessionOrPermissionAppliesImmediately_data();
    void lossOfSessionOrPermissionAppliesImmediately();
    void grantSeenDuringDryRunIsNotCachedAfterRevocation();
    void newGrantsApplyImmediately();
    void roleEditConcurrentWithGrantAppliesAfterCommit();
    void revokedApproverNoLongerSeesRequest();
    void grantAndRoleChangesDoNotChangeUserUpdatedAt();
    void writesFromRevokedSessionsHaveNoSideEffects();
    void apiTokenChangesApplyImmediately();
    void agentSecretChangesApplyImmediately();
    void revokedAgentCannotHeartbeatOrClaimJobs();
    void sessionStaysValidWhileUsersTableIsRewritten();
};

void TestChangedRights::lossOfSessionOrPermissionAppliesImmediately_data()
{
    QTest::addColumn<QByteArray>("change");
    QTest::addColumn<int>("status");
    const auto row = [](const char *name, const char *change, int status) {
        QTest::newRow(name) << QByteArray(change) << status;
    };
    row("logged out", "UPDATE sessions SET revoked_at = now()", 401);
    row("expired", "UPDATE sessions SET expires_at = now() - interval '1 second'", 401);
    row("deleted session", "DELETE FROM sessions", 401);
    row("disabled", "UPDATE users SET enabled = false", 401);
    row("must change the password", "UPDATE users SET password_needs_change = true", 403);
    row("grant revoked", "DELETE FROM user_roles", 403);
    row("all grants removed", "TRUNCATE user_roles", 403);
    row("grant moved to somebody else",
        "UPDATE user_roles SET user_id = (SELECT id FROM users WHERE email LIKE 'nobody@%') "
        "WHERE role_id = (SELECT id FROM roles WHERE name = 'admin')",
        403);
    row("grant limited", R"(UPDATE user_roles SET scope = '{"cluster_name":"eu"}')", 403);
    row("role changed", R"(UPDATE roles SET permissions = '["secret.approve"]')", 403);
}

void TestChangedRights::lossOfSessionOrPermissionAppliesImmediately()
{
    QFETCH(QByteArray, change);
    QFETCH(int, status);
    BrokerFixture fixture;
    const QString path = u"/api/v1/users"_s;
    QCOMPARE(fixture.get(path, u"admin"_s).status, 200);
    fixture.sql(change);
    const int users = fixture.count("users");
    QCOMPARE(
        fixture.post(path, u"admin"_s, R"({"email":"new@example.org","kind":"service"})").status,
        status);
    QCOMPARE(fixture.count("users"), users);
    QCOMPARE(fixture.get(path, u"admin"_s).status, status);
    QCOMPARE(fixture.get(path, u"admin"_s).status, status);
}

/// A grant that comes while the caller is read must not be remembered without its end.
void TestChangedRights::grantSeenDuringDryRunIsNotCachedAfterRevocation()
{
    BrokerFixture fixture;
    const QString path = u"/api/v1/users"_s;
    QCOMPARE(fixture.get(path, u"developer"_s).status, 403);
    const QByteArray user = fixture.idOf(u"developer"_s).toByteArray(QUuid::WithoutBraces);
    // Each look at the roles takes a while, so that the grant falls between two of them.
    fixture.sql("ALTER TABLE roles RENAME TO stored_roles");
    fixture.sql("CREATE VIEW roles AS WITH pause AS MATERIALIZED (SELECT pg_sleep(0.5)) "
                "SELECT s.* FROM stored_roles s, pause");
    fixture.sql("GRANT SELECT ON roles TO sb_app");
    std::thread admin([&] {
        std::this_thread::sleep_for(std::chrono::milliseconds(750));
        fixture.sql("INSERT INTO user_roles (user_id, role_id) SELECT '" + user +
                    "', id FROM stored_roles WHERE name = 'admin'");
    });
    const Reply dry = fixture.post(
        u"/api/v1/dry-run"_s, u"developer"_s,
        R"({"calls":[{"method":"POST","path":"/api/v1/projects","body":{"name":"x"}}]})");
    admin.join();
    QCOMPARE(dry.status, 200);
    fixture.sql("DELETE FROM user_roles WHERE user_id = '" + user +
                "' AND role_id = (SELECT id FROM stored_roles WHERE name = 'admin')");
    fixture.sql("DROP VIEW roles");
    fixture.sql("ALTER TABLE stored_roles RENAME TO roles");
    QCOMPARE(fixture.get(path, u"developer"_s).status, 403);
}

void TestChangedRights::newGrantsApplyImmediately()
{
    BrokerFixture fixture;
    const QString path = u"/api/v1/users"_s;
    QCOMPARE(fixture.get(path, u"nobody"_s).status, 403);
    fixture.grant(fixture.idOf(u"nobody"_s), u"admin"_s, "{}");
    QCOMPARE(fixture.get(path, u"nobody"_s).status, 200);
}

/// The role's new permissions are committed after those who made the grant and who use it have seen
/// the old ones.
void TestChangedRights::roleEditConcurrentWithGrantAppliesAfterCommit()
{
    BrokerFixture fixture;
    const QString path = u"/api/v1/users"_s;
    // Shows by a lock that it has changed the role, and commits when a user is named "done".
    std::thread admin([&] {
        fixture.sql("BEGIN; SET LOCAL statement_timeout = '60s'; "
                    "UPDATE roles SET permissions = '[]' WHERE name = 'admin'; "
                    "SELECT pg_advisory_xact_lock(4711); "
                    "DO $$ BEGIN WHILE NOT EXISTS (SELECT FROM users WHERE display_name = 'done') "
                    "LOOP PERFORM pg_sleep(0.01); END LOOP; END $$; COMMIT");
    });
    const bool isChanged = waitForLock(fixture, "locktype = 'advisory' AND objid = 4711");
    fixture.grant(fixture.idOf(u"nobody"_s), u"admin"_s, "{}");
    const int during = fixture.get(path, u"nobody"_s).status;
    fixture.addUser(u"done"_s);
    admin.join();
    QVERIFY(isChanged);
    QCOMPARE(during, 200);
    QCOMPARE(fixture.get(path, u"nobody"_s).status, 403);
}

void TestChangedRights::revokedApproverNoLongerSeesRequest()
{
    BrokerFixture fixture;
    const QString path = u"/api/v1/requests/"_s + fixture.submitPatch();
    for (int count = 0; count < 2; ++count)
        QVERIFY(fixture.get(path, u"approver"_s).object().value("may_decide"_L1).toBool());
    fixture.sql("DELETE FROM user_roles WHERE user_id = (SELECT id FROM users WHERE email LIKE "
                "'approver@%')");
    QCOMPARE(fixture.get(path, u"approver"_s).status, 404);
    const Reply list = fixture.get(u"/api/v1/requests"_s, u"approver"_s);
    QVERIFY(list.json().toArray().isEmpty());
}

void TestChangedRights::grantAndRoleChangesDoNotChangeUserUpdatedAt()
{
    BrokerFixture fixture;
    const auto changedAt = [&] {
        return fixture.value("SELECT updated_at FROM users WHERE email LIKE 'nobody@%'");
    };
    const QString before = changedAt();
    fixture.grant(fixture.idOf(u"nobody"_s), u"developer"_s, "{}");
    fixture.sql("UPDATE roles SET permissions = '[]' WHERE name = 'developer'");
    QCOMPARE(changedAt(), before);
    fixture.sql("UPDATE users SET display_name = 'Nobody'");
    QVERIFY(changedAt() != before);
}

void TestChangedRights::writesFromRevokedSessionsHaveNoSideEffects()
{
    BrokerFixture fixture;
    const QString id = fixture.submitPatch();
    const QString path = u"/api/v1/requests/"_s + id;
    QCOMPARE(fixture.get(path, u"approver"_s).status, 200);
    fixture.sql("UPDATE sessions SET revoked_at = now()");
    QCOMPARE(fixture.post(path + u"/approve"_s, u"approver"_s).status, 401);
    QCOMPARE(
        fixture.post(path + u"/approve"_s, u"approver"_s, "{}", {{"Idempotency-Key"_ba, "k"_ba}})
            .status,
        401);
    QCOMPARE(fixture.count("approvals"), 0);
    QCOMPARE(fixture.count("idempotency_keys"), 0);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.approve'"), 0);
}

void TestChangedRights::apiTokenChangesApplyImmediately()
{
    BrokerFixture fixture;
    const test::Call call{.path = u"/api/v1/users"_s,
                          .headers = test::bearer(fixture.makeToken(u"admin"_s))};
    const auto currentStatus = [&] { return fixture.http->send(call).status; };
    QCOMPARE(currentStatus(), 200);
    QCOMPARE(currentStatus(), 200);
    fixture.sql("UPDATE api_tokens SET permissions = '[]'");
    QCOMPARE(currentStatus(), 403);
    fixture.sql("UPDATE api_tokens SET permissions = NULL");
    QCOMPARE(currentStatus(), 200);
    fixture.sql("DELETE FROM user_roles");
    QCOMPARE(currentStatus(), 403);
    fixture.sql("UPDATE api_tokens SET revoked_at = now()");
    QCOMPARE(currentStatus(), 401);
}

void TestChangedRights::agentSecretChangesApplyImmediately()
{
    BrokerFixture fixture;
    auto agent = fixture.mintAgent();
    const auto beat = [&] { return fixture.asAgent(agent, "POST", u"/heartbeat"_s).status; };
    QCOMPARE(beat(), 204);
    QCOMPARE(beat(), 204);
    const QByteArray secret = std::exchange(agent.secret, "wrong"_ba);
    QCOMPARE(beat(), 401);
    agent.secret = secret;
    QCOMPARE(beat(), 204);
    // A new secret without a time in which the old one is still valid.
    fixture.sql("UPDATE agents SET secret_hash = sha256('other')");
    QCOMPARE(beat(), 401);
}

void TestChangedRights::revokedAgentCannotHeartbeatOrClaimJobs()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    fixture.approve(fixture.submitPatch());
    QCOMPARE(fixture.asAgent(agent, "POST", u"/heartbeat"_s).status, 204);
    fixture.sql("UPDATE agents SET status = 'revoked', last_seen_at = NULL");
    QCOMPARE(fixture.asAgent(agent, "POST", u"/heartbeat"_s).status, 401);
    QCOMPARE(fixture.asAgent(agent, "POST", u"/jobs/claim"_s).status, 401);
    QCOMPARE(fixture.count("agents WHERE last_seen_at IS NOT NULL"), 0);
    QCOMPARE(fixture.count("sync_jobs WHERE status <> 'queued'"), 0);
}

/// As by a migration. A statement whose snapshot is older than the rewrite sees an empty table.
void TestChangedRights::sessionStaysValidWhileUsersTableIsRewritten()
{
    BrokerFixture fixture;
    const QString path = u"/api/v1/users/me"_s;
    QCOMPARE(fixture.get(path, u"developer"_s).status, 200);
    const QByteArray ofUsers = "relation = 'users'::regclass AND ";
    // Commits when the call waits for the table.
    std::thread migration([&] {
        fixture.sql("BEGIN; SET LOCAL statement_timeout = '60s'; "
                    "ALTER TABLE users ADD COLUMN spare uuid DEFAULT gen_random_uuid(); "
                    "DO $$ BEGIN WHILE NOT EXISTS (SELECT FROM " +
                    locksWhere(ofUsers + "NOT granted") +
                    ") LOOP "
                    "PERFORM pg_sleep(0.01); END LOOP; END $$; COMMIT");
    });
    const bool isRewritten =
        waitForLock(fixture, ofUsers + "granted AND mode = 'AccessExclusiveLock'");
    const int status = fixture.get(path, u"developer"_s).status;
    migration.join();
    QVERIFY(isRewritten);
    QCOMPARE(status, 200);
}

QTEST_GUILESS_MAIN(TestChangedRights)
#include "tst_changed_rights.moc"
