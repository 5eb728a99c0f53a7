// Values on their way through sbctl: from .env files into a store, and from there to people and
// files.
#include "tests/cli/sbctl_fixture.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/terminal.h"
#include "tests/support/value_table.h"

#include <QFile>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::test;

class TestSbctlValues : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SbctlFixture> m_fixture;
    QTemporaryDir m_dir;

    SbctlRun request(const QString &words, const QByteArray &input = {})
    {
        return m_fixture->run(u"developer"_s,
                              u"request %1 --justification test -o json"_s.arg(words).split(u' '),
                              input);
    }

    static QString idOf(const SbctlRun &made) { return made.json()[u"id"].toString(); }

    SbctlRun carryOut(const QString &id)
    {
        m_fixture->run(u"approver"_s, {u"request"_s, u"approve"_s, id, u"--yes"_s});
        return m_fixture->run(u"developer"_s, {u"request"_s, u"watch"_s, id});
    }

    void store(const QString &name, const QJsonObject &values)
    {
        QFile file(m_fixture->programs.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QJsonDocument(values).toJson());
    }

    QJsonObject stored(const QString &name)
    {
        QFile file(m_fixture->programs.filePath(name));
        return file.open(QIODevice::ReadOnly) ? QJsonDocument::fromJson(file.readAll()).object()
                                              : QJsonObject();
    }

    SbctlRun reveal(const QString &words)
    {
        return m_fixture->runLine(u"developer"_s, u"reveal "_s + words);
    }

    static QByteArray contentOf(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    QString readable(const QJsonObject &values, const QString &options = {})
    {
        store(u"read"_s, values);
        QString id = idOf(request(u"read file read"_s + options));
        carryOut(id);
        return id;
    }

    QByteArray atTerminal(const QString &person, const QString &words)
    {
        Terminal terminal(programPath(u"sbctl"_s), words.split(u' '),
                          m_fixture->environmentOf(person));
        return terminal.exitCode() == 0 ? QByteArray(terminal.shown()) : QByteArray();
    }

    QString envFile(const QByteArray &lines) { return writeFile(m_dir.path(), u".env"_s, lines); }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<SbctlFixture>();
        m_fixture->login(u"developer"_s);
        m_fixture->login(u"approver"_s);
        m_fixture->login(u"admin"_s);
        m_fixture->startAgent();
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void textValuesAreStoredExactlyAndBinaryNeedsStoreSupport()
    {
        for (const auto &[key, bytes, isText] : valueTable()) {
            const QString value =
                u" --value-file %1=%2"_s.arg(key, writeFile(m_dir.path(), key, bytes));
            const QString words = u"patch file any#1?100%\\kind --yes"_s + value;
            SbctlRun made = request(words);
            if (bytes.isEmpty()) {
                QVERIFY2(made.error.contains("--allow-empty"), made.error.constData());
                made = request(words + u" --allow-empty"_s);
            }
            if (!isText) {
                QVERIFY2(made.error.contains("must be UTF-8 text"), made.error.constData());
                QCOMPARE(request(u"patch kubernetes shop/any"_s + value).exitCode, 0);
                continue;
            }
            QCOMPARE(carryOut(idOf(made)).exitCode, 0);
            QVERIFY2(stored(u"any#1?100%\\kind"_s).value(key) == QString::fromUtf8(bytes),
                     qPrintable(key));
        }
    }

    void envFileProvidesKeysAndValues()
    {
        const QString file = envFile("\xEF\xBB\xBF# shop\r\nexport A=1\r\nB=\"two\\nlines\"\r\n"
                                     "C=pass#word\r\nD=from the file\r\n");
        store(u"env"_s, {{u"D"_s, u"old"_s}});
        const SbctlRun made =
            request(u"patch file env --value-stdin C --remove D --env-file "_s + file, "pass#word");
        QVERIFY2(made.exitCode == 0, made.error.constData());
        QCOMPARE(carryOut(idOf(made)).exitCode, 0);
        QCOMPARE(
            stored(u"env"_s),
            (QJsonObject{{u"A"_s, u"1"_s}, {u"B"_s, u"two\nlines"_s}, {u"C"_s, u"pass#word"_s}}));
    }

    void ambiguousOrInvalidEnvFileIsRejected()
    {
        for (const auto &[lines, why] : {std::pair("A=1\nB=canary#1\n", ".env: Line 2: The “#”"),
                                         std::pair("A=1\ncanary\n", "Line 2: Missing “=”"),
                                         std::pair("A=1\nB=\n", "--allow-empty"),
                                         std::pair("# canary\n", "has no KEY=value lines")}) {
            const SbctlRun refused = request(u"patch file env --env-file "_s + envFile(lines));
            QCOMPARE(refused.exitCode, 2);
            QVERIFY2(refused.error.contains(why) && !refused.error.contains("canary"),
                     refused.error.constData());
        }
    }

    void patchWithMisspelledKeySucceedsButIsFlagged()
    {
        store(u"db"_s, {{u"PASSWORD"_s, u"old"_s}});
        const QString id = idOf(request(u"patch file db --value-stdin PASWORD --yes"_s, "new"));
        const QByteArray note = "Needs attention: Added as new keys: “PASWORD”.";
        const SbctlRun piped = carryOut(id);
        QCOMPARE(piped.exitCode, 0);
        QVERIFY2(piped.error.contains(note), piped.error.constData());
        const QByteArray shown = atTerminal(u"developer"_s, u"request watch "_s + id);
        QVERIFY2(shown.contains(note), shown.constData());
        QCOMPARE(carryOut(idOf(request(u"patch file db --value-stdin PASSWORD"_s, "new"))).error,
                 QByteArray());
    }

    void newSecretIsNotFlaggedAsNeedingAttention()
    {
        const QString id = idOf(request(u"patch file brand/new --value-stdin PASSWORD"_s, "new"));
        QCOMPARE(carryOut(id).exitCode, 0);
        const QByteArray shown = atTerminal(u"developer"_s, u"request watch "_s + id);
        QVERIFY2(shown.contains("created") && !shown.contains("Needs attention"),
                 shown.constData());
    }

    void approversSeeThatTheWholeSecretIsReplaced()
    {
        const SbctlRun made = request(u"patch aws-sm key --whole-value --value-stdin value"_s, "v");
        QVERIFY2(made.exitCode == 0, made.error.constData());
        const QString id = idOf(request(u"correct "_s + idOf(made)));
        const QByteArray shown = atTerminal(u"approver"_s, u"request show "_s + id);
        QVERIFY2(shown.contains("value (whole secret)") &&
                     shown.simplified().contains("None of its existing keys will be kept"),
                 shown.constData());
        const SbctlRun piped = m_fixture->run(u"approver"_s, {u"request"_s, u"show"_s, id});
        QVERIFY2(piped.out.contains("whole value"), piped.out.constData());
        const QByteArray help = request(u"correct --help"_s).out.simplified();
        QVERIFY2(help.contains("To turn it off, withdraw"), help.constData());
    }

    void changesUnsupportedByStoreAreRejectedAtSubmission()
    {
        for (const auto &[words, why] :
             {std::pair("aws-sm a --whole-value --generate K", "the key “value”"),
              std::pair("aws-sm a --whole-value --remove value", "the key “value”"),
              std::pair("aws-sm a --whole-value --generate value --generate K", "no other key"),
              std::pair("vault a --whole-value --generate value",
                        "does not support secrets that consist of a single value"),
              std::pair("aws-sm a --value-stdin value --generate K", "base64"),
              std::pair("vault a --value-stdin K", "base64"),
              std::pair("file a.json/b --generate K", "end with .json")}) {
            const SbctlRun refused = request(u"patch "_s + QString::fromUtf8(words), "\xfe\xed");
            QVERIFY2(refused.exitCode != 0 && refused.error.contains(why),
                     refused.error.constData());
        }
    }

    void envOutputWarnsAboutValuesThatDotenvMisreads()
    {
        const QString id = readable({{u"A"_s, u"it's$5"_s},
                                     {u"B"_s, uR"(a'b"c)"_s},
                                     {u"C"_s, uR"(\\files\shop)"_s},
                                     {u"D"_s, u"x${y}z"_s},
                                     {u"E"_s, u"it's"_s},
                                     {u"F"_s, u"a$b \"#\\n\nc"_s}});
        const SbctlRun lines = m_fixture->run(u"developer"_s, {u"reveal"_s, id, u"-o"_s, u"env"_s});
        QCOMPARE(lines.exitCode, 0);
        QVERIFY2(lines.out.contains(R"(A="it's\$5")"), lines.out.constData());
        for (const char key : "ABCDEF"_ba)
            QCOMPARE(lines.error.contains("value of "_ba + key), key < 'E');
    }

    void filesAndPipesQuoteValuesForShell()
    {
        const QString id = readable({{u"A"_s, u"plain"_s}, {u"B"_s, u"pa$sw0rd"_s}});
        const SbctlRun lines = reveal(id);
        QCOMPARE(lines.ending(), u"0 "_s);
        QCOMPARE(lines.out, "A=plain\nB='pa$sw0rd'\n"_ba);
    }

    void singleKeyIsPrintedAsJsonIfAsked()
    {
        const QString id = readable({{u"A"_s, u"one"_s}, {u"B"_s, u"two"_s}});
        QCOMPARE(reveal(id + u" --key A -o json"_s).out, "{\"A\":\"b25l\"}\n"_ba);
    }

    void missingKeyStopsRevealBeforeFileIsReplaced()
    {
        const QString out = m_dir.filePath(u"missing.env"_s);
        const QString toFile = u" --out "_s + out;
        const QString keys = u" --key A --key B --key C"_s;
        QCOMPARE(reveal(readable({{u"A"_s, u"old"_s}}) + toFile).exitCode, 0);
        const QString id = readable({{u"A"_s, u"1"_s}, {u"C"_s, u"3"_s}}, keys);
        const SbctlRun refused = reveal(id + toFile);
        QVERIFY2(refused.exitCode == 5 && refused.error.contains("in the secret: B."),
                 refused.error.constData());
        QCOMPARE(contentOf(out), "A=old\n"_ba);
        QCOMPARE(reveal(id + u" --key C"_s).out, "3"_ba);
        QCOMPARE(reveal(id + toFile + u" --yes"_s).exitCode, 0);
        QCOMPARE(contentOf(out), "A=1\n"_ba);
    }

    void fileWithEarlierValueIsNotReplacedByRemainingKeys()
    {
        const QString out = m_dir.filePath(u"earlier.env"_s);
        const QString id = readable({{u"A"_s, u"1"_s}, {u"B"_s, u"2"_s}});
        QCOMPARE(reveal(id + u" --key A --out "_s + out).exitCode, 0);
        QCOMPARE(reveal(id + u" --out "_s + out).exitCode, 6);
        QCOMPARE(contentOf(out), "1"_ba);
        QCOMPARE(reveal(id + u" --yes"_s).out, "B=2\n"_ba);
    }

    void envOutputFailsForBinaryValueWithoutLosingIt()
    {
        const QJsonObject values{{u"A"_s, u"1"_s}, {u"B"_s, u"a\0b"_s}};
        const SbctlRun piped = reveal(readable(values) + u" -o env"_s);
        QCOMPARE(piped.exitCode, 6);
        QCOMPARE(piped.out, "A='1'\nB=base64:YQBi\n"_ba);

        const QString out = m_dir.filePath(u"binary.env"_s);
        const QString id = readable(values);
        QCOMPARE(reveal(id + u" -o env --out "_s + out).exitCode, 6);
        QVERIFY(!QFile::exists(out));
        QCOMPARE(reveal(id + u" -o json --out "_s + out).exitCode, 0);
        QCOMPARE(contentOf(out), "{\"A\":\"MQ==\",\"B\":\"YQBi\"}\n"_ba);
    }

    void terminalQuotesOnlyValuesWithInvisibleCharacters()
    {
        const QString id = readable(
            {{u"A"_s, uR"(Tr0ub4$dor"x\1 ü)"_s}, {u"B"_s, u"a\x1b[2Jb"_s}, {u"C"_s, u"blank "_s}});
        const QByteArray shown = atTerminal(u"developer"_s, u"reveal "_s + id);
        for (const char *part : {R"(A=Tr0ub4$dor"x\1 ü)", "B=\"a\\u001b[2Jb\"", R"(C="blank ")",
                                 "value of B contains", "value of C contains"})
            QVERIFY2(shown.contains(part), shown.constData());
        QVERIFY2(!shown.contains("value of A"), shown.constData());
    }
};

QTEST_GUILESS_MAIN(TestSbctlValues)
#include "tst_sbctl_values.moc"
