// `sb-server init` creates a working configuration from a PostgreSQL and a key service. `sb-server
// doctor` finds later problems.
#include "server/commands/command_line.h"
#include "server/platform/database/conninfo.h"
#include "server/platform/database/database.h"
#include "tests/support/fakes/fake_vault.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/serve_process.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/own_cluster.h"
#include "tests/support/services/postgres_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <sys/stat.h>
#include <unistd.h>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

class TestInit : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void missingInputsAreReported();
    void firstRunCreatesDatabaseAdminAndSettings();
    void secondRunIsRefused();
    void anotherApplicationsDatabaseIsLeftAlone();
    void existingDatabaseRoleGetsNewPasswordOnlyWithTakeOverFlag();
    void noPasswordIsPrintedIfSavingFails();
    void existingEnvFileSettingsAreUsedAndKept();
    void settingsFromEnvironmentAreWrittenToEnvFile_data();
    void settingsFromEnvironmentAreWrittenToEnvFile();
    void promptsForAdminEmailInTerminal();
    void serverStarts();
    void serveHasNoDefaultEnvFile();
    void serveRejectsMissingOrMalformedEnvFile();
    void doctorReportsMisconfiguration_data();
    void doctorReportsMisconfiguration();
    void doctorChecksWhoCanReadTheSettings();
    void doctorWarnsAboutMissingAgents();
    void doctorFailsWhenSweepersAreOverdue();
    void doctorWarnsAboutHeldBackAuditEvents();
    void doctorChecksEveryDisk();

private:
    [[nodiscard]] QStringList arguments() const;

    QTemporaryDir m_dir;
    std::unique_ptr<FakeVault> m_vault;
    std::unique_ptr<FakeVault> m_otherVault;
    QString m_clusterUrl;
    QString m_envFile;
    Settings m_given;
};

void TestInit::initTestCase()
{
    // Creates roles and databases in the cluster.
    test::useOwnCluster();
    m_vault = std::make_unique<FakeVault>();
    m_otherVault = std::make_unique<FakeVault>();
    m_clusterUrl = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
    m_envFile = m_dir.filePath(u"server.env"_s);
    m_given = {{u"API_ADDR"_s, u"127.0.0.1:%1"_s.arg(freePort())},
               {u"SB_DRAIN_DELAY"_s, u"0s"_s},
               {u"SB_KMS_BACKEND"_s, u"vault-transit"_s},
               {u"SB_KMS_VAULT_ADDR"_s, m_vault->url().toString()},
               {u"SB_KMS_VAULT_TOKEN"_s, u"s.token"_s},
               {u"SB_KMS_VAULT_KEY"_s, u"broker"_s}};
}

QStringList TestInit::arguments() const
{
    return {u"init"_s,          u"--database-url"_s,  m_clusterUrl,
            u"--admin-email"_s, u"ada@example.org"_s, u"--env-file"_s,
            m_envFile,          u"--database"_s,      u"made by \"init\""_s,
            u"--owner-role"_s,  u"init_owner"_s,      u"--app-role"_s,
            u"init app"_s};
}

void TestInit::missingInputsAreReported()
{
    QCOMPARE(runServer({u"init"_s, u"--env-file"_s, m_envFile}, m_given).exitCode, 2);
    const Ended nobody =
        runServer(arguments() << u"--service-user"_s << u"secret-brokre"_s, m_given);
    QCOMPARE(nobody.exitCode, 2);
    QVERIFY2(nobody.error.contains("secret-brokre"), nobody.error.constData());
    Settings broken = m_given;
    broken.erase(u"SB_KMS_VAULT_KEY"_s);
    const Ended unset = runServer(arguments(), broken);
    QCOMPARE(unset.exitCode, 2);
    QVERIFY2(unset.error.contains("SB_KMS_VAULT_KEY"), unset.error.constData());
    Settings local = m_given;
    local.erase(u"SB_KMS_BACKEND"_s);
    local[u"SB_WRAP_MASTER_KEY"_s] = QString::fromLatin1(QByteArray(32, 'k').toBase64());
    for (const Settings &unfit : {Settings(), local}) {
        const Ended refused = runServer(arguments(), unfit);
        QCOMPARE(refused.exitCode, 2);
        QVERIFY2(refused.error.contains("SB_KMS_BACKEND must specify"), refused.error.constData());
    }
    m_vault->mood = FakeVault::Mood::Sealed;
    const Ended sealed = runServer(arguments(), m_given);
    m_vault->mood = FakeVault::Mood::Well;
    QCOMPARE(sealed.exitCode, 1);
    QVERIFY2(sealed.error.contains("SB_KMS_BACKEND"), sealed.error.constData());
    QVERIFY(!QFile::exists(m_envFile));
    QCOMPARE(sqlValue(m_clusterUrl, "SELECT count(*) FROM pg_roles WHERE rolname = 'init app'"),
             u"0"_s);
}

