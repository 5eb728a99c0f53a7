// Problems around a server that does not start: its database, its port and its systemd unit. Each
// message names the setting and the next step, and contains no password.
#include "server/commands/service_state.h"
#include "tests/support/fakes/fake_vault.h"
#include "tests/support/fakes/smtp_server.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/services/postgres_fixture.h"

#include <unistd.h>

#include <QFile>
#include <QProcess>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;
using app::ServiceState;

namespace {

Settings complete(const QString &databaseUrl, const QString &address = u"127.0.0.1:0"_s)
{
    return {{u"DATABASE_URL"_s, databaseUrl},
            {u"SB_ENV"_s, u"dev"_s},
            {u"API_ADDR"_s, address},
            {u"SB_JWT_SECRET"_s, u"0123456789abcdef0123456789abcdef"_s},
            {u"SB_WRAP_MASTER_KEY"_s, u"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="_s}};
}

} // namespace

class TestDependencyChecks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void databaseErrorsNameTheSetting_data();
    void databaseErrorsNameTheSetting();
    void noCommandPrintsAPartOfThePassword();
    void anotherProgramsDatabaseIsLeftAlone();
    void databaseRoleWithoutAccessIsReportedWithFix();
    void standardConformingStringsOffIsRefused();
    void migrateRequiresPublicSchema();
    void migrateRequiresDatabaseOwner();
    void doctorWarnsIfNotificationsOrFreshLoginAreNotConfigured();
    void checkConfigTestsDatabaseSchemaKmsAndListener();
    void checkConfigReadsServiceEnvFile();
    void vaultRootTokenFailsDoctorButNotCheckConfig();
    void aFailingKeyServiceIsExplained();
    void portInUseErrorNamesOwningProcess();
    void portsBelow1024AreExplained();
    void aLowFileLimitIsReportedImmediately();
    void parsesSystemdServiceState_data();
    void parsesSystemdServiceState();
};

void TestDependencyChecks::databaseErrorsNameTheSetting_data()
{
    QTest::addColumn<QString>("url");
    QTest::addColumn<QByteArray>("expectedText");
    QTest::newRow("nobody there") << u"postgresql://u:pass@127.0.0.1:1/db"_s << "refused"_ba;
    QTest::newRow("@ as it is") << u"postgresql://u:my@pass@127.0.0.1:1/db"_s << "%40"_ba;
    QTest::newRow("/ as it is") << u"postgresql://u:my/pass@127.0.0.1:1/db"_s << "%2F"_ba;
    QTest::newRow("% as it is") << u"postgresql://u:my%pass@127.0.0.1:1/db"_s << "%25"_ba;
    QTest::newRow("pairs") << u"host=127.0.0.1 port=1 password='my@pass'"_s << "refused"_ba;
}

void TestDependencyChecks::databaseErrorsNameTheSetting()
{
    QFETCH(QString, url);
    QFETCH(QByteArray, expectedText);
    for (const QString &command : {u"serve"_s, u"migrate"_s, u"check-config"_s, u"doctor"_s}) {
        const Ended ended = runServer({command}, complete(url));
        const QByteArray output = ended.out + ended.error;
        QVERIFY(ended.exitCode == 1 || ended.exitCode == 2);
        QVERIFY2(output.contains("DATABASE_URL") && output.contains(expectedText),
                 output.constData());
        QVERIFY2(!output.contains("pass@") && !output.contains("my") && !output.contains("\n\n"),
                 output.constData());
    }
}

void TestDependencyChecks::noCommandPrintsAPartOfThePassword()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"file"_s);
    const QList<QStringList> commands{
        {u"backup"_s, u"--file"_s, file},
        {u"restore"_s, u"--file"_s, file},
        {u"archive"_s, u"--before"_s, u"2020-01-01"_s, u"--file"_s, file},
        {u"recover"_s},
        {u"user"_s, u"add"_s, u"--email"_s, u"a@example.org"_s}};
    for (const QString &password : {u"qzx/xzq"_s, u"qzx@xzq"_s, u"qzx%xzq"_s}) {
        // With hostaddr, libpq does not look up what it takes for the host.
        const QString url =
            u"postgresql://u:"_s + password + u"@127.0.0.1:1/db?hostaddr=127.0.0.1"_s;
        for (const QStringList &command : commands) {
            const Ended ended = runServer(command, complete(url));
            const QByteArray output = command.first().toUtf8() + ": " + ended.out + ended.error;
            QVERIFY(ended.exitCode == 1 || ended.exitCode == 2);
            QVERIFY2(output.contains("DATABASE_URL") && output.contains("percent-encoded"),
                     output.constData());
            QVERIFY2(!output.contains("qzx") && !output.contains("xzq"), output.constData());
        }
    }
}

