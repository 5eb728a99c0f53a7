// `sb-server init`, run by root, on a PostgreSQL with the settings of Debian's package. The
// administrator creates no role, password or access rule by hand.
#include "server/commands/peer_user.h"
#include "server/platform/database/connection.h"
#include "server/platform/database/conninfo.h"
#include "server/platform/database/provisioning.h"
#include "shared/core/private_file.h"
#include "tests/server/commands/peer_cluster.h"
#include "tests/support/fakes/fake_aws_kms.h"
#include "tests/support/fakes/fake_vault.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/serve_process.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/services/postgres_fixture.h"

#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QDir>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

namespace {

/// Returns the first group of `pattern` in a page of the manual.
QString quoteFromManual(const QString &page, const QString &pattern)
{
    QFile file(qEnvironmentVariable("SB_SOURCE_DIR") + u"/docs/"_s + page);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no page %s", qPrintable(page));
    const auto found = QRegularExpression(pattern, QRegularExpression::DotMatchesEverythingOption)
                           .match(QString::fromUtf8(file.readAll()));
    if (!found.hasMatch())
        qFatal("%s lacks %s", qPrintable(page), qPrintable(pattern));
    return found.captured(1);
}

} // namespace

class TestStockPostgres : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void aRoleThatCannotConnectIsReported();
    void initWorksWithoutPreparingPostgres();
    void documentedBackupAndRestoreCommandsWork();
    void changedPassfileIsUsedOnReconnect();
    void aManagedPostgresNeedsNoSuperuser();
    void rootCanMigrateWithoutOwnerCredentials();
    void initRequiresAwsKeysToBeReadableByServiceUser();

private:
    [[nodiscard]] QStringList arguments() const;
    /// Runs commands of the manual with the files and the cluster of this test, in a directory that
    /// only root can reach. The output includes standard error.
    [[nodiscard]] Ended type(QString commands) const;
    void runAsAdministrator(const QString &database, const QByteArray &sql) const;

    QTemporaryDir m_dir;
    QString m_envFile = m_dir.filePath(u"server.env"_s);
    std::unique_ptr<FakeVault> m_vault;
    std::unique_ptr<PeerCluster> m_cluster;
    Settings m_given;
};

void TestStockPostgres::initTestCase()
{
    m_vault = std::make_unique<FakeVault>();
    m_cluster = std::make_unique<PeerCluster>();
    // With these variables `postgresql:///postgres` means the test's cluster, not the machine's.
    m_given = {{u"PGHOST"_s, m_cluster->directory()},
               {u"PGPORT"_s, QString::number(m_cluster->port())},
               {u"API_ADDR"_s, u"127.0.0.1:%1"_s.arg(freePort())},
               {u"SB_KMS_BACKEND"_s, u"vault-transit"_s},
               {u"SB_KMS_VAULT_ADDR"_s, m_vault->url().toString()},
               {u"SB_KMS_VAULT_TOKEN"_s, u"s.token"_s},
               {u"SB_KMS_VAULT_KEY"_s, u"broker"_s},
               // Credentials of the administrator for other tasks.
               {u"AWS_ACCESS_KEY_ID"_s, u"ASIAEXAMPLE"_s},
               {u"AWS_SECRET_ACCESS_KEY"_s, u"a secret"_s},
               {u"AWS_SESSION_TOKEN"_s, u"a token"_s}};
}

QStringList TestStockPostgres::arguments() const
{
    return {u"init"_s, u"--admin-email"_s, u"ada@example.org"_s, u"--env-file"_s, m_envFile};
}

Ended TestStockPostgres::type(QString commands) const
{
    commands.replace(u"/var/backups"_s, m_dir.path());
    QProcess shell;
    shell.setProcessEnvironment(environmentOf({{u"PGHOST"_s, m_cluster->directory()},
                                               {u"PGPORT"_s, QString::number(m_cluster->port())}}));
    shell.setWorkingDirectory(m_dir.path());
    shell.setProcessChannelMode(QProcess::MergedChannels);
    shell.start(
        u"bash"_s,
        {u"-ec"_s,
         u"PATH=$PATH:/usr/sbin; systemctl() { :; }; sb-server() { '%1' \"$@\" --env-file '%2' --service-user nobody; }\n"_s
                 .arg(programPath(u"sb-server"_s), m_envFile) +
             commands});
    if (!shell.waitForFinished(deadlineMs))
        qFatal("the commands do not end");
    return {.exitCode = shell.exitCode(), .out = shell.readAll()};
}