void TestInit::firstRunCreatesDatabaseAdminAndSettings()
{
    // The packages install such a file.
    writeFile(m_dir.path(), u"server.env"_s, "# Settings of sb-server\n#API_ADDR=:8080", 0640);
    const Ended ended = runServer(arguments(), m_given);
    QVERIFY2(ended.exitCode == 0, ended.error.constData());
    QFile file(m_envFile);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QVERIFY(file.readAll().startsWith("# Settings of sb-server\n#API_ADDR=:8080\n"));
    for (const char *expectedText :
         {"shown once", "1. Set API_ADDR, SB_TLS_CERT_FILE", "sb-server serve --env-file",
          "second-factor enable", "Add an agent"})
        QVERIFY2(ended.out.contains(expectedText), ended.out.constData());
    struct stat facts = {};
    QCOMPARE(::stat(QFile::encodeName(m_envFile).constData(), &facts), 0);
    QCOMPARE(int(facts.st_mode & 0777), 0600);
    const Settings made = settingsFrom(m_envFile);
    for (const auto &[name, value] : m_given)
        QCOMPARE(made.at(name), value);
    QVERIFY(made.at(u"SB_JWT_SECRET"_s).size() >= 64);
    QCOMPARE(made.at(u"SB_SECOND_FACTOR"_s), u"required"_s);
    // The server's role owns nothing and is not a superuser.
    QCOMPARE(sqlValue(m_clusterUrl,
                      "SELECT rolsuper OR rolcreatedb OR rolcreaterole FROM pg_roles WHERE "
                      "rolname = 'init app'"),
             u"f"_s);
    QCOMPARE(sqlValue(m_clusterUrl, "SELECT pg_get_userbyid(datdba) FROM pg_database WHERE "
                                    "datname = 'made by \"init\"'"),
             u"init_owner"_s);
    const QString url = made.at(u"DATABASE_URL"_s);
    QCOMPARE(sqlValue(url, "SELECT current_user"), u"init app"_s);
    QCOMPARE(sqlValue(url, "SELECT count(*) FROM pg_class WHERE pg_get_userbyid(relowner) = "
                           "current_user"),
             u"0"_s);
    QCOMPARE(sqlValue(url, "SELECT email || password_needs_change FROM users"),
             u"ada@example.orgtrue"_s);
}

void TestInit::secondRunIsRefused()
{
    const Settings before = settingsFrom(m_envFile);
    const Ended again = runServer(arguments(), m_given);
    QCOMPARE(again.exitCode, 1);
    QVERIFY(again.error.contains("server.env"));
    QVERIFY(settingsFrom(m_envFile) == before);
}

void TestInit::anotherApplicationsDatabaseIsLeftAlone()
{
    runSql(m_clusterUrl, "CREATE DATABASE shop");
    runSql(storage::conninfoWith(m_clusterUrl, {{u"dbname"_s, u"shop"_s}}),
           "CREATE TABLE orders ()");
    const Ended ended = runServer(arguments() << u"--database=shop"_s << u"--app-role=shop_app"_s
                                              << u"--env-file"_s << m_dir.filePath(u"shop.env"_s),
                                  m_given);
    QCOMPARE(ended.exitCode, 1);
    QVERIFY2(ended.error.contains("belongs to another application"), ended.error.constData());
    QCOMPARE(sqlValue(m_clusterUrl, "SELECT pg_get_userbyid(datdba) = current_user FROM "
                                    "pg_database WHERE datname = 'shop'"),
             u"t"_s);
}

