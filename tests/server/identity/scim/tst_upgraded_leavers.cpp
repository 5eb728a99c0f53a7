// The upgrade takes the groups from those whom SCIM has deactivated, and gives nobody anything.
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/database/migrator.h"
#include "tests/support/services/postgres_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PostgresFixture;

namespace {

/// The last migration of version 0.7.0.
constexpr int seventhRelease = 126;

/// `revived` was enabled by hand while SCIM had no token. A login has suspended `moved`.
const QByteArray people = R"(
    INSERT INTO users (email, display_name, enabled)
    SELECT name || '@example.org', name, name <> 'left' FROM unnest(ARRAY['left', 'moved', 'revived', 'stays']) AS name;
    INSERT INTO scim_users (id, user_id, user_name, active) SELECT id, id, email, display_name IN ('moved', 'stays') FROM users;
    INSERT INTO scim_groups (id, display_name) VALUES (gen_random_uuid(), 'approver');
    INSERT INTO scim_members SELECT g.id, u.id, u.display_name = 'moved' FROM scim_groups g, users u;
    INSERT INTO user_identities (user_id, issuer, subject, groups) SELECT id, 'i', email, '["admin"]' FROM users;
    INSERT INTO group_roles (group_name, role_id) SELECT name, id FROM roles;
    INSERT INTO user_roles (user_id, role_id, from_group)
    SELECT user_id, role_id, true FROM user_groups JOIN group_roles USING (group_name)
    UNION ALL SELECT u.id, r.id, false FROM users u, roles r WHERE r.name = 'developer' AND u.display_name = 'left')";

/// Returns `name:what` for each row of a query with the columns `user_id` and `what`.
QString listed(const QString &url, const QByteArray &query)
{
    return test::sqlValue(url, "SELECT string_agg(u.display_name || ':' || what, ' ' ORDER BY "
                               "u.display_name, what) FROM (" +
                                   query + ") q JOIN users u ON u.id = q.user_id");
}

} // namespace

class TestUpgradedLeavers : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void upgradeRevokesGroupRolesOnlyFromDeprovisionedUsers_data()
    {
        QTest::addColumn<bool>("usesScim");
        QTest::newRow("with SCIM") << true;
        QTest::newRow("after the end of SCIM") << false;
    }

    void upgradeRevokesGroupRolesOnlyFromDeprovisionedUsers()
    {
        QFETCH(const bool, usesScim);
        const QString url = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
        test::runSql(
            url,
            "SET client_min_messages = warning; DROP SCHEMA public CASCADE; CREATE SCHEMA public");
        const storage::Database database({.url = url});
        const std::vector<storage::Migration> all = storage::embeddedMigrations();
        storage::Migrator(database, {all.begin(), all.begin() + seventhRelease}).apply();
        test::runSql(url, people);
        if (usesScim)
            test::runSql(url, "INSERT INTO scim_tokens (id, name, bearer_hash, created_by) VALUES "
                              "(gen_random_uuid(), 't', sha256('t'), 'system')");

        storage::Migrator(database, all).apply();

        QCOMPARE(listed(url, "SELECT user_id, group_name AS what FROM user_groups"),
                 u"moved:admin %1stays:admin stays:approver"_s.arg(
                     usesScim ? QString() : u"revived:admin revived:approver "_s));
        QCOMPARE(
            listed(url,
                   "SELECT user_id, r.name AS what FROM user_roles JOIN roles r ON r.id = role_id"),
            u"left:developer moved:admin revived:admin %1stays:admin stays:approver"_s.arg(
                usesScim ? QString() : u"revived:approver "_s));
        QCOMPARE(
            listed(url, "SELECT (metadata ->> 'user_id')::uuid AS user_id, metadata ->> 'role' AS "
                        "what FROM audit_events WHERE action = 'user_role.revoke'"),
            u"left:admin left:approver%1"_s.arg(usesScim ? u" revived:approver"_s : QString()));
        QCOMPARE(test::sqlValue(url, "SELECT count(*) FROM scim_members"), u"4"_s);
    }
};

QTEST_GUILESS_MAIN(TestUpgradedLeavers)
#include "tst_upgraded_leavers.moc"
