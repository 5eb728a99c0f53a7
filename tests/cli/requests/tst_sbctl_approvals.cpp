// What sbctl tells approvers, colleagues and administrators before a step surprises them.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/programs/serve_process.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlApprovals : public QObject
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

    /// Verifies that the approver is asked after seeing the text, and that saying no casts no vote.
    void declineAfter(const QByteArray &text, QStringList command, const QString &id)
    {
        Terminal terminal(programPath(u"sbctl"_s), command << id,
                          m_fixture->environmentOf(u"approver"_s), 160);
        QVERIFY2(terminal.hasNext(text) && terminal.hasNext("[y/N]"), terminal.shown());
        terminal.type("\n");
        QCOMPARE(terminal.exitCode(), 1);
        QCOMPARE(statusOf(id), u"pending"_s);
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        for (const QString &role : {u"admin"_s, u"approver"_s, u"developer"_s})
            m_fixture->login(role);
        m_fixture->startAgent();
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void userAskedForValueCanCommentAndDecline()
    {
        const QString developer = u"developer"_s;
        const QString id = QJsonDocument::fromJson(
                               piped(u"admin"_s, u"request patch file asked --justification test "
                                                 "--ask K=developer@secret-broker.dev -o json"_s))
                               .object()[u"id"]
                               .toString();
        const SbctlRun asked = tried(developer, u"request comment --text Which? "_s + id.first(8));
        QVERIFY2(asked.exitCode == 0 && asked.error.contains("No one will be notified"),
                 asked.error.constData());
        piped(u"admin"_s, u"request comment --text Live. "_s + id);
        QVERIFY(seen(developer, u"request comments "_s + id.first(8)).contains("| Live."));
        piped(developer, u"value decline --reason unknown "_s + id.first(8));
        QVERIFY(piped(u"admin"_s, u"request show "_s + id).contains("Declined by developer@"));

        const QString withoutReason = u"request redact --part rejection "_s + id;
        QVERIFY(tried(u"admin"_s, withoutReason).error.contains("remove only text that you wrote"));
        piped(u"admin"_s, u"request redact "_s + id);
        QVERIFY(piped(u"admin"_s, u"request show "_s + id).contains("Removed by an administrator"));
        const QString comment =
            column(tried(u"admin"_s, u"request comments -o json "_s + id), u"id").last();
        piped(u"admin"_s, u"request redact %1 --comment %2"_s.arg(id, comment.first(8)));
        const QByteArray left = piped(u"admin"_s, u"request comments "_s + id);
        QVERIFY2(left.contains("Which?") && !left.contains("Live."), left.constData());
    }

    void userEnteringValueIsWarnedThatRequesterHasTimedAccess()
    {
        const QString admin = u"admin"_s;
        piped(admin, u"workflow create hours --max-access 4h"_s);
        piped(admin,
              u"policy create hours --workflow hours --match secret_ref_prefix=hours/ --yes"_s);
        carryOut(submit(u"patch file hours/a --generate K"_s));
        carryOut(submit(u"read file hours/a --for 1h"_s));
        const QString id = submit(u"patch file hours/a --ask K=admin@secret-broker.dev"_s);
        const SbctlRun entered =
            m_fixture->run(admin, {u"value"_s, u"enter"_s, id, u"--stdin"_s}, "v");
        QVERIFY2(entered.exitCode == 0 && entered.error.contains("has been granted timed access"),
                 entered.error.constData());
    }

    void anApproverIsWarnedBeforeNewerValuesAreOverwritten()
    {
        const QString older = submit(u"patch file twice --generate K"_s);
        carryOut(submit(u"patch file twice --generate K"_s));
        declineAfter("would overwrite that change", {u"approve"_s}, older);
        const SbctlRun scripted = tried(u"approver"_s, u"request approve "_s + older);
        QVERIFY2(scripted.exitCode == 6 && scripted.error.contains("would overwrite that change"),
                 scripted.error.constData());
    }

    void newWarningDuringPromptRequiresReconfirmation()
    {
        for (const QByteArray &typedAnswer : {"n\n"_ba, "y\n"_ba}) {
            const QString patch = u"patch file raced/%1 --generate K"_s.arg(
                QString::fromLatin1(typedAnswer.trimmed()));
            const QString id = submit(patch);
            const QString hotfix = submit(patch);
            Terminal terminal(programPath(u"sbctl"_s), {u"approve"_s, id},
                              m_fixture->environmentOf(u"approver"_s), 120);
            QVERIFY2(terminal.hasNext("[y/N]"), terminal.shown());
            carryOut(hotfix);
            terminal.type("y\n");
            QVERIFY2(terminal.hasNext("New warning: ") && terminal.hasNext("[y/N]"),
                     terminal.shown());
            QCOMPARE(statusOf(id), u"pending"_s);
            terminal.type(typedAnswer);
            QCOMPARE(terminal.exitCode(), typedAnswer == "y\n" ? 0 : 1);
            QCOMPARE(statusOf(id) == u"pending"_s, typedAnswer != "y\n");
        }
    }

    void newCommentDuringPromptRequiresReconfirmation()
    {
        piped(u"admin"_s, u"project create shop"_s);
        piped(u"admin"_s, u"environment create shop test --type staging"_s);
        piped(u"admin"_s, u"environment set-targets shop/test --target "
                          "provider_type=file,secret_ref_prefix=late/"_s);
        const QString first = submit(u"patch file late/a --generate K"_s);
        const QString second = submit(u"patch file late/b --generate K"_s);
        Terminal terminal(programPath(u"sbctl"_s), {u"approve"_s, first, second},
                          m_fixture->environmentOf(u"approver"_s), 120);
        QVERIFY2(terminal.hasNext("[y/N]"), terminal.shown());
        piped(u"admin"_s, u"request comment --text Objection "_s + first);
        terminal.type("y\n");
        QVERIFY2(terminal.hasNext("| Objection") && terminal.hasNext("Include late/a"),
                 terminal.shown());
        QCOMPARE(statusOf(second), u"pending"_s);
        QVERIFY2(terminal.hasNext("[y/N]"), terminal.shown());
        terminal.type("n\n");
        QVERIFY2(terminal.hasNext("Approve this request despite the warning? [y/N]"),
                 terminal.shown());
        terminal.type("y\n");
        QCOMPARE(terminal.exitCode(), 6);
        QCOMPARE(statusOf(first), u"pending"_s);
        QVERIFY(statusOf(second) != u"pending"_s);
    }

    void colleagueCommentRequiresConfirmationOnlyInTerminal()
    {
        const auto objected = [&](const QString &name) {
            const QString patch = u"patch file objected/%1 --generate K"_s.arg(name);
            // An unknown secret would have a warning.
            carryOut(submit(patch));
            QString id = submit(patch);
            piped(u"admin"_s, u"request comment --text Objection "_s + id);
            return id;
        };
        declineAfter("| Objection", {u"approve"_s}, objected(u"a"_s));
        const SbctlRun scripted = tried(u"approver"_s, u"approve "_s + objected(u"b"_s));
        QCOMPARE(scripted.exitCode, 6);
        QVERIFY(scripted.error.contains("Objection") && !scripted.out.contains("Objection"));
    }

    void approveWithDeleteFlagStillPromptsIfRequestHasComment()
    {
        carryOut(submit(u"patch file retired --generate K"_s));
        const QString id = tried(u"developer"_s, u"delete retired --reason old -o json"_s)
                               .json()[u"id"]
                               .toString();
        piped(u"admin"_s, u"request comment --text Objection "_s + id);
        declineAfter("| Objection", {u"approve"_s, u"--delete"_s}, id);
    }

    void correctionShowsChangesAndEarlierComments()
    {
        carryOut(submit(u"patch file corrected --generate K"_s));
        const QString first = submit(u"patch file corrected --generate K"_s);
        piped(u"admin"_s, u"request comment --text Why? "_s + first);
        const QString second =
            tried(u"developer"_s, u"request correct --justification better -o json "_s + first)
                .json()[u"id"]
                .toString();
        const QByteArray shown = seen(u"approver"_s, u"request show "_s + second);
        QVERIFY2(shown.contains("Reason changed.") && shown.contains("| Why?"), shown.constData());
        declineAfter("before the correction:\r\n  | Why?", {u"approve"_s}, second);
    }

    void correctionFollowsASecretIntoAnotherEnvironment()
    {
        const QString target = u" --target provider_type=file,secret_ref_prefix="_s;
        piped(u"admin"_s, u"project create moving"_s);
        piped(u"admin"_s, u"environment create moving test --type staging"_s);
        piped(u"admin"_s, u"environment create moving live --type prod"_s);
        piped(u"admin"_s, u"environment set-targets moving/test%1moving/"_s.arg(target));
        const QString first = submit(u"patch file moving/db --generate K"_s);
        piped(u"admin"_s, u"environment set-targets moving/test%1other/ --yes"_s.arg(target));
        piped(u"admin"_s, u"environment set-targets moving/live%1moving/ --yes"_s.arg(target));
        const SbctlRun corrected = tried(u"developer"_s, u"request correct -o json "_s + first);
        QVERIFY2(corrected.exitCode == 0, corrected.error.constData());
        QCOMPARE(corrected.json()[u"target_scope"][u"environment"].toString(), u"live"_s);
    }

    void listShowsNotBeforeTimeAndOmitsUnneededEmergencyTag()
    {
        submit(u"patch file later --generate K --not-before 150m"_s);
        const QString list = u"request list --limit 1"_s;
        const QByteArray narrow = seen(u"developer"_s, list, 80);
        QVERIFY2(narrow.contains("[not before "), narrow.constData());
        QVERIFY(!seen(u"developer"_s, list, 250).toLower().contains("emergency"));
    }

    void searchContinuesUntilPageIsFull()
    {
        const QStringList found{submit(u"patch file okapi/a --generate K"_s),
                                submit(u"patch file okapi/b --generate K"_s)};
        const QByteArray other = submit(u"patch file zebra --generate K"_s).toLatin1();
        runSql(PostgresFixture::ownerUrl(m_fixture->programs.databaseUrl()),
               R"(INSERT INTO access_requests
            SELECT (jsonb_populate_record(r, jsonb_build_object('id', gen_random_uuid(), 'status', 'expired'))).*
            FROM access_requests r, generate_series(1, 4100) WHERE id = ')" +
                   other + '\'');
        const QString search = u"request list -o json --search OKAPI"_s;
        const SbctlRun all = tried(u"approver"_s, search);
        QCOMPARE(column(all, u"id"), (QStringList{found[1], found[0]}));
        QCOMPARE(all.error, QByteArray());
        const SbctlRun first = tried(u"approver"_s, search + u" --limit 1"_s);
        QCOMPARE(column(first, u"id"), QStringList{found[1]});
        const QString cursor = QString::fromUtf8(first.error.trimmed()).section(u' ', -1);
        QCOMPARE(column(tried(u"approver"_s, search + u" --cursor "_s + cursor), u"id"),
                 QStringList{found[0]});
        piped(u"approver"_s, u"request reject --reason no "_s + found[0]);
        QCOMPARE(column(tried(u"approver"_s, search + u" --decided"_s), u"id"),
                 QStringList{found[0]});
    }

    void requesterCanSendRateLimitedRemindersAndEmergencyAlerts()
    {
        SbctlFixture fixture({{u"SB_SMTP_URL"_s, u"smtp://127.0.0.1:%1"_s.arg(freePort())},
                              {u"SB_SMTP_FROM"_s, u"broker@example.org"_s}});
        for (const QString &role : {u"admin"_s, u"approver"_s, u"developer"_s})
            fixture.login(role);
        const auto run = [&](const char *who, const QString &line) {
            return fixture.runLine(QString::fromLatin1(who), line);
        };
        QCOMPARE(
            run("admin", u"workflow update standard --emergency-role approver --yes"_s).exitCode,
            0);
        const QString id = run("developer", u"request read file a --justification x -o json"_s)
                               .json()[u"id"]
                               .toString();
        const QString list = u"request list --emergency -o json"_s;
        QCOMPARE(column(run("approver", list), u"id"), QStringList{id});
        QCOMPARE(column(run("developer", list), u"id"), QStringList());
        const QString owner = PostgresFixture::ownerUrl(fixture.programs.databaseUrl());
        for (const auto &[option, event] : {std::pair(u""_s, "reminded"_ba),
                                            std::pair(u"--emergency "_s, "emergency_called"_ba)}) {
            const QString remind = u"request remind "_s + option + id.first(8);
            QCOMPARE(run("approver", remind).exitCode, 4);
            QCOMPARE(run("developer", remind).exitCode, 0);
            const SbctlRun again = run("developer", remind);
            QVERIFY2(again.exitCode == 6 && again.error.contains("within the last hour"),
                     again.error.constData());
            QCOMPARE(sqlValue(owner, "SELECT count(*) FROM notification_outbox WHERE channel LIKE "
                                     "'email:approver@%' AND event = '" +
                                         event + '\''),
                     u"1"_s);
        }
    }

    void addingEndDateToPermanentGrantWarnsAndListShowsDate()
    {
        const QString admin = u"admin"_s;
        piped(admin, u"user add ana@example.org"_s);
        const QString grant = u"grant add ana@example.org auditor"_s;
        piped(admin, grant);
        const QString until = grant + u" --until 2097-01-10"_s;
        QVERIFY(tried(admin, until).error.contains("had no expiration"));
        QVERIFY(!tried(admin, until).error.contains("had no expiration"));
        const QByteArray listed = seen(admin, u"grant list --user ana@example.org"_s);
        QVERIFY2(listed.contains("2097-01-10"), listed.constData());
    }

    void commonTimestampFormatsAreAccepted()
    {
        const QByteArray file = piped(u"admin"_s, u"export --grants"_s);
        static const QRegularExpression end(u"until: .*"_s);
        QVERIFY(QString::fromUtf8(file).contains(end));
        for (const QString &time :
             {u"2098-01-10 18:00:00+01:00"_s, u"2098-01-10T18:00:00+0100"_s}) {
            const SbctlRun read =
                m_fixture->run(u"admin"_s, u"diff -f -"_s.split(u' '),
                               QString::fromUtf8(file).replace(end, u"until: "_s + time).toUtf8());
            QVERIFY2(read.out.contains("2098-01-10T17:00:00Z"),
                     (read.out + read.error).constData());
            const SbctlRun granted = m_fixture->run(
                u"admin"_s, u"grant add ana@example.org developer -o json --until"_s.split(u' ')
                                << time);
            QCOMPARE(granted.json()[u"ends_at"], u"2098-01-10T17:00:00Z"_s);
        }
    }

    void smallDurationWithoutUnitCausesWarning()
    {
        const auto error = [&](const QString &command) { return tried(u"admin"_s, command).error; };
        QVERIFY(error(u"workflow create brief --request-ttl 14"_s).contains("means 14 seconds"));
        QVERIFY(error(u"token create me brief --valid 30"_s).contains("means 30 seconds"));
        QCOMPARE(error(u"workflow update brief --request-ttl 14s --reveal-ttl 3600"_s),
                 QByteArray());
    }

    /// The last one, because it disables users.
    void outputExplainsEffectOfDisabledApproverOrRequester()
    {
        const QString admin = u"admin"_s;
        piped(admin, u"workflow create two --min-approvers 2"_s);
        piped(admin, u"policy create two --workflow two --match secret_ref_prefix=two/"_s);
        const QString voted = submit(u"patch file two/a --generate K"_s);
        const QString waiting = submit(u"patch file one --generate K"_s);
        piped(u"approver"_s, u"request approve "_s + voted);
        piped(admin, u"user disable approver@secret-broker.dev"_s);
        piped(admin, u"user disable developer@secret-broker.dev"_s);
        const QByteArray shown = seen(admin, u"request show "_s + voted);
        QVERIFY2(shown.contains("Approved (no longer counts)"), shown.constData());
        const QByteArray output = seen(admin, u"request approve --yes "_s + waiting);
        QVERIFY2(output.contains("All required approvals have been received") &&
                     output.contains("account is re-enabled"),
                 output.constData());
    }
};

QTEST_GUILESS_MAIN(TestSbctlApprovals)
#include "tst_sbctl_approvals.moc"
