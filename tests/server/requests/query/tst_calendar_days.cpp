#include "server/requests/query/calendar_days.h"
#include "shared/core/timestamp_text.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestCalendarDays : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void daysStartAtLocalMidnight_data()
    {
        QTest::addColumn<QString>("now");
        QTest::addColumn<QByteArray>("zone");
        QTest::addColumn<QStringList>("days");
        const auto row = [](const char *name, const QString &now, const QByteArray &zone,
                            const QStringList &days) {
            QTest::newRow(name) << now << zone << days;
        };
        row("UTC", u"2026-05-30T10:00:00Z"_s, "UTC",
            {u"2026-05-29 2026-05-29T00:00:00Z"_s, u"2026-05-30 2026-05-30T00:00:00Z"_s});
        row("already tomorrow", u"2026-05-30T23:00:00Z"_s, "Europe/Berlin",
            {u"2026-05-30 2026-05-29T22:00:00Z"_s, u"2026-05-31 2026-05-30T22:00:00Z"_s});
        row("half an hour", u"2026-05-30T10:00:00Z"_s, "Asia/Kolkata",
            {u"2026-05-29 2026-05-28T18:30:00Z"_s, u"2026-05-30 2026-05-29T18:30:00Z"_s});
        row("a day of 23 hours", u"2026-03-30T10:00:00Z"_s, "Europe/Berlin",
            {u"2026-03-29 2026-03-28T23:00:00Z"_s, u"2026-03-30 2026-03-29T22:00:00Z"_s});
        row("the first moment of a day", u"2026-05-30T00:00:00Z"_s, "UTC",
            {u"2026-05-29 2026-05-29T00:00:00Z"_s, u"2026-05-30 2026-05-30T00:00:00Z"_s});
    }

    void daysStartAtLocalMidnight()
    {
        QFETCH(QString, now);
        QFETCH(QByteArray, zone);
        QFETCH(QStringList, days);
        QStringList found;
        for (const domain::CalendarDay &day :
             domain::lastDays(core::timestampFromText(now).value(), 2, QTimeZone(zone)))
            found.append(day.date.toString(Qt::ISODate) + u' ' +
                         QString::fromLatin1(core::toTextTn(day.start)));
        QCOMPARE(found, days);
    }
};

QTEST_GUILESS_MAIN(TestCalendarDays)
#include "tst_calendar_days.moc"
