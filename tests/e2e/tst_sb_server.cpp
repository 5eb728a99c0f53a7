// sb-server from an operator's view: development mode, refused production settings, commands and
// shutdown.
#include "tests/support/programs/program_fixture.h"
#include "tests/support/services/postgres_fixture.h"

#include <csignal>
#include <filesystem>
#include <string>
#include <unistd.h>

#include <QElapsedTimer>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTcpSocket>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::PostgresFixture;
using test::ProgramFixture;
using test::Reply;

namespace {

struct Ended
{
    int exitCode = -1;
    QByteArray out = {};
    QByteArray error = {};
};

/// Runs sb-server with only these settings until it ends.
Ended serverRun(const QStringList &arguments, const std::map<QString, QString> &settings = {},
                const QByteArray &input = {})
{
    QProcess process;
    QProcessEnvironment environment;
    environment.insert(u"PATH"_s, qEnvironmentVariable("PATH"));
    for (const QString &sanitizer : {u"ASAN_OPTIONS"_s, u"UBSAN_OPTIONS"_s, u"TSAN_OPTIONS"_s})
        environment.insert(sanitizer, qEnvironmentVariable(sanitizer.toLatin1().constData()));
    for (const auto &[name, value] : settings)
        environment.insert(name, value);
    process.setProcessEnvironment(environment);
    process.start(test::programPath(u"sb-server"_s), arguments);
    process.write(input);
    process.closeWriteChannel();
    // `dev` creates a database first, which takes long on a busy machine.
    if (!process.waitForFinished(test::deadlineMs)) {
        process.kill();
        process.waitForFinished(test::deadlineMs);
    }
    return {.exitCode = process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -1,
            .out = process.readAllStandardOutput(),
            .error = process.readAllStandardError()};
}

std::map<QString, QString> complete(const QString &databaseUrl)
{
    return {{u"DATABASE_URL"_s, databaseUrl},
            {u"SB_ENV"_s, u"dev"_s},
            {u"API_ADDR"_s, u"127.0.0.1:0"_s},
            {u"SB_JWT_SECRET"_s, u"0123456789abcdef0123456789abcdef"_s},
            {u"SB_WRAP_MASTER_KEY"_s, u"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="_s}};
}

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

class TestSbServer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void dataOutlivesRestarts();
    void restartDoesNotRecreateSeededUsers();
    void secondServerIsRefused();
    void stopsCleanly_data();
    void stopsCleanly();
    void gracefulShutdownFinishesRunningCalls();
    void programsDoNotLinkGuiLibraries();
    void serverUsesOneEpollInstance();
    void helpAndVersionArePrinted();
    void badCommandLineExitsWithUsageError_data();
    void badCommandLineExitsWithUsageError();
    void productionRejectsMissingOrUnsafeSettings_data();
    void productionRejectsMissingOrUnsafeSettings();
    void invalidSettingsAreReportedTogether();
    void userAddCreatesFirstUsers();
    void webhookSecretsArePrinted();
    void newerSchemaIsRefused();
};

void TestSbServer::dataOutlivesRestarts()
{
    ProgramFixture fixture;
    fixture.startServer();
    const Reply made = fixture.call(
        "POST", u"/api/v1/requests"_s, u"developer"_s,
        R"({"target_provider_type":"file","target_secret_ref":"a","justification":"j","key_values":{"K":"v"}})");
    QCOMPARE(made.status, 201);
    const QString path = u"/api/v1/requests/"_s + made.object().value("id"_L1).toString();
    const QJsonValue users =
        QJsonDocument::fromJson(contentOf(fixture.directory() + u"/ready.json"_s))
            .object()[u"users"_s];

    fixture.stopServer();
    fixture.startServer();
    // The signing key is unchanged, so the token is still valid.
    QCOMPARE(fixture.call("GET", path, u"developer"_s).status, 200);
    fixture.killServer();
    fixture.startServer();
    QCOMPARE(fixture.call("GET", path, u"developer"_s).status, 200);
    fixture.killPostgres();
    QElapsedTimer since;
    since.start();
    Reply away;
    do {
        away = fixture.call("GET", path, u"developer"_s);
    } while (away.status == 200 && since.elapsed() < test::deadlineMs);
    QCOMPARE(away.status, 503);
    QVERIFY(away.header("retry-after").toInt() >= 1);
    fixture.stopServer();
    fixture.startServer();
    QCOMPARE(fixture.call("GET", path, u"developer"_s).status, 200);
    QCOMPARE(QJsonDocument::fromJson(contentOf(fixture.directory() + u"/ready.json"_s))
                 .object()[u"users"_s],
             users);
    // Generated passwords are printed once, at the first start.
    QCOMPARE(contentOf(fixture.directory() + u"/server.out"_s).count(" password "), 3);
    QVERIFY(!contentOf(fixture.directory() + u"/server.log"_s)
                 .contains(users.toArray().at(0)[u"password"].toString().toUtf8()));
}

