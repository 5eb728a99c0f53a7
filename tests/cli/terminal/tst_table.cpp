// Tables at a terminal: what is cut, and how wide characters are counted.
#include "cli/terminal/local_time.h"
#include "cli/terminal/table.h"
#include "cli/terminal/text_width.h"
#include "shared/core/utf8_locale.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::cli;

namespace {

const std::vector<TableColumn> columns{{u"ID"_s, Cut::Never},
                                       {u"PROVIDER"_s, Cut::Name, true},
                                       {u"SECRET"_s, Cut::Path},
                                       {u"REQUESTER"_s, Cut::Name},
                                       {u"REASON"_s, Cut::Detail}};

QStringList linesOf(const std::vector<QStringList> &rows, int width)
{
    return fittedTable(columns, rows, width).split(u'\n', Qt::SkipEmptyParts);
}

} // namespace

class TestTable : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase() { sb::core::chooseUtf8(); }

    void leastImportantColumnIsDroppedBeforeOthersAreTruncated()
    {
        const std::vector<QStringList> rows{{u"1f0c9a77"_s, u"vault"_s,
                                             u"production/payments/database"_s, u"Ada Lovelace"_s,
                                             u"the password leaked in a support ticket"_s}};
        QCOMPARE(linesOf(rows, 200).at(1),
                 u"1f0c9a77  vault     production/payments/database  Ada Lovelace  "
                 "the password leaked in a support ticket"_s);
        QCOMPARE(linesOf(rows, 80).at(0),
                 u"ID        SECRET                        REQUESTER     REASON"_s);
        QCOMPARE(
            linesOf(rows, 80).at(1),
            u"1f0c9a77  production/payments/database  Ada Lovelace  the password leaked in a…"_s);
        QCOMPARE(linesOf(rows, 62).at(1),
                 u"1f0c9a77  …ction/payments/database  Ada Lovel…  the password…"_s);
        QCOMPARE(linesOf(rows, 36).at(1), u"1f0c9a77  …ts/database  Ada L…  the…"_s);
    }

    void emptyColumnsAreDroppedFirstWhenNarrow()
    {
        const std::vector<TableColumn> head{
            {u"NAME"_s}, {u"NAMESPACE"_s}, {u"DETAILS"_s, Cut::Detail, true}, {u"PATH"_s}};
        const std::vector<QStringList> rows{
            {u"shop"_s, QString(), u"because of a very long story"_s, u"app/db"_s}};
        const auto firstLine = [&](int width) {
            return fittedTable(head, rows, width).section(u'\n', 0, 0).simplified();
        };
        QCOMPARE(firstLine(80), u"NAME NAMESPACE DETAILS PATH"_s);
        QCOMPARE(firstLine(50), u"NAME DETAILS PATH"_s);
        // The beginning of the details tells enough.
        QCOMPARE(firstLine(28), u"NAME DETAILS PATH"_s);
        QCOMPARE(firstLine(27), u"NAME PATH"_s);
    }

    void columnMarkedKeptWholeIsNeverTruncated()
    {
        const QString longName = u"us:payments/production/integrations/stripe"_s;
        const QString text =
            fittedTable({{u"ID"_s},
                         {.title = u"SECRET"_s, .cut = Cut::Path, .isKeptWhole = true},
                         {u"STATE"_s}},
                        {{u"1"_s, longName, u"overdue"_s},
                         {u"2"_s, longName, QString()},
                         {u"3"_s, u"eu:shop/db"_s, u"overdue"_s}},
                        46);
        QCOMPARE(text, u"ID  SECRET                             STATE\n"
                       "1   us:payments/production/integrations/stripe\n"
                       "                                       overdue\n"
                       "2   us:payments/production/integrations/stripe\n"
                       "3   eu:shop/db                         overdue\n"_s);
    }

    void wrappedColumnShowsFullText()
    {
        const QString text = fittedTable(
            {{u"POLICY"_s}, {.title = u"PROBLEM"_s, .cut = Cut::Detail, .isWrapped = true}},
            {{u"strict"_s, u"The workflow of this policy needs 2 approvals."_s},
             {u"lax"_s, u"It matches nothing."_s}},
            36);
        QCOMPARE(text, u"POLICY  PROBLEM\n"
                       "strict  The workflow of this policy\n"
                       "        needs 2 approvals.\n"
                       "lax     It matches nothing.\n"_s);
    }

    void linesFitWidthWithWideAndCombiningCharacters()
    {
        const std::vector<QStringList> rows{
            {u"1"_s, u"vault"_s, u"製品/データベース/パスワード"_s, u"山田 太郎"_s,
             u"漏洩🚨🚨🚨🚨🚨🚨🚨🚨"_s},
            {u"2"_s, u"vault"_s, u"a\u0308a\u0308a\u0308/b"_s, u"Zoe\u0308"_s, u"x\u001b[2J"_s}};
        for (int width = 30; width < 90; ++width) {
            for (const QString &line : linesOf(rows, width))
                QVERIFY2(cellsOf(line) <= width, qPrintable(line));
        }
        // The reasons start in the same cell of each line.
        const QStringList lines = linesOf(rows, 200);
        const int start = cellsOf(lines.at(0).section(u"REASON"_s, 0, 0));
        QCOMPARE(cellsOf(lines.at(1).section(u"漏"_s, 0, 0)), start);
        QCOMPARE(cellsOf(lines.at(2).section(u"x\\u001b"_s, 0, 0)), start);
    }

    void truncationNeverSplitsWideOrCombiningCharacters()
    {
        QCOMPARE(cellsOf(u"日本e\u0301🚨"), 7);
        QCOMPARE(cutAtEnd(u"日本語"_s, 6), u"日本語"_s);
        QCOMPARE(cutAtEnd(u"日本語"_s, 5), u"日本…"_s);
        QCOMPARE(cutAtEnd(u"日本語"_s, 4), u"日…"_s);
        QCOMPARE(cutAtEnd(u"ae\u0301ee"_s, 3), u"ae\u0301…"_s);
        QCOMPARE(cutAtStart(u"a🚨b"_s, 4), u"a🚨b"_s);
        QCOMPARE(cutAtStart(u"a🚨b"_s, 3), u"…b"_s);
        QCOMPARE(cutAtStart(u"ee\u0301e\u0301"_s, 2), u"…e\u0301"_s);
    }

    void timesAreRelative_data()
    {
        QTest::addColumn<int>("age");
        QTest::addColumn<QString>("text");
        QTest::newRow("now") << 10 << u"just now"_s;
        QTest::newRow("a clock that is ahead") << -10 << u"just now"_s;
        QTest::newRow("a minute") << 50 << u"1 min ago"_s;
        QTest::newRow("minutes") << 59 * 60 << u"59 min ago"_s;
        QTest::newRow("hours") << 47 * 3600 << u"47 h ago"_s;
        QTest::newRow("days") << 30 * 86'400 << u"30 days ago"_s;
        QTest::newRow("months") << 40 * 86'400 << u"2026-04-20"_s;
        QTest::newRow("the future") << -3 * 3600 << u"in 3 h"_s;
        QTest::newRow("a week that has just begun") << 5 - 7 * 86'400 << u"in 7 days"_s;
    }

    void timesAreRelative()
    {
        QFETCH(int, age);
        QFETCH(QString, text);
        // 2026-05-30T12:00:00Z
        const auto now = sb::core::Timestamp::fromSeconds(1'780'142'400);
        QCOMPARE(relativeTime(now.plusSeconds(-age), now), text);
    }

    void durationsHaveUnits()
    {
        using namespace std::chrono_literals;
        QCOMPARE(durationText(0s), u"0 s"_s);
        QCOMPARE(durationText(90min), u"1 h 30 min"_s);
        QCOMPARE(durationText(24h), u"1 day"_s);
        QCOMPARE(durationText(14 * 24h + 1s), u"14 days 1 s"_s);
    }
};

QTEST_GUILESS_MAIN(TestTable)
#include "tst_table.moc"
