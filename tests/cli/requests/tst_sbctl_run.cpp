// `sbctl run` and the logins of pipelines, with a real server, a real agent and real commands.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/fakes/pipeline_issuer.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <atomic>
#include <csignal>

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonObject>
#include <QStringEncoder>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlRun : public QObject
{
    Q_OBJECT

private:
    const QString m_audience = u"https://broker.example.org"_s;
    const QString m_new = u"run file db --justification test "_s;
    std::unique_ptr<SbctlFixture> m_fixture;
    PipelineIssuer m_issuer;
    QTemporaryDir m_dir;

    QJsonValue newest()
    {
        return m_fixture->programs.call("GET", u"/api/v1/requests?limit=1"_s, u"admin"_s).json()[0];
    }

    QString newestId() { return newest()[u"id"].toString(); }

    QString newestStatus() { return newest()[u"status"].toString(); }

    void decide(const QString &verb = u"approve"_s, const QByteArray &body = "{}")
    {
        const QString path = u"/api/v1/requests/%1/%2"_s.arg(newestId(), verb);
        QCOMPARE(m_fixture->programs.call("POST", path, u"approver"_s, body).status, 200);
    }

    /// Returns sbctl while it waits for the approval.
    std::unique_ptr<QProcess> waiting(const QString &line, const QStringList &command,
                                      const QString &person = u"developer"_s)
    {
        auto process = std::make_unique<QProcess>();
        process->setProcessEnvironment(m_fixture->environmentOf(person));
        process->setReadChannel(QProcess::StandardError);
        process->start(programPath(u"sbctl"_s), QProcess::splitCommand(line) << u"--"_s << command);
        while (!process->peek(4096).contains("Pending")) {
            if (!process->waitForReadyRead(deadlineMs))
                qFatal("%s", process->readAllStandardError().constData());
        }
        return process;
    }

    static SbctlRun endOf(QProcess &process)
    {
        process.closeWriteChannel();
        // It may have ended while the test waited for another program.
        if (process.state() != QProcess::NotRunning && !process.waitForFinished(deadlineMs))
            qFatal("sbctl does not end: %s", process.readAllStandardError().constData());
        // Qt gives the number of the signal.
        const int sign = process.exitStatus() == QProcess::NormalExit ? 1 : -1;
        return {.exitCode = sign * process.exitCode(),
                .out = process.readAllStandardOutput(),
                .error = process.readAllStandardError()};
    }

    SbctlRun approved(const QString &line, const QStringList &command)
    {
        const auto process = waiting(line, command);
        decide();
        return endOf(*process);
    }

    static QStringList shell(const QString &script) { return {u"sh"_s, u"-c"_s, script}; }

    QString program(const QByteArray &content)
    {
        QString path = writeFile(m_dir.path(), u"program"_s, content);
        if (!QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner))
            qFatal("cannot set the mode");
        return path;
    }

    void putIdToken(const QJsonObject &changes = {})
    {
        m_fixture->variables[u"SB_SERVICE_ACCOUNT"_s] = u"ci@example.org"_s;
        m_fixture->variables[u"SB_ID_TOKEN_FILE"_s] =
            writeFile(m_dir.path(), u"token"_s, m_issuer.token(m_audience, changes) + '\n');
    }

    void expireLogins()
    {
        runSql(m_fixture->programs.databaseUrl(), "UPDATE api_tokens SET expires_at = now()");
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>(
            ProgramFixture::Environment{{u"SB_CLAIM_INTERVAL"_s, u"100ms"_s},
                                        {u"SB_PUBLIC_URL"_s, m_audience},
                                        {u"SB_OUTBOUND_ALLOW"_s, u"127.0.0.0/8"_s}});
        m_fixture->login(u"developer"_s);
        m_fixture->login(u"admin"_s);
        m_fixture->startAgent();
        QFile file(m_fixture->programs.filePath(u"db"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(
            R"json({"PASSWORD":"a b\n$(id)'ü","USER":"shop","other-key":"x","NUL":"a\u0000b"})json");
        for (const QString &line :
             {u"user add ci@example.org --service"_s, u"grant add ci@example.org developer"_s,
              QString(u"trust add ci@example.org deploy --claim repository_id=456789 --claim "
                      "ref=refs/heads/main --claim ref=refs/tags/* --issuer "_s +
                      m_issuer.issuer())}) {
            const SbctlRun done = m_fixture->runLine(u"admin"_s, line);
            QVERIFY2(done.exitCode == 0, done.error.constData());
        }
    }

    void cleanup() { m_fixture->variables.clear(); }

    void cleanupTestCase() { m_fixture.reset(); }

    void envOptionAcceptsNonShellVariableNames()
    {
        const auto process = waiting(m_new + u"--env spring.user=USER --env TF_VAR_dä-user=USER"_s,
                                     {u"printenv"_s, u"spring.user"_s, u"TF_VAR_dä-user"_s});
        decide();
        const SbctlRun done = endOf(*process);
        QVERIFY2(done.exitCode == 0 && done.out.count('\n') == 2, done.error.constData());
    }

    void commandReplacesSbctlProcess()
    {
        const auto process = waiting(
            m_new + u"--env PGPASSWORD=PASSWORD --env AGAIN=PASSWORD --key USER"_s,
            shell(
                uR"(printf '%s|' $$ "$PGPASSWORD" "$AGAIN" "$USER" "$PASSWORD" "$@"; cat; exit 42)"_s)
                << u"sh"_s << u"-h"_s << u"--"_s << QString() << u"$USER"_s
                << u"-qmljsdebugger=1"_s);
        const QByteArray pid = QByteArray::number(process->processId());
        process->write("input");
        decide();
        const SbctlRun done = endOf(*process);
        QCOMPARE(done.out,
                 pid + "|a b\n$(id)'ü|a b\n$(id)'ü|shop||-h|--||$USER|-qmljsdebugger=1|input");
        QCOMPARE(done.exitCode, 42);
        QVERIFY2(done.error.contains(m_audience.toLatin1()), done.error.constData());
        QVERIFY(!done.error.contains("$(id)"));
        QCOMPARE(newest()[u"target_keys"].toArray().size(), 2);
    }

    void signalsReachTheCommand()
    {
        const auto process =
            waiting(m_new + u"--key USER"_s, shell(u"trap 'exit 7' INT; echo ready; read -r _"_s));
        decide();
        process->setReadChannel(QProcess::StandardOutput);
        QVERIFY(process->waitForReadyRead(deadlineMs));
        ::kill(static_cast<pid_t>(process->processId()), SIGINT);
        QCOMPARE(endOf(*process).exitCode, 7);
        QCOMPARE(approved(m_new + u"--key USER"_s, shell(u"kill -TERM $$"_s)).exitCode, -SIGTERM);
    }

    void commandDoesNotInheritSbctlInternalState()
    {
        // A locale that sbctl replaces for itself, bytes that are not UTF-8, and its descriptors.
        m_fixture->variables[u"LC_ALL"_s] = u"C"_s;
        const auto first = waiting(m_new + u"--key USER"_s, {u"true"_s});
        first->kill();
        first->waitForFinished(deadlineMs);
        decide();
        const QString report = writeFile(m_dir.path(), u"report"_s,
                                         "printf '%s\\n' \"$1\"; env | sort; ls /proc/$$/fd; "
                                         "exec grep '^Sig[IB]' /proc/self/status");
        const auto reportAfter = [&](const QString &start) {
            QProcess process;
            process.setProcessEnvironment(m_fixture->environmentOf(u"developer"_s));
            process.start(
                u"sh"_s,
                {u"-c"_s, uR"sh(export ODD="$(printf '\377')"; exec %1 sh %2 "$ODD")sh"_s.arg(
                              start, report)});
            return endOf(process).out.split('\n');
        };
        QCOMPARE(reportAfter(u"%1 run --request %2 --key USER --"_s.arg(programPath(u"sbctl"_s),
                                                                        newestId())),
                 reportAfter(u"env USER=shop"_s));
    }

    void signalWithdrawsTheRequest()
    {
        for (const int number : {SIGINT, SIGTERM}) {
            const auto process = waiting(m_new + u"--key USER"_s, {u"echo"_s});
            ::kill(static_cast<pid_t>(process->processId()), number);
            const SbctlRun ended = endOf(*process);
            QCOMPARE(ended.exitCode, -number);
            QVERIFY2(ended.error.contains("was withdrawn") && ended.out.isEmpty(),
                     ended.error.constData());
            QCOMPARE(newestStatus(), u"cancelled"_s);
        }
    }

    void interruptedWaitSaysHowToWithdraw()
    {
        QProcess process;
        process.setProcessEnvironment(m_fixture->environmentOf(u"developer"_s));
        process.start(programPath(u"sbctl"_s),
                      QProcess::splitCommand(
                          u"request patch file db --generate NEW --justification test --wait"_s));
        // The state is printed on a line of its own once the wait has started.
        while (!process.peek(4096).contains("\npending\n"))
            QVERIFY2(process.waitForReadyRead(deadlineMs), process.peek(4096).constData());
        ::kill(static_cast<pid_t>(process.processId()), SIGINT);
        const SbctlRun ended = endOf(process);
        QCOMPARE(ended.exitCode, -SIGINT);
        QCOMPARE(newestStatus(), u"pending"_s);
        const QString command = QString::fromUtf8(ended.error)
                                    .section(u"is still open. To withdraw it, run: sbctl "_s, 1);
        QCOMPARE(m_fixture->runLine(u"developer"_s, command.trimmed()).exitCode, 0);
        QCOMPARE(newestStatus(), u"cancelled"_s);
    }

    void timeoutWithdrawsOnlyItsOwnRequest()
    {
        const QString rest = u" --key USER --timeout 1s -- echo"_s;
        QCOMPARE(m_fixture->runLine(u"developer"_s, m_new + rest).exitCode, 125);
        QCOMPARE(newestStatus(), u"cancelled"_s);
        m_fixture->runLine(u"developer"_s, u"request read file db --justification test"_s);
        const QString existing = u"run --request "_s + newestId();
        const SbctlRun late = m_fixture->runLine(u"developer"_s, existing + rest);
        QVERIFY2(late.exitCode == 125 && late.error.contains("is still open"),
                 late.error.constData());

        // Neither a missing command nor a missing key uses up a value.
        decide();
        for (const QString &wrong :
             {u" --key USER -- no-such-command"_s, u" --key USER --key GONE -- echo"_s})
            QCOMPARE(m_fixture->runLine(u"developer"_s, existing + wrong).exitCode, 125);
        const QString right = existing + u" --key USER -- printenv USER"_s;
        QCOMPARE(m_fixture->runLine(u"developer"_s, right).out, "shop\n");
        const SbctlRun again = m_fixture->runLine(u"developer"_s, right);
        QVERIFY2(again.exitCode == 125 && again.error.contains("already been revealed"),
                 again.error.constData());
    }

    void runInPipelineInjectsKeysFromTwoSecretsOnlyIfApproved()
    {
        QFile file(m_fixture->programs.filePath(u"mail"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"USER":"postmaster"})");
        file.close();
        const auto call = [&](const QByteArray &method, const QString &path) {
            const bool isVote = method == "POST";
            return m_fixture->programs
                .call(method, u"/api/v1/requests"_s + path, isVote ? u"approver"_s : u"admin"_s,
                      isVote ? "{}"_ba : QByteArray())
                .json();
        };
        for (const bool isApproved : {true, false}) {
            putIdToken();
            const auto process = waiting(
                u"run --secret db --key USER --secret mail --env MAILER=USER --reason test"_s,
                shell(u"echo $USER $MAILER"_s), u"pipeline"_s);
            const QJsonValue made = call("GET", u"?limit=2"_s);
            QCOMPARE(made[1][u"target_secret_ref"].toString(), u"db"_s);
            const QString first = u'/' + made[1][u"id"].toString();
            (void)call("POST", first + u"/approve"_s);
            while (!process->peek(8192).contains("Done."))
                QVERIFY2(process->waitForReadyRead(deadlineMs), process->peek(8192).constData());
            // The first secret is ready, and its value is still there.
            QVERIFY(call("GET", first)[u"values_expire_at"].isString());
            if (isApproved)
                decide();
            else
                decide(u"reject"_s, R"({"reason":"no"})");
            const SbctlRun done = endOf(*process);
            QVERIFY2(done.exitCode == (isApproved ? 0 : 125), done.error.constData());
            QCOMPARE(done.out, isApproved ? "shop postmaster\n"_ba : QByteArray());
            QCOMPARE(call("GET", first)[u"status"].toString(),
                     isApproved ? u"executed"_s : u"cancelled"_s);
        }
    }

    void invalidUsageWithTwoSecretsCreatesNoRequest()
    {
        const QString before = newestId();
        for (const auto &[words, why] : std::vector<std::pair<QString, const char *>>{
                 {u"--secret db --key USER --secret mail --key USER"_s, "specified twice"},
                 {u"--key A --secret db --secret mail --key B"_s, "after its --secret"},
                 {u"--secret db --secret mail --key B"_s, "Each --secret must be followed by"},
                 {u"--secret db --key A --secret nowhere:mail --key B"_s, "nowhere"},
                 {u"file db --secret mail --key B"_s, "and no other arguments"}}) {
            const SbctlRun refused =
                m_fixture->runLine(u"developer"_s, u"run --reason test %1 -- echo"_s.arg(words));
            QVERIFY2(refused.exitCode == 125 && refused.error.contains(why),
                     qPrintable(words + u": "_s + refused.ending()));
        }
        QCOMPARE(newestId(), before);
    }

    void invalidUsageCreatesNoRequest()
    {
        const QString before = newestId();
        const QString plain = writeFile(m_dir.path(), u"plain"_s, "no program");
        for (const auto &[words, why] : std::vector<std::pair<QString, const char *>>{
                 {u"--key USER -- no-such-command"_s, "was not found"},
                 {u"--key USER -- "_s + plain, "not executable"},
                 {u"--key USER -- "_s + m_dir.path(), "not executable"},
                 {u"--key USER psql -h db"_s, "after --"},
                 {u"--key USER --"_s, "after --"},
                 {u"-- echo"_s, "Specify the keys"},
                 {u"--key PATH -- echo"_s, "which code runs"},
                 {u"--env LD_PRELOAD=USER -- echo"_s, "which code runs"},
                 {u"--env bash_env=USER -- echo"_s, "which code runs"},
                 {u"--key other-key -- echo"_s, "not a valid shell variable name"},
                 {u"--env USER -- echo"_s, "Missing key"},
                 {u"--key USER --env USER=PASSWORD -- echo"_s, "specified twice"},
                 {u"--key USER --timeout soon -- echo"_s, "must be a duration"},
                 {u"--key USER --request 1 -- echo"_s, "Omit the secret"},
                 {u"--key USER --request= -- echo"_s, "is empty"},
                 {u"--kye USER -- echo"_s, "no option"}}) {
            const SbctlRun refused = m_fixture->runLine(u"developer"_s, m_new + words);
            QVERIFY2(refused.exitCode == 125 && refused.error.contains(why) &&
                         refused.out.isEmpty(),
                     qPrintable(words + u": "_s + refused.ending()));
        }
        QCOMPARE(m_fixture->runLine(u"stranger"_s, m_new + u"--key USER -- echo"_s).exitCode, 125);
        QCOMPARE(newestId(), before);
        QCOMPARE(m_fixture->runLine(u"developer"_s, u"run --help"_s).exitCode, 0);
    }

    void scriptsRunWithOrWithoutShebang()
    {
        for (const QByteArray &first : {""_ba, "#! /bin/sh -e\n"_ba, "#!/usr/bin/env sh\n"_ba})
            QCOMPARE(
                approved(m_new + u"--key USER"_s, {program(first + "echo $USER $1\n"), u"x"_s}).out,
                "shop x\n");
    }

    void crlfScriptRunsIfInterpreterAcceptsIt()
    {
        for (const QByteArray &first : {"#!/usr/bin/perl -w"_ba, "#!/usr/bin/env -S perl"_ba,
                                        "#!/usr/bin/env -S A=b /usr/bin/perl -w"_ba})
            QCOMPARE(approved(m_new + u"--key USER"_s,
                              {program(first + "\r\n\r\nprint $ENV{USER};\r\n")})
                         .out,
                     "shop");
    }

    void unrunnableCommandFailsBeforeCreatingRequest()
    {
        QFile real(u"/bin/sh"_s);
        QVERIFY(real.open(QIODevice::ReadOnly));
        const QString before = newestId();
        for (const auto &[content, why] : std::vector<std::pair<QByteArray, const char *>>{
                 {"#!/bin/sh\r\necho\r\n", "Windows line endings"},
                 {"#!/bin/sh -e\r\necho\r\n", "Windows line endings"},
                 {"#!/usr/bin/env python3\r\n", "Windows line endings"},
                 {"#!/usr/bin/python3 -u\r\n", "Windows line endings"},
                 {"#!/usr/bin/perl \r\n", "Windows line endings"},
                 {"#!/usr/bin/awk -f\r\n", "Windows line endings"},
                 {"#!/usr/bin/env -S bash -e\r\n", "Windows line endings"},
                 {"echo\r\n", "Windows line endings"},
                 {"\xef\xbb\xbf#!/bin/sh\n", "byte order mark"},
                 {"#!/no/such/sh\n", "interpreter “/no/such/sh”"},
                 {"#!/usr/bin/env no-such-sh\n", "interpreter “no-such-sh”"},
                 {"#!/usr/bin/env sh -e\n", "env -S"},
                 {real.readAll().replace("/ld-", "/no-"), "another system"}}) {
            const SbctlRun refused = m_fixture->runLine(
                u"developer"_s, m_new + u"--key USER --timeout 1s -- "_s + program(content));
            QVERIFY2(refused.exitCode == 125 && refused.error.contains(why),
                     qPrintable(refused.ending()));
        }
        QCOMPARE(newestId(), before);
    }

    void commandIsNotStartedIfValuesAreUnavailableOrInvalid()
    {
        const auto check = [](const SbctlRun &ended, const char *why) {
            QVERIFY2(ended.exitCode == 125 && ended.out.isEmpty() && ended.error.contains(why),
                     qPrintable(ended.ending()));
        };
        check(approved(m_new + u"--key USER --key GONE"_s, {u"echo"_s}),
              "did not find the key “GONE”");
        QCOMPARE(newestStatus(), u"cancelled"_s);
        check(approved(m_new + u"--key NUL"_s, {u"echo"_s}), "NUL byte");
        const QString broken = program("a program for another system\0"_ba);
        check(approved(m_new + u"--key USER"_s, {QDir::current().relativeFilePath(broken)}),
              "could not be started");
        const auto process = waiting(m_new + u"--key USER"_s, {u"echo"_s});
        decide(u"reject"_s, R"({"reason":"not today"})");
        check(endOf(*process), "not today");
    }

    void pipelineLogsInAgainAndHidesTokensFromCommand()
    {
        putIdToken();
        m_fixture->variables[u"SB_ID_TOKEN"_s] = u"unused"_s;
        m_fixture->variables[u"ACTIONS_ID_TOKEN_REQUEST_TOKEN"_s] = u"unused"_s;
        const auto process = waiting(m_new + u"--key USER"_s, {u"env"_s}, u"pipeline"_s);
        putIdToken({{u"run_id"_s, u"second token"_s}});
        expireLogins();
        decide();
        const SbctlRun done = endOf(*process);
        QVERIFY2(done.exitCode == 0 && done.out.contains("USER=shop\n"), done.error.constData());
        for (const char *name : {"_ID_TOKEN", "SB_SERVICE_ACCOUNT", "sbt_"})
            QVERIFY2(!done.out.contains(name), name);
        QVERIFY(QDir(m_fixture->runtimeDirectory(u"pipeline"_s)).isEmpty());
        m_fixture->variables.clear();
        QVERIFY(m_fixture->runLine(u"admin"_s, u"audit --action auth.trust_login -o json"_s)
                    .out.contains("second token"));
        const QString show = u"request show "_s + newestId();
        QVERIFY(m_fixture->runLine(u"admin"_s, show).out.contains("started by “octocat”"));
        QVERIFY(m_fixture->shownBy(u"admin"_s, show).contains(u"pipeline in “acme/shop”"));
    }

    void eventStreamContinuesAfterLoginExpires()
    {
        putIdToken();
        Terminal events(programPath(u"sbctl"_s), {u"events"_s},
                        m_fixture->environmentOf(u"pipeline"_s));
        const auto seesNew = [&](const QString &words, const QByteArray &event) {
            for (int attempt = 0; attempt < 60; ++attempt) {
                m_fixture->runLine(u"pipeline"_s, u"request read file db --justification test"_s);
                if (!words.isEmpty())
                    m_fixture->runLine(u"pipeline"_s, words + newestId());
                if (events.has(event, 500))
                    return true;
            }
            return false;
        };
        QVERIFY2(seesNew({}, "request.submit"), events.shown());
        expireLogins();
        QVERIFY2(seesNew(u"request cancel "_s, "request.cancel"), events.shown());
    }

    void pipelineLoginErrorsExplainTheCause()
    {
        const auto endingOf = [&](const QString &line = u"whoami"_s) {
            return m_fixture->runLine(u"pipeline"_s, line).ending();
        };
        m_fixture->variables[u"SB_SERVICE_ACCOUNT"_s] = u"ci@example.org"_s;
        QVERIFY(endingOf().startsWith(
            u"3 sbctl: SB_SERVICE_ACCOUNT is set, but no ID token was found."));
        QVERIFY(endingOf(u"logout"_s).startsWith(u"2 sbctl: SB_SERVICE_ACCOUNT is set"));

        // GitHub signs for the address that sbctl calls, which is not this server's public one.
        m_fixture->variables[u"ACTIONS_ID_TOKEN_REQUEST_URL"_s] =
            m_issuer.issuer() + u"/token?v=2"_s;
        m_fixture->variables[u"ACTIONS_ID_TOKEN_REQUEST_TOKEN"_s] = u"wrong"_s;
        QVERIFY2(endingOf().startsWith(u"3 sbctl: GitHub Actions did not provide an ID token"),
                 qPrintable(endingOf()));
        m_fixture->variables[u"ACTIONS_ID_TOKEN_REQUEST_TOKEN"_s] =
            QString::fromLatin1(PipelineIssuer::jobSecret);
        QVERIFY2(endingOf().startsWith(u"3 sbctl: Login failed."), qPrintable(endingOf()));
        QVERIFY(m_issuer.callsOf("/token?v=2&audience=") > 0);
        const QJsonValue refusal =
            m_fixture->programs
                .call("GET", u"/api/v1/audit-events?action=auth.trust_login"_s, u"admin"_s)
                .json()[0];
        QCOMPARE(refusal[u"metadata"][u"reason"].toString(),
                 u"The token's “aud” claim is “%1”, but must be “%2”."_s.arg(m_fixture->server,
                                                                             m_audience));

        m_fixture->variables[u"SB_ID_TOKEN"_s] =
            QString::fromLatin1(m_issuer.token(m_audience, {{u"ref"_s, u"refs/tags/v1"_s}}));
        QCOMPARE(endingOf(), u"0 "_s);
        m_fixture->variables[u"SB_ID_TOKEN_FILE"_s] = m_dir.filePath(u"missing"_s);
        QVERIFY(endingOf().startsWith(u"3 sbctl: SB_ID_TOKEN_FILE: Cannot open"));
        m_fixture->variables[u"SB_TOKEN_FILE"_s] = u"token"_s;
        QVERIFY(endingOf().contains(u"both set"));
    }

    void githubIdTokenRequestIsRetriedAfter403()
    {
        std::atomic<int> refusals = 1;
        const ScriptedHttpServer github([&](const ScriptedRequest &) {
            if (refusals-- > 0)
                return ScriptedResponse{.status = 403, .body = R"({"message":"Job is pending"})"};
            return ScriptedResponse{.body = R"({"value":")" + m_issuer.token(m_audience) + "\"}"};
        });
        m_fixture->variables[u"SB_SERVICE_ACCOUNT"_s] = u"ci@example.org"_s;
        m_fixture->variables[u"ACTIONS_ID_TOKEN_REQUEST_URL"_s] = github.url().toString();
        m_fixture->variables[u"ACTIONS_ID_TOKEN_REQUEST_TOKEN"_s] = u"job"_s;
        QCOMPARE(m_fixture->runLine(u"pipeline"_s, u"whoami"_s).ending(), u"0 "_s);
        refusals = 100;
        QCOMPARE(m_fixture->runLine(u"pipeline"_s, u"whoami"_s).ending().trimmed(),
                 u"3 sbctl: GitHub Actions did not provide an ID token: It responded with status "
                 u"403. GitHub's response: “Job is pending”"_s);
    }

    void keySetAndIdTokenFilesMayBeUtf16()
    {
        const auto saved = [&](const QString &name, const QByteArray &text) {
            QStringEncoder encode(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
            return writeFile(m_dir.path(), name, encode(QString::fromUtf8(text + "\r\n")));
        };
        const SbctlRun made = m_fixture->runLine(
            u"admin"_s,
            u"trust add ci@example.org pod --issuer cluster --claim sub=pod --keys-file "_s +
                saved(u"keys"_s, m_issuer.keySet()));
        QVERIFY2(made.exitCode == 0, made.error.constData());
        m_fixture->variables[u"SB_SERVICE_ACCOUNT"_s] = u"ci@example.org"_s;
        m_fixture->variables[u"SB_ID_TOKEN_FILE"_s] =
            saved(u"token"_s,
                  m_issuer.token(m_audience, {{u"iss"_s, u"cluster"_s}, {u"sub"_s, u"pod"_s}}));
        QCOMPARE(m_fixture->runLine(u"pipeline"_s, u"whoami"_s).ending(), u"0 "_s);
        m_fixture->variables.clear();
        QCOMPARE(m_fixture->runLine(u"admin"_s, u"trust delete ci@example.org pod"_s).exitCode, 0);
    }

    void trustsAreAddedListedAndDeleted()
    {
        const auto admin = [&](const QString &line) {
            return m_fixture->runLine(u"admin"_s, line);
        };
        const QString add = u"trust add ci@example.org cluster --issuer kubernetes --claim "_s;
        QVERIFY(admin(add + u"sub"_s).ending().startsWith(u"2 sbctl: “sub” is not a valid claim."));
        const QString withKeys = add + u"sub=pod --permission secret.list --keys-file "_s;
        QVERIFY(admin(withKeys + writeFile(m_dir.path(), u"keys"_s, "{}"))
                    .error.contains("not a valid key set"));
        const SbctlRun made =
            admin(withKeys + writeFile(m_dir.path(), u"keys"_s, m_issuer.keySet()));
        QVERIFY2(made.exitCode == 0 && made.error.contains("later: secret.list."),
                 made.error.constData());
        QVERIFY(admin(u"trust list ci@example.org"_s)
                    .out.contains("ref=refs/heads/main or refs/tags/*, repository_id=456789"));
        const auto exitCodeOfPod = [&] {
            putIdToken({{u"iss"_s, u"kubernetes"_s}, {u"sub"_s, u"pod"_s}});
            const int code = m_fixture->runLine(u"pipeline"_s, u"secret list"_s).exitCode;
            m_fixture->variables.clear();
            return code;
        };
        QCOMPARE(exitCodeOfPod(), 0);
        QCOMPARE(admin(u"trust delete ci@example.org cluster"_s).exitCode, 0);
        QCOMPARE(exitCodeOfPod(), 3);
        QCOMPARE(m_fixture->shownBy(u"admin"_s, u"token revoke ci@example.org --all"_s).trimmed(),
                 u"Revoked 0 tokens. Deleted 1 trust."_s);
    }

    /// The last one, because the access would approve the requests of the others.
    void activeTimedAccessNeedsNoNewApproval()
    {
        const SbctlRun allowed =
            m_fixture->runLine(u"admin"_s, u"workflow update standard --max-access 8h --yes"_s);
        QVERIFY2(allowed.exitCode == 0, allowed.error.constData());
        const QStringList print{u"printenv"_s, u"USER"_s};
        QCOMPARE(approved(m_new + u"--key USER --for 1h"_s, print).out, "shop\n");
        for (const QString &start : {QString(u"run --request "_s + newestId()), u"run file db"_s}) {
            const SbctlRun again = m_fixture->runLine(
                u"developer"_s, start + u" --key USER --timeout 30s -- printenv USER"_s);
            QVERIFY2(again.out == "shop\n", again.error.constData());
        }
    }
};

QTEST_GUILESS_MAIN(TestSbctlRun)
#include "tst_sbctl_run.moc"
