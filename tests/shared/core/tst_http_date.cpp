#include "shared/core/http_date.h"
#include "shared/core/timestamp_text.h"

#include <ctime>

#include <QDateTime>
#include <QLocale>
#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestHttpDate : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void everyHourOfTheYearIsParsedAsUtc_data()
    {
        // POSIX rules, because a minimal system has no time zone database.
        QTest::addColumn<QByteArray>("zone");
        QTest::newRow("New York") << "EST5EDT,M3.2.0,M11.1.0"_ba;
        QTest::newRow("Berlin") << "CET-1CEST,M3.5.0,M10.5.0/3"_ba;
        QTest::newRow("Havana, which skips midnight") << "CST5CDT,M3.2.0/0,M11.1.0/1"_ba;
    }

    void everyHourOfTheYearIsParsedAsUtc()
    {
        QFETCH(QByteArray, zone);
        const auto restoreZone = qScopeGuard([] {
            qputenv("TZ", "UTC");
            tzset();
        });
        qputenv("TZ", zone);
        tzset();
        QVERIFY(QDateTime(QDate(2027, 7, 1), QTime(12, 0)).isDaylightTime());

        QDateTime time = QDateTime::fromString(u"2027-01-01T00:30:15Z"_s, Qt::ISODate);
        QVERIFY(time.isValid());
        for (; time.date().year() == 2027; time = time.addSecs(3600)) {
            const QByteArray text =
                QLocale::c().toString(time, u"ddd, dd MMM yyyy hh:mm:ss 'GMT'"_s).toLatin1();
            QVERIFY2(core::timestampFromHttpDate(text) ==
                         core::Timestamp::fromSeconds(time.toSecsSinceEpoch()),
                     text.constData());
        }
    }

    void surroundingSpacesAreIgnored()
    {
        const auto time = core::timestampFromHttpDate(" Sun, 06 Nov 1994 08:49:37 GMT ");
        QCOMPARE(core::toTextTs(time.value()), "1994-11-06T08:49:37Z"_ba);
    }

    void invalidDatesAreRejected_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("empty") << QByteArray();
        QTest::newRow("number") << "120"_ba;
        QTest::newRow("unknown month") << "Sun, 06 Now 1994 08:49:37 GMT"_ba;
        QTest::newRow("impossible day") << "Mon, 29 Feb 2027 08:49:37 GMT"_ba;
        QTest::newRow("impossible hour") << "Sun, 06 Nov 1994 24:49:37 GMT"_ba;
        QTest::newRow("other zone") << "Sun, 06 Nov 1994 08:49:37 CET"_ba;
        QTest::newRow("trailing offset") << "Sun, 06 Nov 1994 08:49:37 GMT+1"_ba;
    }

    void invalidDatesAreRejected()
    {
        QFETCH(QByteArray, text);
        QVERIFY(!core::timestampFromHttpDate(text));
    }
};

QTEST_GUILESS_MAIN(TestHttpDate)
#include "tst_http_date.moc"