void TestDependencyChecks::anotherProgramsDatabaseIsLeftAlone()
{
    const QString url = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
    runSql(url, "SET client_min_messages = warning; DROP SCHEMA public CASCADE; "
                "CREATE SCHEMA public; CREATE TABLE schema_migrations (version text)");
    for (const QString &command : {u"serve"_s, u"migrate"_s, u"check-config"_s}) {
        const Ended ended = runServer({command}, complete(url));
        QCOMPARE(ended.exitCode, 1);
        QVERIFY2((ended.out + ended.error).contains("belongs to another application"),
                 (ended.out + ended.error).constData());
    }
    QCOMPARE(sqlValue(url, "SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"), u"1"_s);
}

/// The usual mistake after `migrate` without --app-role.
void TestDependencyChecks::databaseRoleWithoutAccessIsReportedWithFix()
{
    const QString url = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
    runSql(url, "DROP ROLE IF EXISTS sb_new; CREATE ROLE sb_new LOGIN");
    for (const QString &command : {u"serve"_s, u"migrate"_s, u"check-config"_s}) {
        const Ended ended =
            runServer({command}, complete(QString(url).replace(u"sb_owner"_s, u"sb_new"_s)));
        QCOMPARE(ended.exitCode, 1);
        QVERIFY2((ended.out + ended.error).contains("sb-server migrate --app-role sb_new"),
                 (ended.out + ended.error).constData());
    }
}

void TestDependencyChecks::standardConformingStringsOffIsRefused()
{
    Settings settings = complete(PostgresFixture::instance().freshDatabase());
    settings[u"PGOPTIONS"_s] = u"-c standard_conforming_strings=off"_s;
    for (const QString &command : {u"serve"_s, u"migrate"_s, u"check-config"_s, u"doctor"_s}) {
        const Ended ended = runServer({command}, settings);
        QCOMPARE(ended.exitCode, 1);
        QVERIFY2((ended.out + ended.error).contains("SET standard_conforming_strings = on"),
                 (ended.out + ended.error).constData());
    }
}

void TestDependencyChecks::migrateRequiresPublicSchema()
{
    const QString url = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
    runSql(url, "SET client_min_messages = warning; DROP SCHEMA public CASCADE; "
                "CREATE SCHEMA public; CREATE SCHEMA broker");
    Settings settings = complete(url);
    settings[u"PGOPTIONS"_s] = u"-c search_path=broker"_s;
    const Ended ended = runServer({u"migrate"_s}, settings);
    QCOMPARE(ended.exitCode, 1);
    QVERIFY2(ended.error.contains("must be in the “public” schema"), ended.error.constData());
    QCOMPARE(sqlValue(url, "SELECT count(*) FROM pg_tables WHERE schemaname = 'broker'"), u"0"_s);
}

void TestDependencyChecks::migrateRequiresDatabaseOwner()
{
    const QString url = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
    runSql(url, "SET client_min_messages = warning; DROP SCHEMA public CASCADE; "
                "CREATE SCHEMA public; GRANT USAGE ON SCHEMA public TO PUBLIC");
    const Ended ended =
        runServer({u"migrate"_s}, complete(QString(url).replace(u"sb_owner"_s, u"sb_app"_s)));
    QCOMPARE(ended.exitCode, 1);
    QVERIFY2(ended.error.contains("a role that owns the database"), ended.error.constData());
}

void TestDependencyChecks::doctorWarnsIfNotificationsOrFreshLoginAreNotConfigured()
{
    const QString url = PostgresFixture::instance().freshDatabase();
    Settings settings = complete(url);
    const auto doctorOutput = [&] {
        return QString::fromUtf8(runServer({u"doctor"_s}, settings).out);
    };
    const QString silent = u"warn  workflows    : The workflow “standard” does not notify anyone"_s;
    const QString stale = u"warn  fresh login"_s;
    const QString before = doctorOutput();
    QVERIFY2(before.contains(u"ok    schema") && !before.contains(silent) &&
                 !before.contains(stale),
             qPrintable(before));

    runSql(url, "INSERT INTO projects (name) VALUES ('shop'); INSERT INTO environments "
                "(project_id, name, type) SELECT id, 'live', 'prod' FROM projects");
    const SmtpServer mail;
    settings[u"SB_SMTP_URL"_s] = u"smtp://127.0.0.1:%1"_s.arg(mail.port());
    settings[u"SB_SMTP_FROM"_s] = u"sb@example.org"_s;
    settings[u"SB_SMTP_REQUIRE_TLS"_s] = u"false"_s;
    const QString worried = doctorOutput();
    QVERIFY2(worried.contains(silent) && worried.contains(stale), qPrintable(worried));

    runSql(url, R"(UPDATE workflow_definitions SET notification_channels = '["email:approvers"]')");
    settings[u"SB_ADMIN_FRESH_LOGIN"_s] = u"15m"_s;
    const QString after = doctorOutput();
    QVERIFY2(after.contains(u"ok    schema") && !after.contains(silent) && !after.contains(stale),
             qPrintable(after));
}