void TestSbServer::restartDoesNotRecreateSeededUsers()
{
    ProgramFixture fixture;
    fixture.startServer();
    test::runSql(fixture.databaseUrl(),
                 "UPDATE users SET email = 'ada@example.org' WHERE email LIKE 'admin@%'");
    fixture.stopServer();
    fixture.startServer();
    QCOMPARE(test::sqlValue(fixture.databaseUrl(),
                            "SELECT string_agg(email, ' ' ORDER BY email) FROM users"),
             u"ada@example.org approver@secret-broker.dev developer@secret-broker.dev"_s);
}

void TestSbServer::secondServerIsRefused()
{
    ProgramFixture fixture;
    fixture.startServer();
    const QString url = QJsonDocument::fromJson(contentOf(fixture.directory() + u"/ready.json"_s))
                            .object()[u"url"_s]
                            .toString();
    const Ended sameDirectory =
        serverRun({u"dev"_s, u"--data-dir"_s, fixture.directory() + u"/server"_s, u"--listen"_s,
                   u"127.0.0.1:0"_s});
    QCOMPARE(sameDirectory.exitCode, 1);
    QVERIFY2(sameDirectory.error.contains("Another sb-server is using the directory"),
             sameDirectory.error.constData());
    const Ended samePort = serverRun(
        {u"dev"_s, u"--data-dir"_s, fixture.directory() + u"/other"_s, u"--listen"_s, url.mid(7)});
    QCOMPARE(samePort.exitCode, 1);
    QVERIFY2(samePort.error.contains(url.mid(7).toLatin1()), samePort.error.constData());
    QCOMPARE(fixture.call("GET", u"/readyz"_s, {}).status, 200);
}

void TestSbServer::stopsCleanly_data()
{
    QTest::addColumn<int>("signal");
    QTest::newRow("Ctrl+C") << SIGINT;
    QTest::newRow("SIGTERM") << SIGTERM;
}

void TestSbServer::stopsCleanly()
{
    QFETCH(int, signal);
    QTemporaryDir dir;
    QProcess server;
    const QString ready = dir.filePath(u"ready"_s);
    server.start(test::programPath(u"sb-server"_s),
                 {u"dev"_s, u"--data-dir"_s, dir.filePath(u"d"_s), u"--listen"_s, u"127.0.0.1:0"_s,
                  u"--ready-file"_s, ready});
    QVERIFY(test::waitUntil([&] { return QFile::exists(ready); }));
    const auto postmaster = static_cast<pid_t>(
        contentOf(dir.filePath(u"d/postgres/data/postmaster.pid"_s)).split('\n').value(0).toInt());
    QCOMPARE(::kill(postmaster, 0), 0);
    QCOMPARE(::kill(static_cast<pid_t>(server.processId()), signal), 0);
    QVERIFY(server.waitForFinished(test::deadlineMs));
    QCOMPARE(server.exitStatus(), QProcess::NormalExit);
    QCOMPARE(server.exitCode(), 0);
    QVERIFY2(::kill(postmaster, 0) != 0, "the cluster was stopped with it");
    QVERIFY2(!QFile::exists(dir.filePath(u"d/postgres/data/postmaster.pid"_s)), "and in order");
}

