// `sb-server init --trial` leads to a first approved request. The settings are in a directory of
// the test here, so the test starts the programs itself. test_trial.py has the packages and
// systemd.
#include "shared/core/version.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/http_caller.h"
#include "tests/support/programs/program_fixture.h"
#include "tests/support/programs/serve_process.h"
#include "tests/support/programs/server_command.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/own_cluster.h"
#include "tests/support/services/postgres_fixture.h"

#include <list>

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTcpServer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;

namespace {

const QByteArray chosenPassword = "a long enough password";

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

Ended runWithInput(const QString &program, const QStringList &arguments, const Settings &settings,
                   const QByteArray &input)
{
    QProcess process;
    process.setProcessEnvironment(environmentOf(settings));
    process.start(programPath(program), arguments);
    process.write(input + '\n');
    process.closeWriteChannel();
    const bool hasEnded = process.waitForFinished(deadlineMs);
    return {.exitCode = hasEnded ? process.exitCode() : -1,
            .out = process.readAllStandardOutput(),
            .error = process.readAllStandardError()};
}

} // namespace

class TestTrial : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void invalidInputFailsWithoutCreatingFilesOrRoles_data();
    void invalidInputFailsWithoutCreatingFilesOrRoles();
    void promptsForPasswordAndSetsUpTrial();
    void printedCommandsLeadToAnApprovedRequest();
    void existingDataIsLeftAlone();
    void agentWithItsOwnSettingsIsLeftAlone();
    void rerunCompletesInterruptedTrialSetup();
    void cleanupTestCase();

private:
    /// Returns the arguments for a trial with its own directory, database and roles.
    [[nodiscard]] QStringList arguments(const QString &name,
                                        const QString &email = u"ada@example.org"_s) const;
    [[nodiscard]] QByteArray sbctl(const QString &command, const QByteArray &input = {}) const;

    QTemporaryDir m_dir;
    QString m_clusterUrl;
    Settings m_given;
    QTcpServer m_otherProgram;
    QStringList m_shown;
    std::list<QProcess> m_programs;
};

void TestTrial::initTestCase()
{
    useOwnCluster();
    m_clusterUrl = PostgresFixture::ownerUrl(PostgresFixture::instance().freshDatabase());
    m_given = {{u"API_ADDR"_s, u"127.0.0.1:%1"_s.arg(freePort())}, {u"SB_DRAIN_DELAY"_s, u"0s"_s}};
    QVERIFY(m_otherProgram.listen(QHostAddress::LocalHost));
}

QStringList TestTrial::arguments(const QString &name, const QString &email) const
{
    QDir(m_dir.path()).mkpath(name);
    return {u"init"_s,
            u"--trial"_s,
            email,
            u"--database-url"_s,
            m_clusterUrl,
            u"--database"_s,
            name,
            u"--owner-role"_s,
            name + u" owner"_s,
            u"--app-role"_s,
            name + u" app"_s,
            u"--env-file"_s,
            m_dir.filePath(name + u"/server.env"_s)};
}

QByteArray TestTrial::sbctl(const QString &command, const QByteArray &input) const
{
    const Ended ended = runWithInput(u"sbctl"_s, command.split(u' '),
                                     {{u"SB_SERVER"_s, u"http://"_s + m_given.at(u"API_ADDR"_s)},
                                      {u"XDG_RUNTIME_DIR"_s, m_dir.path()},
                                      {u"HOME"_s, m_dir.path()}},
                                     input);
    if (ended.exitCode != 0)
        QTest::qFail(qPrintable(command + u": "_s + QString::fromUtf8(ended.error)), __FILE__,
                     __LINE__);
    return ended.out;
}

void TestTrial::invalidInputFailsWithoutCreatingFilesOrRoles_data()
{
    QTest::addColumn<QStringList>("command");
    QTest::addColumn<Settings>("settings");
    QTest::addColumn<QByteArray>("password");
    QTest::addColumn<int>("exitCode");
    QTest::addColumn<QByteArray>("message");
    const QStringList usual = arguments(u"refused"_s) << u"--password-stdin"_s;
    const auto row = [](const char *name, const QStringList &command, const Settings &settings,
                        int exitCode, const QByteArray &message,
                        const QByteArray &password = chosenPassword) {
        QTest::newRow(name) << command << settings << password << exitCode << message;
    };
    row("no address", arguments(u"refused"_s, u"ada"_s), {}, 2,
        "“ada” is not a valid email address");
    row("address missing", arguments(u"refused"_s, u"--password-stdin"_s), {}, 2,
        "--trial must be followed by");
    row("the approver", arguments(u"refused"_s, u"Ben@example.org"_s), {}, 2,
        "is reserved for the approver");
    row("take over", usual + QStringList{u"--take-over"_s}, {}, 2, "needs a new database");
    row("short password", usual, {}, 2, "at least 12 characters", "short");
    row("guessable password", usual, {}, 2, "too easy to guess", "password1234");
    row("production", usual, {{u"SB_ENV"_s, u"production"_s}}, 2, "Remove SB_ENV");
    row("other machines", usual, {{u"API_ADDR"_s, u":8080"_s}}, 2, "port on 127.0.0.1");
    row("port in use", usual, {{u"API_ADDR"_s, u"127.0.0.1:%1"_s.arg(m_otherProgram.serverPort())}},
        1, "is not available");
}

