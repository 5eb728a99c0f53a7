// `sbctl copy` and `sbctl delete`, with a real server and a real agent for files.
#include "tests/cli/sbctl_fixture.h"
#include "tests/cli/text_checks.h"
#include "tests/support/deadline.h"
#include "tests/support/fakes/aws_secrets_server.h"
#include "tests/support/programs/agent_process.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/services/postgres_fixture.h"

#include <QDir>
#include <QDirIterator>
#include <QJsonArray>
#include <QJsonObject>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlCopyDelete : public QObject
{
    Q_OBJECT

    const QString m_admin = u"admin"_s;
    const QString m_approver = u"approver"_s;
    const QString m_developer = u"developer"_s;
    const QString m_canary = u"canary-52c1e7d0"_s;
    const QJsonObject m_values{{u"PASSWORD"_s, QString(m_canary + u" ü\n"_s)},
                               {u"USER"_s, u"shop"_s},
                               {u"EMPTY"_s, u""_s},
                               {u"PORT"_s, 5432}};
    const QString m_keyFile = u"{\"key\": \"new\"}\n"_s;
    std::unique_ptr<SbctlFixture> m_fixture;

    SbctlRun admin(const QString &line) { return m_fixture->runLine(m_admin, line); }

    SbctlRun developer(const QString &line) { return m_fixture->runLine(m_developer, line); }

    SbctlRun approver(const QString &line) { return m_fixture->runLine(m_approver, line); }

    QJsonValue newest() { return developer(u"request list -o json"_s).json()[0]; }

    QString newestId() { return newest()[u"id"].toString(); }

    QString count(const QByteArray &rows)
    {
        return sqlValue(m_fixture->programs.databaseUrl(), "SELECT count(*) FROM " + rows);
    }

    void store(const QString &name, const QJsonObject &values)
    {
        QFile file(m_fixture->programs.filePath(name));
        QVERIFY(QDir().mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly));
        file.write(QJsonDocument(values).toJson());
    }

    QJsonObject stored(const QString &name)
    {
        QFile file(m_fixture->programs.filePath(name));
        return file.open(QIODevice::ReadOnly) ? QJsonDocument::fromJson(file.readAll()).object()
                                              : QJsonObject();
    }

    void carryOutNewest(const QString &options = {})
    {
        const QString id = newestId();
        VERIFY_MATCH(approver(u"approve %1 %2"_s.arg(id, options)).ending(), u"^0 "_s);
        VERIFY_MATCH(developer(u"request watch "_s + id).ending(), u"^0 "_s);
    }

    /// Runs a copy, and approves its read after `meanwhile`.
    SbctlRun copy(const QString &words, const std::function<void()> &meanwhile = {})
    {
        QProcess process;
        process.setProcessEnvironment(m_fixture->environmentOf(m_developer));
        process.setReadChannel(QProcess::StandardError);
        process.start(programPath(u"sbctl"_s),
                      QProcess::splitCommand(u"copy --reason move "_s + words));
        while (!process.peek(4096).contains("Pending")) {
            if (!process.waitForReadyRead(deadlineMs))
                qFatal("%s", process.readAllStandardError().constData());
        }
        const QString id = newestId();
        if (meanwhile)
            meanwhile();
        approver(u"approve --yes "_s + id);
        if (process.state() != QProcess::NotRunning && !process.waitForFinished(deadlineMs))
            qFatal("sbctl does not end: %s", process.readAllStandardError().constData());
        return {.exitCode = process.exitCode(),
                .out = process.readAllStandardOutput(),
                .error = process.readAllStandardError()};
    }

    QString reveals()
    {
        return count("audit_events WHERE action = 'wrap.retrieve' AND actor LIKE 'user:%'");
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        for (const QString &role : {m_admin, m_approver, m_developer})
            m_fixture->login(role);
        QJsonObject many;
        for (int number = 0; number < 101; ++number)
            many.insert(u"KEY_%1"_s.arg(number), u"v"_s);
        store(u"shop/many"_s, many);
        store(u"shop/odd"_s, {{u"A"_s, u"1"_s}, {u""_s, u"2"_s}});
        for (const char *name : {"shop/db", "shop/old", "shop/older", "shop/grows", "live/db"})
            store(QString::fromUtf8(name), m_values);
        store(u"shop/cache"_s, {{u"URL"_s, u"stays"_s}, {u"PORT"_s, 1}});
        store(u"shop/files"_s, {{u"FILE"_s, m_keyFile}});
        m_fixture->startAgent();
        for (
            const QString &line :
            {u"job discover file --store cli-site --wait"_s, u"project create shop"_s,
             u"environment create shop live --type prod"_s,
             u"environment set-targets shop/live --target provider_type=file,secret_ref_prefix=live/"_s,
             u"workflow create strict --require-justification yes"_s,
             u"workflow create ticket --justification-pattern OPS-[0-9]+ --justification-hint OPS-1"_s,
             u"policy create ticket --workflow ticket --match secret_ref_prefix=ticket/"_s,
             u"policy create strict --workflow strict --match secret_ref_prefix=strict/"_s})
            VERIFY_MATCH(admin(line).ending(), u"^0 "_s);
        for (const char *name :
             {"shop/db", "shop/many", "shop/cache", "shop/grows", "shop/old", "shop/older"})
            QTRY_VERIFY(!developer(u"show -o json "_s + QString::fromUtf8(name))
                             .json()[u"keys"]
                             .toArray()
                             .isEmpty());
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void allKeysAreCopiedWithoutLeakingValues()
    {
        const SbctlRun run = copy(u"shop/db shop/new --yes"_s);
        VERIFY_MATCH(run.ending(), u"^0 "_s);
        QVERIFY2(!run.error.contains("PORT”"), run.error.constData());
        const QJsonValue requests = developer(u"request list -o json"_s).json();
        QCOMPARE(requests[0][u"justification"].toString(), u"move (copy from shop/db)"_s);
        QCOMPARE(requests[1][u"justification"].toString(), u"move (copy to shop/new)"_s);
        QCOMPARE(reveals(), u"4"_s);
        carryOutNewest(u"--yes"_s);
        QCOMPARE(stored(u"shop/new"_s), m_values);

        QByteArray written = run.out + run.error + m_fixture->programs.logs();
        QDirIterator files(m_fixture->runtimeDirectory(m_developer), QDir::Files | QDir::Hidden,
                           QDirIterator::Subdirectories);
        QVERIFY(files.hasNext());
        while (files.hasNext()) {
            QFile file(files.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            written += file.readAll();
        }
        // Base64 has three forms of a text, by its position.
        const QByteArray canary = m_canary.toUtf8();
        for (const QByteArray &form : {canary, canary.mid(0, 12).toBase64(),
                                       canary.mid(1, 12).toBase64(), canary.mid(2, 12).toBase64()})
            QVERIFY(!written.contains(form));
    }

    void copyingSelectedKeysLeavesOtherKeysUnchanged()
    {
        VERIFY_MATCH(copy(u"shop/db shop/cache PORT --not-before \"in 2h\" --due 90d"_s).ending(),
                     u"^0 "_s);
        QVERIFY(newest()[u"not_before"].isString() && newest()[u"due_at"].isString());
        QCOMPARE(developer(u"request cancel "_s + newestId()).exitCode, 0);
        VERIFY_MATCH(copy(u"shop/db shop/cache USER --as DB_USER"_s).ending(), u"^0 "_s);
        carryOutNewest();
        QCOMPARE(stored(u"shop/cache"_s),
                 QJsonObject({{u"URL"_s, u"stays"_s}, {u"PORT"_s, 1}, {u"DB_USER"_s, u"shop"_s}}));
    }

    void invalidCopyFailsBeforeCreatingRequest()
    {
        const QString before = count("access_requests");
        for (const auto &[words, expected] :
             {std::pair("shop/db shop/new --reason x --not-before \"in 60d\"",
                        "^1 .*up to 30 days"),
              std::pair("shop/db shop/new --reason x --due 2020-01-01", "^1 .*due date"),
              std::pair("shop/db ticket/db --reason x", "^1 .*OPS"),
              std::pair("shop/db shop/db", "^2 .*the same secret"),
              std::pair("shop/db shop/new --as A", "^2 .*exactly one key"),
              std::pair("shop/db shop/new USER PORT --as A", "^2 .*exactly one key"),
              std::pair("shop/db shop/new USR", "^2 .*not a known key"),
              std::pair("shop/db shop/new USER --as value --whole-value", "^2 .*in aws-sm"),
              std::pair("shop/many shop/new", "^2 .*101 keys"),
              std::pair("live/db shop/new", "^2 .*“shop/new” is not.*--anyway"),
              std::pair("shop/db strict/db", "^2 .*Specify a reason"),
              std::pair("shop/db shop/.hidden", "^[12] "),
              std::pair("shop/db shop/new --request=", "^2 .*is empty")})
            VERIFY_MATCH(developer(u"copy --timeout 1s "_s + QString::fromUtf8(words)).ending(),
                         u"(?s)"_s + QString::fromUtf8(expected));
        VERIFY_MATCH(approver(u"copy shop/db shop/cache --reason x"_s).ending(),
                     u"^4 .*secret.request"_s);
        QCOMPARE(count("access_requests"), before);
        VERIFY_MATCH(copy(u"live/db shop/test --key USER --anyway"_s).ending(), u"^0 "_s);
    }

    void unusableReadAbortsCopyBeforeReveal()
    {
        const QString before = reveals();
        VERIFY_MATCH(copy(u"shop/db shop/new --key NONE"_s).ending(), u"(?s)^[15] .*NONE"_s);
        VERIFY_MATCH(
            copy(u"shop/grows shop/new"_s, [&] { store(u"shop/grows"_s, stored(u"shop/many"_s)); })
                .ending(),
            u"(?s)^2 .*101 keys.*was withdrawn"_s);
        VERIFY_MATCH(copy(u"shop/odd shop/new"_s).ending(),
                     u"(?s)^6 .*Skipped.*Specify the keys"_s);
        QCOMPARE(developer(u"request read file shop/db --reason x"_s).exitCode, 0);
        carryOutNewest();
        // As if the read had passed a change that no agent can take.
        runSql(m_fixture->programs.databaseUrl(),
               "UPDATE sync_jobs SET has_passed_change = true WHERE request_id = '" +
                   newestId().toUtf8() + '\'');
        VERIFY_MATCH(
            developer(u"copy shop/db shop/new --reason x --request "_s + newestId()).ending(),
            u"(?s)^6 .*once that change has been written"_s);
        QCOMPARE(reveals(), before);
    }

    void copyCanUseExistingReadRequest()
    {
        QCOMPARE(developer(u"request read file shop/db --key USER --reason x"_s).exitCode, 0);
        const QString option = u" --reason x --request "_s + newestId();
        carryOutNewest();
        VERIFY_MATCH(developer(u"copy shop/old shop/other USER"_s + option).ending(),
                     u"(?s)^2 .*This request is for “shop/db”"_s);
        VERIFY_MATCH(developer(u"copy shop/db shop/other"_s + option).ending(),
                     u"(?s)^2 .*covers only USER"_s);
        VERIFY_MATCH(developer(u"copy shop/db shop/other USER"_s + option).ending(), u"^0 "_s);
        VERIFY_MATCH(developer(u"copy shop/db shop/other USER"_s + option).ending(),
                     u"(?s)^6 .*already been revealed"_s);
        carryOutNewest();
        QCOMPARE(stored(u"shop/other"_s), QJsonObject({{u"USER"_s, u"shop"_s}}));
    }

    void outdatedValueIsNotCopied()
    {
        QCOMPARE(developer(u"request read file shop/other --reason x"_s).exitCode, 0);
        const QString id = newestId();
        carryOutNewest();
        QCOMPARE(developer(u"change shop/other --generate USER --reason x"_s).exitCode, 0);
        carryOutNewest();
        VERIFY_MATCH(developer(u"copy shop/other shop/new --reason x --request "_s + id).ending(),
                     u"(?s)^6 .*may be outdated.*new read"_s);
        VERIFY_MATCH(developer(u"reveal "_s + id).ending(), u"(?s)^0 .*may be outdated"_s);

        QCOMPARE(developer(u"request read file shop/other --reason x"_s).exitCode, 0);
        carryOutNewest();
        store(u"shop/other"_s, {{u"USER"_s, u"by hand"_s}});
        QCOMPARE(admin(u"job discover file --store cli-site --wait"_s).exitCode, 0);
        VERIFY_MATCH(
            developer(u"copy shop/other shop/new --reason x --request "_s + newestId()).ending(),
            u"(?s)^6 .*may be outdated"_s);
    }

    void undiscoveredSecretIsNotReportedAsDeleted()
    {
        store(u"shop/fresh"_s, {{u"USER"_s, u"shop"_s}});
        VERIFY_MATCH(developer(u"delete shop/fresh --reason x"_s).ending(),
                     u"^5 .*No agent has reported"_s);
        VERIFY_MATCH(copy(u"shop/fresh shop/fresher"_s).ending(),
                     u"(?s)^0 .*when an agent last checked"_s);
    }

    void aCopyDistinguishesAMissingSourceFromOtherFailures()
    {
        VERIFY_MATCH(copy(u"shop/never shop/new"_s).ending(), u"(?s)^5 .*does not exist"_s);
        const QString file = m_fixture->programs.filePath(u"shop/link"_s);
        QVERIFY(QFile::link(u"db.json"_s, file));
        VERIFY_MATCH(copy(u"shop/link shop/new"_s).ending(), u"(?s)^1 .*is a link"_s);
        QVERIFY(QFile::remove(file));
    }

    void arnIsRejectedAsSecretName()
    {
        VERIFY_MATCH(developer(u"delete arn:aws:secretsmanager:eu-west-1:1:secret:shop/db-a1B2c3"_s)
                         .ending(),
                     u"^1 .*This is an ARN. Use the name"_s);
    }

    void copyThatRemovesNestedFieldsAddsNote()
    {
        store(u"shop/part"_s, {{u"DB"_s, QJsonObject{{u"user"_s, 1}}}});
        store(u"shop/whole"_s, {{u"DB"_s, QJsonObject{{u"user"_s, 2}, {u"host"_s, 3}}}});
        QCOMPARE(copy(u"shop/part shop/whole"_s).exitCode, 0);
        carryOutNewest();
        QCOMPARE(
            developer(u"request show -o json "_s + newestId()).json()[u"note"].toString(),
            u"Nested fields were removed because the new value replaces the whole object: “DB”."_s);
    }

    void ruleChangeDuringReadAbortsCopyBeforeReveal()
    {
        const QString before = reveals();
        const SbctlRun run = copy(u"shop/db strict/db USER"_s, [&] {
            admin(u"workflow update strict --justification-pattern OPS-[0-9]+"_s);
        });
        VERIFY_MATCH(run.ending(), u"(?s)^1 .*was withdrawn"_s);
        QCOMPARE(reveals(), before);
    }

    void rotationDuringPromptAbortsCopyBeforeReveal()
    {
        const QString before = reveals();
        QCOMPARE(developer(u"request read file shop/other --reason x"_s).exitCode, 0);
        Terminal terminal(
            programPath(u"sbctl"_s),
            QProcess::splitCommand(u"copy shop/other strict/asked --reason OPS-1 --request "_s +
                                   newestId()),
            m_fixture->environmentOf(m_developer));
        QVERIFY2(terminal.hasNext("[y/N]"), terminal.shown());
        terminal.type("y\n");
        QVERIFY2(terminal.hasNext("Pending"), terminal.shown());
        QCOMPARE(
            admin(u"workflow update strict --justification-pattern NEW-[0-9]+ --yes"_s).exitCode,
            0);
        carryOutNewest();
        QVERIFY2(terminal.hasNext("(your team may see it):"), terminal.shown());
        QCOMPARE(developer(u"change shop/other --generate USER --reason x"_s).exitCode, 0);
        carryOutNewest();
        terminal.type("NEW-1\n");
        QVERIFY2(terminal.hasNext("may be outdated"), terminal.shown());
        QCOMPARE(terminal.exitCode(), 6);
        QCOMPARE(reveals(), before);
    }

    void ctrlCAtCopyPromptWithdrawsReadRequest()
    {
        Terminal terminal(programPath(u"sbctl"_s),
                          QProcess::splitCommand(u"copy shop/db ticket/new USER --reason OPS-1"_s),
                          m_fixture->environmentOf(m_developer));
        QVERIFY2(terminal.hasNext("[y/N]"), terminal.shown());
        terminal.type("y\n");
        QVERIFY2(terminal.hasNext("Pending"), terminal.shown());
        QCOMPARE(
            admin(u"workflow update ticket --justification-pattern NEW-[0-9]+ --yes"_s).exitCode,
            0);
        carryOutNewest();
        QVERIFY2(terminal.hasNext("(your team may see it):"), terminal.shown());
        terminal.type("\x03");
        QVERIFY2(terminal.hasNext("was withdrawn"), terminal.shown());
        QCOMPARE(newest()[u"status"].toString(), u"cancelled"_s);
    }

    void revealStopsIfAgentSkippedKeys()
    {
        store(u"large/one"_s, {{u"SMALL"_s, u"a"_s}, {u"LARGE"_s, QString(2'000'000, u'x')}});
        QCOMPARE(developer(u"request read file large/one --reason x"_s).exitCode, 0);
        carryOutNewest();
        VERIFY_MATCH(developer(u"reveal "_s + newestId()).ending(),
                     u"(?s)^6 .*Warning: Skipped .*“LARGE”.*Nothing was revealed"_s);
        QCOMPARE(developer(u"reveal --yes "_s + newestId()).out, "SMALL=a\n"_ba);
    }

    void copyPromptsIfValueLooksLikeAMistake()
    {
        store(u"odd/port"_s, {{u"PORT"_s, u"5432\n"_s}});
        QCOMPARE(developer(u"request read file odd/port --reason x"_s).exitCode, 0);
        const QString id = newestId();
        carryOutNewest();
        Terminal terminal(
            programPath(u"sbctl"_s),
            QProcess::splitCommand(u"copy odd/port shop/cache PORT --reason x --request "_s + id),
            m_fixture->environmentOf(m_developer));
        QVERIFY2(terminal.hasNext("ends with a line break") && terminal.hasNext("[y/N]"),
                 terminal.shown());
        terminal.type("\n");
        QVERIFY2(terminal.has("The values have already been revealed"), terminal.shown());
        QCOMPARE(terminal.exitCode(), 1);
        QCOMPARE(newestId(), id);
    }

    void valueMistakenlyPassedAsFileOrKeyIsNotPrinted()
    {
        for (const QString &words : {u"--value-file K=%1"_s, u"--generate K=%1 --generate K=%1"_s,
                                     u"--remove K=%1 --ask-link K=%1"_s})
            VERIFY_MATCH(developer(u"change shop/db --reason x "_s + words.arg(m_canary)).ending(),
                         u"(?s)^2 (?!.*canary).*“K"_s);
    }

    void nonInteractiveDeleteApprovalRequiresDeleteFlag()
    {
        const SbctlRun made = developer(u"delete shop/old --reason retired"_s);
        VERIFY_MATCH(made.ending() + QString::fromUtf8(made.out),
                     u"(?s)^0 .*deletes secret: +(yes|true)"_s);
        const QString id = newestId();
        VERIFY_MATCH(QString::fromUtf8(approver(u"inbox"_s).error), u"DELETE shop/old"_s);
        for (const QString &option : {QString(), u"--yes"_s})
            VERIFY_MATCH(approver(u"approve %1 %2"_s.arg(id, option)).ending(),
                         u"(?s)^2 .*DELETE shop/old.*add --delete"_s);
        VERIFY_MATCH(approver(u"approve %1 %1 --yes"_s.arg(id)).ending(),
                     u"(?s)^2 .*reviewed individually"_s);
        VERIFY_MATCH(developer(u"request correct %1 --reason other"_s.arg(id)).ending(),
                     u"(?s)^1 .*cannot be corrected"_s);
        QCOMPARE(newest()[u"approve_count"].toInt(), 0);
        carryOutNewest(u"--delete"_s);
        QVERIFY(!QFile::exists(m_fixture->programs.filePath(u"shop/old"_s)));
        const QString undo = u" .*“shop/old”.* deleted it .*sbctl request undo "_s + id;
        VERIFY_MATCH(developer(u"delete shop/old"_s).ending(), u"^5"_s + undo);
        VERIFY_MATCH(developer(u"copy shop/old shop/new --reason x --timeout 1s"_s).ending(),
                     u"^5"_s + undo);
        VERIFY_MATCH(developer(u"read shop/old USER"_s).ending(), u"^2"_s + undo);
        for (const QString &line : {u"read shop/old %1"_s, u"read shop/old --key USER %1"_s,
                                    u"run --secret shop/old --key USER %1 -- true"_s})
            VERIFY_MATCH(
                developer(line.arg(u"--reason x --timeout 1s"_s)).ending(),
                u"(?s)^(?!.*no key).*An earlier request deleted this secret.*sbctl show"_s);
        VERIFY_MATCH(developer(u"show shop/old"_s).ending(), u"sbctl request undo "_s + id);
        VERIFY_MATCH(developer(u"undelete shop/old"_s).ending(), u"^2 .*sbctl request undo"_s);
        VERIFY_MATCH(developer(u"change shop/old --remove USER"_s).ending(),
                     u"Removing a key will fail"_s);

        VERIFY_MATCH(m_fixture->shownBy(m_developer, u"request undo --reason needed "_s + id),
                     u": restore shop/old"_s);
        VERIFY_MATCH(approver(u"approve --delete "_s + newestId()).ending(),
                     u"^2 .*does not delete a secret"_s);
        carryOutNewest();
        QCOMPARE(stored(u"shop/old"_s), m_values);
        const QByteArray report = admin(u"report requests -o csv"_s).out;
        QVERIFY2(report.contains("(delete)") && report.contains("(restore)"), report.constData());
        QVERIFY2(report.contains(",delete,") && report.contains(",restore,"), report.constData());
        VERIFY_MATCH(m_fixture->shownBy(m_admin, u"report requests"_s),
                     u"(?s) restore .* delete "_s);
        VERIFY_MATCH(QString::fromUtf8(developer(u"request list"_s).out),
                     u"(?s) restore +executed .* delete +executed "_s);
        VERIFY_MATCH(QString::fromUtf8(developer(u"request show "_s + id).out), u"type: +delete"_s);
        const QByteArray history = admin(u"secret history shop/old"_s).out;
        QVERIFY2(history.contains("  restored  ") && history.contains("  deleted  "),
                 history.constData());
    }

    void requestingAndApprovingDeletePromptInTerminal()
    {
        const auto runWithPrompt = [&](const QString &person, const QString &line,
                                       const QByteArray &question, const QByteArray &typed) {
            Terminal terminal(programPath(u"sbctl"_s), QProcess::splitCommand(line),
                              m_fixture->environmentOf(person));
            if (terminal.has(question))
                terminal.type(typed);
            if (person == m_developer && typed == "y\n" && terminal.has("(your team may see it):"))
                terminal.type("retired\n");
            const int code = terminal.exitCode();
            return u"%1 %2"_s.arg(code).arg(terminal.lines().join(u' '));
        };
        const QString line = u"delete shop/older"_s;
        VERIFY_MATCH(runWithPrompt(m_developer, line, "all its keys? [y/N]", "\n"),
                     u"^1 .*needs .*Nothing was requested"_s);
        VERIFY_MATCH(runWithPrompt(m_developer, line, "all its keys? [y/N]", "y\n"),
                     u"^0 .*Requested \\w+: DELETE shop/older"_s);
        QCOMPARE(newest()[u"justification"].toString(), u"retired"_s);
        const QString id = newestId();
        VERIFY_MATCH(m_fixture->shownBy(m_approver, u"inbox"_s), u"delete the secret shop/older"_s);
        VERIFY_MATCH(runWithPrompt(m_approver, u"approve "_s + id, "this deletion? [y/N]", "\n"),
                     u"^1 .*wants to DELETE.*renamed.*No vote was cast"_s);
        VERIFY_MATCH(runWithPrompt(m_approver, u"approve "_s + id, "this deletion? [y/N]", "y\n"),
                     u"^0 "_s);
        QCOMPARE(developer(u"request watch "_s + id).exitCode, 0);
        QVERIFY(!QFile::exists(m_fixture->programs.filePath(u"shop/older"_s)));
        VERIFY_MATCH(runWithPrompt(m_developer, u"request undo "_s + id,
                                   "(your team may see it):", "back\n"),
                     u"^0 .*restore shop/older"_s);
    }

    /// The last one, because names without a store mean something else beside a second store.
    void copyWithWholeValueFlagReplacesEntireSecret()
    {
        AwsSecretsServer aws;
        aws.put(u"shop/key"_s, R"({"key": "old", "id": "old"})");
        aws.putBytes(u"shop/bytes"_s, R"({"A": "a"})");
        const QTemporaryDir directory;
        const QString identity = directory.filePath(u"identity"_s);
        VERIFY_MATCH(
            admin(u"agent create aws --provider aws-sm --store aws --identity-file "_s + identity)
                .ending(),
            u"^0 "_s);
        const AgentProcess agent({{u"SB_CP_ENDPOINT"_s, m_fixture->server},
                                  {u"SB_INSECURE_TRANSPORT"_s, u"true"_s},
                                  {u"SB_IDENTITY_FILE"_s, identity},
                                  {u"SB_LOCAL_ADDR"_s, u"127.0.0.1:0"_s},
                                  {u"SB_CLUSTER_NAME"_s, u"aws"_s},
                                  {u"SB_AWS_REGION"_s, u"eu-central-1"_s},
                                  {u"SB_AWS_ENDPOINT"_s, aws.url().toString()},
                                  {u"AWS_ACCESS_KEY_ID"_s, AwsSecretsServer::accessKey()},
                                  {u"AWS_SECRET_ACCESS_KEY"_s, u"secret"_s},
                                  {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s}});
        QTRY_VERIFY(admin(u"store list -o json"_s).out.contains("aws-sm"));
        VERIFY_MATCH(admin(u"job discover aws-sm --store aws --wait"_s).ending(), u"^0 "_s);

        VERIFY_MATCH(copy(u"cli-site:shop/files aws:shop/key --key FILE --as value --whole-value"_s)
                         .ending(),
                     u"(?s)^0 (?!.*looks like)"_s);
        carryOutNewest();
        QCOMPARE(aws.content(u"shop/key"_s), m_keyFile.toUtf8());

        const SbctlRun fromBytes = copy(u"aws:shop/bytes aws:shop/text"_s);
        carryOutNewest();
        QVERIFY(!aws.isBinary(u"shop/text"_s));
        VERIFY_MATCH(fromBytes.ending(), u"(?s)^0 (?!.*SecretBinary)"_s);
    }
};

QTEST_GUILESS_MAIN(TestSbctlCopyDelete)
#include "tst_sbctl_copy_delete.moc"