/// During shutdown, /readyz first reports 503. Then the server rejects new connections and finishes
/// the running calls.
void TestSbServer::gracefulShutdownFinishesRunningCalls()
{
    ProgramFixture fixture(ProgramFixture::Environment{{u"SB_DRAIN_DELAY"_s, u"10m"_s},
                                                       {u"API_SHUTDOWN_GRACE"_s, u"1h"_s}});
    fixture.startServer();
    const QUrl url(QJsonDocument::fromJson(contentOf(fixture.directory() + u"/ready.json"_s))
                       .object()[u"url"_s]
                       .toString());
    const Reply minted =
        fixture.call("POST", u"/api/v1/agents"_s, u"admin"_s, R"({"name":"waits"})");
    QTcpSocket waiting;
    waiting.connectToHost(url.host(), quint16(url.port()));
    QVERIFY(waiting.waitForConnected(test::deadlineMs));
    waiting.write("POST /api/v1/agents/" + minted.object()[u"id"_s].toString().toLatin1() +
                  "/jobs/claim HTTP/1.1\r\nHost: a\r\nX-Agent-Secret: " +
                  minted.object()[u"agent_secret"_s].toString().toLatin1() +
                  "\r\nPrefer: wait=30\r\nContent-Length: 0\r\n\r\n");
    QVERIFY(waiting.waitForBytesWritten(test::deadlineMs));
    QTRY_VERIFY(
        fixture.call("GET", u"/metrics"_s, {}).body.contains("\nsb_http_waiting_calls 1\n"));
    QCOMPARE(::kill(static_cast<pid_t>(fixture.serverPid()), SIGTERM), 0);
    Reply probe;
    QVERIFY(test::waitUntil([&] {
        probe = fixture.call("GET", u"/readyz"_s, {});
        return probe.status == 503;
    }));
    QVERIFY2(probe.body.contains("draining"), probe.body.constData());
    QCOMPARE(fixture.call("GET", u"/routez"_s, {}).status, 503);
    // The server still accepts calls, because the load balancer has not noticed yet.
    QCOMPARE(fixture.call("GET", u"/api/v1/users/me"_s, u"admin"_s).status, 200);
    // A second signal ends the delay. The claim is answered before its 30 s are over.
    QCOMPARE(::kill(static_cast<pid_t>(fixture.serverPid()), SIGTERM), 0);
    QVERIFY(waiting.waitForReadyRead(20'000));
    QVERIFY(waiting.readAll().startsWith("HTTP/1.1 204"));
    QVERIFY(test::waitUntil([&] { return !fixture.serverRuns(); }));
}

void TestSbServer::programsDoNotLinkGuiLibraries()
{
    for (const QString &name : {u"sb-server"_s, u"sb-agent"_s, u"sbctl"_s}) {
        QProcess ldd;
        ldd.start(u"ldd"_s, {test::programPath(name)});
        QVERIFY(ldd.waitForFinished(test::deadlineMs));
        const QByteArray libraries = ldd.readAllStandardOutput();
        QVERIFY(libraries.contains("libQt6Core"));
        for (const char *unwanted : {"Qt6Gui", "Qt6Widgets", "libX11", "libGL"})
            QVERIFY2(!libraries.contains(unwanted), unwanted);
    }
}

/// With Qt's own event loop, each open inbox would add to the cost of every call.
void TestSbServer::serverUsesOneEpollInstance()
{
    if (::geteuid() != 0)
        QSKIP("only root may list the server's open files");
    ProgramFixture fixture;
    fixture.startServer();
    int loops = 0;
    for (const auto &file : std::filesystem::directory_iterator(
             "/proc/" + std::to_string(fixture.serverPid()) + "/fd")) {
        std::error_code closedMeanwhile;
        loops += std::filesystem::read_symlink(file, closedMeanwhile) == "anon_inode:[eventpoll]"
                     ? 1
                     : 0;
    }
    QCOMPARE(loops, 1);
}

void TestSbServer::helpAndVersionArePrinted()
{
    const Ended help = serverRun({u"--help"_s});
    QCOMPARE(help.exitCode, 0);
    for (const char *word : {"dev", "serve", "migrate", "check-config", "user add", "--data-dir",
                             "--listen", "--ready-file"})
        QVERIFY2(help.out.contains(word), word);
    for (const QString &command :
         {u"dev"_s, u"serve"_s, u"migrate"_s, u"check-config"_s, u"user add"_s, u"doctor"_s,
          u"init"_s, u"openapi"_s, u"webhook-secret"_s, u"move-identities"_s, u"backup"_s,
          u"restore"_s, u"recover"_s, u"--version"_s}) {
        const Ended one = serverRun(command.split(u' ') + QStringList{u"--help"_s});
        QCOMPARE(one.exitCode, 0);
        QVERIFY2(one.out.startsWith("  sb-server " + command.toUtf8()), one.out.constData());
        QVERIFY(help.out.contains(one.out) && !one.out.contains("\n\n"));
    }
    const Ended version = serverRun({u"--version"_s});
    QCOMPARE(version.exitCode, 0);
    QVERIFY(version.out.startsWith("sb-server "));
    // The command reports all errors at once, both malformed and missing settings.
    const Ended checked = serverRun({u"check-config"_s}, {{u"LOG_LEVEL"_s, u"verbose"_s}});
    QCOMPARE(checked.exitCode, 2);
    for (const char *name : {"LOG_LEVEL", "DATABASE_URL", "SB_JWT_SECRET", "SB_KMS_BACKEND"})
        QVERIFY2(checked.error.contains(name), checked.error.constData());
    // The output can be a password that is printed only once, so a failed write must not look like
    // success.
    for (const QString &program : {u"sb-server"_s, u"sbctl"_s}) {
        QProcess full;
        full.setStandardOutputFile(u"/dev/full"_s);
        full.start(test::programPath(program), {u"--version"_s});
        QVERIFY(full.waitForFinished(test::deadlineMs));
        QCOMPARE(full.exitCode(), 1);
    }
}

void TestSbServer::webhookSecretsArePrinted()
{
    const std::map<QString, QString> settings{
        {u"SB_WEBHOOK_SECRET"_s, u"a secret of webhooks, long enough"_s}};
    const auto secretOf = [&](const QString &url) {
        return serverRun({u"webhook-secret"_s, u"--url"_s, url}, settings);
    };
    const Ended printed = secretOf(u"https://hooks.example.org/in?x=1"_s);
    QCOMPARE(printed.exitCode, 0);
    QCOMPARE(printed.out, "whsec_GGcGgZ/uyKjqEk9OfGbiugiLzJVCMK08CnUEV4D7Gpc=\n"_ba);
    QCOMPARE(secretOf(u"http://hooks.example.org/in"_s).exitCode, 2);
    QVERIFY(serverRun({u"webhook-secret"_s, u"--url=https://a.example/"_s})
                .error.contains("SB_WEBHOOK_SECRET"));
}

void TestSbServer::badCommandLineExitsWithUsageError_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QByteArray>("named");
    QTest::newRow("nothing") << QStringList() << "No command specified"_ba;
    QTest::newRow("unknown") << QStringList{u"fly"_s} << "fly"_ba;
    QTest::newRow("no data directory") << QStringList{u"dev"_s} << "--data-dir"_ba;
    QTest::newRow("unknown option") << QStringList{u"serve"_s, u"--port=1"_s} << "--port"_ba;
    QTest::newRow("no value") << QStringList{u"dev"_s, u"--data-dir"_s} << "--data-dir"_ba;
    QTest::newRow("bad address") << QStringList{u"dev"_s, u"--data-dir"_s, u"/tmp/never"_s,
                                                u"--listen"_s, u"nowhere"_s}
                                 << "nowhere"_ba;
}

void TestSbServer::badCommandLineExitsWithUsageError()
{
    QFETCH(QStringList, arguments);
    QFETCH(QByteArray, named);
    const Ended ended = serverRun(arguments);
    QCOMPARE(ended.exitCode, 2);
    QVERIFY2(ended.error.contains(named), ended.error.constData());
}

/// S12: both commands name each wrong setting.
void TestSbServer::productionRejectsMissingOrUnsafeSettings_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QString>("value");
    QTest::newRow("no database") << u"DATABASE_URL"_s << QString();
    QTest::newRow("no secret") << u"SB_JWT_SECRET"_s << QString();
    QTest::newRow("short secret") << u"SB_JWT_SECRET"_s << u"short"_s;
    QTest::newRow("local keys") << u"SB_KMS_BACKEND"_s << u"local"_s;
    QTest::newRow("no identity") << u"SB_ALLOW_USER_ID_PARAM"_s << u"true"_s;
    QTest::newRow("plain HTTP for all") << u"API_ADDR"_s << u":8080"_s;
}