void TestTrial::invalidInputFailsWithoutCreatingFilesOrRoles()
{
    QFETCH(QStringList, command);
    QFETCH(Settings, settings);
    QFETCH(QByteArray, password);
    QFETCH(int, exitCode);
    QFETCH(QByteArray, message);
    settings.insert(m_given.begin(), m_given.end());
    const Ended ended = runWithInput(u"sb-server"_s, command, settings, password);
    QVERIFY2(ended.exitCode == exitCode && ended.error.contains(message), ended.error.constData());
    QVERIFY(QDir(m_dir.filePath(u"refused"_s)).isEmpty());
    QCOMPARE(sqlValue(m_clusterUrl, "SELECT count(*) FROM pg_roles WHERE rolname LIKE 'refused%'"),
             u"0"_s);
}

void TestTrial::promptsForPasswordAndSetsUpTrial()
{
    const QStringList command = arguments(u"ada's"_s);
    // As the agent's package installs it.
    writeFile(m_dir.filePath(u"ada's"_s), u"agent.env"_s,
              "#SB_FILE_ROOT=\nSB_AGENT_PRIVATE_KEY_FILE=" +
                  m_dir.filePath(u"state/agent.key"_s).toUtf8() + '\n');
    Terminal terminal(programPath(u"sb-server"_s), command, environmentOf(m_given));
    for (const QByteArray &typed : {"too short"_ba, chosenPassword}) {
        for (const char *question : {"New password: ", "New password again: "}) {
            QVERIFY2(terminal.hasNext(question), terminal.shown());
            terminal.type(typed + '\n');
        }
    }
    QVERIFY2(terminal.exitCode() == 0, terminal.shown());
    QVERIFY2(terminal.has("The password must be at least 12 characters."), terminal.shown());
    QVERIFY(!QByteArray(terminal.shown()).contains(chosenPassword));
    m_shown = terminal.lines();
    QVERIFY2(m_shown.contains(u"  export SB_SERVER=http://"_s + m_given.at(u"API_ADDR"_s)),
             terminal.shown());
    QVERIFY2(m_shown.contains(u"  sbctl login ada@example.org"_s), terminal.shown());
    QVERIFY2(
        m_shown.contains(u"  sbctl login ben@example.org"_s) &&
            m_shown.contains(u"  sbctl approve ID"_s) &&
            m_shown.contains(u"  sbctl change app/db --key PASSWORD --reason \"a first try\""_s),
        terminal.shown());
    QVERIFY2(terminal.has(("open http://" + m_given.at(u"API_ADDR"_s).toLatin1()).constData()),
             terminal.shown());
}

void TestTrial::printedCommandsLeadToAnApprovedRequest()
{
    const QStringList starts = m_shown.filter(u"(set -a;"_s);
    QCOMPARE(starts.size(), 2);
    for (const QString &start : starts) {
        QProcess &program = m_programs.emplace_back();
        program.setProcessEnvironment(
            environmentOf({{u"SB_LOCAL_ADDR"_s, u"127.0.0.1:%1"_s.arg(freePort())}}));
        program.setProcessChannelMode(QProcess::ForwardedChannels);
        // Without the brackets and the "&", so that the process is the program.
        program.start(u"sh"_s, {u"-c"_s, start.section(u'(', 1).section(u')', 0, -2)});
        HttpCaller http(QUrl(u"http://"_s + m_given.at(u"API_ADDR"_s)));
        QTRY_COMPARE(http.send({.path = u"/readyz"_s}).status, 200);
    }
    (void)sbctl(u"login ada@example.org --password-stdin"_s, chosenPassword);
    // A name needs the store, which the agent reports with its first heartbeat.
    QTRY_VERIFY(sbctl(u"store list -o json"_s).contains("\"file\""));
    const QString id = QJsonDocument::fromJson(
                           sbctl(u"change app/db --value-stdin PASSWORD --reason try -o json"_s,
                                 "the first value"))
                           .object()
                           .value("id"_L1)
                           .toString();
    (void)sbctl(u"login ben@example.org --password-stdin"_s, chosenPassword);
    (void)sbctl(u"approve "_s + id);
    (void)sbctl(u"login ada@example.org --password-stdin"_s, chosenPassword);
    (void)sbctl(u"request watch "_s + id);
    QVERIFY(contentOf(m_dir.filePath(u"state/secrets/app/db.json"_s)).contains("the first value"));
    (void)sbctl(u"job discover file --wait"_s);
    QVERIFY(sbctl(u"secret list"_s).contains("app/db"));
    QVERIFY(sbctl(u"request patch file app/db --ask-link TOKEN --justification try -o json"_s)
                .contains("http://" + m_given.at(u"API_ADDR"_s).toLatin1() + "/requests/"));

    // The heartbeat has the commit, too.
    QByteArray version = runWithInput(u"sb-agent"_s, {u"--version"_s}, {}, {})
                             .out.trimmed()
                             .mid(qsizetype(sizeof "sb-agent"));
    QVERIFY(version.startsWith(core::version));
    QVERIFY(sbctl(u"agent list -o json"_s)
                .contains('"' + version.replace(" (", "+").replace(')', "") + '"'));
}

