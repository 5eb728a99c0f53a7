// Whatever a user sends, a line of the log is one line with one valid JSON object.
#include "shared/process/json_log.h"

#include <limits>
#include <unistd.h>

#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// Returns what reaches standard error.
QByteArray logged(const QString &message, const std::function<void(codec::JsonWriter &)> &more)
{
    QTemporaryFile file;
    const int before = ::dup(STDERR_FILENO);
    if (!file.open() || before < 0 || ::dup2(file.handle(), STDERR_FILENO) < 0)
        qFatal("Standard error cannot be redirected.");
    process::logLine(process::LogLevel::Warning, u"sb.test", message, more);
    // One call waits for a second only, and the thread that writes can be slower on a busy machine.
    for (int round = 0; round < 30 && file.size() == 0; ++round)
        process::flushLog();
    process::flushLog();
    ::dup2(before, STDERR_FILENO);
    ::close(before);
    file.seek(0);
    return file.readAll();
}

} // namespace

class TestJsonLog : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void stringsAreEscapedIntoSingleJsonLine_data();
    void stringsAreEscapedIntoSingleJsonLine();
    void writesNumbersAndUuids();
};

void TestJsonLog::stringsAreEscapedIntoSingleJsonLine_data()
{
    QTest::addColumn<QString>("text");
    QTest::newRow("plain") << u"GET /api/v1/requests/{id}"_s;
    QTest::newRow("empty") << u""_s;
    QTest::newRow("quotes") << uR"("}{"level":"error)"_s;
    QTest::newRow("backslash") << uR"(C:\temp\)"_s;
    QTest::newRow("lines") << u"first\r\nsecond\ttab"_s;
    QTest::newRow("control characters") << QString(u'\0') + u'\x1b' + u'\x7f';
    QTest::newRow("other letters") << u"Zoë – 東京 \U0001f511"_s;
    QTest::newRow("longer than a usual line") << QString(5000, u'x');
}

void TestJsonLog::stringsAreEscapedIntoSingleJsonLine()
{
    QFETCH(QString, text);
    const QByteArray written = logged(text, [&](codec::JsonWriter &line) {
        line.field(u"first", text).fieldIfPresent(u"absent", QString()).field(u"last", u"end"_s);
    });
    QVERIFY2(written.startsWith(R"({"time":"20)"), written.constData());
    QCOMPARE(written.indexOf('\n'), written.size() - 1);
    const QJsonObject read = QJsonDocument::fromJson(written).object();
    QCOMPARE(read.keys(), (QStringList{u"category"_s, u"first"_s, u"last"_s, u"level"_s,
                                       u"message"_s, u"time"_s}));
    QCOMPARE(read.value("message"_L1).toString(), text);
    QCOMPARE(read.value("first"_L1).toString(), text);
    QCOMPARE(read.value("last"_L1).toString(), u"end"_s);
}

void TestJsonLog::writesNumbersAndUuids()
{
    const QUuid id = QUuid::createUuid();
    const QByteArray written = logged(u"request"_s, [&](codec::JsonWriter &line) {
        line.field(u"status", 204)
            .field(u"least", std::numeric_limits<std::int64_t>::min())
            .field(u"id", id);
    });
    QVERIFY(written.contains(R"("level":"warn","category":"sb.test","message":"request",)"
                             R"("status":204,"least":-9223372036854775808,)"));
    QVERIFY(written.endsWith("\"id\":\"" + id.toByteArray(QUuid::WithoutBraces) + "\"}\n"));
}

QTEST_GUILESS_MAIN(TestJsonLog)
#include "tst_json_log.moc"