void TestSbServer::productionRejectsMissingOrUnsafeSettings()
{
    QFETCH(QString, name);
    QFETCH(QString, value);
    auto settings = complete(u"postgresql:///nowhere?host=/nowhere"_s);
    settings[u"SB_ENV"_s] = u"production"_s;
    settings[name] = value;
    for (const QString &command : {u"serve"_s, u"check-config"_s}) {
        const Ended ended = serverRun({command}, settings);
        QCOMPARE(ended.exitCode, 2);
        QVERIFY2(ended.error.contains(name.toLatin1()), ended.error.constData());
        if (!value.isEmpty() && name == u"SB_JWT_SECRET")
            QVERIFY(!ended.error.contains(value.toLatin1() + " "));
    }
}

void TestSbServer::invalidSettingsAreReportedTogether()
{
    auto settings = complete(u"postgresql:///x"_s);
    settings[u"SB_JOB_LEASE"_s] = u"soon"_s;
    settings[u"DATABASE_MAX_CONNS"_s] = u"-1"_s;
    settings[u"SB_TYPO"_s] = u"1"_s;
    settings[u"REDIS_URL"_s] = u"redis://x"_s;
    const Ended ended = serverRun({u"check-config"_s}, settings);
    QCOMPARE(ended.exitCode, 2);
    for (const char *name :
         {"SB_JOB_LEASE", "DATABASE_MAX_CONNS", "warning: SB_TYPO", "warning: REDIS_URL"})
        QVERIFY2(ended.error.contains(name), ended.error.constData());
    QCOMPARE(serverRun({u"check-config"_s}, complete(PostgresFixture::instance().freshDatabase()))
                 .exitCode,
             0);
}

