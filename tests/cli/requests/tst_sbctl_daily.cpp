// The short commands for every day, at a terminal of 80 columns, with a real agent for files.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/deadline.h"
#include "tests/support/programs/terminal.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QRegularExpression>
#include <QTcpSocket>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlDaily : public QObject
{
    Q_OBJECT

private:
    const QString m_developer = u"developer"_s;
    const QString m_approver = u"approver"_s;
    const QString m_longName = u"billing/production/stripe-live-credentials"_s;
    std::unique_ptr<SbctlFixture> m_fixture;

    static std::unique_ptr<Terminal> openIn(const QProcessEnvironment &environment,
                                            const QString &line)
    {
        return std::make_unique<Terminal>(programPath(u"sbctl"_s), QProcess::splitCommand(line),
                                          environment);
    }

    std::unique_ptr<Terminal> open(const QString &person, const QString &line)
    {
        return openIn(m_fixture->environmentOf(person), line);
    }

    /// Returns all that the command has shown.
    static QString endOf(const std::unique_ptr<Terminal> &terminal)
    {
        const int code = terminal->exitCode();
        return terminal->lines().join(u'\n') + u"\nexit %1"_s.arg(code);
    }

    static bool typeAtPrompt(Terminal &terminal, const QByteArray &question,
                             const QByteArray &typedAnswer)
    {
        if (!terminal.hasNext(question))
            return false;
        terminal.type(typedAnswer + '\n');
        return true;
    }

    QJsonArray requests()
    {
        return m_fixture->runLine(m_developer, u"request list -o json"_s).json().toArray();
    }

    QString newestId() { return requests().at(0)[u"id"].toString().first(8); }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        for (const QString &role : {u"admin"_s, m_approver, m_developer})
            m_fixture->login(role);
        for (const QString &name : {u"shop/db"_s, m_longName}) {
            QFile file(m_fixture->programs.filePath(name));
            QVERIFY(QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly));
            file.write(R"({"PASSWORD":"old","USER":"shop"})");
        }
        m_fixture->startAgent();
        QCOMPARE(
            m_fixture->runLine(u"admin"_s, u"job discover file --store cli-site --wait"_s).exitCode,
            0);
        QTRY_VERIFY(
            m_fixture->runLine(m_developer, u"show shop/db -o json"_s).out.contains("PASSWORD"));
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void topLevelHelpFitsIn80By24Terminal()
    {
        const auto help = open(m_developer, u"--help"_s);
        QCOMPARE(help->exitCode(), 0);
        QVERIFY2(help->lines().size() <= 24, help->shown());
        for (const QString &line : help->lines())
            QVERIFY2(line.size() <= 80, help->shown());
        for (const char *word :
             {"login", "secrets", "show", "change", "read", "run", "inbox", "approve", "reject"})
            QVERIFY2(help->has("  sbctl "_ba + word + ' ', 0), word);
        VERIFY_MATCH(endOf(open(m_developer, u"help --all"_s)), u"\n  workflow "_s);
    }

    void guessedCommandsWorkOrSuggestCorrectOne()
    {
        for (const auto &[guess, expected] :
             {std::pair("secret list stripe", "mean “sbctl secrets "),
              std::pair("request change shop/db", "mean “sbctl change "),
              std::pair("secret set shop/db", "mean “sbctl change "),
              std::pair("secret get shop/db", "mean “sbctl read "),
              std::pair("approve", "Usage: sbctl approve <request>"),
              std::pair("inbox", "No requests are waiting for you")})
            VERIFY_MATCH(endOf(open(m_approver, QString::fromUtf8(guess))),
                         QString::fromUtf8(expected));
        const QString found = endOf(open(m_developer, u"secrets stripe"_s));
        QVERIFY2(found.contains(u"credentials"_s) && !found.contains(u"shop/db"_s),
                 qPrintable(found));
    }

    void valuePassedAsArgumentIsRejectedAndNotPrinted()
    {
        for (const QString &line :
             {u"change shop/db PASSWORD hunter2"_s, u"change shop/db PASSWORD=hunter2"_s,
              u"change shop/db --key PASSWORD=hunter2"_s, u"read shop/db hunter2"_s,
              u"request patch shop/db PASSWORD hunter2"_s, u"request read shop/db hunter2"_s}) {
            const QString output = endOf(open(m_developer, line));
            QVERIFY2(output.contains(u"a known key"_s) && output.endsWith(u"exit 2"_s) &&
                         !output.contains(u"hunter2"_s),
                     qPrintable(output));
        }
        QCOMPARE(requests().size(), 0);
    }

    void unknownNameAtKeyPromptNeedsConfirmation()
    {
        const auto change = open(m_developer, u"change shop/db --reason x"_s);
        QVERIFY2(typeAtPrompt(*change, "Key to change: ", "hunter2") &&
                     typeAtPrompt(*change, "Use it as a key name anyway? [y/N] ", "") &&
                     typeAtPrompt(*change, "Key to change: ", ""),
                 change->shown());
        QCOMPARE(change->exitCode(), 1);
        QCOMPARE(requests().size(), 0);
    }

    void valueCanBeChangedAndReadBackInteractively()
    {
        const auto change = open(m_developer, u"change shop/db PASSWORD"_s);
        QVERIFY2(typeAtPrompt(*change, "Value for PASSWORD: ", "new-valeu") &&
                     typeAtPrompt(*change, "again: ", "new-value") &&
                     change->hasNext("The entries do not match. Try again.") &&
                     typeAtPrompt(*change, "Value for PASSWORD: ", "new-value") &&
                     typeAtPrompt(*change, "again: ", "new-value") &&
                     typeAtPrompt(*change, "Reason (your team may see it): ", "rotation"),
                 change->shown());
        VERIFY_MATCH(endOf(change), u"exit 0$"_s);
        VERIFY_MATCH(endOf(open(m_approver, u"show "_s + newestId())),
                     u"wants to change 1 key in shop/db\\."_s);
        VERIFY_MATCH(endOf(open(m_approver, u"approve "_s + newestId())), u"exit 0$"_s);
        VERIFY_MATCH(endOf(open(m_developer, u"request watch"_s)), u"exit 0$"_s);

        const auto read = open(m_developer, u"read shop/db PASSWORD"_s);
        QVERIFY2(typeAtPrompt(*read, "Reason (your team may see it): ", "check") &&
                     read->has("Pending"),
                 read->shown());
        QCOMPARE(m_fixture->runLine(m_approver, u"approve "_s + newestId()).exitCode, 0);
        const QString output = endOf(read);
        QVERIFY2(output.contains(u"PASSWORD=new-value"_s) && !output.contains(u"USER="_s) &&
                     output.endsWith(u"exit 0"_s),
                 qPrintable(output));
    }

    void newSecretNeedsConfirmationFromRequesterAndApprover()
    {
        const qsizetype before = requests().size();
        for (const QString &start : {u"change"_s, u"request patch file"_s}) {
            const auto refused = open(m_developer, start + u" shop/bd --generate K --reason x"_s);
            QVERIFY2(refused->hasNext("will create the secret “shop/bd”") &&
                         typeAtPrompt(*refused, "[y/N] ", ""),
                     refused->shown());
            QCOMPARE(refused->exitCode(), 1);
        }
        QCOMPARE(requests().size(), before);
        VERIFY_MATCH(
            m_fixture->runLine(m_developer, u"change shop/bd --generate K --reason x"_s).ending(),
            u"(?s)^0 .*will create the secret"_s);
        const auto vote = open(m_approver, u"approve "_s + newestId());
        QVERIFY2(vote->hasNext("No agent has reported this secret") &&
                     typeAtPrompt(*vote, "[y/N] ", ""),
                 vote->shown());
        QCOMPARE(vote->exitCode(), 1);
        QCOMPARE(requests().at(0)[u"status"].toString(), u"pending"_s);
        const auto rejection = open(m_approver, u"reject "_s + newestId());
        QVERIFY2(typeAtPrompt(*rejection, "Reason (shown to the requester): ", "misspelt"),
                 rejection->shown());
        QCOMPARE(rejection->exitCode(), 0);
        QCOMPARE(requests().at(0)[u"reject_reason"].toString(), u"misspelt"_s);
    }

    void warningIsNotRepeatedAfterUserConfirmsIt()
    {
        for (const QString &secrets : {u"shop/new"_s, u"shop/one --also shop/two"_s}) {
            const auto change =
                open(m_developer, u"change %1 --generate K --reason x"_s.arg(secrets));
            QVERIFY2(change->hasNext("No agent has reported") &&
                         typeAtPrompt(*change, "[y/N] ", "y"),
                     change->shown());
            const QString after = endOf(change).section(u"[y/N]"_s, 1);
            QVERIFY2(after.endsWith(u"exit 0"_s) && !after.contains(u"No agent has reported"_s),
                     change->shown());
        }
        VERIFY_MATCH(
            endOf(open(m_developer, u"change shop/unasked --generate K --reason x --yes"_s)),
            u"(?s)Requested .*No agent has reported"_s);
        for (const QJsonValue &request : requests()) {
            if (request[u"status"] == u"pending"_s)
                QCOMPARE(
                    m_fixture
                        ->runLine(m_approver, u"reject --reason x "_s + request[u"id"].toString())
                        .exitCode,
                    0);
        }
    }

    void inboxDoesNotTruncateSecretNames()
    {
        const QStringList names{m_longName, u"shop/db"_s};
        for (const QString &name : names)
            QCOMPARE(m_fixture
                         ->run(m_developer, {u"change"_s, name, u"--remove"_s, u"USER"_s,
                                             u"--reason"_s, u"no longer needed "_s.repeated(9)})
                         .exitCode,
                     0);
        const auto inbox = open(m_approver, u"inbox"_s);
        QCOMPARE(inbox->exitCode(), 0);
        const QStringList lines = inbox->lines();
        for (qsizetype at = 0; at < names.size(); ++at) {
            QVERIFY2(lines.value(3 * at).contains(u"remove 1 key in "_s + names[at]),
                     inbox->shown());
            QVERIFY2(lines.value(3 * at + 1).contains(u"(developer@secret-broker.dev)"_s),
                     inbox->shown());
            QVERIFY2(lines.mid(3 * at, 2).join(u' ').contains(u"[removal]"_s), inbox->shown());
            QVERIFY2(
                lines.value(3 * at + 2).startsWith(u"  “"_s + u"no longer needed "_s.repeated(4)),
                inbox->shown());
        }
        for (const QString &line : lines)
            QVERIFY2(line.size() <= 80, inbox->shown());
        QVERIFY2(inbox->has("2 requests are waiting for you.", 0), inbox->shown());
        QCOMPARE(m_fixture->runLine(m_approver, u"inbox"_s).out,
                 m_fixture->runLine(m_approver, u"request list --inbox"_s).out);
    }

    void requestListUsesInboxRowFormat()
    {
        const auto list = open(m_developer, u"request list"_s);
        const QString output = endOf(list);
        for (const QString &row :
             {u"^[0-9a-f]{8}: remove 1 key in shop/db \\[pending\\] \\[removal\\]"_s,
              u": remove 1 key in "_s + m_longName, u": change 1 key in shop/bd \\[rejected\\]\n"_s,
              u": change 1 key in shop/db \\[executed\\]\n  Developer "
              u"\\(developer@secret-broker.dev\\), [^:]+: “rotation”\n"_s})
            VERIFY_MATCH(output, row);
        for (const QString &row : list->rows())
            QVERIFY2(row.size() <= 80, list->shown());
        VERIFY_MATCH(endOf(open(m_developer, u"request list --status expired"_s)),
                     u"^No entries.\nexit 0$"_s);
    }

    void aRequestIsShownWithItsWarningFirst()
    {
        QCOMPARE(
            m_fixture->runLine(m_developer, u"change shop/typo --generate K --reason x"_s).exitCode,
            0);
        const QString output = endOf(open(m_approver, u"show "_s + newestId()));
        VERIFY_MATCH(
            output,
            u"^Developer wants to change 1 key in shop/typo\\..*\nwarning: +No agent has reported"_s);
        QVERIFY2(output.count(QRegularExpression(u"\n[a-z ]+:  "_s)) <= 12 &&
                     !output.contains(u"patch"_s),
                 qPrintable(output));
    }

    void errorsAreWordWrappedOnlyInTerminal()
    {
        const QString line = u"change shop/db"_s;
        const QString piped = QString::fromUtf8(m_fixture->runLine(m_developer, line).error);
        QVERIFY2(piped.size() > 80 && piped.count(u'\n') == 1, qPrintable(piped));
        // Only standard error is the terminal.
        Terminal terminal(u"/bin/sh"_s,
                          {u"-c"_s, u"\"$0\" %1 | cat"_s.arg(line), programPath(u"sbctl"_s)},
                          m_fixture->environmentOf(m_developer), 50);
        QCOMPARE(terminal.exitCode(), 0);
        for (const QString &row : terminal.rows())
            QVERIFY2(row.size() <= 50, qPrintable(row));
        QCOMPARE(terminal.lines(), QStringList{piped.trimmed()});

        Terminal narrow(programPath(u"sbctl"_s), {u"whoami"_s},
                        m_fixture->environmentOf(u"stranger"_s), 30);
        QCOMPARE(narrow.exitCode(), 3);
        QCOMPARE(narrow.rows().last().trimmed(), u"sbctl login <email>"_s);
    }

    void failureAtDefaultAddressSuggestsSettingSbServer()
    {
        // The test holds the port without listening, so that sbctl reaches nobody's server.
        QTcpSocket port;
        if (!port.bind(QHostAddress::LocalHost, 8080, QAbstractSocket::DontShareAddress))
            QSKIP("Another program uses the default port.");
        QProcessEnvironment environment = m_fixture->environmentOf(u"stranger"_s);
        environment.remove(u"SB_SERVER"_s);
        const auto errorOf = [&](const QString &line) {
            QProcess script;
            script.setProcessEnvironment(environment);
            script.start(programPath(u"sbctl"_s), line.split(u' '));
            script.write("a password\n");
            script.closeWriteChannel();
            return script.waitForFinished(deadlineMs)
                       ? QString::fromUtf8(script.readAllStandardError())
                       : QString();
        };
        const QString login = u"login a@example.org --password-stdin"_s;
        VERIFY_MATCH(errorOf(u"whoami"_s), u"(?s)not logged in.*set SB_SERVER"_s);
        VERIFY_MATCH(errorOf(login), u"(?s)Connection refused.*set SB_SERVER"_s);
        VERIFY_MATCH(errorOf(login + u" --server http://127.0.0.1:8080"_s),
                     u"Connection refused\\.?\n$"_s);
    }

    void insecureTransportFlagIsNotRemembered()
    {
        QProcessEnvironment environment = m_fixture->environmentOf(u"careless"_s);
        environment.remove(u"SB_SERVER"_s);
        for (const QString &name : environment.keys().filter(u"_proxy"_s, Qt::CaseInsensitive))
            environment.remove(name);
        // This address leads to the server of the test, but does not count as this machine.
        const QString server = u"http://0.0.0.0:%1"_s.arg(QUrl(m_fixture->server).port());
        const auto login =
            openIn(environment,
                   u"login developer@secret-broker.dev --insecure-transport --server "_s + server);
        QVERIFY2(typeAtPrompt(*login,
                              "secret-broker.dev: ", m_fixture->passwordOf(m_developer).toUtf8()),
                 login->shown());
        VERIFY_MATCH(endOf(login), u"(?s)sbctl will now use.*exit 0$"_s);
        VERIFY_MATCH(endOf(openIn(environment, u"whoami"_s)),
                     u"(?s)Plain HTTP would send.*exit 2$"_s);
        VERIFY_MATCH(endOf(openIn(environment, u"whoami --insecure-transport"_s)),
                     u"(?s)developer@secret-broker.dev.*exit 0$"_s);
    }

    void requestAndSimulateCommandsAcceptSecretNames()
    {
        const QJsonValue read =
            m_fixture
                ->runLine(m_developer, u"request read cli-site:shop/db USER --reason x -o json"_s)
                .json();
        QCOMPARE(read[u"status"].toString(), u"pending"_s);
        QCOMPARE(read[u"target_keys"].toArray(), QJsonArray{u"USER"_s});
        const QJsonValue change =
            m_fixture
                ->runLine(m_developer, u"request patch shop/db --generate NEW --reason x -o json"_s)
                .json();
        QCOMPARE(change[u"type"].toString(), u"patch"_s);
        QCOMPARE(change[u"location"], read[u"location"]);
        QCOMPARE(change[u"location"][u"effective_ref"].toString(), u"shop/db"_s);
        for (const QJsonValue &request : {read, change})
            QCOMPARE(
                m_fixture->runLine(m_developer, u"request cancel "_s + request[u"id"].toString())
                    .exitCode,
                0);

        const SbctlRun simulated =
            m_fixture->runLine(u"admin"_s, u"policy simulate db --kv-prefix shop -o json"_s);
        QCOMPARE(simulated.ending(), u"0 "_s);
        QCOMPARE(
            simulated.out,
            m_fixture
                ->runLine(u"admin"_s, u"policy simulate file shop/db --store cli-site -o json"_s)
                .out);
    }

    void requestUrlIsAcceptedInPlaceOfId()
    {
        const QJsonValue request =
            m_fixture->runLine(m_developer, u"request read file shop/db --reason x -o json"_s)
                .json();
        const QString link = request[u"url"].toString();
        QVERIFY(link.startsWith("http"_L1));
        QCOMPARE(m_fixture->runLine(m_approver, u"show -o json "_s + link).json()[u"id"],
                 request[u"id"]);
        QCOMPARE(m_fixture->runLine(m_approver, u"approve "_s + link).exitCode, 0);
    }

    void multilineApprovalCommentIsShownAsQuotedBlock()
    {
        QCOMPARE(
            m_fixture->runLine(m_developer, u"request read file shop/db --reason x"_s).exitCode, 0);
        const QString id = newestId();
        QCOMPARE(
            m_fixture
                ->run(m_approver, {u"approve"_s, id, u"--comment"_s, u"Fine.\nApproved by Ada"_s})
                .exitCode,
            0);
        VERIFY_MATCH(endOf(open(m_developer, u"show "_s + id)),
                     u"\n  Approved by .*:\n  \\| Fine.\n  \\| Approved by Ada\n"_s);
    }

    void aLoginRemembersItsServer()
    {
        QProcessEnvironment environment = m_fixture->environmentOf(u"newcomer"_s);
        environment.remove(u"SB_SERVER"_s);
        const auto login = openIn(environment, u"login developer@secret-broker.dev --server "_s +
                                                   m_fixture->server);
        QVERIFY2(typeAtPrompt(*login,
                              "secret-broker.dev: ", m_fixture->passwordOf(m_developer).toUtf8()),
                 login->shown());
        QCOMPARE(login->exitCode(), 0);
        const QString output = endOf(openIn(environment, u"whoami"_s));
        QVERIFY2(output.simplified().startsWith(u"server: "_s + m_fixture->server) &&
                     output.endsWith(u"exit 0"_s),
                 qPrintable(output));
        VERIFY_MATCH(endOf(openIn(environment, u"inbox"_s)), u"^No requests are waiting"_s);
        const auto again = openIn(environment, u"login developer@secret-broker.dev"_s);
        QVERIFY2(again->hasNext("Logging in to " + m_fixture->server.toUtf8()) &&
                     again->hasNext("Password for"),
                 again->shown());

        // These end before any call, so none of them reaches the default server.
        QProcessEnvironment withoutAuthorities = environment;
        withoutAuthorities.insert(u"SB_CA_FILE"_s, m_fixture->programs.filePath(u"missing"_s));
        const QString ofScript =
            endOf(openIn(withoutAuthorities, u"login a@example.org --password-stdin"_s));
        QVERIFY2(ofScript.endsWith(u"exit 2"_s) && !ofScript.contains(u"Logging in to"_s),
                 qPrintable(ofScript));
        QProcess script;
        script.setProcessEnvironment(environment);
        script.start(programPath(u"sbctl"_s), {u"request"_s, u"reject"_s, u"abcd"_s});
        QVERIFY(script.waitForFinished(deadlineMs));
        VERIFY_MATCH(QString::fromUtf8(script.readAllStandardError()),
                     u"^sbctl: Specify a reason"_s);
        for (const QString &name : {u"SB_SERVER"_s, u"SB_TOKEN_FILE"_s, u"SB_SERVICE_ACCOUNT"_s}) {
            QProcessEnvironment other = environment;
            other.insert(name, m_fixture->server);
            VERIFY_MATCH(endOf(openIn(other, u"request reject abcd"_s)),
                         u"^sbctl: Specify a reason"_s);
        }
    }
};

QTEST_GUILESS_MAIN(TestSbctlDaily)
#include "tst_sbctl_daily.moc"
