// Values printed as lines can be decoded for any bytes.
#include "cli/terminal/value_lines.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// Decodes a word that was escaped for a terminal.
QByteArray valueOf(const QByteArray &word)
{
    if (word.startsWith('"'))
        return QJsonDocument::fromJson('[' + word + ']').array().at(0).toString().toUtf8();
    const QByteArray mark = "base64:";
    return word.startsWith(mark) ? QByteArray::fromBase64(word.sliced(mark.size())) : word;
}

void writeExecutable(const QString &path, const QByteArray &script)
{
    QFile file(path);
    if (!file.open(QIODevice::WriteOnly) || file.write(script) != script.size() ||
        !file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner))
        qFatal("%s cannot be written", qPrintable(path));
}

QByteArray printedBy(const QString &shell, const QByteArray &script)
{
    QProcess process;
    process.start(shell, {u"-c"_s, QString::fromUtf8(script)});
    if (!process.waitForFinished(test::deadlineMs))
        qFatal("%s does not end", qPrintable(shell));
    return process.readAllStandardOutput();
}

} // namespace

class TestValueLines : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void valuesRoundTripThroughEscaping_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QByteArray>("word");
        const auto row = [](const char *name, const QByteArray &value, const QByteArray &word) {
            QTest::newRow(name) << value << word;
        };
        row("plain", "al-pha_1.2:3/4@5%6+7,8", "al-pha_1.2:3/4@5%6+7,8");
        row("empty", "", "");
        row("two lines", "two\nlines\n", R"("two\nlines\n")");
        row("a break and its escape", "a\nb\\nc\\u000a", R"("a\nb\\nc\\u000a")");
        row("quotes", R"("q")", R"("\"q\"")");
        row("for a shell", "$HOME `id` #", R"("\u0024HOME \u0060id\u0060 #")");
        row("an escape sequence", "\x1b[2J\r\t", R"("\u001b[2J\u000d\u0009")");
        row("NUL", QByteArray("a\0b", 3), R"("a\u0000b")");
        row("turned around", "\xe2\x80\xae", R"("\u202e")");
        row("invisible tag", "a\U000E0041b", R"("a\udb40\udc41b")");
        row("invisible music symbol at the end", "a\U0001D173", R"("a\ud834\udd73")");
        row("letters of others", "\xc3\xa4\xf0\x9f\x94\x91", "\"\xc3\xa4\xf0\x9f\x94\x91\"");
        row("no text", "\xff\xfe", "base64://4=");
        row("like the mark", "base64:AAAA", R"("base64:AAAA")");
    }

    void valuesRoundTripThroughEscaping()
    {
        QFETCH(QByteArray, value);
        QFETCH(QByteArray, word);
        const QByteArray line = cli::escapedLine(u"K"_s, value);
        QCOMPARE(line, "K=" + word + '\n');
        QCOMPARE(valueOf(word), value);
    }

    void keyContainingEqualsSignIsQuoted()
    {
        QCOMPARE(cli::valueLine(u"a=b"_s, "c"), "\"a=b\"=c\n"_ba);
    }

    /// Whoever writes a secret must not be able to run commands where its values are read.
    void outputIsSafeAgainstShellInjection_data()
    {
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("value");
        QTest::newRow("command") << u"K"_s << u"$(touch %1)"_s;
        QTest::newRow("backquotes") << u"K"_s << u"`touch %1`"_s;
        QTest::newRow("end of a quote") << u"K"_s << u"\"; touch %1; \""_s;
        QTest::newRow("single quotes") << u"K"_s << u"'; touch %1; '$(touch %1)\""_s;
        QTest::newRow("several lines") << u"K"_s << u"a\ntouch %1\n"_s;
        QTest::newRow("key") << u"$(touch %1)"_s << u"v"_s;
        QTest::newRow("program as key") << u"%2"_s << u"v"_s;
    }

    void outputIsSafeAgainstShellInjection()
    {
        QFETCH(QString, key);
        QFETCH(QString, value);
        const QTemporaryDir folder;
        const QString mark = folder.filePath(u"ran"_s);
        const QString program = folder.filePath(u"program"_s);
        writeExecutable(program + u"=v"_s, "#!/bin/sh\ntouch " + mark.toUtf8() + '\n');
        const auto filled = [&](const QString &text) {
            return QString(text).replace(u"%1"_s, mark).replace(u"%2"_s, program);
        };
        key = filled(key);
        value = filled(value);
        for (const QString &shell : {u"sh"_s, u"bash"_s}) {
            for (const auto lineOf : {cli::valueLine, cli::escapedLine})
                (void)printedBy(shell, lineOf(key, value.toUtf8()));
            QVERIFY(!QFile::exists(mark));
            if (!cli::isVariableName(key))
                continue;
            for (const auto lineOf : {cli::valueLine, cli::shellLine})
                QCOMPARE(printedBy(shell, lineOf(key, value.toUtf8()) + "printf %s \"$K\""),
                         value.toUtf8());
            QVERIFY(!QFile::exists(mark));
        }
    }

    void onlyValidShellVariableNamesAreAccepted()
    {
        QVERIFY(cli::isVariableName(u"DB_PASSWORD_2"_s));
        for (const QString &key : {u"tls.crt"_s, u"2ND"_s, u"a b"_s, u"A\n"_s, u"ä"_s, QString()})
            QVERIFY2(!cli::isVariableName(key), qPrintable(key));
    }
};

QTEST_GUILESS_MAIN(TestValueLines)
#include "tst_value_lines.moc"
