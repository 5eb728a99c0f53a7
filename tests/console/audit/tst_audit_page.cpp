// Audit page: filters, saved searches, correlated events and export of all matching events.
#include "console/audit/audit.h"
#include "console/requests/inbox_page.h"
#include "tests/console/support/admin_clicks.h"

#include <QFile>
#include <QJsonDocument>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

namespace {

void addEvents(ConsoleFixture &fixture, int count)
{
    fixture.broker.sql(
        "INSERT INTO audit_events (id, actor, action, resource, status, correlation_id) "
        "SELECT gen_random_uuid(), 'system', 'test.many', 'test:' || n, 'success', "
        "gen_random_uuid() FROM generate_series(1, " +
        QByteArray::number(count) + ") n");
}

console::AuditPage *openPage(ConsoleFixture &fixture)
{
    fixture.signIn(u"auditor"_s);
    auto *page = fixture.page<console::AuditPage>(u"audit"_s);
    if (!ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"table"_s; }))
        qFatal("there are no events");
    return page;
}

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

class TestAuditPage : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void peopleAndActionsAreChosenByName()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        fixture.broker.mintAgent();
        // The auditor may not list users.
        console::AuditPage *page = openPage(fixture);
        const QAbstractItemModel &shown = *page->panel().view().model();
        auto *who = ConsoleFixture::child<console::ChoiceField>(page, u"actor"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return who->findText(u"developer@example.org"_s) >= 0; }));
        // A part of the name is enough, and needs no Enter.
        who->setEditText(u"Devel"_s);
        const int expected = fixture.broker.count(
            "audit_events WHERE actor = 'user:" +
            fixture.broker.idOf(u"developer"_s).toByteArray(QUuid::WithoutBraces) + "'");
        QVERIFY(expected > 0);
        QVERIFY(ConsoleFixture::waitFor([&] { return shown.rowCount() == expected; }));
        auto *action = ConsoleFixture::child<console::ChoiceField>(page, u"action"_s);
        action->setEditText(u"create request"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return shown.rowCount() == 1; }));
        // The name of the API works too.
        action->setEditText(u"agent.mint"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"empty"_s; }));
        auto *message = page->panel().findChild<console::EmptyState *>();
        QVERIFY(message->findChild<QPushButton *>()->isVisible());
        QTest::mouseClick(message->findChild<QPushButton *>(), Qt::LeftButton);
        QVERIFY(ConsoleFixture::waitFor([&] { return shown.rowCount() > expected; }));
        QCOMPARE(who->currentText(), QString());
    }

    void namesReplaceIds()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch();
        fixture.broker.approve(id);
        console::AuditPage *page = openPage(fixture);
        // The submission, which has the name, is not in this list.
        page->search({.action = u"request.approve"_s});
        const QAbstractItemModel &shown = *page->panel().view().model();
        const QString secret = fixture.broker.value("SELECT effective_ref FROM access_requests");
        const auto object = [&] {
            for (int column = 0; column < shown.columnCount(); ++column) {
                if (shown.headerData(column, Qt::Horizontal).toString() == u"What"_s)
                    return shown.index(0, column).data().toString();
            }
            return QString();
        };
        QVERIFY2(
            ConsoleFixture::waitFor([&] { return shown.rowCount() == 1 && object() == secret; }),
            qPrintable(object()));
    }

    void refusalsAndDecisionsSayWhatTheyWereAbout()
    {
        ConsoleFixture fixture;
        fixture.broker.approve(fixture.broker.submitPatch());
        fixture.broker.grant(fixture.broker.addUser(u"nina"_s), u"developer"_s,
                             R"({"secret_ref_prefix":"shop/"})");
        const QByteArray body =
            R"({"target_provider_type":"file","target_secret_ref":"payroll/db","target_keys":["K"]})";
        QCOMPARE(fixture.broker.post(u"/api/v1/requests/read"_s, u"nina"_s, body).status, 403);
        console::AuditPage *page = openPage(fixture);
        const auto *open = ConsoleFixture::child<QPushButton>(page, u"openRequest"_s);
        test::chooseRow(page, u"denied"_s);
        QVERIFY(!open->isVisible());
        QCOMPARE(test::factIn(page, u"Reason"_s),
                 u"You need the permission secret.request to read the key “K” of the file secret "
                 "“payroll/db”."_s);
        test::chooseRow(page, u"approve request"_s);
        QVERIFY(open->isVisible());
        QCOMPARE(test::factIn(page, u"Action"_s), u"change"_s);
        QCOMPARE(test::factIn(page, u"Secret"_s), u"app/db"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return test::factIn(page, u"Requester"_s) == u"developer@example.org"_s; }));
    }

    void anImpossibleValueIsMarkedAndFiltersNothing_data()
    {
        QTest::addColumn<QString>("field");
        QTest::addColumn<QString>("text");
        QTest::newRow("nobody") << u"actor"_s << u"nobody-of-that-name"_s;
        QTest::newRow("several people") << u"actor"_s << u"example.org"_s;
        QTest::newRow("no action") << u"action"_s << u"aprove"_s;
        QTest::newRow("no object") << u"object"_s << u"shop"_s;
        QTest::newRow("half an id") << u"object"_s << u"1f0c"_s;
    }

    void anImpossibleValueIsMarkedAndFiltersNothing()
    {
        QFETCH(QString, field);
        QFETCH(QString, text);
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        console::AuditPage *page = openPage(fixture);
        auto *bar = page->findChild<console::AuditFilterBar *>();
        auto *who = ConsoleFixture::child<console::ChoiceField>(page, u"actor"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return who->count() > 3; }));
        QWidget *widget = ConsoleFixture::child<QWidget>(page, field);
        widget->setFocus();
        QTest::keyClicks(widget, text);
        QVERIFY(ConsoleFixture::waitFor([&] { return !bar->problem().isEmpty(); }));
        QCOMPARE(widget->property("tone").toString(), u"bad"_s);
        QCOMPARE(page->panel().shownState(), u"table"_s);
        QCOMPARE(bar->filter(), client::AuditFilter());
    }

    void fromAnEventToAllOfItsCorrelation()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch();
        fixture.broker.submitPatch();
        console::AuditPage *page = openPage(fixture);
        page->search({.resource = u"request:"_s + id});
        QVERIFY(
            ConsoleFixture::waitFor([&] { return page->panel().view().model()->rowCount() == 1; }));
        page->panel().view().selectSourceRow(0);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(page, u"correlated"_s));
        QCOMPARE(ConsoleFixture::child<QLineEdit>(page, u"object"_s)->text(), id);
        const int expected =
            fixture.broker.count("audit_events WHERE correlation_id = '" + id.toLatin1() + "'");
        QVERIFY(expected > 1);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return page->panel().view().model()->rowCount() == expected; }));
    }

    void aRowLeadsToMoreLikeIt()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        fixture.broker.submitPatch();
        console::AuditPage *page = openPage(fixture);
        const console::TableModel &table = page->panel().view().table()->table();
        int row = 0;
        while (row < table.rowCount() && !table.searchText(row).contains(u"request.submit"_s))
            ++row;
        QVERIFY(row < table.rowCount());
        QMenu menu;
        Q_EMIT page->panel().view().contextMenuWanted(&menu, row);
        for (QAction *action : menu.actions()) {
            if (QString(action->text()).remove(u'&') == u"Show only this action"_s)
                action->trigger();
        }
        QVERIFY(ConsoleFixture::waitFor([&] { return table.rowCount() == 2; }));
        QCOMPARE(ConsoleFixture::child<QComboBox>(page, u"action"_s)->currentText(),
                 u"Create request"_s);
    }

    void theChosenEventStaysWhenManyCome()
    {
        ConsoleFixture fixture;
        addEvents(fixture, 150);
        console::AuditPage *page = openPage(fixture);
        const console::TableModel &table = page->panel().filter().table();
        page->panel().view().selectSourceRow(5);
        const QString chosen = table.rowId(5);
        addEvents(fixture, 80);
        page->refresh();
        QVERIFY(ConsoleFixture::waitFor([&] { return table.rowOf(chosen) == 85; }));
        QCOMPARE(page->panel().view().currentSourceRow(), 85);
    }

    void everythingFilteredIsExported_data()
    {
        QTest::addColumn<QString>("ending");
        QTest::newRow("csv") << u"csv"_s;
        QTest::newRow("ndjson") << u"ndjson"_s;
    }

    void everythingFilteredIsExported()
    {
        QFETCH(QString, ending);
        ConsoleFixture fixture;
        // More than the server's largest page.
        addEvents(fixture, 1500);
        console::AuditPage *page = openPage(fixture);
        page->search({.action = u"test.many"_s});
        const QTemporaryDir directory;
        const QString path = directory.filePath(u"audit."_s + ending);
        QSignalSpy exported(page, &console::AuditPage::exported);
        page->exportTo(path);
        QVERIFY(ConsoleFixture::waitFor([&] { return exported.count() == 1; }));
        QCOMPARE(exported.front().at(0).toInt(), 1500);
        QCOMPARE(exported.front().at(1).toString(), QString());
        QByteArrayList lines = contentOf(path).split('\n');
        QVERIFY(lines.takeLast().isEmpty());
        if (ending == u"csv"_s)
            QVERIFY(lines.takeFirst().startsWith("\xef\xbb\xbfWhen,Outcome,Action"));
        else
            QVERIFY(QJsonDocument::fromJson(lines.front()).isObject());
        QCOMPARE(lines.size(), 1500);
        QSet<QByteArray> different(lines.begin(), lines.end());
        QCOMPARE(different.size(), 1500);
    }

    void anExportThatCannotBeWrittenSaysSo()
    {
        ConsoleFixture fixture;
        console::AuditPage *page = openPage(fixture);
        QSignalSpy exported(page, &console::AuditPage::exported);
        page->exportTo(u"/nowhere/audit.csv"_s);
        QCOMPARE(exported.count(), 1);
        QVERIFY(!exported.front().at(1).toString().isEmpty());
    }

    void searchesAreKeptAcrossRestarts()
    {
        ConsoleFixture fixture;
        openPage(fixture);
        console::SavedSearches(fixture.store())
            .save(u"denials"_s, {.action = u"auth.login"_s, .since = core::Timestamp{7'000'000}});
        fixture.restartConsole();
        console::AuditPage *page = openPage(fixture);
        auto *saved = ConsoleFixture::child<QComboBox>(page, u"savedSearches"_s);
        const int at = saved->findText(u"denials"_s);
        QVERIFY(at > 0);
        saved->setCurrentIndex(at);
        Q_EMIT saved->activated(at);
        QCOMPARE(ConsoleFixture::child<QComboBox>(page, u"action"_s)->currentText(), u"Sign in"_s);
    }
};

QTEST_MAIN(TestAuditPage)
#include "tst_audit_page.moc"