/// A second machine with the same database has no settings file, but the server's role exists.
void TestInit::existingDatabaseRoleGetsNewPasswordOnlyWithTakeOverFlag()
{
    const QString url = settingsFrom(m_envFile).at(u"DATABASE_URL"_s);
    QFile::rename(m_envFile, m_envFile + u".old"_s);
    const Ended refused = runServer(arguments(), m_given);
    QCOMPARE(refused.exitCode, 1);
    for (const char *expectedText : {"init app", "--take-over", "new password"})
        QVERIFY2(refused.error.contains(expectedText), refused.error.constData());
    QVERIFY(!QFile::exists(m_envFile));
    QCOMPARE(sqlValue(url, "SELECT current_user"), u"init app"_s);
    // The accounts of an interrupted trial must not get into production.
    runSql(m_clusterUrl,
           R"(COMMENT ON ROLE "init app" IS 'Secret Broker: unfinished trial in made by "init"')");
    const Ended ofTrial = runServer(arguments() << u"--take-over"_s, m_given);
    QVERIFY2(ofTrial.error.contains("interrupted trial"), ofTrial.error.constData());
    runSql(m_clusterUrl, R"(COMMENT ON ROLE "init app" IS NULL)");
    // With --take-over, init uses the existing database and sets a new password for the role.
    Settings published = m_given;
    published.merge(Settings{{u"SB_TLS_TERMINATED"_s, u"true"_s},
                             {u"SB_PUBLIC_URL"_s, u"https://broker.example.org"_s}});
    const Ended taken = runServer(arguments() << u"--take-over"_s, published);
    QVERIFY2(taken.exitCode == 0, taken.error.constData());
    // The next steps leave out what the settings already have.
    for (const char *expectedText :
         {"already exists", "1. sb-server doctor", "export SB_SERVER=https://broker.example.org\n"})
        QVERIFY2(taken.out.contains(expectedText), taken.out.constData());
    QVERIFY(settingsFrom(m_envFile).at(u"DATABASE_URL"_s) != url);
    // The installation already has users, who may not have a second factor.
    QVERIFY(!settingsFrom(m_envFile).contains(u"SB_SECOND_FACTOR"_s));
    QCOMPARE(sqlValue(settingsFrom(m_envFile).at(u"DATABASE_URL"_s), "SELECT current_user"),
             u"init app"_s);
}

/// If the settings file cannot be written, init prints no password and creates nothing.
void TestInit::noPasswordIsPrintedIfSavingFails()
{
    const Ended ended = runServer(
        {u"init"_s, u"--database-url"_s, m_clusterUrl, u"--admin-email"_s, u"eve@example.org"_s,
         u"--env-file"_s, m_dir.filePath(u"nowhere/server.env"_s), u"--database"_s,
         u"kept nowhere"_s, u"--owner-role"_s, u"init_owner"_s, u"--app-role"_s, u"other app"_s},
        m_given);
    QCOMPARE(ended.exitCode, 1);
    QVERIFY2(!ended.out.contains("password"), ended.out.constData());
    QVERIFY2(ended.error.contains("nowhere/server.env"), ended.error.constData());
    QCOMPARE(
        sqlValue(m_clusterUrl, "SELECT count(*) FROM pg_database WHERE datname = 'kept nowhere'"),
        u"0"_s);
}

/// Settings that an administrator wrote to the file before init, with systemd's quoting rules.
void TestInit::existingEnvFileSettingsAreUsedAndKept()
{
    QByteArray content = "# Settings of sb-server\nSB_WEBHOOK_SECRET='with $ and \" in it, long "
                         "enough'\nSB_KMS_VAULT_KEY = other\n";
    for (const auto &[name, value] : m_given)
        content += name.toUtf8() + "=" + value.toUtf8() + '\n';
    const QString file = writeFile(m_dir.path(), u"written.env"_s, content);
    const Ended ended =
        runServer({u"init"_s, u"--database-url"_s, m_clusterUrl, u"--admin-email"_s,
                   u"ada@example.org"_s, u"--env-file"_s, file, u"--database"_s, u"written"_s,
                   u"--owner-role"_s, u"init_owner"_s, u"--app-role"_s, u"written app"_s},
                  {{u"API_ADDR"_s, u":8080"_s}});
    QVERIFY2(ended.exitCode == 0, ended.error.constData());
    QVERIFY2(ended.out.contains("Before you start the server: API_ADDR"), ended.out.constData());
    QFile written(file);
    QVERIFY(written.open(QIODevice::ReadOnly));
    const QByteArray made = written.readAll();
    QVERIFY(made.startsWith(content));
    QCOMPARE(settingsFrom(file).size(), 4U);
    QVERIFY(made.contains("\nAPI_ADDR=\":8080\"\n"));
}

