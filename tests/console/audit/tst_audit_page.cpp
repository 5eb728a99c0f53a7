// Audit page: sentences, folded rows, filters, saved searches, correlated events and export of all
// matching events.
#include "console/audit/audit.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/widgets/text_block.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/chip_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/painted_texts.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/settle.h"

#include <QAbstractItemView>
#include <QFile>
#include <QJsonArray>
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

void addEvents(ConsoleFixture &fixture, int count, const QByteArray &call = "NULL")
{
    fixture.broker.sql(
        "INSERT INTO audit_events (actor, action, resource, status, correlation_id, call_uuid) "
        "SELECT 'system', 'test.many', 'test:' || n, 'success', gen_random_uuid(), " +
        call + " FROM generate_series(1, " + QByteArray::number(count) + ") n");
}

console::AuditPage *openPage(ConsoleFixture &fixture)
{
    fixture.signIn(u"auditor"_s);
    auto *page = fixture.page<console::AuditPage>(u"audit"_s);
    if (!ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"table"_s; }))
        qFatal("there are no events");
    return page;
}

/// Returns the events of all rows.
QStringList actionsIn(console::AuditPage *page)
{
    QStringList actions;
    const console::TableModel &table = page->panel().filter().table();
    for (int row = 0; row < table.rowCount(); ++row) {
        const QJsonObject json = table.rowJson(row);
        for (const QJsonValue &event : json.value("events"_L1).toArray({json}))
            actions.append(event[u"action"].toString());
    }
    return actions;
}

QString spokenRow(console::AuditPage *page)
{
    return page->panel().view().currentIndex().data(Qt::AccessibleTextRole).toString();
}

/// Returns the entry of the menu “Options” with that text, or null.
QAction *optionOf(console::AuditPage *page, const QString &text)
{
    QMenu *menu = ConsoleFixture::child<QPushButton>(page, u"auditOptions"_s)->menu();
    Q_EMIT menu->aboutToShow();
    for (QAction *action : menu->actions()) {
        if (action->text() == text)
            return action;
    }
    return nullptr;
}

/// Returns all texts that the detail shows.
QString detailOf(console::AuditPage *page)
{
    QStringList texts;
    for (const auto *block : page->detailPart()->findChildren<console::TextBlock *>()) {
        if (block->isVisible())
            texts.append(block->text());
    }
    return texts.join(u'\n');
}

QByteArray contentOf(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Returns the lines of the CSV file, with its heading.
QStringList exportOf(console::AuditPage *page)
{
    const QTemporaryDir directory;
    const QString path = directory.filePath(u"audit.csv"_s);
    const QSignalSpy exported(page, &console::AuditPage::exported);
    page->exportTo(path);
    if (!ConsoleFixture::waitFor([&] { return exported.count() == 1; }))
        qFatal("the export does not end");
    return QString::fromUtf8(contentOf(path)).split(u"\r\n"_s, Qt::SkipEmptyParts);
}

} // namespace