void TestDependencyChecks::checkConfigTestsDatabaseSchemaKmsAndListener()
{
    const Ended good =
        runServer({u"check-config"_s}, complete(PostgresFixture::instance().freshDatabase()));
    QVERIFY2(good.exitCode == 0, (good.out + good.error).constData());
    for (const char *tried : {"The settings are complete", "ok    database", "ok    schema",
                              "ok    kms", "ok    listener"})
        QVERIFY2(good.out.contains(tried), good.out.constData());
}

void TestDependencyChecks::vaultRootTokenFailsDoctorButNotCheckConfig()
{
    FakeVault vault;
    Settings settings = complete(PostgresFixture::instance().freshDatabase());
    settings.merge(Settings{{u"SB_KMS_BACKEND"_s, u"vault-transit"_s},
                            {u"SB_KMS_VAULT_ADDR"_s, vault.url().toString()},
                            {u"SB_KMS_VAULT_TOKEN"_s, u"s.token"_s},
                            {u"SB_KMS_VAULT_KEY"_s, u"broker"_s}});
    const Ended limited = runServer({u"doctor"_s}, settings);
    QVERIFY2(limited.exitCode == 0, limited.out.constData());
    vault.isRoot = true;
    const Ended root = runServer({u"doctor"_s}, settings);
    QCOMPARE(root.exitCode, 1);
    QVERIFY2(root.out.contains("SB_KMS_VAULT_TOKEN has the “root” policy"), root.out.constData());
    QCOMPARE(runServer({u"check-config"_s}, settings).exitCode, 0);
}

void TestDependencyChecks::aFailingKeyServiceIsExplained()
{
    FakeVault vault;
    vault.mood = FakeVault::Mood::Sealed;
    Settings settings = complete(PostgresFixture::instance().freshDatabase());
    settings.merge(Settings{{u"SB_KMS_BACKEND"_s, u"vault-transit"_s},
                            {u"SB_KMS_VAULT_ADDR"_s, vault.url().toString()},
                            {u"SB_KMS_VAULT_TOKEN"_s, u"s.token"_s},
                            {u"SB_KMS_VAULT_KEY"_s, u"broker"_s}});
    const Ended sealed = runServer({u"doctor"_s}, settings);
    QVERIFY2(sealed.out.contains("FAIL  kms          : Vault is sealed (503). Unseal it.\n"),
             sealed.out.constData());
    vault.mood = FakeVault::Mood::Well;
    settings[u"SB_KMS_VAULT_MOUNT"_s] = u"elsewhere"_s;
    const Ended missing = runServer({u"doctor"_s}, settings);
    QVERIFY2(missing.out.contains("the transit engine at elsewhere/ has the key broker"),
             missing.out.constData());
}

/// Like doctor, check-config reads the service's settings if the environment names no database.
void TestDependencyChecks::checkConfigReadsServiceEnvFile()
{
    const QTemporaryDir folder;
    QByteArray content;
    for (const auto &[name, value] : complete(PostgresFixture::instance().freshDatabase()))
        content += name.toUtf8() + '=' + value.toUtf8() + '\n';
    const QString file = writeFile(folder.path(), u"server.env"_s, content);
    const QStringList options{u"--env-file"_s, file, u"--service-user"_s, u"root"_s};
    const Ended ended = runServer(QStringList{u"check-config"_s} + options, {});
    QVERIFY2(ended.exitCode == 0, (ended.out + ended.error).constData());
    QVERIFY2(ended.out.contains(file.toUtf8()), ended.out.constData());
    // `export` is shell syntax. systemd ignores the line.
    (void)writeFile(folder.path(), u"server.env"_s, "export LOG_LEVEL=debug\n" + content);
    const Ended doctor = runServer(QStringList{u"doctor"_s} + options, {});
    QCOMPARE(doctor.exitCode, 1);
    QVERIFY2(doctor.out.contains("FAIL  settings     : Line 1 of"), doctor.out.constData());
    // Nor does it read a line behind a byte order mark.
    (void)writeFile(folder.path(), u"server.env"_s, "\xef\xbb\xbfLOG_LEVEL=debug\n" + content);
    const Ended marked = runServer(QStringList{u"doctor"_s} + options, {});
    QVERIFY2(marked.out.contains("starts with a byte order mark"), marked.out.constData());
}