void TestInit::settingsFromEnvironmentAreWrittenToEnvFile_data()
{
    const QString secret = u"0123456789abcdef0123456789abcdef0123"_s;
    QTest::addColumn<Settings>("given");
    QTest::newRow("second factor") << Settings{{u"SB_SECOND_FACTOR"_s, u"optional"_s}};
    QTest::newRow("secret") << Settings{{u"SB_JWT_SECRET"_s, secret}};
    QTest::newRow("file of a secret") << Settings{
        {u"SB_JWT_SECRET_FILE"_s, writeFile(m_dir.path(), u"jwt"_s, secret.toLatin1())}};
    QTest::newRow("database") << Settings{{u"DATABASE_MAX_CONNS"_s, u"12"_s},
                                          {u"DATABASE_CONN_LIFETIME"_s, u"10m"_s},
                                          {u"LOG_LEVEL"_s, u"warn"_s}};
}

void TestInit::settingsFromEnvironmentAreWrittenToEnvFile()
{
    QFETCH(Settings, given);
    const QString file = m_dir.filePath(u"kept.env"_s);
    QFile::remove(file);
    Settings all = m_given;
    all.insert(given.begin(), given.end());
    const Ended ended = runServer({u"init"_s, u"--database-url"_s, m_clusterUrl, u"--admin-email"_s,
                                   u"ada@example.org"_s, u"--env-file"_s, file, u"--database"_s,
                                   u"kept"_s, u"--owner-role"_s, u"init_owner"_s, u"--app-role"_s,
                                   u"kept app"_s, u"--take-over"_s},
                                  all);
    QVERIFY2(ended.exitCode == 0, ended.error.constData());
    const Settings made = settingsFrom(file);
    for (const auto &[name, value] : all)
        QCOMPARE(made.at(name), value);
    // The server accepts the written settings.
    const Ended checked = runServer({u"check-config"_s}, made);
    QVERIFY2(checked.exitCode == 0, checked.error.constData());
}

void TestInit::promptsForAdminEmailInTerminal()
{
    const QString file = m_dir.filePath(u"typed.env"_s);
    Terminal terminal(programPath(u"sb-server"_s),
                      {u"init"_s, u"--env-file"_s, file, u"--database-url"_s, m_clusterUrl,
                       u"--database"_s, u"typed"_s, u"--owner-role"_s, u"typed_owner"_s,
                       u"--app-role"_s, u"typed_app"_s},
                      environmentOf(m_given));
    QVERIFY2(terminal.has("Email address for the first administrator: "), terminal.shown());
    terminal.type("typist@example.org\n");
    QVERIFY2(terminal.exitCode() == 0, terminal.shown());
    QVERIFY2(terminal.has("Created the first administrator, typist@example.org"), terminal.shown());
    const QString url = settingsFrom(file).at(u"DATABASE_URL"_s);
    QCOMPARE(sqlValue(url, "SELECT current_user || ' ' || (SELECT email FROM users)"),
             u"typed_app typist@example.org"_s);
}

void TestInit::serverStarts()
{
    const Settings settings = settingsFrom(m_envFile);
    const Ended doctor = runServer({u"doctor"_s}, settings);
    QVERIFY2(doctor.exitCode == 0, (doctor.out + doctor.error).constData());
    for (const char *check :
         {"configuration", "database", "clock", "schema", "sweepers", "agents", "kms", "disk"})
        QVERIFY2(doctor.out.contains(check), doctor.out.constData());
    QVERIFY(!doctor.out.contains("database TLS"));
    QProcess server;
    // Either of these would stop the server if the file didn't replace them.
    server.setProcessEnvironment(environmentOf(
        {{u"DATABASE_URL"_s, u"postgresql:///x?host=/nowhere"_s}, {u"SB_JOB_LEASE"_s, u"soon"_s}}));
    server.start(programPath(u"sb-server"_s), {u"serve"_s, u"--env-file"_s, m_envFile});
    HttpCaller http(QUrl(u"http://"_s + settings.at(u"API_ADDR"_s)));
    QTRY_COMPARE(http.send({.path = u"/readyz"_s}).status, 200);
    server.terminate();
    QVERIFY(server.waitForFinished(deadlineMs));
    const QByteArray errors = server.readAllStandardError();
    QVERIFY2(errors.contains("Ignoring DATABASE_URL and SB_JOB_LEASE"), errors.constData());
}