class TestAuditPage : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void filterAcceptsPeopleAndActionsByName()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        fixture.broker.mintAgent();
        // The auditor may not list users.
        console::AuditPage *page = openPage(fixture);
        const QAbstractItemModel &shown = *page->panel().view().model();
        test::addChip(page, u"Devel"_s);
        const int expected = fixture.broker.count(
            "audit_events WHERE actor = 'user:" +
            fixture.broker.idOf(u"developer"_s).toByteArray(QUuid::WithoutBraces) + "'");
        QVERIFY(expected > 0);
        QVERIFY(ConsoleFixture::waitFor([&] { return actionsIn(page).size() == expected; }));
        test::addChip(page, u"create request"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return shown.rowCount() == 1; }));
        // The name of the API works too.
        test::addChip(page, u"agent.mint"_s);
        QCOMPARE(test::chipsIn(page), u"By developer@example.org|Create agent"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"empty"_s; }));
        auto *message = page->panel().findChild<console::EmptyState *>();
        QVERIFY(message->findChild<QPushButton *>()->isVisible());
        QTest::mouseClick(message->findChild<QPushButton *>(), Qt::LeftButton);
        QVERIFY(ConsoleFixture::waitFor([&] { return actionsIn(page).size() > expected; }));
        for (const QString &word : {u"saw"_s, u"see"_s, u"read"_s}) {
            QCOMPARE(test::chipsIn(page), QString());
            test::addChip(page, word);
            QCOMPARE(test::chipsIn(page), u"Read a value"_s);
            page->findChildren<QToolButton *>(u"removeChip"_s).back()->click();
        }
        test::addChip(page, u"change"_s);
        QCOMPARE(test::chipsIn(page), u"Contains “change”"_s);
        // A match in the visible text comes before one in the name of the API.
        test::addChip(page, u"database"_s);
        QVERIFY(test::chipsIn(page).contains(u"database"_s));
        // The style of rows applies without a change of the theme.
        QCOMPARE(page->panel().view().frameWidth(), 0);
    }

    void eventsOfProtectingFolderCollapseIntoOneRow()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker);
        vault.discover();
        fixture.broker.sql("UPDATE users SET display_name = '<b>x</b>' WHERE email LIKE 'admin@%'");
        const test::Reply reply = fixture.broker.post(
            u"/api/v1/protections"_s, u"admin"_s,
            R"({"anyway":true,"approvers":["approver@example.org"],"folder":"crm/prod/"})");
        QVERIFY2(reply.status < 300, reply.body.constData());
        const int events = fixture.broker.count(
            "audit_events WHERE call_uuid = (SELECT call_uuid FROM audit_events WHERE action = "
            "'protection.set')");
        console::AuditPage *page = openPage(fixture);
        test::chooseRow(page, u"protected the folder"_s);
        const QString spoken = spokenRow(page);
        QVERIFY2(
            spoken.contains(u"<b>x</b> (admin@example.org) protected the folder crm/prod/."_s) &&
                spoken.contains(u"%1 events"_s.arg(events)),
            qPrintable(spoken));
        const QString detail = detailOf(page);
        for (const QString &part :
             {u"<b>x</b> protected the folder crm/prod/"_s, u"admin@example.org · "_s,
              u"%1 events from one call"_s.arg(events), u"Created the role “crm/prod approvers”"_s,
              u"Approve requests, see secret names."_s})
            QVERIFY2(detail.contains(part), qPrintable(part + u" in "_s + detail));
        static const QRegularExpression code(uR"([0-9a-f]{8}|\w_\w|secret\.\w|Priority)"_s);
        QVERIFY2(!detail.contains(code), qPrintable(detail));
        test::clickOn(page, u"allFacts"_s);
        QTRY_VERIFY(detailOf(page).contains(u"Approvals needed: 1"_s));
    }

    void keyboardSearchFindsEditEventWithOldAndNewValues()
    {
        ConsoleFixture fixture;
        fixture.broker.sql(
            R"(INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
            VALUES ('system', 'workflow.update', 'workflow:' || gen_random_uuid(), 'success', gen_random_uuid(),
                    '{"name": "two", "before": {"min_approvers": 1}, "after": {"min_approvers": 2}}'))");
        addEvents(fixture, 5);
        console::AuditPage *page = openPage(fixture);
        page->takeFocus();
        QTRY_VERIFY(page->panel().view().hasFocus());
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(QApplication::focusWidget()->objectName(), u"auditSearch"_s);
        QVERIFY(!page->panel().quickFilter().isVisible());
        test::addChip(page, u"edited two"_s);
        test::pressInChips(page, Qt::Key_Return);
        QTRY_COMPARE(test::factIn(page, u"Approvals needed"_s), u"1 → 2"_s);
    }

    void eachCollapsedEventLinksToItsOwnSecret()
    {
        ConsoleFixture fixture;
        fixture.broker.sql(
            R"(INSERT INTO audit_events (actor, action, resource, status, correlation_id, call_uuid, occurred_at, metadata)
            SELECT 'system', 'secret.changed_outside', 'secret:' || gen_random_uuid(), 'success', gen_random_uuid(), md5('call')::uuid,
                   now() + n * interval '1 microsecond', jsonb_build_object('secret_ref', 'shop/db' || n) FROM generate_series(1, 2) n)");
        fixture.signIn(u"admin"_s);
        auto *page = fixture.page<console::AuditPage>(u"audit"_s);
        test::chooseRow(page, u"shop/db1"_s);
        // The page stays in front.
        QObject::disconnect(page, &console::Page::pageWanted, nullptr, nullptr);
        QSignalSpy wanted(page, &console::Page::pageWanted);
        test::press(page, u"showSecret"_s);
        QTRY_COMPARE(wanted.size(), 1);
        QVERIFY(wanted.last().at(1).toString().endsWith(u" shop/db1"_s));
        test::press(page, u"eventSecret"_s, u"shop/db2"_s);
        QTRY_COMPARE(wanted.size(), 2);
        QVERIFY(wanted.last().at(1).toString().endsWith(u" shop/db2"_s));
    }

    void actorLinkInCollapsedSignInsFiltersByThatUser()
    {
        ConsoleFixture fixture;
        fixture.broker.sql(
            R"(INSERT INTO audit_events (actor, action, resource, status, correlation_id)
            SELECT 'user:' || id, 'auth.login', 'user:' || id, 'success', gen_random_uuid() FROM users
            WHERE email IN ('developer@example.org', 'approver@example.org'))");
        console::AuditPage *page = openPage(fixture);
        test::chooseRow(page, u"developer@example.org"_s);
        test::press(page, u"eventActor"_s, u"developer@example.org"_s);
        const QString actor =
            u"user:"_s + fixture.broker.idOf(u"developer"_s).toString(QUuid::WithoutBraces);
        QTRY_COMPARE(page->findChild<console::AuditFilterBar *>()->filter().actor, actor);
    }

    void eventsOfOneCallStayInOneRowAcrossPages()
    {
        ConsoleFixture fixture;
        addEvents(fixture, 20);
        // All at the same time, so that only their IDs order them.
        fixture.broker.sql(
            R"(INSERT INTO audit_events (actor, action, resource, status, correlation_id, call_uuid, occurred_at)
            SELECT 'system', 'test.call', 'test:' || n, 'success', gen_random_uuid(), md5('call')::uuid, now() FROM generate_series(1, 450) n)");
        fixture.broker.sql(
            R"(INSERT INTO audit_events (actor, action, resource, status, correlation_id, occurred_at)
            SELECT 'system', 'test.tie', 'test:' || n, 'success', gen_random_uuid(), now() FROM generate_series(1, 198) n)");
        console::AuditPage *page = openPage(fixture);
        const console::TableModel &table = page->panel().filter().table();
        QCOMPARE(table.rowCount(), 100);
        test::settle(fixture.session());
        while (table.hasMore()) {
            const int before = table.rowCount();
            Q_EMIT page->panel().moreWanted(100);
            QTRY_VERIFY(table.rowCount() > before);
        }
        QCOMPARE(actionsIn(page).size(), fixture.broker.count("audit_events"));
        test::chooseRow(page, u"test.call"_s);
        QVERIFY2(spokenRow(page).contains(u"450 events"_s), qPrintable(spokenRow(page)));
    }

    void jobStepsAreHiddenByDefault()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault(fixture.broker);
        vault.discover();
        console::AuditPage *page = openPage(fixture);
        QVERIFY(!actionsIn(page).contains(u"job.claim"_s));
        optionOf(page, u"&Hide job steps"_s)->trigger();
        QTRY_VERIFY(actionsIn(page).contains(u"job.claim"_s));
    }

    void requestLinkFiltersByCorrelationId()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch();
        auto *bar = openPage(fixture)->findChild<console::AuditFilterBar *>();
        for (const QString &start : {u"https://x.example/requests/"_s, u"sbroker://request/"_s}) {
            bar->setFilter({});
            test::addChip(bar, start + id);
            QCOMPARE(bar->filter(), client::AuditFilter{.correlationId = id});
        }
    }

    void userSeesOnlyTabsAllowedByTheirPermissions()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        fixture.broker.sql(R"(INSERT INTO roles (name, permissions)
            VALUES ('trail', '["audit.read"]'), ('requests', '["request.read_all"]'))");
        fixture.broker.addUser(u"tom"_s, {u"trail"_s});
        fixture.broker.addUser(u"rita"_s, {u"requests"_s});
        fixture.signIn(u"tom"_s);
        auto *page = fixture.page<console::AuditPage>(u"audit"_s);
        test::chooseRow(page, u"requested to change 1 key in app/db"_s);
        QCOMPARE(page->heading().tabs().count(), 2);
        test::settle(fixture.session());
        QCOMPARE(fixture.broker.count("audit_events WHERE status = 'denied'"), 0);
        fixture.session().signOut();
        fixture.signIn(u"rita"_s);
        QVERIFY(!fixture.window().page(u"audit"_s) && fixture.window().page(u"request-report"_s));
    }

    void denialsAndApprovalsShowWhatWasRequested()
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
        QVERIFY2(spokenRow(page).contains(u"Denied"_s), qPrintable(spokenRow(page)));
        QVERIFY2(detailOf(page).contains(u"to read the key “K” in the file secret “payroll/db”."_s),
                 qPrintable(detailOf(page)));
        test::chooseRow(page, u"approved a change to app/db"_s);
        QVERIFY(open->isVisible());
        QCOMPARE(test::factIn(page, u"Approvals"_s), u"1 of 1"_s);
        QVERIFY(test::factIn(page, u"Requester"_s).contains(u"developer@example.org"_s));
    }

    void exportDescribesSecretRevealsInPlainLanguage()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        fixture.broker.sql(R"(UPDATE secrets SET status = 'present';
            UPDATE users SET display_name = '=1+1' WHERE email LIKE 'developer@%';
            INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
            SELECT kind || ':' || requester_id, 'wrap.retrieve', 'wrap:' || w.id, 'success', r.id, '{"key_name": "K"}'
            FROM access_requests r, secret_wraps w, unnest('{user,agent}'::text[]) kind)");
        console::AuditPage *page = openPage(fixture);
        test::addChip(page, u"app/db"_s);
        test::addChip(page, u"read"_s);
        QTRY_COMPARE(actionsIn(page), QStringList{u"wrap.retrieve"_s});
        const QStringList lines = exportOf(page);
        QCOMPARE(lines.size(), 2);
        QVERIFY(lines[0].endsWith(u",Correlation ID,ID,Event"));
        QVERIFY2(lines[1].endsWith(u",'=1+1 (developer@example.org) revealed K in app/db."),
                 qPrintable(lines[1]));
    }

    void exportAppliesTextSearch()
    {
        ConsoleFixture fixture;
        addEvents(fixture, 30, "md5('call')::uuid");
        fixture.broker.sql(
            R"(INSERT INTO audit_events (actor, action, resource, status, correlation_id, call_uuid)
            VALUES ('system', 'test.many', 'test:needle', 'success', gen_random_uuid(), md5('call')::uuid))");
        // The first page of the export ends within that call.
        addEvents(fixture, 985);
        console::AuditPage *page = openPage(fixture);
        test::addChip(page, u"needle"_s);
        QCOMPARE(test::chipsIn(page), u"Contains “needle”"_s);
        QTRY_COMPARE(page->panel().filter().rowCount(), 1);
        QCOMPARE(exportOf(page).size(), 1 + 31);
        test::addChip(page, u"aprove"_s);
        QCOMPARE(exportOf(page).size(), 1);
        test::clickOn(&page->panel(), u"emptyStateAction"_s);
        QCOMPARE(test::chipsIn(page), QString());
    }

    void eventLinksToAllCorrelatedEvents()
    {
        ConsoleFixture fixture;
        const QString id = fixture.broker.submitPatch();
        fixture.broker.submitPatch();
        console::AuditPage *page = openPage(fixture);
        page->search({.resource = u"request:"_s + id});
        QVERIFY(
            ConsoleFixture::waitFor([&] { return page->panel().view().model()->rowCount() == 1; }));
        page->panel().view().selectSourceRow(0);
        // A narrow footer has the link in its menu.
        ConsoleFixture::child<QPushButton>(page, u"correlated"_s)->click();
        QCOMPARE(page->findChild<console::AuditFilterBar *>()->filter().correlationId, id);
        const int expected =
            fixture.broker.count("audit_events WHERE correlation_id = '" + id.toLatin1() + "'");
        QVERIFY(expected > 1);
        QVERIFY(ConsoleFixture::waitFor([&] { return actionsIn(page).size() == expected; }));
    }

    void rowContextMenuFiltersBySameAction()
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
        QCOMPARE(test::chipsIn(page), u"Create request"_s);
    }

    void selectionIsKeptWhenManyNewEventsArrive()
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

    void exportIncludesAllMatchingEvents_data()
    {
        QTest::addColumn<QString>("ending");
        QTest::newRow("csv") << u"csv"_s;
        QTest::newRow("ndjson") << u"ndjson"_s;
    }

    void exportIncludesAllMatchingEvents()
    {
        QFETCH(QString, ending);
        ConsoleFixture fixture;
        // More than the server's largest page, and one row of the list.
        addEvents(fixture, 1500, "md5('call')::uuid");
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
            QCOMPARE(QJsonDocument::fromJson(lines.front()).object().keys().join(u' '),
                     u"action actor call_id correlation_id id occurred_at resource status"_s);
        QCOMPARE(lines.size(), 1500);
        QSet<QByteArray> different(lines.begin(), lines.end());
        QCOMPARE(different.size(), 1500);
    }

    void exportToUnwritablePathReportsError()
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
            .save(u"denials"_s, {.action = u"auth.login"_s,
                                 .since = core::Timestamp{7'000'000},
                                 .until = core::Timestamp{9'000'000}});
        fixture.restartConsole();
        console::AuditPage *page = openPage(fixture);
        optionOf(page, u"denials"_s)->trigger();
        QCOMPARE(test::chipsIn(page), u"Sign in"_s);
        QVERIFY(optionOf(page, u"denials"_s)->isChecked());
        optionOf(page, u"&Remove search “denials”"_s)->trigger();
        QVERIFY(!optionOf(page, u"denials"_s));
        optionOf(page, u"&Save search…"_s)->trigger();
        auto *form = fixture.dialog<console::FormDialog>();
        test::typeInto(form, u"name"_s, u"again"_s);
        test::clickOn(form, u"send"_s);
        QVERIFY(optionOf(page, u"again"_s)->isChecked());
    }

    void longEmailIsElidedSoActionStaysVisible()
    {
        ConsoleFixture fixture;
        fixture.broker.sql(
            R"(UPDATE users SET display_name = 'Ann', email = repeat('a', 60) || email WHERE email ~ '^(admin|developer)@';
            INSERT INTO audit_events (actor, action, resource, status, correlation_id)
            SELECT 'user:' || id, 'user.disable', 'user:' || id, 'success', gen_random_uuid() FROM users WHERE display_name = 'Ann')");
        QString painted;
        for (const auto &each : test::textsPaintedBy(*openPage(fixture)->panel().view().viewport()))
            painted += each.text;
        QVERIFY2(painted.contains(QRegularExpression(u"… ?disabled"_s)), qPrintable(painted));
    }

    void newEventAppearsBelowDateHeading()
    {
        ConsoleFixture fixture;
        console::AuditPage *page = openPage(fixture);
        const console::TableView &view = page->panel().view();
        const int withHeading = view.rowHeight(0);
        addEvents(fixture, 1);
        page->refresh();
        QTRY_VERIFY(actionsIn(page).contains(u"test.many"_s));
        QCOMPARE(view.rowHeight(0), withHeading);
        QVERIFY(view.rowHeight(1) < withHeading);
    }
};

QTEST_MAIN(TestAuditPage)
#include "tst_audit_page.moc"
