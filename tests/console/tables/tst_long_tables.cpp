// Search, column filters and export of lists that are only partly loaded.
#include "console/pages/object_page.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/tables/filter_chips.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/proxied_fixture.h"

#include <algorithm>

#include <QInputDialog>
#include <QMenu>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;
using test::ScriptedBroker;
using test::ScriptedConsole;

namespace {

const QByteArray lists = "GET /api/v1/requests";

/// Creates `count` secrets. The last three in list order are called `needle`.
void seedSecrets(ConsoleFixture &fixture, int count)
{
    fixture.broker.sql(
        "INSERT INTO secrets (cluster_name, provider_type, secret_ref) SELECT 'eu-1', "
        "'vault', CASE WHEN n > " +
        QByteArray::number(count - 3) +
        " THEN 'zz/needle-' ELSE 'shop/' END || lpad(n::text, 6, '0') FROM "
        "generate_series(1, " +
        QByteArray::number(count) + ") n");
}

} // namespace

class TestLongTables : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void aFilterSearchesBeyondTheLoadedRows()
    {
        ConsoleFixture fixture;
        seedSecrets(fixture, 2500);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        console::TablePanel &panel = page->panel();
        QVERIFY(ConsoleFixture::waitFor([&] { return panel.filter().rowCount() == 100; }));
        panel.filter().setColumnFilter(0, u"needle"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return panel.filter().rowCount() == 3; }));
        QVERIFY(!panel.filter().table().hasMore());
    }

    void refreshUpdatesAllLoadedPages()
    {
        ConsoleFixture fixture;
        seedSecrets(fixture, 2500);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        console::TablePanel &panel = page->panel();
        const console::TableModel &table = panel.filter().table();
        QVERIFY(ConsoleFixture::waitFor([&] { return table.rowCount() == 100; }));
        panel.filter().setColumnFilter(0, u"needle"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return panel.filter().rowCount() == 3; }));
        // At the start and at the end of the list.
        fixture.broker.sql("INSERT INTO secrets (cluster_name, provider_type, secret_ref) VALUES "
                           "('eu-1', 'vault', 'a/needle'), ('eu-1', 'vault', 'zz/needle-z')");
        page->refresh();
        QVERIFY(test::waitUntil([&] { return panel.filter().rowCount() == 5; }));
        panel.filter().clearColumnFilters();
        QCOMPARE(table.rowCount(), 2502);
        panel.filter().setColumnFilter(0, u"needle"_s);
        panel.view().sortByColumn(0, Qt::DescendingOrder);
        const QSignalSpy changes(&table, &QAbstractItemModel::dataChanged);
        fixture.broker.sql("UPDATE secrets SET last_seen_at = now()");
        fixture.broker.sql("DELETE FROM secrets WHERE secret_ref = 'a/needle'");
        // The rows stay until all pages have arrived.
        page->refresh();
        QCOMPARE(table.rowCount(), 2502);
        QVERIFY(test::waitUntil([&] { return table.rowCount() == 2501; }));
        // Each signal makes filter and sorting process the whole list.
        QCOMPARE(changes.count(), 1);
        QCOMPARE(panel.filter().rowCount(), 4);
    }

    void inboxCountsAllRequestsAndKeepsScrollPosition()
    {
        ConsoleFixture fixture;
        for (int number = 0; number < 120; ++number)
            fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        auto *page = fixture.page<console::InboxPage>(u"inbox"_s);
        console::TableView &view = page->panel().view();
        const auto isCounted = [&](int count) {
            return ConsoleFixture::waitFor(
                [&] { return fixture.window().windowTitle().startsWith(u"(%1)"_s.arg(count)); });
        };
        QVERIFY(isCounted(120));
        // A click selects the cell under the mouse, which may not be the first cell of the row.
        view.setCurrentIndex(view.model()->index(1, view.shownColumns().back()));
        view.scrollToBottom();
        const int place = view.verticalScrollBar()->value();
        QVERIFY(place > 0);
        fixture.broker.submitPatch();
        page->refresh();
        QVERIFY(isCounted(121));
        QVERIFY(view.verticalScrollBar()->value() >= place);
    }

    void refreshKeepsSelectionDeepInList()
    {
        ConsoleFixture fixture;
        seedSecrets(fixture, 2500);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        console::TablePanel &panel = page->panel();
        const console::TableModel &table = panel.filter().table();
        QVERIFY(ConsoleFixture::waitFor([&] { return table.rowCount() == 100; }));
        QVERIFY(ConsoleFixture::waitFor([&] {
            // The page ignores this signal during another call.
            if (table.rowCount() < 1100)
                Q_EMIT panel.moreWanted(1000);
            return table.rowCount() >= 1100;
        }));
        panel.view().selectSourceRow(1050);
        const QString chosen = table.rowId(1050);
        const QSignalSpy resets(&table, &QAbstractItemModel::modelReset);
        const auto verifyStaysAt = [&](int row) {
            QTRY_COMPARE(table.rowOf(chosen), row);
            QCOMPARE(panel.view().currentSourceRow(), row);
            // The view may have requested one more page of 100 while scrolling.
            QVERIFY2(table.rowCount() == 1100 || table.rowCount() == 1200,
                     qPrintable(QString::number(table.rowCount())));
            QCOMPARE(resets.count(), 0);
        };
        fixture.broker.sql("INSERT INTO secrets (cluster_name, provider_type, secret_ref) VALUES "
                           "('eu-1', 'vault', 'a/first')");
        page->refresh();
        verifyStaysAt(1051);
        fixture.broker.sql("DELETE FROM secrets WHERE secret_ref = 'a/first'");
        page->refreshAll();
        verifyStaysAt(1050);
    }

    void loadingMoreRowsDoesNotRefetchRoleNames()
    {
        test::ProxiedFixture fixture;
        fixture.broker.sql("INSERT INTO users (email) SELECT 'staff' || n || '@example.org' FROM "
                           "generate_series(1, 250) n");
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::ObjectPage>(u"users"_s);
        console::TablePanel &panel = page->panel();
        const console::TableModel &table = panel.filter().table();
        QVERIFY(ConsoleFixture::waitFor([&] { return table.rowCount() == 100; }));
        QVERIFY(ConsoleFixture::waitFor([&] {
            // The page ignores this signal during another call.
            if (table.rowCount() == 100)
                Q_EMIT panel.moreWanted(100);
            return table.rowCount() >= 200;
        }));
        QVERIFY(ConsoleFixture::waitFor([&] {
            const auto calls = fixture.proxy.requests("GET /api/v1/users?");
            const auto refreshes =
                std::count_if(calls.begin(), calls.end(), [](const test::ScriptedRequest &call) {
                    return !call.target.contains("cursor=");
                });
            return std::ssize(fixture.proxy.requests("GET /api/v1/roles")) <= refreshes;
        }));
    }

    void selectedRequestRefreshesWithoutWaitingForList()
    {
        ScriptedBroker broker;
        broker.setResponse("GET /api/v1/events", {.status = 404});
        broker.setResponse(lists + '?', {.body = test::waitingRequests(1001)});
        const QByteArray chosen = lists + '/' + test::requestId(0);
        broker.setResponse(chosen, {.body = test::requestOf(0, "approved")});
        ScriptedConsole console(broker.server.url());
        QVERIFY(ConsoleFixture::waitFor([&] { return console.app.session().isSignedIn(); }));
        console.app.window().showPage(u"inbox"_s);
        auto *inbox = qobject_cast<console::InboxPage *>(console.app.window().page(u"inbox"_s));
        const auto isShownAs = [&](const QString &status) {
            return ConsoleFixture::waitFor(
                [&] { return inbox->detail().request().status.text() == status; });
        };
        QVERIFY(isShownAs(u"approved"_s));
        broker.setResponse(lists + '?', {.silent = true});
        broker.setResponse(chosen, {.body = test::requestOf(0, "executed")});
        inbox->refreshAll();
        inbox->refresh();
        QVERIFY(isShownAs(u"executed"_s));
    }

    void longSearchPausesAndOffersSearchMore()
    {
        ConsoleFixture fixture;
        seedSecrets(fixture, 7000);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        console::TablePanel &panel = page->panel();
        QVERIFY(ConsoleFixture::waitFor([&] { return panel.filter().rowCount() == 100; }));
        panel.filter().setColumnFilter(0, u"needle"_s);
        auto *further = ConsoleFixture::child<QPushButton>(page, u"emptyStateAction"_s);
        QVERIFY2(ConsoleFixture::waitFor(
                     [&] { return further->isVisible() && further->text() == u"Search more"_s; }),
                 qPrintable(QString::number(panel.filter().table().rowCount())));
        QCOMPARE(panel.shownState(), u"filtered"_s);
        QVERIFY(panel.filter().table().hasMore());
        ConsoleFixture::click(further);
        QVERIFY(ConsoleFixture::waitFor([&] { return panel.filter().rowCount() == 3; }));
    }

    void partialExportWarnsThatMoreRowsExist()
    {
        ConsoleFixture fixture;
        seedSecrets(fixture, 300);
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::TablePage>(u"secrets"_s);
        console::TablePanel &panel = page->panel();
        QVERIFY(ConsoleFixture::waitFor([&] { return panel.filter().rowCount() == 100; }));
        QString notice;
        connect(page, &console::Page::noticeRaised, this,
                [&](const QString &text) { notice = text; });
        const QTemporaryDir directory;
        const QString path = directory.filePath(u"secrets.csv"_s);
        panel.exportTo(path);
        QVERIFY(ConsoleFixture::waitFor([&] { return !notice.isEmpty(); }));
        QVERIFY2(notice.contains(u"100 secrets"_s) &&
                     notice.contains(u"There are more on the server"_s),
                 qPrintable(notice));
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll().count('\n'), 101);
        notice.clear();
        panel.exportTo(u"/nowhere/secrets.csv"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return notice.contains(u"failed"_s); }));
    }

    void aColumnFilterIsVisibleAndSurvivesARestart()
    {
        ConsoleFixture fixture;
        fixture.broker.sql("INSERT INTO sync_jobs (job_type, correlation_id, status) SELECT "
                           "'discover', gen_random_uuid(), CASE WHEN n > 3 THEN "
                           "'succeeded' ELSE 'failed' END FROM generate_series(1, 20) n");
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::TablePage>(u"jobs"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().filter().rowCount() == 20; }));
        const int column = 0;
        QMenu menu;
        page->panel().view().fillColumnMenu(menu, column);
        QVERIFY2(menu.actions().front()->text().startsWith(u"Filter “"_s),
                 qPrintable(menu.actions().front()->text()));
        menu.actions().front()->trigger();
        auto *dialog = page->findChild<QInputDialog *>(u"columnFilter"_s);
        QVERIFY(dialog);
        dialog->setTextValue(u"failed"_s);
        QCOMPARE(page->panel().filter().rowCount(), 3);
        dialog->accept();
        const auto chipOf = [](QWidget *shown) {
            return shown->findChild<console::FilterChips *>()->findChild<QPushButton *>();
        };
        QVERIFY(chipOf(page) && chipOf(page)->isVisible());
        QVERIFY(!page->panel()
                     .filter()
                     .headerData(column, Qt::Horizontal, Qt::DecorationRole)
                     .isNull());

        fixture.restartConsole();
        fixture.signIn(u"admin"_s);
        page = fixture.page<console::TablePage>(u"jobs"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().filter().rowCount() == 3; }));
        ConsoleFixture::click(chipOf(page));
        QCOMPARE(page->panel().filter().rowCount(), 20);
        QVERIFY(ConsoleFixture::waitFor([&] { return !chipOf(page); }));
    }
};

QTEST_MAIN(TestLongTables)
#include "tst_long_tables.moc"