void TestInit::serveHasNoDefaultEnvFile()
{
    QCOMPARE(app::commandLineFrom({u"serve"_s}).value().envFile, QString());
}

void TestInit::serveRejectsMissingOrMalformedEnvFile()
{
    const auto rejects = [](const QString &path, int exitCode, const char *message) {
        const Ended ended = runServer({u"serve"_s, u"--env-file"_s, path}, {});
        QVERIFY2(ended.error.contains(message), ended.error.constData());
        QCOMPARE(ended.exitCode, exitCode);
    };
    rejects(u""_s, 2, "requires a value");
    rejects(m_dir.filePath(u"missing.env"_s), 1, "missing.env: No such file");
    rejects(writeFile(m_dir.path(), u"malformed.env"_s, "export SB_ENV=dev\n"), 2,
            "invalid variable name");
    for (const QByteArray &content : {"\xef\xbb\xbfSB_ENV=dev\n"_ba, "\xff\xfeS\0=\0x\0"_ba})
        rejects(writeFile(m_dir.path(), u"malformed.env"_s, content), 2, "Save it as UTF-8");
}

void TestInit::doctorReportsMisconfiguration_data()
{
    QTest::addColumn<Settings>("changed");
    QTest::addColumn<QByteArray>("found");
    const auto row = [](const char *name, const Settings &changed, const QByteArray &found) {
        QTest::newRow(name) << changed << found;
    };
    row("setting", {{u"SB_JOB_LEASE"_s, u"soon"_s}}, "SB_JOB_LEASE");
    row("refusal", {{u"SB_ALLOW_USER_ID_PARAM"_s, u"true"_s}}, "SB_ALLOW_USER_ID_PARAM");
    row("database", {{u"DATABASE_URL"_s, u"postgresql:///x?host=/nowhere"_s}}, "FAIL  database");
    // libpq rejects the misspelled mode before it looks up the host, so nothing is contacted.
    row("unverified database", {{u"DATABASE_URL"_s, u"host=db.invalid sslmode=verify_full"_s}},
        "warn  database TLS");
    row("key service", {{u"SB_KMS_VAULT_TOKEN"_s, u"s.wrong"_s}}, "FAIL  kms");
    // This key service works, but it did not encrypt the stored keys.
    row("another key service", {{u"SB_KMS_VAULT_ADDR"_s, m_otherVault->url().toString()}},
        "FAIL  stored keys");
    // This server is no identity provider.
    row("identity provider",
        {{u"SB_PUBLIC_URL"_s, u"https://broker.example.org"_s},
         {u"SB_OIDC_ISSUER"_s, m_otherVault->url().toString()},
         {u"SB_OIDC_CLIENT_ID"_s, u"broker"_s},
         {u"SB_OIDC_CLIENT_SECRET"_s, u"s.wrong"_s}},
        "FAIL  login");

    const Issued old = TestAuthority().issue({.isLocal = true, .validUntil = -60});
    row("certificate",
        {{u"SB_TLS_CERT_FILE"_s, writeFile(m_dir.path(), u"old.crt"_s, old.certificate)},
         {u"SB_TLS_KEY_FILE"_s, writeFile(m_dir.path(), u"old.key"_s, old.key)}},
        "FAIL  certificate");

    const QString empty = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
    runSql(empty, "DROP TABLE schema_migrations");
    row("empty database", {{u"DATABASE_URL"_s, empty}}, "FAIL  schema");

    const QString url = settingsFrom(m_envFile).at(u"DATABASE_URL"_s);
    const auto with = [&](const QString &options) {
        return Settings{{u"DATABASE_URL"_s, storage::conninfoWith(url, {{u"options"_s, options}})}};
    };
    row("no writes", with(u"-c default_transaction_read_only=on"_s), "FAIL  database");
    // A database whose clock is one hour ahead.
    runSql(storage::conninfoWith(m_clusterUrl, {{u"dbname"_s, u"made by \"init\""_s}}),
           "CREATE SCHEMA ahead; GRANT USAGE ON SCHEMA ahead TO PUBLIC; "
           "CREATE FUNCTION ahead.clock_timestamp() RETURNS timestamptz LANGUAGE sql AS "
           "'SELECT pg_catalog.clock_timestamp() + interval ''1 hour'''");
    row("clock", with(u"-c search_path=ahead,pg_catalog,public"_s), "FAIL  clock");
}