void TestStockPostgres::runAsAdministrator(const QString &database, const QByteArray &sql) const
{
    const QString url = u"host=%1 port=%2 dbname=%3"_s.arg(m_cluster->directory())
                            .arg(m_cluster->port())
                            .arg(database);
    const app::PeerUser postgres(url);
    // Unlike runSql, this leaves no connection open.
    const storage::Database administrator({.url = url});
    administrator.connection().ensureOpen();
    administrator.connection().run(QString::fromUtf8(sql));
}

/// Init writes no settings with which the server could not connect.
void TestStockPostgres::aRoleThatCannotConnectIsReported()
{
    m_cluster->start("host all all 127.0.0.1/32 reject");
    const Ended ended = runServer(arguments(), m_given);
    QCOMPARE(ended.exitCode, 1);
    for (const char *expectedText : {"sb_app", "pg_hba.conf", "--take-over"})
        QVERIFY2(ended.error.contains(expectedText), ended.error.constData());
    QVERIFY(!ended.error.contains("password="));
    QVERIFY(!QFile::exists(m_envFile));
}

void TestStockPostgres::initWorksWithoutPreparingPostgres()
{
    m_cluster->start();
    // The failed test before has left its role behind.
    const Ended ended = runServer(arguments() << u"--take-over"_s, m_given);
    QVERIFY2(ended.exitCode == 0, ended.error.constData());
    QVERIFY2(ended.out.contains("Created the first administrator, ada@example.org"),
             ended.out.constData());
    // The settings are complete without the administrator's environment.
    const Settings settings = settingsFrom(m_envFile);
    QVERIFY(!settings.contains(u"PGHOST"_s));
    QVERIFY(!settings.contains(u"AWS_SECRET_ACCESS_KEY"_s));
    QCOMPARE(sqlValue(settings.at(u"DATABASE_URL"_s), "SELECT current_user"), u"sb_app"_s);
    const Ended doctor = runServer({u"doctor"_s}, settings);
    QVERIFY2(doctor.exitCode == 0, doctor.out.constData());
    // Init switches to another user for a while. The file must still belong to the administrator.
    struct stat facts = {};
    QCOMPARE(::stat(QFile::encodeName(m_envFile).constData(), &facts), 0);
    QCOMPARE(facts.st_uid, ::geteuid());
}