void TestSbServer::userAddCreatesFirstUsers()
{
    const QString owner = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
    const auto settings = complete(owner);
    const Ended migrated = serverRun({u"migrate"_s, u"--app-role"_s, u"sb_app"_s}, settings);
    QCOMPARE(migrated.exitCode, 0);
    const Ended added = serverRun({u"user"_s, u"add"_s, u"--email"_s, u" Ada@Example.org"_s,
                                   u"--name"_s, u"Ada"_s, u"--role"_s, u"admin"_s},
                                  settings);
    QVERIFY2(added.exitCode == 0, added.error.constData());
    QVERIFY(added.out.contains("shown once"));
    QCOMPARE(test::sqlValue(owner, "SELECT email || ' ' || password_needs_change FROM users"),
             u"ada@example.org true"_s);
    QCOMPARE(test::sqlValue(owner, "SELECT count(*) FROM user_roles"), u"1"_s);
    QVERIFY(test::sqlValue(owner, "SELECT count(*) FROM audit_events").toInt() >= 1);
    const Ended again =
        serverRun({u"user"_s, u"add"_s, u"--email"_s, u"ada@example.org"_s}, settings);
    QCOMPARE(again.exitCode, 1);
    const Ended chosen =
        serverRun({u"user"_s, u"add"_s, u"--email"_s, u"bob@example.org"_s, u"--password-stdin"_s},
                  settings, "a password of his own\n");
    QVERIFY2(chosen.exitCode == 0, chosen.error.constData());
    QVERIFY(!chosen.out.contains("a password of his own"));
    QCOMPARE(
        test::sqlValue(owner, "SELECT password_needs_change FROM users WHERE email LIKE 'bob%'"),
        u"f"_s);
    QCOMPARE(serverRun({u"user"_s, u"add"_s, u"--email"_s, u"carl@example.org"_s, u"--role"_s,
                        u"emperor"_s},
                       settings)
                 .exitCode,
             1);
    QCOMPARE(test::sqlValue(owner, "SELECT count(*) FROM users"), u"2"_s);
}

void TestSbServer::newerSchemaIsRefused()
{
    const QString url = PostgresFixture::instance().freshDatabase();
    test::runSql(PostgresFixture::ownerUrl(url),
                 "INSERT INTO schema_migrations (number, name, sha256) VALUES (9999, "
                 "'9999_of_tomorrow.sql', 'ab')");
    const Ended ended = serverRun({u"serve"_s}, complete(url));
    QCOMPARE(ended.exitCode, 1);
    QVERIFY2(ended.error.contains("9999"), ended.error.constData());
}

QTEST_GUILESS_MAIN(TestSbServer)
#include "tst_sb_server.moc"