void TestInit::doctorReportsMisconfiguration()
{
    QFETCH(Settings, changed);
    QFETCH(QByteArray, found);
    Settings settings = settingsFrom(m_envFile);
    for (const auto &[name, value] : changed)
        settings[name] = value;
    const Ended ended = runServer({u"doctor"_s}, settings);
    QCOMPARE(ended.exitCode, 1);
    QVERIFY2(ended.out.contains(found), (ended.out + ended.error).constData());
    QVERIFY(!ended.out.contains("s.wrong"));
}

/// The settings file contains the signing secret and the password of the database.
void TestInit::doctorChecksWhoCanReadTheSettings()
{
    const Settings settings = settingsFrom(m_envFile);
    const QStringList command{u"doctor"_s, u"--env-file"_s, m_envFile};
    const Ended good = runServer(command, settings);
    QVERIFY2(good.exitCode == 0 && good.out.contains("ok    settings"), good.out.constData());
    QVERIFY(QFile::setPermissions(m_envFile, QFile::ReadOwner | QFile::ReadOther));
    const Ended open = runServer(command, settings);
    QVERIFY(QFile::setPermissions(m_envFile, QFile::ReadOwner | QFile::WriteOwner));
    QCOMPARE(open.exitCode, 1);
    QVERIFY2(open.out.contains("FAIL  settings"), open.out.constData());
}

void TestInit::doctorWarnsAboutMissingAgents()
{
    const Settings settings = settingsFrom(m_envFile);
    const QString database =
        storage::conninfoWith(m_clusterUrl, {{u"dbname"_s, u"made by \"init\""_s}});
    QVERIFY(runServer({u"doctor"_s}, settings).out.contains("ok    agents       : none yet"));
    runSql(database, "INSERT INTO agents (name, secret_hash, status) VALUES "
                     "('well', sha256('a'), 'active'), ('silent', sha256('b'), 'stale')");
    const Ended ended = runServer({u"doctor"_s}, settings);
    QCOMPARE(ended.exitCode, 0);
    QVERIFY2(ended.out.contains("warn  agents       : 1 of 2"), ended.out.constData());
    QVERIFY2(ended.out.contains("1 of 2 have never connected") &&
                 !ended.out.contains("ok    agents"),
             ended.out.constData());
    QVERIFY(!ended.out.contains("SB_CLUSTER_NAME"));

    runSql(database, "UPDATE agents SET stores = jsonb_build_array("
                     "jsonb_build_object('provider_type', 'vault', 'cluster_name', name))");
    const QByteArray named = runServer({u"doctor"_s}, settings).out;
    QVERIFY2(named.contains("warn  stores       : The vault agents report 2 stores"),
             named.constData());

    runSql(database, "INSERT INTO stores (provider_type, name) VALUES ('vault', 'well');"
                     "INSERT INTO store_agents (agent_id, store_id, reported_name, meant_name) "
                     "SELECT a.id, s.id, name, name FROM agents a JOIN stores s USING (name);"
                     "UPDATE agents SET linked_stores = stores, last_seen_at = now();"
                     "INSERT INTO sync_jobs (job_type, correlation_id, is_automatic, created_at) "
                     "VALUES ('discover', gen_random_uuid(), true, now() - interval '5 minutes')");
    const QByteArray stored = runServer({u"doctor"_s}, settings).out;
    QVERIFY2(stored.contains("warn  stores       : Store “well” for vault: One of its agents does "
                             "not report a default mount."),
             stored.constData());
    QVERIFY2(stored.contains("Store “well” for vault: Discovery has not completed yet."),
             stored.constData());
    QVERIFY2(!stored.contains("have been waiting"), stored.constData());
    runSql(database, "UPDATE sync_jobs SET is_automatic = false");
    QVERIFY(runServer({u"doctor"_s}, settings).out.contains("1 job has been waiting"));
    runSql(database, R"(
        UPDATE stores SET default_mount = 'kv';
        INSERT INTO projects (name) VALUES ('net');
        INSERT INTO environments (project_id, name) SELECT id, 'live' FROM projects;
        INSERT INTO environment_targets (environment_id, provider_type, kv_mount, secret_ref_prefix)
        SELECT id, 'vault', 'infra', '' FROM environments;
        UPDATE sync_jobs SET status = 'failed', error = 'Denied', discover_target = (SELECT 'store:' || id || '/infra' FROM stores))");
    QVERIFY(runServer({u"doctor"_s}, settings).out.contains("mount “infra” failed: Denied."));
    runSql(database, "DELETE FROM sync_jobs");

    runSql(database, R"(
        INSERT INTO stores (provider_type, name) VALUES ('file', 'gone');
        INSERT INTO policy_rules (name, selector, workflow_id)
        SELECT 'gone', '{"cluster_name":"gone"}', id FROM workflow_definitions WHERE is_default)");
    const QByteArray ruled = runServer({u"doctor"_s}, settings).out;
    QVERIFY2(ruled.contains("Store “gone” for file: No agent serves this store"),
             ruled.constData());
    runSql(database, "DELETE FROM policy_rules WHERE name = 'gone'");
}