void TestStockPostgres::documentedBackupAndRestoreCommandsWork()
{
    if (::geteuid() != 0)
        QSKIP("only root is let in as PostgreSQL's administrator");
    const QString page = u"backup.md"_s;
    const QString url = settingsFrom(m_envFile).at(u"DATABASE_URL"_s);
    const auto succeeds = [&](const QString &commands) {
        const Ended ended = type(commands);
        const bool isQuiet = !ended.out.contains("could not") && !ended.out.contains("WARNING");
        if (ended.exitCode != 0 || !isQuiet)
            qWarning("%s", ended.out.constData());
        return ended.exitCode == 0 && isQuiet;
    };
    QVERIFY(succeeds(quoteFromManual(page, u"## Back up\n.*?```sh\n(.*?)```"_s)));
    QVERIFY(succeeds(u"sb-server user add --email lost@example.org"_s));
    const Ended full = type(u"sb-server restore --file /var/backups/secret-broker/*.dump"_s);
    QVERIFY2(full.out.contains("secret_broker is not empty"), full.out.constData());
    QCOMPARE(full.exitCode, 1);

    // The earlier tests have left a connection, as a running server would.
    runAsAdministrator(
        u"postgres"_s,
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'sb_app'");
    QVERIFY(succeeds(quoteFromManual(page, u"## Restore\n.*?```sh\n(.*?)```"_s)));
    QVERIFY(succeeds(quoteFromManual(u"sign-in.md"_s, u"\n    (sb-server user add [^\n]*)"_s)));
    QCOMPARE(sqlValue(url, "SELECT string_agg(email, ' ' ORDER BY email) FROM users"),
             u"ada@example.org admin2@example.org"_s);
    QCOMPARE(sqlValue(url,
                      "SELECT string_agg(DISTINCT pg_get_userbyid(relowner), ',') FROM pg_class "
                      "WHERE relnamespace = 'public'::regnamespace"),
             u"sb_owner"_s);

    QVERIFY(
        succeeds(u"rm /var/backups/secret-broker/*; "_s +
                 quoteFromManual(page, u"\n    0 3 \\* \\* \\* root ([^\n]*)"_s).remove(u'\\')));
    const Ended saved =
        type(u"stat --format %a:%U /var/backups/secret-broker/*; "
             "pg_restore --data-only --table users --file - /var/backups/secret-broker/*"_s);
    QVERIFY2(saved.out.startsWith("600:root\n") && saved.out.contains("admin2@example.org") &&
                 !saved.out.contains("lost@example.org"),
             saved.out.constData());
    // The line of earlier manuals, with a relative name.
    QVERIFY(succeeds(u"install --directory --owner postgres own; cd own; runuser -u postgres -- "
                     u"env DATABASE_URL=dbname=secret_broker "
                     "'%1/scripts/backup' old.dump; test -s old.dump"_s.arg(
                         qEnvironmentVariable("SB_SOURCE_DIR"))));
}

/// As a token of a cloud does. It may have any character.
void TestStockPostgres::changedPassfileIsUsedOnReconnect()
{
    runAsAdministrator(u"postgres"_s, "CREATE ROLE changing LOGIN PASSWORD 'a;b'");
    const QString url =
        u"host=127.0.0.1 port=%1 dbname=postgres user=changing "_s.arg(m_cluster->port());
    QCOMPARE(storage::loginErrorOf(url + u"password=a;b"_s), QString());
    const QString file = m_dir.filePath(u"pgpass"_s);
    const storage::Database database({.url = url + u"passfile="_s + file});
    for (const QByteArray &password : {"first"_ba, "second"_ba}) {
        runAsAdministrator(u"postgres"_s, "ALTER ROLE changing PASSWORD '" + password + '\'');
        QVERIFY(core::writePrivateFile(file, "*:*:*:*:" + password + '\n'));
        QCOMPARE(storage::connectedRole(database).name, u"changing"_s);
        database.closeThreadConnection();
    }
}

/// As on Azure: the administrator is no superuser, and one of its roles owns the schema `public`.
void TestStockPostgres::aManagedPostgresNeedsNoSuperuser()
{
    runAsAdministrator(u"postgres"_s,
                       "CREATE ROLE cloud_admin; CREATE ROLE installer LOGIN CREATEROLE "
                       "CREATEDB PASSWORD 'pw' IN ROLE cloud_admin");
    const auto urlOf = [&](const QString &role, const QString &database) {
        return u"postgresql://%1:pw@127.0.0.1:%2/%3?connect_timeout=60"_s.arg(role)
            .arg(m_cluster->port())
            .arg(database);
    };
    const QString installer = urlOf(u"installer"_s, u"postgres"_s);
    runAsAdministrator(u"postgres"_s, "ALTER DATABASE template0 ALLOW_CONNECTIONS true");
    runAsAdministrator(u"template0"_s, "ALTER SCHEMA public OWNER TO cloud_admin");

    const Ended made = runServer(
        {u"init"_s, u"--admin-email"_s, u"ada@example.org"_s, u"--env-file"_s,
         m_dir.filePath(u"cloud.env"_s), u"--database-url"_s, installer, u"--database"_s,
         u"by_init"_s, u"--owner-role"_s, u"init_owner"_s, u"--app-role"_s, u"init_app"_s},
        m_given);
    QVERIFY2(made.exitCode == 0 && !made.error.contains("WARNING"), made.error.constData());

    const QString sql = quoteFromManual(u"containers.md"_s, u"```sql\n(.*?)```"_s)
                            .replace(u"…"_s, u"pw"_s)
                            .replace(u"sb_"_s, u"chart_"_s)
                            .replace(u"secret_broker"_s, u"by_hand"_s);
    const auto psql = [&](const QString &lines) {
        return type(
            u"psql --no-psqlrc --set ON_ERROR_STOP=1 %1 <<'END'\n%2\nEND"_s.arg(installer, lines));
    };
    const qsizetype last = sql.indexOf(u"\\connect"_s);
    const Ended created = psql(sql.left(last));
    QVERIFY2(created.exitCode == 0, created.out.constData());
    const auto migrate = [&] {
        return runServer({u"migrate"_s, u"--app-role"_s, u"chart_app"_s},
                         {{u"DATABASE_URL"_s, urlOf(u"chart_owner"_s, u"by_hand"_s)}});
    };
    const Ended refused = migrate();
    QCOMPARE(refused.exitCode, 1);
    QVERIFY2(refused.error.contains(sql.trimmed().section(u'\n', -1).trimmed().toUtf8()),
             refused.error.constData());
    QCOMPARE(psql(sql.sliced(last)).exitCode, 0);
    const Ended migrated = migrate();
    QVERIFY2(migrated.exitCode == 0 && migrated.error.isEmpty(), migrated.error.constData());
    runAsAdministrator(u"template0"_s, "ALTER SCHEMA public OWNER TO pg_database_owner");
}

/// The server's role cannot create tables. Root on the database machine can run `migrate` without a
/// database URL for the owner.
void TestStockPostgres::rootCanMigrateWithoutOwnerCredentials()
{
    if (::geteuid() != 0)
        QSKIP("only root is let in as PostgreSQL's administrator");
    const QString url = settingsFrom(m_envFile).at(u"DATABASE_URL"_s);
    const Settings place{{u"PGHOST"_s, m_cluster->directory()}};
    const QStringList command{u"migrate"_s, u"--env-file"_s, m_envFile,  u"--service-user"_s,
                              u"root"_s,    u"--app-role"_s, u"sb_app"_s};
    const Ended current = runServer(command, place);
    QVERIFY2(current.exitCode == 0, current.error.constData());
    QVERIFY2(current.out.contains("The schema is up to date"), current.out.constData());
    const QString administrator = storage::conninfoWith(
        url, {{u"host"_s, m_cluster->directory()}, {u"user"_s, u"postgres"_s}});
    {
        const app::PeerUser postgres(administrator);
        runSql(administrator, "SET client_min_messages = warning; DROP SCHEMA public CASCADE; "
                              "CREATE SCHEMA public AUTHORIZATION sb_owner");
    }
    const Ended migrated = runServer(command, place);
    QVERIFY2(migrated.exitCode == 0, migrated.error.constData());
    QVERIFY2(migrated.out.contains("Applied "), migrated.out.constData());
    QCOMPARE(sqlValue(url,
                      "SELECT string_agg(DISTINCT pg_get_userbyid(relowner), ',') FROM pg_class "
                      "WHERE relnamespace = 'public'::regnamespace"),
             u"sb_owner"_s);
    QCOMPARE(sqlValue(url, "SELECT count(*) FROM users"), u"0"_s);
}

/// The server cannot read AWS credentials in root's home directory.
void TestStockPostgres::initRequiresAwsKeysToBeReadableByServiceUser()
{
    if (::geteuid() != 0)
        QSKIP("only root can look as somebody else");
    const FakeAwsKms aws;
    const QTemporaryDir home;
    QVERIFY(QDir(home.path()).mkdir(u".aws"_s));
    const QString keys =
        writeFile(home.path(), u".aws/credentials"_s,
                  "[default]\naws_access_key_id = AKIDEXAMPLE\naws_secret_access_key = a secret\n");
    Settings given = m_given;
    given.merge(Settings{{u"HOME"_s, home.path()},
                         {u"SB_KMS_AWS_REGION"_s, u"eu-central-1"_s},
                         {u"SB_KMS_AWS_KEY_ID"_s, u"alias/broker"_s},
                         {u"SB_KMS_AWS_ENDPOINT"_s, aws.url().toString()},
                         {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s}});
    given[u"SB_KMS_BACKEND"_s] = u"aws-kms"_s;
    const QString file = m_dir.filePath(u"aws.env"_s);
    const QStringList command = arguments() << u"--take-over"_s << u"--env-file"_s << file
                                            << u"--service-user"_s << u"nobody"_s;
    // Temporary credentials of a login expire within hours, so init rejects them.
    const Ended shortLived = runServer(command, given);
    QCOMPARE(shortLived.exitCode, 2);
    QVERIFY2(shortLived.error.contains("AWS_SESSION_TOKEN"), shortLived.error.constData());
    for (const QString &name :
         {u"AWS_ACCESS_KEY_ID"_s, u"AWS_SECRET_ACCESS_KEY"_s, u"AWS_SESSION_TOKEN"_s})
        given.erase(name);
    const Ended refused = runServer(command, given);
    QCOMPARE(refused.exitCode, 1);
    for (const char *expectedText : {"AWS credentials", "nobody"})
        QVERIFY2(refused.error.contains(expectedText), refused.error.constData());
    QVERIFY(!QFile::exists(file));

    // A credentials file that the service can read.
    given[u"AWS_SHARED_CREDENTIALS_FILE"_s] = keys;
    const passwd *nobody = ::getpwnam("nobody");
    QVERIFY(nobody);
    QCOMPARE(::chown(QFile::encodeName(keys).constData(), nobody->pw_uid, nobody->pw_gid), 0);
    QCOMPARE(::chmod(QFile::encodeName(home.path()).constData(), 0711), 0);
    const Ended ended = runServer(command, given);
    QVERIFY2(ended.exitCode == 0, ended.error.constData());
    struct stat facts = {};
    QCOMPARE(::stat(QFile::encodeName(file).constData(), &facts), 0);
    QCOMPARE(facts.st_uid, uid_t(0));
}

QTEST_GUILESS_MAIN(TestStockPostgres)
#include "tst_stock_postgres.moc"
