#include "shared/client/env_text.h"
#include "tests/support/saved_forms.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::client;

namespace {

QString shown(const EnvText &read)
{
    QStringList pairs;
    for (const client::PatchValue &value : read.values)
        pairs.append(value.keyName + u'=' +
                     QString::fromUtf8(value.value.view().data(),
                                       static_cast<qsizetype>(value.value.size())));
    return pairs.join(u'|');
}

} // namespace

class TestEnvText : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void commonEncodingsAndLineEndingsAreAccepted()
    {
        const QByteArray text = "# a comment\nexport USER=zürich\nPASSWORD='p@ss word'\n";
        for (const auto &[form, bytes] : test::savedForms(text)) {
            const EnvText read = envTextFrom(bytes.toStdString());
            QVERIFY2(read.problems.isEmpty(), form.constData());
            QCOMPARE(shown(read), u"USER=zürich|PASSWORD=p@ss word"_s);
        }
    }

    void envLinesAreParsedIntoValuesOrReportedAsProblems_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("values");
        QTest::addColumn<int>("problems");
        const auto row = [](const char *name, const QByteArray &text, const QString &values,
                            int problems = 0) {
            QTest::newRow(name) << text << values << problems;
        };
        row("plain", "A=1\nB=2", u"A=1|B=2"_s);
        row("export, blanks, carriage returns", "export A = 1\r\n\r\n  B=2  \r\nexport\tC=3",
            u"A=1|B=2|C=3"_s);
        row("a key called export", "export=1", u"export=1"_s);
        row("comments", "# no\nA=1 # why\nB=2\t#why", u"A=1|B=2"_s);
        row("a comment for a value", "A= # fill in", u"A="_s);
        row("# may be either", "A=a#b\nB=#b\nC=1", u"C=1"_s, 2);
        row("single quotes keep all", "A=' #x\\n '", u"A= #x\\n "_s);
        row("a comment behind quotes", "A='abc' # note\nB=\"d#\"#note", u"A=abc|B=d#"_s);
        row("text behind quotes", "A='abc'def\nB=\"x\" 'y'\nC='a'\\''b'", {}, 3);
        row("quotes within", "A=it's\nB='\"'\nC={\"a\": \"b\"}", u"A=it's|B=\"|C={\"a\": \"b\"}"_s);
        row("line breaks as escapes", "A=\"a\\r\\nb\"", u"A=a\r\nb"_s);
        row("other backslashes stay", "A=\"abc\\xyz\"\nB=a\\\\b\\n\nC='a\\b'",
            u"A=abc\\xyz|B=a\\\\b\\n|C=a\\b"_s);
        row("disputed escapes",
            "A=\"C:\\temp\"\nB=\"a\\\"b\"\nC=\"a\\\\b\"\nD='a\\'b'\nE='a\\\\b'\n"
            "F=\"\\$5\"\nG=\"\\u0024\"",
            {}, 7);
        row("several lines", "A=\"1\n2\"\nB=3\nC='4\n# 5\n' # six\nD=7",
            u"A=1\n2|B=3|C=4\n# 5\n|D=7"_s);
        row("several lines from Windows", "A=\"1\r\n2\"\r\nB=3\r\n", u"A=1\n2|B=3"_s);
        row("backquotes", "A=`a`", {}, 1);
        row("other variables", "A=${HOME}/x\nB='${X}'\nC=$HOME\nD=a${b", u"C=$HOME|D=a${b"_s, 2);
        row("a blank that nobody sees",
            "A=a\xc2\xa0\nB=\xe3\x80\x80"
            "b",
            {}, 2);
        row("empty value", "A=\nB=\"\"", u"A=|B="_s);
        row("the value in the next line", "A=\n'x'\nB=1", u"B=1"_s, 2);
        row("the last one counts", "A=1\nA=2", u"A=2"_s);
        row("and not the one before it", "A=1\nB=2\nA=`3`", u"B=2"_s, 1);
        row("an equals sign within", "A=b=c==", u"A=b=c=="_s);
        row("only an equals sign", "SEPARATOR==", u"SEPARATOR=="_s);
        const QByteArray almostFull = "A=" + QByteArray(63, 'x');
        row("= after 63 characters", almostFull + "\nB==\nA=1", u"A=1|B=="_s);
        row("= after a blank line", almostFull + "x\n\nB==\nA=1", u"A=1|B=="_s);
        row("quoted = after base64", almostFull + "x\nB='='\nA=1", u"A=1|B=="_s);
        row("no equals sign", "hello\nA=1", u"A=1"_s, 1);
        row("no key", "=x\na b=y", {}, 2);
        row("quotes never closed", "A=\"x\nB=1", u"B=1"_s, 1);
        row("a backslash at the end", "A=\"x\\", {}, 1);
        row("nothing", "", {});
        row("any script", "A=\xd7\xa9\xd7\x9c", u"A=\u05e9\u05dc"_s);
        row("a byte order mark",
            "\xef\xbb\xbf"
            "A=1",
            u"A=1"_s);
        row("another encoding", "A=z\xfcrich", {}, 1);
    }

    void envLinesAreParsedIntoValuesOrReportedAsProblems()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, values);
        QFETCH(int, problems);
        const EnvText read = envTextFrom({text.constData(), static_cast<std::size_t>(text.size())});
        QCOMPARE(shown(read), values);
        QCOMPARE(read.problems.size(), problems);
    }

    void wrappedBase64DoesNotBecomeAKey()
    {
        const QByteArray text = "A=" + "a+/9"_ba.repeated(16) + " \ncanary==\n";
        for (const auto &[form, bytes] : test::savedForms(text)) {
            const EnvText read = envTextFrom(bytes.toStdString());
            QVERIFY2(read.problems.size() == 1, form.constData());
            QVERIFY(read.problems[0].startsWith("Line 2: This looks like the end of a wrapped"_L1));
            QVERIFY(!read.problems[0].contains("canary"_L1) && !shown(read).contains("canary"_L1));
            QVERIFY(read.refused.empty());
        }
    }

    void bareBase64DoesNotBecomeAKey()
    {
        for (const char *text : {"CanaryAAECAwQFBgcI==", "A=1\r\n CanaryAAECAwQFBgcIk= \r\n"}) {
            const EnvText read = envTextFrom(text);
            QCOMPARE(read.problems.size(), 1);
            QVERIFY(read.problems[0].contains("base64 value without a key"_L1));
            QVERIFY(!shown(read).contains("Canary"_L1) && read.refused.empty());
        }
        for (const char *text :
             {"SEPARATOR==", "Separator01234==", "SEPARATORSEPARATOR==", "separatorseparator==",
              "SeparatorSeparators==", "SeparatorSeparator='='", "Separator_eparator=="})
            QVERIFY2(envTextFrom(text).problems.isEmpty(), text);
    }

    void errorsReportFirstLineOfEntry()
    {
        QCOMPARE(envTextFrom("A='1\n2'\nB='3\n4' x\nC\n").problems,
                 QStringList({u"Line 3: There is text after the closing quote."_s,
                              u"Line 5: Missing “=”."_s}));
    }
};

QTEST_APPLESS_MAIN(TestEnvText)
#include "tst_env_text.moc"
