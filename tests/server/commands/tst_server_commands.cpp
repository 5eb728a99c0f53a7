// Commands that an operator runs next to the service. They use the settings and the user of the
// service, and end on signals.
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/services/postgres_fixture.h"

#include <csignal>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QFile>
#include <QProcess>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

class TestServerCommands : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void doctorUsesServiceSettingsNotShellVariables();
    void settingsAreReadAsSystemdReadsThem_data();
    void settingsAreReadAsSystemdReadsThem();
    void rootReadsSecretFilesAsServiceUser();
    void signalTerminatesBlockedCommand_data();
    void signalTerminatesBlockedCommand();

private:
    [[nodiscard]] static Ended secretFrom(const QString &file, const Settings &settings = {},
                                          const QString &user = u"root"_s);

    QTemporaryDir m_dir;
};

Ended TestServerCommands::secretFrom(const QString &file, const Settings &settings,
                                     const QString &user)
{
    return runServer({u"webhook-secret"_s, u"--url"_s, u"https://hooks.example.org/in"_s,
                      u"--env-file"_s, file, u"--service-user"_s, user},
                     settings);
}

void TestServerCommands::doctorUsesServiceSettingsNotShellVariables()
{
    const QString database = PostgresFixture::instance().freshDatabase();
    const QString file =
        writeFile(m_dir.path(), u"server.env"_s,
                  "SB_ENV=dev\nAPI_ADDR=127.0.0.1:0\nDATABASE_URL=" + database.toUtf8() +
                      "&application_name=a\nSB_JWT_SECRET=0123456789$(abcdef)0123456789abcdef\n"
                      "SB_WRAP_MASTER_KEY=AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=\n");
    const QStringList command{u"doctor"_s, u"--env-file"_s, file, u"--service-user"_s, u"root"_s};
    // Variables of the operator's shell do not apply to the service.
    const Settings exported{{u"SB_JOB_LEASE"_s, u"soon"_s}, {u"PGPORT"_s, u"1"_s}};
    const Ended ended = runServer(command, exported);
    QVERIFY2(ended.exitCode == 0, (ended.out + ended.error).constData());
    QVERIFY2(ended.out.contains("ok    database"), ended.out.constData());
    // In a container there may be no settings file, so the environment applies.
    const Settings whole{{u"SB_JOB_LEASE"_s, u"soon"_s}, {u"DATABASE_URL"_s, database}};
    const Ended environment = runServer(command, whole);
    QCOMPARE(environment.exitCode, 1);
    QVERIFY2(environment.out.contains("SB_JOB_LEASE"), environment.out.constData());

    const Ended nobody = runServer(QStringList(command) << u"--service-user=secret-brokre"_s, {});
    QCOMPARE(nobody.exitCode, 2);
    QVERIFY2(nobody.error.contains("secret-brokre"), nobody.error.constData());

    // systemd 252 reads the next line as part of the comment.
    QFile settings(file);
    QVERIFY(settings.open(QIODevice::Append) &&
            settings.write("# until May: \\\nLOG_LEVEL=warn\n"));
    settings.close();
    const Ended hidden = runServer(command, exported);
    QVERIFY2(hidden.exitCode == 1 && hidden.out.contains("FAIL  settings     : Line 7 of "),
             (hidden.out + hidden.error).constData());
}

void TestServerCommands::settingsAreReadAsSystemdReadsThem_data()
{
    QTest::addColumn<QByteArray>("written");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char *name, const QByteArray &written, const QString &expected) {
        QTest::newRow(name) << written << expected;
    };
    const QString secret = u"a secret of webhooks, long enough"_s;
    row("plain", "a secret of webhooks, long enough  ", secret);
    row("what a shell takes for its own", "a & b; $(c) `d` \"e\" #f, long enough to be one",
        u"a & b; $(c) `d` \"e\" #f, long enough to be one"_s);
    row("backslashes", "a\\ secret \\of webhooks, \\\n long enough",
        u"a secret of webhooks,  long enough"_s);
    row("single quotes", " 'a \"$secret\" of \\webhooks, long enough' ",
        u"a \"$secret\" of \\webhooks, long enough"_s);
    row("double quotes", "\"a \\\"\\$secret\\\" of \\webhooks, \\\nlong enough\"",
        u"a \"$secret\" of \\webhooks, long enough"_s);
    row("several", "'a secret'\" of webhooks\", long enough",
        u"a secret of webhooks, long enough"_s);
    row("the last one", "another secret, long enough as well\nSB_WEBHOOK_SECRET=" + secret.toUtf8(),
        secret);
}

void TestServerCommands::settingsAreReadAsSystemdReadsThem()
{
    QFETCH(QByteArray, written);
    QFETCH(QString, expected);
    const QString file = writeFile(m_dir.path(), u"written.env"_s,
                                   "# SB_WEBHOOK_SECRET=none\nSB_WEBHOOK_SECRET=" + written + '\n');
    const Ended ended = secretFrom(file);
    QVERIFY2(ended.exitCode == 0, ended.error.constData());
    QVERIFY(ended.out.startsWith("whsec_"));
    QCOMPARE(ended.out, secretFrom(u"/nowhere"_s, {{u"SB_WEBHOOK_SECRET"_s, expected}}).out);
}

void TestServerCommands::rootReadsSecretFilesAsServiceUser()
{
    const passwd *nobody = ::getpwnam("nobody");
    if (::geteuid() != 0 || !nobody)
        QSKIP("only root can look as somebody else");
    const QString secret =
        writeFile(m_dir.path(), u"webhook-secret"_s, "a secret of webhooks, long enough\n");
    const QString file = writeFile(m_dir.path(), u"secret.env"_s,
                                   "SB_WEBHOOK_SECRET_FILE=" + secret.toUtf8() + '\n');
    QCOMPARE(::chmod(QFile::encodeName(m_dir.path()).constData(), 0711), 0);
    const Ended refused = secretFrom(file, {}, u"nobody"_s);
    QCOMPARE(refused.exitCode, 2);
    QVERIFY2(refused.error.contains("SB_WEBHOOK_SECRET_FILE"), refused.error.constData());
    QCOMPARE(::chown(QFile::encodeName(secret).constData(), nobody->pw_uid, nobody->pw_gid), 0);
    const Ended ended = secretFrom(file, {}, u"nobody"_s);
    QVERIFY2(ended.exitCode == 0, ended.error.constData());
}

void TestServerCommands::signalTerminatesBlockedCommand_data()
{
    QTest::addColumn<int>("signal");
    QTest::newRow("Ctrl+C") << SIGINT;
    QTest::newRow("SIGTERM") << SIGTERM;
}

void TestServerCommands::signalTerminatesBlockedCommand()
{
    QFETCH(int, signal);
    // A database server that accepts connections and never answers.
    QTcpServer silent;
    QVERIFY(silent.listen(QHostAddress::LocalHost));
    QProcess migrate;
    migrate.setProcessEnvironment(environmentOf(
        {{u"DATABASE_URL"_s, u"postgresql://a@127.0.0.1:%1/b"_s.arg(silent.serverPort())}}));
    migrate.start(programPath(u"sb-server"_s), {u"migrate"_s});
    QVERIFY(silent.waitForNewConnection(deadlineMs));
    QCOMPARE(::kill(static_cast<pid_t>(migrate.processId()), signal), 0);
    QVERIFY(migrate.waitForFinished(deadlineMs));
    QCOMPARE(migrate.exitStatus(), QProcess::CrashExit);
}

QTEST_GUILESS_MAIN(TestServerCommands)
#include "tst_server_commands.moc"
