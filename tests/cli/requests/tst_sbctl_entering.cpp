// What sbctl tells the person who enters a value: where it goes, in which form, and whether it
// looks like a mistake.
#include "tests/cli/requests/folder_site.h"
#include "tests/support/sample_certificates.h"
#include "tests/support/sample_keys.h"

#include <QDir>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlEntering : public QObject
{
    Q_OBJECT

    std::unique_ptr<FolderSite> m_site;
    const QByteArray m_question = "Submit the request anyway? [y/N] ";

    QString run(const QString &line, const QByteArray &input = {})
    {
        return m_site->run(line, input);
    }

    QByteArray stored(const QString &name) { return m_site->parameters.content(name); }

    /// Returns a request for which the approver has to enter the key K.
    QString askedRequest()
    {
        return m_site
            ->json(u"change files:asked --ask K=approver@secret-broker.dev --reason x"_s)[u"id"]
            .toString();
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_site = std::make_unique<FolderSite>();
        for (const QString &name : u"dev/A dev/B prod/A"_s.split(u' '))
            m_site->parameters.put(u"/shop/"_s + name, "old");
        m_site->parameters.put(u"/shop/dev/json"_s, R"({"A":"1"})");
        m_site->parameters.put(u"/shop/dev/padded"_s, "s3cret ");
        QFile file(m_site->files.filePath(u"db.json"_s));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(R"({"K":"old"})") > 0 &&
                file.flush());
        m_site->start();
    }

    void cleanupTestCase() { m_site.reset(); }

    void eachKindOfValueProblemTriggersWarningAndPrompt_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QByteArray>("finding");
        const auto row = [](const QByteArray &value, const char *finding) {
            QTest::newRow(finding) << value << QByteArray(finding);
        };
        const qint64 now = QDateTime::currentSecsSinceEpoch();
        const qint64 day = 86'400;
        const QByteArray good = pemOf({.notBefore = now - day, .notAfter = now + (90 * day)});
        row("hunter2\n", "ends with a line break");
        row("\nhunter2", "starts with a line break");
        row("hunter2 ", "starts or ends with a space");
        row("hun\u200bter2", "contains invisible characters");
        row("\"hunter2\"", "is wrapped in quotes");
        row("\ufeffhunter2", "starts with a byte order mark");
        row(QByteArray("\xff\xfeh\0i\0", 6), "UTF-16");
        row("changeme", "looks like a placeholder");
        row(R"({"a":"hunter2",})", "looks like JSON but cannot be parsed");
        row(good.trimmed().replace('\n', ' '), "PEM block is missing line breaks");
        row(QByteArray(good).replace("\n", "\\n"), "PEM block has “\\n” instead of line breaks");
        row(expiredCertificate(), "certificate expired on 2020-03-01");
        row(pemOf({.notBefore = now + (2 * day), .notAfter = now + (90 * day)}),
            "certificate is not valid until");
        row(pemOf({.notBefore = now - (90 * day), .notAfter = now + (2 * day)}),
            "certificate expires soon");
    }

    void eachKindOfValueProblemTriggersWarningAndPrompt()
    {
        QFETCH(QByteArray, value);
        QFETCH(QByteArray, finding);
        const QString line =
            u"change files:db --reason x --value-file K="_s + m_site->fileWith(value);
        const QByteArray warning = "Check the value of K: " + finding;
        const int before = m_site->requestCount();
        const auto change = m_site->open(line);
        QVERIFY2(change->hasNext(warning) && replyTo(*change, m_question, "") &&
                     change->exitCode() == 1,
                 change->shown());
        QVERIFY(!QByteArray(change->shown()).contains("hunter2"));
        QCOMPARE(m_site->requestCount(), before);
    }

    void valueProblemStopsScriptsUnlessYesIsGiven()
    {
        const QString line = u"change /shop/dev/A --reason x --wait --value-file value="_s;
        const QString warning = u"Check the value of params:/shop/dev/A: ends with a line break"_s;
        const QByteArray before = stored(u"/shop/dev/A"_s);
        VERIFY_MATCH(run(line + m_site->fileWith("script\n")), u"(?s)^6 .*"_s + warning);
        QCOMPARE(stored(u"/shop/dev/A"_s), before);
        VERIFY_MATCH(
            m_site->sbctl.shownBy(u"developer"_s, line + m_site->fileWith("yes\n") + u" --yes"_s),
            warning);
        QCOMPARE(stored(u"/shop/dev/A"_s), "yes\n"_ba);
    }

    void aGoodCertificateNeedsNoConfirmation()
    {
        const qint64 now = QDateTime::currentSecsSinceEpoch();
        const QString file = m_site->fileWith(pemOf({.notBefore = now, .notAfter = 4'102'444'800}));
        VERIFY_MATCH(m_site->sbctl.shownBy(u"developer"_s,
                                           u"change files:db --reason x --value-file K="_s + file),
                     u"Note on the value of K: .*2100-01-01"_s);
    }

    void certificateWithTheWrongKeyStopsScripts()
    {
        const QString line =
            u"change files:db --reason x --value-file CRT=%1 --value-file KEY=%2"_s;
        VERIFY_MATCH(run(line.arg(m_site->fileWith(SampleKey().certificate()),
                                  m_site->fileWith(SampleKey().pem()))),
                     u"(?s)^6 .*Check the value of KEY: private key does not match"_s);
    }

    void folderChangePromptsOnceForAllValueProblems()
    {
        const auto change = m_site->open(u"change /shop/dev/ --reason x --wait --env-file "_s +
                                         m_site->fileWith("A=changeme\nB=\"b \"\n"));
        QVERIFY2(change->hasNext("/shop/dev/A: looks like a placeholder") &&
                     change->hasNext("/shop/dev/B: starts or ends with a space") &&
                     replyTo(*change, m_question, "y") && change->exitCode() == 0,
                 change->shown());
        QCOMPARE(stored(u"/shop/dev/B"_s), "b "_ba);
    }

    void correctedValueIsAlsoCheckedForProblems()
    {
        const QString id =
            m_site->json(u"change /shop/prod/A --generate value --reason x"_s)[u"id"].toString();
        const QString line =
            u"request correct %1 --value-file value=%2"_s.arg(id, m_site->fileWith("changeme"));
        const auto correct = m_site->open(line);
        QVERIFY2(replyTo(*correct, m_question, "n") && correct->exitCode() == 1, correct->shown());
        QCOMPARE(m_site->pending(), QStringList{id});
        VERIFY_MATCH(m_site->sbctl.shownBy(u"developer"_s, line + u" --yes"_s), u"placeholder"_s);
    }

    void valueProblemNeedsConfirmationDuringCopy()
    {
        const auto copy = m_site->open(u"copy /shop/dev/padded /shop/dev/B --reason x --wait"_s);
        QVERIFY2(copy->hasNext(
                     "Check the value of params:/shop/dev/padded: starts or ends with a space") &&
                     replyTo(*copy, "anyway? [y/N] ", "y") && copy->exitCode() == 0,
                 copy->shown());
        QCOMPARE(stored(u"/shop/dev/B"_s), "s3cret "_ba);
    }

    void aColleagueIsAskedBeforeEnteringABadValue()
    {
        runSql(m_site->sbctl.programs.databaseUrl(),
               "UPDATE workflow_definitions SET min_approvers = 1 WHERE is_default");
        const QString file = u" --value-file "_s + m_site->fileWith("changeme");
        const QString line = u"value enter "_s + askedRequest() + file;
        Terminal enter(programPath(u"sbctl"_s), QProcess::splitCommand(line),
                       m_site->sbctl.environmentOf(u"approver"_s));
        QVERIFY2(enter.hasNext("Check the value of K: looks like a placeholder") &&
                     replyTo(enter, "anyway? [y/N] ", "n") && enter.exitCode() == 1,
                 enter.shown());
        VERIFY_MATCH(m_site->sbctl.shownBy(u"approver"_s, line + u" --yes"_s),
                     u"(?s)placeholder.*Value entered"_s);
        VERIFY_MATCH(m_site->sbctl.runLine(u"approver"_s, u"value enter "_s + askedRequest() + file)
                         .ending(),
                     u"(?s)^6 .*placeholder"_s);
        runSql(m_site->sbctl.programs.databaseUrl(),
               "UPDATE workflow_definitions SET min_approvers = 0 WHERE is_default");
    }

    void theFormAsksForAPlainValueUntilItIsAccepted()
    {
        const auto form = m_site->open(u"request"_s);
        QVERIFY2(replyTo(*form, "What do you want to do?", "2") && form->hasNext("Secret:"),
                 form->shown());
        form->type("params:/shop/dev/FROM_FORM");
        QVERIFY2(replyTo(*form, "Other secret: params:/shop/dev/FROM_FORM", "") &&
                     enterTwice(*form, "New value", "changeme") &&
                     replyTo(*form, "Use it anyway? [y/N] ", "n") &&
                     enterTwice(*form, "New value", "s3cret") &&
                     replyTo(*form, "may see it): ", "x") && replyTo(*form, "[Y/n] ", "y"),
                 form->shown());
        QTRY_COMPARE(stored(u"/shop/dev/FROM_FORM"_s), "s3cret"_ba);
    }

    void aNewParameterNeedsNoKey()
    {
        for (const QString &start :
             {u"change params:/shop/dev/ONE"_s, u"request patch aws-params /shop/dev/TWO"_s}) {
            const auto change = m_site->open(start + u" --reason x --wait"_s);
            QVERIFY2(replyTo(*change, m_question, "y") &&
                         enterTwice(*change, "New value", "plain") && change->exitCode() == 0,
                     change->shown());
        }
        QCOMPARE(stored(u"/shop/dev/ONE"_s) + stored(u"/shop/dev/TWO"_s), "plainplain"_ba);
    }

    void creatingJsonParameterCausesWarning()
    {
        const QString warning = u"creates a JSON object"_s;
        const QString line = u"change params:/shop/dev/NEW --generate TOKEN --reason x --wait"_s;
        const auto change = m_site->open(line);
        QVERIFY2(change->hasNext(warning.toUtf8()) && replyTo(*change, m_question, "n") &&
                     change->exitCode() == 1,
                 change->shown());
        VERIFY_MATCH(run(line), u"^6 "_s);
        const QString script = run(line + u" --yes"_s);
        VERIFY_MATCH(script, u"^0 "_s);
        QCOMPARE(script.count(warning), 1);
        QVERIFY(stored(u"/shop/dev/NEW"_s).startsWith(R"({"TOKEN":)"));
        QVERIFY(!run(line).contains(warning));
        QCOMPARE(run(u"copy files:db params:/shop/dev/COPIED --reason x --yes"_s).count(warning),
                 1);

        const QString id =
            m_site->json(u"change params:/shop/prod/NEW --generate value --reason x"_s)[u"id"]
                .toString();
        VERIFY_MATCH(run(u"request correct %1 --without value --generate TOKEN"_s.arg(id)),
                     u"^6 .*"_s + warning);
    }

    void folderWithoutTrailingSlashCausesWarning()
    {
        const auto change =
            m_site->open(u"change params:/shop/dev --env-file "_s + m_site->fileWith("A=1\n"));
        QVERIFY2(change->hasNext("folder") && change->hasNext(m_question), change->shown());
    }

    void replacingJsonGivesOneClearWarning()
    {
        m_site->lookUpKeys(u"/shop/dev/json"_s);
        const auto change = m_site->open(u"change /shop/dev/json --key value --reason x"_s);
        QVERIFY2(change->hasNext("replaces the whole secret") && change->hasNext(m_question),
                 change->shown());
        QVERIFY2(!QByteArray(change->shown()).contains("has no key"), change->shown());
    }

    void nameWithoutLeadingSlashIsRejectedBeforeAnyPrompt()
    {
        const auto change = m_site->open(u"change params:shop/dev/A"_s);
        QVERIFY2(change->exitCode() == 1 && change->has("“/shop/dev/A”"), change->shown());
        QCOMPARE(change->lines().filter(u"sbctl: "_s).size(), 1);
    }

    void alsoOptionExplainsThatSecretsGetSameValue()
    {
        const auto change = m_site->open(u"change /shop/dev/A --also /shop/dev/B --reason x"_s);
        QVERIFY2(change->hasNext("The same value will be written to both secrets.") &&
                     change->hasNext("New value: "),
                 change->shown());
    }

    void typoSuggestionComesFromSameFolder()
    {
        const QDir root(m_site->files.path());
        QStringList names{u"pay/dev/DATABASE_PASSWORD"_s, u"pay/test/DATABASE_PASSWORD"_s};
        for (int at = 0; at < 1000; ++at)
            names.append(u"pay/other/%1"_s.arg(at));
        for (const QString &name : names) {
            QFile file(root.filePath(name + u".json"_s));
            QVERIFY(root.mkpath(name.section(u'/', 0, -2)) && file.open(QIODevice::WriteOnly));
        }
        VERIFY_MATCH(m_site->asAdmin(u"job discover file --store files --wait"_s), u"^0 "_s);
        VERIFY_MATCH(run(u"show files:pay/test/DATABSE_PASSWORD"_s),
                     u"Did you mean “files:pay/test/DATABASE_PASSWORD”"_s);
        VERIFY_MATCH(run(u"show files:pay/dew/DATABSE_PASSWORD"_s), u"(?s)^5 (?!.*Did you mean)"_s);
    }

    void aUserWhoCannotListIsStillWarnedAboutJson()
    {
        runSql(m_site->sbctl.programs.databaseUrl(),
               "UPDATE roles SET permissions = permissions - 'secret.list' "
               "WHERE name = 'developer'");
        VERIFY_MATCH(run(u"change params:/shop/dev/HIDDEN --generate TOKEN --reason x"_s),
                     u"(?s)^0 .*creates a JSON object"_s);
        const auto change = m_site->open(u"change params:/shop/dev/A --reason x"_s);
        QVERIFY2(change->hasNext("New value: "), change->shown());
    }
};

QTEST_GUILESS_MAIN(TestSbctlEntering)
#include "tst_sbctl_entering.moc"
