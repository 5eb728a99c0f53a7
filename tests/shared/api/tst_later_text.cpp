// Times of later changes, as people type them.
#include "shared/api/grant_end.h"
#include "shared/api/later_text.h"
#include "shared/core/timestamp_text.h"

#include <QTest>
#include <QTimeZone>

using namespace Qt::StringLiterals;
using namespace sb;

class TestLaterText : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void grantEndDateIsInclusive()
    {
        const QDateTime now({2027, 3, 26}, {15, 0}, QTimeZone("Europe/Berlin"));
        for (const auto &[typed, utc] : {std::pair("2027-03-26", "2027-03-26T23:00:00Z"),
                                         std::pair(" 2027-03-28", "2027-03-28T22:00:00Z"),
                                         std::pair("2027-04-01 18:00", "2027-04-01T16:00:00Z"),
                                         std::pair("2w", "2027-04-09T14:00:00Z"),
                                         std::pair("for Two weeks", "2027-04-09T14:00:00Z"),
                                         std::pair("14d", "2027-04-09T14:00:00Z")})
            QCOMPARE(core::toTextTs(api::grantEndFromText(QString::fromLatin1(typed), now).value()),
                     utc);
        for (const QString &typed : {u"2027-02-30"_s, u"10.01.2027"_s, u"14"_s, QString()})
            QVERIFY(!api::grantEndFromText(typed, now));
        const auto end = api::grantEndFromText(u"2027-01-10"_s, QDateTime::currentDateTime());
        QVERIFY(api::grantEndText(end.value()).startsWith(u"the end of Sun 2027-01-10 "_s));
    }

    /// It is Friday, 26 March 2027, 15:00 in Berlin. Summer time begins on Sunday at 2:00.
    void timesAreParsedInUsersTimeZone_data()
    {
        QTest::addColumn<QByteArray>("utc");
        const std::initializer_list<std::pair<const char *, const char *>> rows{
            {"22:00", "03-26T21:00"},
            {"6:30", "03-27T05:30"},
            {"15:00", "03-27T14:00"},
            {" 10 PM ", "03-26T21:00"},
            {"12am", "03-26T23:00"},
            {"at 22:00", "03-26T21:00"},
            {"Tonight at 22:00", "03-26T21:00"},
            {"tonight 10:00", "03-26T21:00"},
            {"tonight 2:00", "03-27T01:00"},
            {"today 8:00", "03-26T07:00"},
            {"tomorrow 22:00", "03-27T21:00"},
            {"fri 16:00", "03-26T15:00"},
            {"Friday 14:00", "04-02T12:00"},
            {"sun, 10:30pm", "03-28T20:30"},
            {"2027-04-01 22:00", "04-01T20:00"},
            {"2027-04-01T22:00", "04-01T20:00"},
            {"2027-04-01T22:00:00-04:00", "04-02T02:00"},
            {"in 2h", "03-26T16:00"},
            {"in 1 hour 30 minutes", "03-26T15:30"},
            {"2d", "03-28T14:00"},
            {"sun 2:30", ""},
            {"22", ""},
            {"0", ""},
            {"24:00", ""},
            {"13pm", ""},
            {"2027-04-01", ""},
            {"2027-02-30 10:00", ""},
            {"s 10:00", ""},
            {"22:00 UTC", ""},
            {"soon", ""}};
        for (const auto &[typed, utc] : rows)
            QTest::newRow(typed) << QByteArray(utc);
    }

    void timesAreParsedInUsersTimeZone()
    {
        QFETCH(QByteArray, utc);
        const QDateTime now({2027, 3, 26}, {15, 0}, QTimeZone("Europe/Berlin"));
        const auto time = api::laterFromText(QString::fromUtf8(QTest::currentDataTag()), now);
        QCOMPARE(time ? core::toTextTs(*time) : QByteArray(),
                 utc.isEmpty() ? utc : QByteArray("2027-" + utc + ":00Z"));
    }

    void timeRoundTripsThroughInputText()
    {
        for (const qint64 seconds : {1'800'000'000LL, 1'800'000'031LL}) {
            const auto time = core::Timestamp::fromSeconds(seconds);
            QCOMPARE(
                api::laterFromText(api::laterInput(time), QDateTime::currentDateTime()).value(),
                time);
        }
    }

    void pastScheduledTimeIsShownAsImmediately()
    {
        const api::AccessRequest request{.notBefore = core::Timestamp::fromSeconds(1000)};
        QVERIFY(!api::notBeforeText(request, core::Timestamp::fromSeconds(999))
                     .contains(u"immediately"_s));
        QVERIFY(api::notBeforeText(request, core::Timestamp::fromSeconds(1000))
                    .contains(u"immediately"_s));
    }
};

QTEST_GUILESS_MAIN(TestLaterText)
#include "tst_later_text.moc"
