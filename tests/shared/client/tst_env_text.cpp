#include "shared/client/env_text.h"
#include "tests/support/saved_forms.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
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

    void sharedCasesAreParsed_data()
    {
        QTest::addColumn<QJsonObject>("expected");
        QFile table(qEnvironmentVariable("SB_SOURCE_DIR") + u"/tests/contract/env_cases.json"_s);
        QVERIFY(table.open(QIODevice::ReadOnly));
        const QJsonArray cases = QJsonDocument::fromJson(table.readAll())[u"cases"].toArray();
        for (const QJsonValue each : cases)
            QTest::newRow(qUtf8Printable(each[u"name"].toString())) << each.toObject();
    }

    void sharedCasesAreParsed()
    {
        QFETCH(const QJsonObject, expected);
        EnvText read = envTextFrom(expected[u"text"].toString().toStdString());
        QJsonObject values;
        for (const PatchValue &each : read.values)
            values.insert(each.keyName, QString::fromStdString(std::string(each.value.view())));
        QCOMPARE(values, expected[u"values"].toObject());
        const QJsonObject refused = expected[u"refused"].toObject();
        QCOMPARE(std::ssize(read.refused), refused.size());
        for (const RefusedKey &each : read.refused) {
            QVERIFY2(refused.contains(each.key) &&
                         each.problem.contains(refused[each.key].toString()),
                     qUtf8Printable(each.problem));
            read.problems.removeOne(each.problem);
        }
        QJsonArray unread;
        for (const QString &problem : read.problems)
            unread.append(problem.section(u':', 0, 0).section(u' ', 1).toInt());
        QCOMPARE(unread, expected[u"unread"].toArray());
    }

    void otherEncodingsAreRefused()
    {
        const EnvText read = envTextFrom("A=z\xfcrich");
        QVERIFY(read.values.empty());
        QCOMPARE(read.problems.size(), 1);
    }

    void adviceNamesQuotesThatWork_data()
    {
        QTest::addColumn<QString>("value");
        for (const char *value : {"pa$sw0rd", "pa\\$sw0rd", "a#b", "a#$b", "a#\"b", "it's#1", "`a`",
                                  "it's $5", "$a\\\\b", "$a\\", "${A}", "a#${A}", "it's#\"1\""})
            QTest::newRow(value) << QString::fromUtf8(value);
    }

    void adviceNamesQuotesThatWork()
    {
        QFETCH(const QString, value);
        const auto works = [&value](QChar quote) {
            return shown(envTextFrom(u"A=%1%2%1"_s.arg(quote, value).toStdString())) ==
                   u"A=%1"_s.arg(value);
        };
        const QString advice = works(u'\'')  ? u"Put the exact value in single quotes."_s
                               : works(u'"') ? u"Put the exact value in double quotes."_s
                                             : u"Enter the value manually."_s;
        const EnvText read = envTextFrom("A=" + value.toStdString());
        QCOMPARE(read.refused.size(), 1U);
        QVERIFY2(read.refused[0].problem.endsWith(advice), qUtf8Printable(read.refused[0].problem));
        QVERIFY(!read.refused[0].fieldHint.contains("quotes"_L1));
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
        QCOMPARE(envTextFrom("A='1\n2'\nB='3\n4\\\\'\nC\n").problems,
                 QStringList({u"Line 3: Programs interpret backslashes inside these quotes "
                              u"inconsistently. Enter the value manually."_s,
                              u"Line 5: Missing “=”."_s}));
    }
};

QTEST_APPLESS_MAIN(TestEnvText)
#include "tst_env_text.moc"
