// Lists and details in a small window, such as that of a laptop at 150 %: what matters stays in
// sight.
#include "console/app/navigation_list.h"
#include "console/pages/records.h"
#include "console/parts/split.h"
#include "console/policies/policy_simulator.h"
#include "console/requests/text/considered_policy_columns.h"
#include "console/requests/text/request_columns.h"
#include "console/style/text_style.h"
#include "console/widgets/fact_list.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/seeded_data.h"
#include "tests/console/support/settle.h"

#include <algorithm>

#include <QHeaderView>
#include <QTabWidget>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::console;
using test::chooseRow;
using test::ConsoleFixture;

namespace {

api::AccessRequest pendingRequest(const QString &ref)
{
    return {.id = QUuid::createUuidV5(QUuid(), ref),
            .requesterName = u"dora"_s,
            .justification = u"The old password leaked into a log on Monday."_s,
            .effectiveRef = ref,
            .requiredApprovals = 2};
}

int columnOf(const TableModel &model, const QString &id)
{
    int column = 0;
    while (column < model.columnCount() && model.styleOf(column).id != id)
        ++column;
    return column;
}

/// Makes the view narrower until it leaves out a column.
void narrow(TableView &view)
{
    const std::size_t all = view.wantedColumns().size();
    for (int width = 1600; width > 200 && view.shownColumns().size() == all; width -= 20) {
        view.resize(width, 200);
        QCoreApplication::processEvents();
    }
}

/// True when the list of the page has a visible column with each title.
bool shows(TablePage *page, const QStringList &titles)
{
    const TableView &view = page->panel().view();
    QStringList shown;
    for (const int column : view.shownColumns())
        shown.append(view.model()->headerData(column, Qt::Horizontal).toString());
    return std::all_of(titles.begin(), titles.end(),
                       [&shown](const QString &title) { return shown.contains(title); });
}

/// True when no scroll area cuts anything off the widget.
bool isWhole(const QWidget &widget)
{
    QRect part = widget.rect();
    for (const QWidget *each = &widget; !each->isWindow(); each = each->parentWidget())
        part = part.translated(each->pos()) & each->parentWidget()->rect();
    return widget.isVisible() && part.size() == widget.size();
}

/// True when the details of the page show that fact without scrolling.
bool showsFact(const TablePage *page, const QString &fact)
{
    const auto texts = page->findChildren<TextBlock *>();
    return std::any_of(texts.begin(), texts.end(), [&fact](const TextBlock *text) {
        return text->toPlainText().contains(fact) && isWhole(*text);
    });
}

} // namespace

