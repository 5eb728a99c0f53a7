#include "shared/core/duration_text.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestDurationText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void validDurationsAreParsed_data();
    void validDurationsAreParsed();
    void invalidDurationsAreRejected_data();
    void invalidDurationsAreRejected();
};

void TestDurationText::validDurationsAreParsed_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<qint64>("milliseconds");
    QTest::newRow("seconds") << u"15s"_s << qint64(15'000);
    QTest::newRow("mixed") << u"1h30m"_s << qint64(5'400'000);
    QTest::newRow("milliseconds") << u"500ms"_s << qint64(500);
    QTest::newRow("minutes before milliseconds") << u"2m3ms"_s << qint64(120'003);
    QTest::newRow("fraction") << u"1.5h"_s << qint64(5'400'000);
    QTest::newRow("days") << u"1d12h"_s << qint64(129'600'000);
    QTest::newRow("bare zero") << u"0"_s << qint64(0);
    QTest::newRow("many seconds") << u"90s"_s << qint64(90'000);
}

void TestDurationText::validDurationsAreParsed()
{
    QFETCH(QString, text);
    const auto duration = core::durationFromText(text);
    QVERIFY(duration);
    QTEST(qint64(duration->count()), "milliseconds");
}

void TestDurationText::invalidDurationsAreRejected_data()
{
    QTest::addColumn<QString>("text");
    for (const char *text : {"", "15", "s", "-1s", "+1s", "1 s", "1s ", "1w", "1.2.3s", "1e3s",
                             "1S", "999999999h", "."})
        QTest::newRow(text) << QString::fromLatin1(text);
}

void TestDurationText::invalidDurationsAreRejected()
{
    QFETCH(QString, text);
    QVERIFY(!core::durationFromText(text));
}

QTEST_APPLESS_MAIN(TestDurationText)
#include "tst_duration_text.moc"
