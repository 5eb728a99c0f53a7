// What sbctl tells people about a request, and what programs get instead.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/programs/terminal.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlRequestView : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SbctlFixture> m_fixture;

    /// Returns the output in a pipe.
    QByteArray piped(const QString &person, const QString &command)
    {
        const SbctlRun done = m_fixture->run(person, command.split(u' '));
        if (done.exitCode != 0)
            qFatal("%s: %s", qPrintable(command), done.error.constData());
        return done.out;
    }

    /// Returns the output at a terminal.
    QByteArray seen(const QString &person, const QString &command, unsigned short columns = 160)
    {
        Terminal terminal(programPath(u"sbctl"_s), command.split(u' '),
                          m_fixture->environmentOf(person), columns);
        if (terminal.exitCode() != 0)
            qFatal("%s: %s", qPrintable(command), terminal.shown());
        return terminal.shown();
    }

    QString submit(const QString &what)
    {
        const QByteArray made =
            piped(u"developer"_s, u"request %1 --justification test -o json"_s.arg(what));
        return QJsonDocument::fromJson(made)[u"id"].toString();
    }

    void carryOut(const QString &id)
    {
        piped(u"approver"_s, u"request approve "_s + id);
        piped(u"developer"_s, u"request watch "_s + id);
    }

    /// An emergency needs a login of the last five minutes. The earlier tests can take longer.
    void logInForEmergency(const QString &person) { m_fixture->login(person); }

    SbctlRun tried(const QString &person, const QString &command)
    {
        return m_fixture->run(person, command.split(u' '));
    }

    /// Returns one member of each row of `-o json`.
    static QStringList column(const SbctlRun &run, QStringView member)
    {
        QStringList texts;
        for (const QJsonValue row : run.json().toArray())
            texts.append(row[member].toString());
        return texts;
    }

    QString statusOf(const QString &id)
    {
        return tried(u"developer"_s, u"request show -o json "_s + id).json()[u"status"].toString();
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>(
            ProgramFixture::Environment{{u"SB_CLAIM_INTERVAL"_s, u"100ms"_s},
                                        {u"SB_PUBLIC_URL"_s, u"https://broker.example.org"_s}});
        for (const QString &role : {u"admin"_s, u"approver"_s, u"developer"_s})
            m_fixture->login(role);
        m_fixture->startAgent();
        piped(u"admin"_s, u"project create shop"_s);
        piped(u"admin"_s, u"environment create shop live --type prod"_s);
        piped(
            u"admin"_s,
            u"environment set-targets shop/live --target provider_type=file,secret_ref_prefix=db"_s);
        piped(u"admin"_s, u"environment create shop test --type staging"_s);
        piped(
            u"admin"_s,
            u"environment set-targets shop/test --target provider_type=file,secret_ref_prefix=test/"_s);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void terminalViewShowsApprovalContextAndHidesFileVersions()
    {
        const QString id = submit(u"patch file db --generate PASSWORD"_s);
        const QString show = u"request show "_s + id;
        const QByteArray first = seen(u"approver"_s, show);
        QVERIFY2(first.contains("shop/live (production)"), first.constData());
        QVERIFY2(first.contains("This is Developer's first request in this project."),
                 first.constData());
        QVERIFY(seen(u"approver"_s, u"request list --inbox"_s, 110).contains("[Production]"));
        QVERIFY2(first.contains("1 approval is needed.") &&
                     first.contains("If you approve, 1 value will be written immediately."),
                 first.constData());
        QVERIFY(!piped(u"approver"_s, show).contains("If you approve"));
        const QByteArray link = "https://broker.example.org/requests/" + id.toUtf8();
        QVERIFY(seen(u"approver"_s, show, 60).contains(link));
        QVERIFY(piped(u"approver"_s, show).contains(link + '\n'));
        carryOut(id);

        QVERIFY(piped(u"developer"_s, show).contains("version after"));
        QVERIFY(!seen(u"developer"_s, show).contains("version"));
        const QByteArray version =
            QJsonDocument::fromJson(piped(u"developer"_s, show + u" -o json"_s))[u"version_after"]
                .toString()
                .toUtf8();
        QVERIFY(!seen(u"developer"_s, u"request timeline "_s + id).contains(version));
    }

    void unrevealedReadShowsAsReadyToRevealOnlyInTerminal()
    {
        const QString id = submit(u"read file db"_s);
        const QString show = u"request show "_s + id;
        const QByteArray asked = seen(u"approver"_s, show);
        QVERIFY2(asked.contains("Secret last updated through Secret Broker"), asked.constData());
        QVERIFY(!asked.contains("first request in this project"));
        piped(u"approver"_s, u"request comment %1 --text Why?"_s.arg(id));
        QVERIFY(seen(u"developer"_s, u"inbox"_s).contains("Your request for db has a comment"));
        carryOut(id);
        for (const QString &command : {show, u"request list"_s}) {
            QVERIFY(seen(u"developer"_s, command).contains("ready to reveal"));
            QVERIFY(!piped(u"developer"_s, command).contains("ready to reveal"));
            QVERIFY(!seen(u"developer"_s, command + u" -o json"_s).contains("ready to reveal"));
        }
        const QByteArray task =
            "Your values from db are ready. To see them, run: sbctl reveal " + id.left(8).toUtf8();
        QVERIFY(seen(u"developer"_s, u"inbox"_s).contains(task));
        QVERIFY(!seen(u"approver"_s, u"inbox"_s).contains(task));
        piped(u"developer"_s, u"reveal "_s + id);
        QVERIFY(!seen(u"developer"_s, u"inbox"_s).contains(task));
        QVERIFY(seen(u"developer"_s, show).contains("executed"));
    }

    void scriptCanSubmitAndRejectSeveralRequests()
    {
        const SbctlRun made = tried(
            u"developer"_s, u"request patch file test/a --also ../up --also test/b --also test/a "
                            "--generate K --justification test -o json"_s);
        QCOMPARE(made.exitCode, 1);
        QCOMPARE(column(made, u"result").join(u' '), u"requested failed requested"_s);
        QVERIFY2(made.error.contains("Not requested: ../up"), made.error.constData());
        const QString first = column(made, u"id").first();
        const QString second = column(made, u"id").last();
        const QString production = submit(u"read file db"_s);
        const QString reject = u"request reject --reason no -o json %1 %2"_s.arg(second, first);
        for (const auto &[more, expectedError] :
             {std::pair(u" "_s + production, "Production requests must be reviewed individually"),
              std::pair(u" --alike"_s, "Specify either one request")}) {
            const SbctlRun refused = tried(u"approver"_s, reject + more);
            QCOMPARE(refused.exitCode, 2);
            QVERIFY2(refused.error.contains(expectedError), refused.error.constData());
        }
        QCOMPARE(tried(u"approver"_s, u"request approve --alike --yes "_s + first).exitCode, 2);
        piped(u"developer"_s, u"request cancel "_s + second);
        const SbctlRun done = tried(u"approver"_s, reject);
        QCOMPARE(done.exitCode, 6);
        QCOMPARE(column(done, u"result").join(u' '), u"not_sent rejected"_s);
        QCOMPARE(statusOf(first), u"rejected"_s);
        QCOMPARE(statusOf(production), u"pending"_s);
    }

    void similarRequestsAreApprovedAsListed()
    {
        const auto patch = [&](const QString &name, const QString &more = {}) {
            return submit(u"patch file test/%1 --generate K"_s.arg(name) + more);
        };
        // An unknown secret would have a warning, and so wouldn't be proposed.
        for (const QString &name : {u"c"_s, u"d"_s, u"e"_s, u"f"_s, u"g"_s})
            carryOut(patch(name));
        const QStringList ids{patch(u"c"_s, u" --ask TOKEN=admin@secret-broker.dev"_s),
                              patch(u"d"_s, u" --length 8 --alphabet 0123456789"_s), patch(u"e"_s),
                              patch(u"f"_s)};
        QCOMPARE(
            m_fixture->run(u"admin"_s, {u"value"_s, u"enter"_s, ids[0], u"--stdin"_s}, "n3w-t0ken")
                .exitCode,
            0);
        piped(u"admin"_s, u"request comment --text Objection "_s + ids[3]);
        Terminal terminal(programPath(u"sbctl"_s), {u"approve"_s, ids[0].first(8), u"--alike"_s},
                          m_fixture->environmentOf(u"approver"_s), 120);
        for (const char *text : {"in shop/test.", "K (8 characters from 0123456789)",
                                 "TOKEN: entered by", "change 1 key", "needs a closer look",
                                 "If you approve, ", "Approve these 3 requests? [y/N]"})
            QVERIFY2(terminal.hasNext(text), terminal.shown());
        const QString late = patch(u"g"_s);
        piped(u"developer"_s, u"request cancel "_s + ids[2]);
        terminal.type("y\n");
        QVERIFY2(terminal.hasNext("Not approved. ") && terminal.hasNext("Not included: ") &&
                     terminal.hasNext("these 2 requests? [y/N]"),
                 terminal.shown());
        terminal.type("y\n");
        QCOMPARE(terminal.exitCode(), 6);
        for (const char *text :
             {"Skipped: ", "for test/e", "change K in test/d", "You approved 2 of 3."})
            QVERIFY2(terminal.hasNext(text), terminal.shown());
        QVERIFY(statusOf(ids[0]) != u"pending"_s);
        for (const QString &id : {ids[3], late}) {
            QCOMPARE(statusOf(id), u"pending"_s);
            piped(u"developer"_s, u"request cancel "_s + id);
        }
    }

    void requestCorrectedAfterCommentIsWrittenAtScheduledTime()
    {
        const SbctlRun asked = m_fixture->run(
            u"developer"_s,
            u"request patch file talk --value-stdin KEPT --generate WRONG --generate "
            u"PIN --length 8 --not-before 2h "
            "--justification test -o json"_s.split(u' '),
            "tulip");
        const QString first = asked.json()[u"id"].toString();
        QVERIFY(seen(u"approver"_s, u"request comment %1 --text Why?"_s.arg(first))
                    .contains("does not count as a vote"));
        const QByteArray shown = seen(u"developer"_s, u"request show "_s + first);
        QVERIFY2(shown.contains("  | Why?") && shown.contains("not before"), shown.constData());
        QVERIFY(seen(u"developer"_s, u"request list"_s).contains("[not before "));
        QVERIFY(piped(u"developer"_s, u"request comments "_s + first).contains("Why?"));
        QVERIFY(seen(u"approver"_s, u"request approve --yes "_s + first)
                    .contains("3 values will be written on "));
        const QString correct = u"request correct %1 "_s.arg(first);
        for (const auto &[options, why] :
             {std::pair(u"--secret mine"_s, "cannot be carried over to a different secret"),
              std::pair(u"--not-before 22"_s, "Enter a time such as"),
              std::pair(u"--not-before 31d"_s, "up to 30 days"),
              std::pair(u"--without NONE"_s, "has no key")}) {
            const SbctlRun refused =
                m_fixture->run(u"developer"_s, QString(correct + options).split(u' '));
            QVERIFY2(refused.exitCode != 0 && refused.error.contains(why),
                     refused.error.constData());
        }
        const auto second = QJsonDocument::fromJson(
            piped(u"developer"_s, correct + u"--without WRONG --not-before 4s -o json"_s));
        carryOut(second[u"id"].toString());
        QFile file(m_fixture->programs.filePath(u"talk"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.fileTime(QFile::FileModificationTime) >=
                QDateTime::fromString(second[u"not_before"].toString(), Qt::ISODate));
        const QJsonDocument written = QJsonDocument::fromJson(file.readAll());
        QCOMPARE(written[u"KEPT"], u"tulip"_s);
        QCOMPARE(written[u"PIN"].toString().size(), 8);
        QVERIFY(written[u"WRONG"].isUndefined());
    }

    void keyRemovalWorksButCannotBeUndoneInFileStore()
    {
        const auto request = [&](const QString &words) {
            const QByteArray made =
                piped(u"developer"_s, u"request %1 --justification test -o json"_s.arg(words));
            return QJsonDocument::fromJson(made)[u"id"].toString();
        };
        carryOut(request(u"patch file gone --generate OLD --generate STAYS"_s));
        const QString first = request(u"patch file gone --remove OLD"_s);
        const QString id = request(u"correct %1 --generate NEW"_s.arg(first));
        const QByteArray shown = seen(u"approver"_s, u"request show "_s + id);
        QVERIFY2(shown.contains("wants to change 1 key and remove 1 key") &&
                     shown.contains("OLD  removed"),
                 shown.constData());
        carryOut(id);
        QFile file(m_fixture->programs.filePath(u"gone"_s));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(QJsonDocument::fromJson(file.readAll()).object().keys(),
                 (QStringList{u"NEW"_s, u"STAYS"_s}));
        const SbctlRun refused = m_fixture->run(u"developer"_s, {u"request"_s, u"undo"_s, id});
        QVERIFY2(refused.exitCode != 0 && refused.error.contains("do not keep earlier versions"),
                 refused.error.constData());
    }

    /// An unset variable must not stand for the caller's newest request.
    void emptyRequestIdIsRejected()
    {
        const QString id = submit(u"patch file unset --generate KEY"_s);
        for (const QString &words :
             {u"request correct  --justification x"_s, u"request undo "_s, u"request end-access "_s,
              u"request comment  --text x"_s, u"value link "_s, u"value enter  --stdin"_s,
              u"reveal "_s, u"request watch "_s, u"request show "_s, u"request explain "_s,
              u"request timeline "_s, u"approve %1 "_s.arg(id), u"copy a b --request="_s,
              u"job list --request-id="_s, u"request redact %1 --comment="_s.arg(id)}) {
            const SbctlRun refused = m_fixture->run(u"developer"_s, words.split(u' '), "v");
            QVERIFY2(refused.exitCode == 2 && refused.error.contains(" is empty. Specify a"),
                     qPrintable(words));
        }
        QCOMPARE(statusOf(id), u"pending"_s);
        // Without quotes, an empty variable leaves no argument at all.
        const SbctlRun watched = m_fixture->runLine(u"developer"_s, u"request watch"_s);
        QVERIFY2(watched.exitCode == 2 && watched.error.contains("Specify a request ID"),
                 watched.error.constData());
        const SbctlRun shown = m_fixture->runLine(u"developer"_s, u"request show"_s);
        QCOMPARE(shown.exitCode, 0);
    }

    void correctingCancelledRequestFailsBeforeValuePrompt()
    {
        const QString id = submit(u"patch file ended --generate KEY"_s);
        piped(u"developer"_s, u"request cancel "_s + id);
        const SbctlRun refused =
            m_fixture->run(u"developer"_s, u"request correct %1 --key OTHER"_s.arg(id).split(u' '));
        QVERIFY2(refused.error.contains("You cannot correct this request"),
                 refused.error.constData());
    }

    void temporaryOnCallUserCanApproveInEmergency()
    {
        const QString admin = u"admin"_s;
        const QString developer = u"developer"_s;
        const auto applied = [&](const QByteArray &file) {
            return m_fixture->run(admin, u"apply --yes --weaken -f -"_s.split(u' '), file);
        };
        piped(admin, u"role create oncall"_s);
        const SbctlRun made = m_fixture->run(
            admin,
            u"workflow create night --emergency-role oncall --remind-after 4h"_s.split(u' '));
        QVERIFY2(made.error.contains("no one has the role “oncall”") &&
                     made.error.contains("SB_SMTP_URL"),
                 made.error.constData());
        piped(admin,
              u"policy create night --workflow night --match secret_ref_prefix=night/ --yes"_s);
        const QString grant =
            u"grant add %1 oncall"_s.arg(m_fixture->programs.loginOf(developer).first);
        QVERIFY(m_fixture->run(admin, QString(grant + u" --until 2001-01-10"_s).split(u' '))
                    .error.contains("is in the past"));
        QVERIFY(seen(admin, grant + u" --until 2097-01-10"_s)
                    .contains("until the end of Thu 2097-01-10"));
        QVERIFY(seen(admin, grant).contains("expiration is unchanged"));

        const QByteArray file = piped(admin, u"export --grants"_s);
        QVERIFY2(file.contains("until: ") && file.contains("emergency_role: oncall"),
                 file.constData());
        const QByteArray endless =
            QString::fromUtf8(file).remove(QRegularExpression(u"\\n +until: .*"_s)).toUtf8();
        QVERIFY(applied(endless).exitCode != 0);
        QVERIFY(applied(QByteArray(file).replace("2097-", "2098-")).out.contains("→ 2098-"));
        QCOMPARE(applied(QByteArray(file)
                             .replace("2097-", "2001-")
                             .replace("emergency_role: oncall", "emergency_role: ''"))
                     .exitCode,
                 0);
        const QByteArray ended = piped(admin, u"export --grants"_s);
        QVERIFY2(!ended.contains("until") && !ended.contains("emergency_role"), ended.constData());
        QCOMPARE(applied(file).exitCode, 0);
        QCOMPARE(piped(admin, u"export --grants"_s), file);

        QVERIFY(seen(admin, u"policy simulate file night/key"_s).contains("(role “oncall”)"));
        const QString id = submit(u"patch file night/key --generate KEY"_s);
        QVERIFY(m_fixture->run(developer, u"request emergency  --reason outage"_s.split(u' '))
                    .error.contains("is empty"));
        logInForEmergency(developer);
        QVERIFY(seen(developer, u"request emergency %1 --reason outage --yes"_s.arg(id))
                    .contains("must review it"));
        piped(developer, u"request watch "_s + id);
        QVERIFY(QFile::exists(m_fixture->programs.filePath(u"night/key"_s)));
        QVERIFY(seen(u"approver"_s, u"request list --inbox"_s).contains("to review"));
        QVERIFY(seen(u"approver"_s, u"request show "_s + id)
                    .contains("gave emergency approval without a vote: “outage”"));
        piped(u"approver"_s, u"request review %1 --comment needed"_s.arg(id));
        QVERIFY(!piped(admin, u"request list --to-review"_s).contains("night/key"));
        piped(
            admin,
            u"workflow update night --emergency-role none --remind-after 0 --approver-role admin --yes"_s);
        QVERIFY(m_fixture->run(admin, {u"policy"_s, u"lint"_s})
                    .error.contains("can approve requests under the rule “night”"));
        piped(admin, u"role delete oncall"_s);
    }

    void cancelledStatusIsShownAsWithdrawnOnlyInTerminal()
    {
        const QString id = submit(u"patch file test/regretted --generate KEY"_s);
        piped(u"developer"_s, u"request cancel "_s + id);
        for (const QString &command :
             QStringList{u"request show "_s + id, u"request list"_s, u"report requests"_s}) {
            const QByteArray shown = seen(u"admin"_s, command);
            QVERIFY2(shown.contains("withdrawn") && !shown.contains("cancelled"),
                     qPrintable(command));
            QVERIFY2(piped(u"admin"_s, command).contains("cancelled"), qPrintable(command));
        }
    }

    void approverSeesAccessDurationKeyRemovalAndValueLinkWarning()
    {
        const QString admin = u"admin"_s;
        const QString approver = u"approver"_s;
        const SbctlRun applied =
            m_fixture->run(admin, u"apply --yes --weaken -f -"_s.split(u' '), R"(
workflows: [{name: hours, max_access_seconds: 4h, remind_after_seconds: 2h, emergency_role: approver}]
policies: [{name: hours, workflow: hours, selector: {secret_ref_prefix: test/hours/}}])");
        QVERIFY2(applied.exitCode == 0, applied.error.constData());
        const QByteArray file = piped(admin, u"export"_s);
        QVERIFY2(file.contains("max_access_seconds: 14400") &&
                     file.contains("remind_after_seconds: 7200"),
                 file.constData());
        const QString simulate = u"policy simulate file test/hours/a --type read --for "_s;
        const QByteArray tooLong = seen(admin, simulate + u"5h"_s);
        QVERIFY2(tooLong.contains("longer than the workflow allows") && tooLong.contains("4 hours"),
                 tooLong.constData());
        QVERIFY(!piped(admin, simulate + u"4h"_s).contains("access_not_allowed"));

        const auto read = [&] { return submit(u"read file test/hours/a --for 90m"_s); };
        const QByteArray duration = "Access for 1 hour 30 minutes";
        // The tag and the warning.
        QCOMPARE(seen(approver, u"request show "_s + read()).count("1 hour 30 minutes"), 2);
        const QByteArray several =
            tried(approver, u"request approve %1 %2"_s.arg(
                                read(), submit(u"patch file test/hours/a --remove OLD"_s)))
                .error;
        QVERIFY2(several.contains(duration) && several.contains("remove 1 key"),
                 several.constData());
        const QByteArray warning = tried(approver, u"request approve "_s + read()).error;
        QVERIFY2(warning.contains(QByteArray("Warning: " + duration)), warning.constData());
        logInForEmergency(approver);
        for (const QString &words :
             {u"request approve "_s, u"request emergency --reason down "_s}) {
            const QByteArray output = seen(approver, words + read() + u" --yes"_s);
            QVERIFY2(output.contains(duration), output.constData());
            const QString change = submit(u"patch file test/hours/a --remove OLD --ask-link NEW"_s);
            const QByteArray link = piped(u"developer"_s, u"value link "_s + change).trimmed();
            QCOMPARE(m_fixture->programs
                         .call("POST", u"/api/v1/links/enter"_s, {},
                               R"({"value":"v","token":")" + link.last(43) + "\"}")
                         .status,
                     204);
            const QByteArray warned = seen(approver, words + change + u" --yes"_s);
            QVERIFY2(warned.contains("OLD (remove)") &&
                         warned.contains("A value was entered through a link"),
                     warned.constData());
        }
    }

    void twoGroupsApproveAChange()
    {
        const auto shows = [](const QByteArray &out, const char *text) {
            if (!out.contains(text))
                qWarning("no “%s” in: %s", text, out.constData());
            return out.contains(text);
        };
        const QString admin = u"admin"_s;
        piped(admin, u"role create security --permission secret.approve"_s);
        piped(admin, u"workflow create both --approver-role approver --further-group security=1"_s);
        piped(admin, u"policy create both --workflow both --match secret_ref_prefix=pay/"_s);
        QVERIFY(shows(seen(admin, u"workflow show both"_s), "security=1"));
        QVERIFY(shows(m_fixture->run(admin, {u"policy"_s, u"lint"_s}).out,
                      "1 approval from “security”, but nobody can approve"));
        QVERIFY(
            shows(seen(admin, u"policy simulate file pay/key"_s), "Too few people can approve."));
        QVERIFY(
            shows(m_fixture->run(admin, {u"role"_s, u"delete"_s, u"security"_s}).error, "“both”"));
        piped(admin, u"grant add %1 security"_s.arg(m_fixture->programs.loginOf(admin).first));

        // A client may omit the groups.
        QJsonObject workflow =
            QJsonDocument::fromJson(piped(admin, u"workflow show both -o json"_s)).object();
        workflow.remove(u"further_groups"_s);
        workflow.insert(u"description"_s, u"edited"_s);
        const Reply edited =
            m_fixture->programs.call("PUT", u"/api/v1/workflows/"_s + workflow[u"id"].toString(),
                                     admin, QJsonDocument(workflow).toJson());
        QCOMPARE(edited.status, 204);
        const QByteArray file = piped(admin, u"export"_s);
        QVERIFY(shows(file, "- role: security"));

        const QString id = submit(u"patch file pay/key --generate KEY"_s);
        piped(admin, u"workflow update both --further-group none --yes"_s);
        QVERIFY(!piped(admin, u"export"_s).contains("further_groups"));
        QVERIFY(shows(seen(u"approver"_s, u"request approve --yes "_s + id),
                      "1 more approval is needed from “security”."));
        QVERIFY(shows(seen(u"developer"_s, u"request show "_s + id),
                      "Needs 1 approval from “security”. Eligible approvers: "));
        QVERIFY(shows(seen(admin, u"request list --inbox"_s, 250), "“security” ("));
        piped(admin, u"request approve "_s + id);
        piped(u"developer"_s, u"request watch "_s + id);
        QVERIFY(QFile::exists(m_fixture->programs.filePath(u"pay/key"_s)));

        const SbctlRun applied =
            m_fixture->run(admin, {u"apply"_s, u"--yes"_s, u"-f"_s, u"-"_s}, file);
        QVERIFY2(applied.exitCode == 0, applied.error.constData());
        QVERIFY(shows(applied.out, "further_groups"));
        QCOMPARE(piped(admin, u"export"_s), file);
    }

    void valuesCanBeEnteredByColleagueOrThroughLink()
    {
        QCOMPARE(tried(u"developer"_s, u"request patch file pay --ask K="_s).exitCode, 2);
        const QString first =
            submit(u"patch file pay --ask K=admin@secret-broker.dev --ask-link L"_s);
        QCOMPARE(column(tried(u"admin"_s, u"value list -o json"_s), u"key_name"),
                 QStringList{u"K"_s});
        const SbctlRun entered = m_fixture->run(
            u"admin"_s, {u"value"_s, u"enter"_s, first.first(8), u"--stdin"_s}, "one\ntwo\n");
        QVERIFY2(entered.exitCode == 0 &&
                     entered.error.contains("needs a value from you for “K” in pay"),
                 entered.error.constData());
        // It keeps the value that is there, and asks again for the other.
        const SbctlRun corrected = tried(u"developer"_s, u"request correct -o json "_s + first);
        VERIFY_MATCH(corrected.ending(),
                     u"(?s)^0 .*links that you sent for “L” will stop working"_s);
        const QString id = corrected.json()[u"id"].toString();
        const QByteArray shown = seen(u"approver"_s, u"request show "_s + id);
        QVERIFY2(shown.contains("K: entered by ") &&
                     shown.contains("L: waiting for someone with a link"),
                 shown.constData());
        const QByteArray link = piped(u"developer"_s, u"value link "_s + id).trimmed();
        QVERIFY(link.startsWith("https://broker.example.org/enter#"));
        QCOMPARE(m_fixture->programs
                     .call("POST", u"/api/v1/links/enter"_s, {},
                           R"({"value":"v","token":")" + link.last(43) + "\"}")
                     .status,
                 204);
        carryOut(id);
        QFile arrived(m_fixture->programs.filePath(u"pay"_s));
        QVERIFY(arrived.open(QIODevice::ReadOnly));
        QCOMPARE(QJsonDocument::fromJson(arrived.readAll())[u"K"], u"one\ntwo\n"_s);
    }

    void jsonHasLevelAndTextForEachWarningAfterRuleChange()
    {
        const QString id = submit(u"patch file test/moved/a --remove OLD"_s);
        piped(u"admin"_s, u"workflow create moved --min-approvers 2"_s);
        piped(
            u"admin"_s,
            u"policy create moved --workflow moved --match secret_ref_prefix=test/moved/ --yes"_s);
        const QJsonValue shown = tried(u"approver"_s, u"request show -o json "_s + id).json();
        const QJsonArray codes = shown[u"warnings"].toArray();
        QVERIFY(codes.contains(u"removes_keys"_s) && codes.contains(u"rules_changed"_s));
        QCOMPARE(shown[u"warning_levels"].toArray().size(), codes.size());
        QCOMPARE(shown[u"warning_texts"].toArray().size(), codes.size());
    }

    void missingPermissionIsReportedBeforeAnyPrompt()
    {
        for (const QString &command : {u"change db --key A"_s, u"change db"_s, u"read db"_s,
                                       u"delete db"_s, u"request patch file db --key A"_s}) {
            Terminal terminal(programPath(u"sbctl"_s), command.split(u' '),
                              m_fixture->environmentOf(u"approver"_s), 160);
            QVERIFY2(terminal.has("None of your roles"), terminal.shown());
            QCOMPARE(terminal.exitCode(),
                     tried(u"approver"_s, u"request read file db --reason x"_s).exitCode);
        }
    }
};

QTEST_GUILESS_MAIN(TestSbctlRequestView)
#include "tests/cli/text_checks.h"
#include "tst_sbctl_request_view.moc"