void TestTrial::existingDataIsLeftAlone()
{
    const QStringList command = arguments(u"ada's"_s) << u"--password-stdin"_s;
    const Ended again = runWithInput(u"sb-server"_s, command, m_given, chosenPassword);
    QVERIFY2(again.exitCode == 1 && again.error.contains("Ending the trial"),
             again.error.constData());
    // Other settings and roles, but a database that is in use.
    const Ended other = runWithInput(
        u"sb-server"_s,
        arguments(u"other"_s) << u"--password-stdin"_s << u"--database"_s << u"ada's"_s,
        {{u"API_ADDR"_s, u"127.0.0.1:%1"_s.arg(freePort())}}, chosenPassword);
    QVERIFY2(other.exitCode == 1 && other.error.contains("already exists. Nothing was changed"),
             other.error.constData());
    for (const QByteArray &error : {again.error, other.error})
        QVERIFY2(error.contains("If that server is in use"), error.constData());
    QCOMPARE(sqlValue(m_clusterUrl, "SELECT count(*) FROM pg_roles WHERE rolname LIKE 'other%'"),
             u"0"_s);
}

void TestTrial::agentWithItsOwnSettingsIsLeftAlone()
{
    const QStringList command = arguments(u"beside"_s) << u"--password-stdin"_s;
    const QByteArray settings =
        "SB_AGENT_PRIVATE_KEY_FILE=" + m_dir.filePath(u"real/agent.key"_s).toUtf8() +
        "\nSB_VAULT_KV_MOUNT=real\n";
    const QString file = writeFile(m_dir.filePath(u"beside"_s), u"agent.env"_s, settings);
    const Ended ended =
        runWithInput(u"sb-server"_s, command, {{u"API_ADDR"_s, u"127.0.0.1:%1"_s.arg(freePort())}},
                     chosenPassword);
    QVERIFY2(ended.exitCode == 0 && ended.out.contains("No agent was created"),
             (ended.out + ended.error).constData());
    QCOMPARE(contentOf(file), settings);
    QVERIFY(!QFile::exists(m_dir.filePath(u"beside/identity.json"_s)));
}

void TestTrial::rerunCompletesInterruptedTrialSetup()
{
    const QStringList command = arguments(u"twice"_s) << u"--password-stdin"_s;
    const Settings given{{u"API_ADDR"_s, u"127.0.0.1:%1"_s.arg(freePort())}};
    const QString settings = m_dir.filePath(u"twice/server.env"_s);
    // The first run is killed. The second one creates the accounts, and cannot write its settings.
    for (const bool isKilled : {true, false}) {
        QProcess init;
        QByteArray output;
        const auto says = [&](const char *text) {
            while (!output.contains(text) && init.waitForReadyRead(deadlineMs))
                output += init.readAllStandardOutput();
            return output.contains(text);
        };
        init.setProcessEnvironment(environmentOf(given));
        init.start(programPath(u"sb-server"_s), command);
        QVERIFY(says("ok: the key service"));
        QVERIFY(QDir().mkdir(settings));
        init.write(chosenPassword + '\n');
        init.closeWriteChannel();
        QVERIFY2(says("ok: database"), init.readAllStandardError().constData());
        if (isKilled)
            init.kill();
        init.waitForFinished(deadlineMs);
        QVERIFY(isKilled || init.readAllStandardError().contains("run this again"));
        QVERIFY(QDir().rmdir(settings));
    }

    const Ended elsewhere = runWithInput(
        u"sb-server"_s, command + QStringList{u"--database"_s, u"ada's"_s}, given, chosenPassword);
    QVERIFY2(elsewhere.error.contains("Nothing was changed"), elsewhere.error.constData());
    const Ended other = runWithInput(u"sb-server"_s, command, given, "another long password");
    QVERIFY2(other.exitCode != 0 && other.error.contains("A different password"),
             other.error.constData());
    const Ended last = runWithInput(u"sb-server"_s, command, given, chosenPassword);
    QVERIFY2(last.exitCode == 0 && last.out.contains("sbctl login"), last.error.constData());

    // A trial that is complete has data to lose.
    QVERIFY(QFile::remove(settings));
    const Ended again = runWithInput(u"sb-server"_s, command, given, chosenPassword);
    QVERIFY2(again.error.contains("Nothing was changed"), again.error.constData());
}

void TestTrial::cleanupTestCase()
{
    for (QProcess &program : m_programs) {
        program.kill();
        program.waitForFinished(deadlineMs);
    }
}

QTEST_GUILESS_MAIN(TestTrial)
#include "tst_trial.moc"