void TestDependencyChecks::portInUseErrorNamesOwningProcess()
{
    QTcpServer other;
    QVERIFY(other.listen(QHostAddress::LocalHost));
    const QString address = u"127.0.0.1:%1"_s.arg(other.serverPort());
    const QString database = PostgresFixture::instance().freshDatabase();
    for (const QString &command : {u"doctor"_s, u"check-config"_s}) {
        const Ended ended = runServer({command}, complete(database, address));
        QCOMPARE(ended.exitCode, 1);
        QVERIFY2(ended.out.contains("API_ADDR " + address.toUtf8() + " is in use by tst_depe") &&
                     ended.out.contains(QByteArray::number(::getpid())),
                 ended.out.constData());
    }
}

void TestDependencyChecks::portsBelow1024AreExplained()
{
    QFile first(u"/proc/sys/net/ipv4/ip_unprivileged_port_start"_s);
    if (::geteuid() != 0 || !first.open(QIODevice::ReadOnly) || first.readAll().toInt() <= 443)
        QSKIP("needs root, and a machine that keeps its ports below 1024");
    const QTemporaryDir folder;
    QByteArray content;
    for (const auto &[name, value] :
         complete(PostgresFixture::instance().freshDatabase(), u"127.0.0.1:443"_s))
        content += name.toUtf8() + '=' + value.toUtf8() + '\n';
    const Ended ended =
        runServer({u"doctor"_s, u"--env-file"_s, writeFile(folder.path(), u"server.env"_s, content),
                   u"--service-user"_s, u"nobody"_s},
                  {});
    QCOMPARE(ended.exitCode, 1);
    QVERIFY2(ended.out.contains("below 1024"), ended.out.constData());
}

void TestDependencyChecks::aLowFileLimitIsReportedImmediately()
{
    const QTemporaryDir folder;
    QProcess process;
    process.start(u"prlimit"_s, {u"--nofile=64:64"_s, programPath(u"sb-server"_s), u"dev"_s,
                                 u"--data-dir"_s, folder.filePath(u"data"_s)});
    QVERIFY(process.waitForFinished(deadlineMs));
    QCOMPARE(process.exitCode(), 1);
    QVERIFY(process.readAllStandardError().contains("ulimit -n"));
}

void TestDependencyChecks::parsesSystemdServiceState_data()
{
    QTest::addColumn<QByteArray>("shown");
    QTest::addColumn<ServiceState::Kind>("kind");
    QTest::addColumn<QString>("expectedText");
    const auto row = [](const char *name, const QByteArray &shown, ServiceState::Kind kind,
                        const QString &expectedText) {
        QTest::newRow(name) << "LoadState=loaded\nStateChangeTimestamp=Mon 09:00\n" + shown << kind
                            << expectedText;
    };
    using Kind = ServiceState::Kind;
    row("runs", "ActiveState=active\nSubState=running\nMainPID=7\nNRestarts=3", Kind::Running,
        u"Mon 09:00"_s);
    row("exit code 2", "ActiveState=failed\nSubState=failed\nResult=exit-code\nExecMainStatus=2",
        Kind::Down, u"exit code 2). Last log line: no port"_s);
    row("dies every five seconds",
        "ActiveState=activating\nSubState=auto-restart\nNRestarts=12\nUnitFileState=enabled",
        Kind::Down, u"12 restarts). Last log line: no port"_s);
    row("stopped", "ActiveState=inactive\nSubState=dead\nUnitFileState=enabled", Kind::Waiting,
        u"systemctl start sb-server"_s);
    row("never started", "ActiveState=inactive\nSubState=dead\nUnitFileState=disabled",
        Kind::Waiting, u"systemctl enable --now sb-server"_s);
    row("starts", "ActiveState=activating\nSubState=start\nNRestarts=0", Kind::Waiting,
        u"activating"_s);
}

void TestDependencyChecks::parsesSystemdServiceState()
{
    QFETCH(QByteArray, shown);
    QFETCH(ServiceState::Kind, kind);
    QFETCH(QString, expectedText);
    const auto state = app::serviceStateFrom(shown, u"no port"_s);
    QVERIFY(state);
    QCOMPARE(state->kind, kind);
    QVERIFY2(state->text.contains(expectedText), qPrintable(state->text));
    QVERIFY(!app::serviceStateFrom("LoadState=not-found\nActiveState=inactive\n", {}));
}

QTEST_GUILESS_MAIN(TestDependencyChecks)
#include "tst_dependency_checks.moc"