void TestInit::doctorFailsWhenSweepersAreOverdue()
{
    const Settings settings = settingsFrom(m_envFile);
    const QString database =
        storage::conninfoWith(m_clusterUrl, {{u"dbname"_s, u"made by \"init\""_s}});
    runSql(database, "INSERT INTO access_requests (requester_id, type, target_provider_type, "
                     "target_secret_ref, effective_ref, workflow_id, workflow_name, min_approvers, "
                     "allow_self_approval, require_justification, wrap_ttl_created_seconds, "
                     "wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, "
                     "expires_at, secret_id) SELECT id, 'read', 'file', 'app/db', 'app/db', "
                     "gen_random_uuid(), 'standard', 1, false, false, 60, 60, 60, 60, now() - "
                     "interval '1 hour', gen_random_uuid() FROM users LIMIT 1" +
                         linkSecrets);
    const Ended ended = runServer({u"doctor"_s}, settings);
    QCOMPARE(ended.exitCode, 1);
    QVERIFY2(ended.out.contains("FAIL  sweepers") && ended.out.contains("requests: 1, values: 0"),
             ended.out.constData());
    runSql(database, "UPDATE access_requests SET expires_at = now()");
    QCOMPARE(runServer({u"doctor"_s}, settings).exitCode, 0);
}

void TestInit::doctorWarnsAboutHeldBackAuditEvents()
{
    const Settings settings = settingsFrom(m_envFile);
    const auto addEvent = [&](const QByteArray &age) {
        runSql(storage::conninfoWith(m_clusterUrl, {{u"dbname"_s, u"made by \"init\""_s}}),
               "INSERT INTO audit_events (actor, action, resource, status, correlation_id, "
               "occurred_at) VALUES ('system', 'test.row', 'test:x', 'success', "
               "gen_random_uuid(), now() - interval '" +
                   age + "')");
    };
    const auto warns = [&] {
        return runServer({u"doctor"_s}, settings)
            .out.contains("warn  audit trail  : Events have been held back");
    };
    const storage::Database other({.url = m_clusterUrl});
    storage::Transaction forgotten(other.connection());
    (void)forgotten.query(u"SELECT pg_current_xact_id()"_s);
    addEvent("1 minute");
    QVERIFY(!warns());
    addEvent("6 minutes");
    QVERIFY(warns());
    forgotten.commit();
    QVERIFY(!warns());
}

void TestInit::doctorChecksEveryDisk()
{
    // Some containers do not allow mounts, even for root.
    if (QProcess::execute(u"unshare"_s, {u"--mount"_s, u"true"_s}) != 0)
        QSKIP("this machine lets the test mount no file system");
    // Only 4 KiB of the 1 MiB file system stay free.
    const QString full =
        u"mount -t tmpfs -o size=1m tmpfs /var/log && head -c 1020K /dev/zero >/var/log/full && "
        "exec \"$0\" doctor"_s;
    QProcess process;
    process.setProcessEnvironment(environmentOf(settingsFrom(m_envFile)));
    process.start(u"unshare"_s,
                  {u"--mount"_s, u"sh"_s, u"-c"_s, full, programPath(u"sb-server"_s)});
    QVERIFY(process.waitForFinished(deadlineMs));
    const QByteArray output = process.readAll();
    QVERIFY2(output.contains("warn  disk"), output.constData());
    QVERIFY2(output.contains("/var/log: 0% of space"), output.constData());
    QCOMPARE(process.exitCode(), 0);
}

QTEST_GUILESS_MAIN(TestInit)
#include "tst_init.moc"