class TestNarrowWindow : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void columnsWithHighestRankAreHiddenFirst()
    {
        using Indexes = std::set<std::size_t>;
        const ColumnNeed column{.usual = 100, .whole = 100};
        ColumnNeed name = column;
        name.isName = true;
        ColumnNeed spare = column;
        spare.rank = 1;
        const std::vector<ColumnNeed> needs{column, spare, column, spare, name};
        QVERIFY(columnsWithoutRoom(needs, 500) == Indexes());
        QVERIFY(columnsWithoutRoom(needs, 400) == Indexes({3}));
        QVERIFY(columnsWithoutRoom(needs, 300) == Indexes({1, 3}));
        // Three columns stay, with the name among them.
        QVERIFY(columnsWithoutRoom(needs, 100) == Indexes({1, 3}));
        ColumnNeed fixed = spare;
        fixed.isFixed = true;
        QVERIFY(columnsWithoutRoom({column, column, column, fixed}, 300) == Indexes({2}));
    }

    void longTextIsTruncatedBeforeColumnIsHidden()
    {
        const ColumnNeed column{.usual = 100, .whole = 100};
        const ColumnNeed longText{.min = 60, .usual = 400, .whole = 350};
        QVERIFY(columnsWithoutRoom({column, column, column, longText}, 450).empty());
        RowTableModel<api::ConsideredPolicy> model(consideredPolicyColumns());
        TableFilterModel filter(model);
        TableView view;
        view.setTable(filter);
        model.setRows({{.policyId = QUuid::createUuid(),
                        .name = u"match-all (system default)"_s,
                        .mismatches = {{u"secret_ref_prefix"_s, u"shop/payment/production/"_s,
                                        u"shop/database"_s}}}});
        view.resize(650, 200);
        view.show();
        QTRY_COMPARE(view.horizontalHeader()->length(), view.viewport()->width());
        test::settle();
        QCOMPARE(view.shownColumns(), view.wantedColumns());
    }

    void columnsChosenByUserAreNotAutoHidden()
    {
        RowTableModel<api::AccessRequest> model(requestColumns());
        TableFilterModel filter(model);
        TableView view;
        view.setTable(filter);
        model.setRows({pendingRequest(u"shop/database"_s)});
        const std::vector<int> all = view.shownColumns();
        const int why = columnOf(model, u"justification"_s);
        view.resize(1600, 200);
        view.show();
        QTRY_COMPARE(view.horizontalHeader()->length(), view.viewport()->width());
        narrow(view);
        QVERIFY(view.isColumnHidden(why));
        QVERIFY(!view.isColumnHidden(columnOf(model, u"votes"_s)));
        // Copies and files do not depend on the window.
        QCOMPARE(view.wantedColumns(), all);
        view.showColumn(why, false);
        view.showColumn(why, true);
        QVERIFY(!view.isColumnHidden(why));
        QVERIFY(view.shownColumns().size() < all.size());
        // Also after a restart.
        TableView next;
        TableFilterModel nextFilter(model);
        next.setTable(nextFilter);
        next.restoreLayout(view.saveLayout());
        next.resize(view.size());
        next.show();
        QTRY_VERIFY(next.shownColumns().size() < all.size());
        QVERIFY(!next.isColumnHidden(why));
        // A column that the user moves to the front is wanted, too.
        TableView moved;
        TableFilterModel movedFilter(model);
        moved.setTable(movedFilter);
        moved.horizontalHeader()->moveSection(why, 0);
        moved.resize(view.size());
        moved.show();
        QTRY_VERIFY(moved.shownColumns().size() < all.size());
        QVERIFY(!moved.isColumnHidden(why));
        // Those that another column has passed on its way to the end are not.
        TableView passed;
        TableFilterModel passedFilter(model);
        passed.setTable(passedFilter);
        passed.horizontalHeader()->moveSection(columnOf(model, u"type"_s), model.columnCount() - 1);
        passed.resize(view.size());
        passed.show();
        QTRY_VERIFY(passed.isColumnHidden(why));
        QVERIFY(!passed.isColumnHidden(columnOf(model, u"votes"_s)));
    }

    void twoTimestampsFitOnOneRow()
    {
        FactList facts;
        facts.setFacts({{u"Created"_s, u"2026-12-22 17:53:43 UTC"_s},
                        {u"Changed"_s, u"2026-12-22 17:53:44 UTC"_s}});
        facts.resize(facts.fontMetrics().averageCharWidth() * 92, 100);
        facts.setVisible(true);
        const auto values = facts.findChildren<TextBlock *>();
        QTRY_VERIFY(values.at(1)->x() > values.at(0)->geometry().right());
        QCOMPARE(values.at(1)->y(), values.at(0)->y());
    }

    void factListDoesNotReusePreviousFont()
    {
        const ConsoleFixture themed;
        FactList facts;
        facts.setVisible(true);
        for (const bool isMono : {true, false, true, false}) {
            facts.setFacts({{.name = u"Name"_s, .value = u"value"_s, .isMono = isMono}});
            QCoreApplication::processEvents();
            QCOMPARE(facts.findChild<TextBlock *>()->document()->defaultFont().family(),
                     fontOf(isMono ? TextRole::Mono : TextRole::Body).family());
        }
    }

    void selectedNavigationEntryStaysInView()
    {
        const ConsoleFixture themed;
        NavigationList pages;
        for (int number = 0; number < 20; ++number)
            pages.addPage(QString::number(number), u"Page"_s, u"policy"_s, {});
        pages.setOffered(u"3"_s, false);
        pages.resize(200, 300);
        pages.show();
        pages.choose(u"12"_s);
        const auto isVisible = [&pages] {
            const QRect entry = pages.visualItemRect(pages.currentItem());
            return entry.top() >= 0 && entry.bottom() < pages.viewport()->height();
        };
        QTRY_VERIFY(isVisible());
        pages.setOffered(u"3"_s, true);
        QTRY_VERIFY(isVisible());
        pages.resize(200, 150);
        QTRY_VERIFY(isVisible());
    }

    void listsKeepImportantColumnsVisible()
    {
        ConsoleFixture fixture;
        test::seed(fixture.broker);
        test::seedAdministration(fixture.broker);
        const QByteArray start = "repeat('a-long-beginning/', 5)";
        fixture.broker.sql("UPDATE access_requests SET effective_ref = " + start +
                           " || effective_ref");
        fixture.broker.sql("UPDATE secrets SET secret_ref = " + start + " || secret_ref");
        fixture.broker.sql("UPDATE sync_jobs SET status = 'failed', error = 'Vault is sealed.' "
                           "WHERE status = 'succeeded'");
        fixture.signIn(u"ann"_s);
        // A laptop with 1366×768 pixels at 150 %.
        fixture.window().resize(911, 500);
        auto *jobs = fixture.page<ObjectPage>(u"jobs"_s);
        chooseRow(jobs, u"sealed"_s);
        QTRY_VERIFY(shows(jobs, {u"Status"_s, u"Secret"_s, u"Message"_s}));
        // A narrow window shows the details in place of the list.
        jobs->findChild<Split *>()->openDetail();
        QTRY_VERIFY(showsFact(jobs, u"Vault is sealed."_s));
        // The result of a test stands below its form.
        auto *policies = fixture.page<ObjectPage>(u"policies"_s);
        test::clickOn(policies, u"testRequest"_s);
        PolicySimulator &simulator = *fixture.dialog<PolicySimulator>();
        simulator.secret().setText(u"shop/database"_s);
        test::clickOn(&simulator, u"send"_s);
        const auto *verdict = ConsoleFixture::child<Banner>(&simulator, u"verdict"_s);
        QVERIFY(ConsoleFixture::waitFor([&] {
            return simulator.verdict().contains(u"assumes you are the requester"_s) &&
                   isWhole(*verdict);
        }));
    }
};

QTEST_MAIN(TestNarrowWindow)
#include "tst_narrow_window.moc"
