// Upgrade of a database that the `sb-server init` of an older version created. The new version adds
// a table.
#include "server/platform/database/conninfo.h"
#include "server/platform/database/embedded_migrations.h"
#include "server/platform/database/migrator.h"
#include "tests/support/fakes/fake_vault.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/services/own_cluster.h"
#include "tests/support/services/postgres_fixture.h"

#include <algorithm>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

class TestUpgrade : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void unknownAppRoleFailsWithoutMigrating();
    void migrateGrantsAppRoleAccessToNewTables();
    void migrateSuggestsAppRoleOptionAfterRestore();

private:
    [[nodiscard]] storage::SchemaFit fitOfOlderVersion() const;

    QTemporaryDir m_dir;
    std::vector<storage::Migration> m_older = storage::embeddedMigrations();
    /// The database URLs of the owner and of the server.
    QString m_owner;
    QString m_server;
};

void TestUpgrade::initTestCase()
{
    // Creates roles and databases in the cluster.
    test::useOwnCluster();
    const QString cluster = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
    const QString file = m_dir.filePath(u"server.env"_s);
    const FakeVault vault;
    const Ended made = runServer({u"init"_s, u"--database-url"_s, cluster, u"--admin-email"_s,
                                  u"ada@example.org"_s, u"--env-file"_s, file, u"--owner-role"_s,
                                  u"made_owner"_s, u"--app-role"_s, u"made app"_s},
                                 {{u"SB_KMS_BACKEND"_s, u"vault-transit"_s},
                                  {u"SB_KMS_VAULT_ADDR"_s, vault.url().toString()},
                                  {u"SB_KMS_VAULT_TOKEN"_s, u"s.token"_s},
                                  {u"SB_KMS_VAULT_KEY"_s, u"broker"_s}});
    QVERIFY2(made.exitCode == 0, made.error.constData());
    m_server = settingsFrom(file).at(u"DATABASE_URL"_s);
    m_owner = storage::conninfoWith(
        cluster, {{u"dbname"_s, u"secret_broker"_s}, {u"options"_s, u"-c role=made_owner"_s}});

    const auto isNew = [](const auto &one) { return one.sql.contains("notification_outbox"); };
    m_older.erase(std::find_if(m_older.begin(), m_older.end(), isNew), m_older.end());
    runSql(m_owner, "SET client_min_messages = warning; DROP SCHEMA public CASCADE; "
                    "CREATE SCHEMA public");
    const storage::Database database({.url = m_owner});
    storage::Migrator(database, m_older).apply();
    // The current grants include tables that the older version did not have, so this test sets the
    // old ones.
    runSql(m_owner, "GRANT USAGE ON SCHEMA public TO \"made app\"; "
                    "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO "
                    "\"made app\"; REVOKE UPDATE, DELETE ON audit_events FROM \"made app\"");
}

storage::SchemaFit TestUpgrade::fitOfOlderVersion() const
{
    const storage::Database database({.url = m_owner});
    return storage::Migrator(database, m_older).state().fit;
}

void TestUpgrade::unknownAppRoleFailsWithoutMigrating()
{
    const Ended ended = runServer({u"migrate"_s, u"--app-role"_s, u"secret-broker"_s},
                                  {{u"DATABASE_URL"_s, m_owner}});
    QCOMPARE(ended.exitCode, 1);
    QVERIFY2(ended.error.contains("The role “secret-broker” does not exist"),
             ended.error.constData());
    QCOMPARE(fitOfOlderVersion(), storage::SchemaFit::Current);
}

void TestUpgrade::migrateGrantsAppRoleAccessToNewTables()
{
    const Ended ended = runServer({u"migrate"_s}, {{u"DATABASE_URL"_s, m_owner}});
    QVERIFY2(ended.exitCode == 0, ended.error.constData());
    QCOMPARE(fitOfOlderVersion(), storage::SchemaFit::Foreign);
    QVERIFY2(ended.out.contains("made app"), ended.out.constData());
    QCOMPARE(sqlValue(m_server, "SELECT count(*) FROM notification_outbox"), u"0"_s);
    // The server's own role may run migrate, although it cannot grant anything.
    QCOMPARE(runServer({u"migrate"_s}, {{u"DATABASE_URL"_s, m_server}}).exitCode, 0);
}

/// A backup contains no roles and no grants.
void TestUpgrade::migrateSuggestsAppRoleOptionAfterRestore()
{
    runSql(m_owner, "REVOKE ALL ON ALL TABLES IN SCHEMA public FROM \"made app\"");
    const Ended ended = runServer({u"migrate"_s}, {{u"DATABASE_URL"_s, m_owner}});
    QCOMPARE(ended.exitCode, 0);
    QVERIFY2(ended.out.contains("--app-role"), ended.out.constData());
}

QTEST_GUILESS_MAIN(TestUpgrade)
#include "tst_upgrade.moc"
