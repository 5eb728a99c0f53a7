// The everyday jobs in the inbox, with the keys and clicks that they take.
#include "console/app/command_palette.h"
#include "console/forms/confirm_dialog.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/style/time_text.h"
#include "shared/core/uuid_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/cut_texts.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/painted_texts.h"
#include "tests/console/support/played_vault.h"
#include "tests/console/support/scripted_broker.h"
#include "tests/console/support/settle.h"
#include "tests/support/fakes/smtp_server.h"

#include <QAccessible>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::InboxPage;
using test::clickOn;
using test::ConsoleFixture;
using test::factIn;

namespace {

const QByteArray oneValue = R"({"key_values":{"PASSWORD":"v"},"justification":"Rotation"})";
const QByteArray oneRead = R"({"target_keys":["PASSWORD"]})";

/// The project “shop” in a Vault, with ten secrets in “staging” and in “prod”.
test::PlayedVault shopOf(ConsoleFixture &fixture, const QString &name = u"service"_s)
{
    fixture.broker.sql(R"(INSERT INTO projects (name) VALUES ('shop');
        INSERT INTO environments (project_id, name, type)
        SELECT id, e, e FROM projects, unnest(ARRAY['staging', 'prod']) e;
        INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
        SELECT id, 'vault', 'shop/' || name || '/' FROM environments)");
    test::PlayedVault vault(fixture.broker);
    for (int number = 0; number < 10; ++number) {
        for (const QString &environment : {u"staging"_s, u"prod"_s})
            vault.write(u"shop/%1/%2-%3"_s.arg(environment, name).arg(number), {u"PASSWORD"_s});
    }
    vault.discover();
    return vault;
}

/// Lets `carl` approve in an emergency.
void putOnCall(ConsoleFixture &fixture, const QString &otherRole)
{
    fixture.broker.sql("INSERT INTO roles (name, permissions) VALUES ('on-call', '[]');"
                       "UPDATE workflow_definitions SET emergency_role_id = "
                       "(SELECT id FROM roles WHERE name = 'on-call')");
    fixture.broker.addUser(u"carl"_s, {u"on-call"_s, otherRole});
}

/// Returns the rows as a screen reader tells them.
QStringList spokenRows(console::TablePage *page)
{
    QAccessibleTableInterface *table =
        QAccessible::queryAccessibleInterface(&page->panel().view())->tableInterface();
    QStringList rows;
    for (int row = 0; row < table->rowCount(); ++row)
        rows.append(table->cellAt(row, 0)->text(QAccessible::Name));
    return rows;
}

bool comesToList(console::TablePage *page, const QStringList &parts)
{
    return ConsoleFixture::waitFor([&] {
        const console::TableFilterModel &rows = page->panel().filter();
        bool isSame = rows.rowCount() == parts.size();
        for (int row = 0; isSame && row < parts.size(); ++row)
            isSame =
                rows.index(row, 0).data(Qt::AccessibleTextRole).toString().contains(parts[row]);
        return isSame;
    });
}

InboxPage *inboxOfLaptop(ConsoleFixture &fixture, const QString &user = u"approver"_s)
{
    fixture.signIn(user);
    fixture.window().resize(1366, 740);
    return fixture.page<InboxPage>(u"inbox"_s);
}

void pressInList(InboxPage *inbox, Qt::Key key, Qt::KeyboardModifiers held = {})
{
    inbox->window()->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(inbox->window(), test::deadlineMs));
    QCOMPARE(QApplication::focusWidget(), &inbox->panel().view());
    QTest::keyClick(&inbox->panel().view(), key, held);
}

void clickOnView(InboxPage *inbox, const QString &title)
{
    QTabBar &tabs = inbox->heading().tabs();
    const auto placeOfTab = [&] {
        int at = tabs.count() - 1;
        while (at >= 0 && tabs.tabText(at).remove(u'&') != title)
            --at;
        return at;
    };
    QTRY_VERIFY(placeOfTab() >= 0);
    test::settle();
    QTest::mouseClick(&tabs, Qt::LeftButton, {}, tabs.tabRect(placeOfTab()).center());
}

/// Returns the lines of the thread, each followed by what its actor has written.
QString threadIn(QWidget *page)
{
    QStringList lines;
    for (const auto *line :
         ConsoleFixture::child<QWidget>(page, u"thread"_s)->findChildren<console::TextBlock *>())
        lines.append(line->toPlainText());
    return lines.join(u'|');
}

} // namespace

class TestInbox : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void longNamesDoNotOverlapAndAppearInFullInDetail()
    {
        ConsoleFixture fixture;
        const QString name = u"feature-flags-and-experiments-of-the-customer-portal"_s;
        test::PlayedVault vault = shopOf(fixture, name);
        const QString longName = u"Maximiliane von Hohenstein-Oettingen zu Wallerstein"_s;
        fixture.broker.addUser(u"max"_s, {u"developer"_s});
        fixture.broker.sql("UPDATE users SET display_name = '" + longName.toUtf8() +
                           "' WHERE email LIKE 'max@%'");
        const QByteArray odd = R"({"key_values":{"A":"v","PASSWORD":{"remove":true}},)"
                               R"("justification":")" +
                               QByteArray("It was in a log. ").repeated(30) + "\"}";
        for (int number = 0; number < 40; ++number)
            vault.submit(u"shop/prod/%1-%2"_s.arg(name).arg(number % 10),
                         number % 3 == 0 ? odd : oneValue,
                         number % 2 == 0 ? u"max"_s : u"developer"_s);
        InboxPage *inbox = inboxOfLaptop(fixture);
        console::TableView &view = inbox->panel().view();
        QTRY_COMPARE(view.model()->rowCount(), 40);
        test::settle(fixture.session());
        for (int row = 0; row < 40; ++row) {
            view.setCurrentIndex(view.model()->index(row, 0));
            const QRectF room = view.visualRect(view.currentIndex()) & view.viewport()->rect();
            QStringList texts;
            QList<QRectF> taken;
            for (const test::PaintedText &each : test::textsPaintedBy(*view.viewport())) {
                const QRectF ink = each.place.adjusted(1, 1, -1, -1);
                if (!room.contains(ink))
                    continue;
                QVERIFY2(std::ranges::none_of(
                             taken, [&](const auto &other) { return other.intersects(ink); }),
                         qPrintable(each.text));
                taken.append(ink);
                texts.append(each.text);
            }
            for (const QString &part :
                 {u"Production"_s, u"0 of 1"_s, u"shop/prod/"_s, u"portal-%1"_s.arg(row % 10)})
                QVERIFY2(texts.join(u'|').contains(part),
                         qPrintable(part + u" is not in "_s + texts.join(u'|')));
            const QString title = factIn(inbox, u"Request"_s);
            QVERIFY(title.startsWith(row % 2 == 0 ? longName : u"developer"_s));
            QVERIFY(title.endsWith(u"shop/prod/%1-%2"_s.arg(name).arg(row % 10)));
        }
    }

    void threeKeystrokesApproveBatchOfTenWithoutLayoutShift_data()
    {
        QTest::addColumn<bool>("holdsShift");
        QTest::newRow("A") << false;
        QTest::newRow("Shift+A") << true;
    }

    void threeKeystrokesApproveBatchOfTenWithoutLayoutShift()
    {
        QFETCH(bool, holdsShift);
        ConsoleFixture fixture;
        test::PlayedVault vault = shopOf(fixture);
        for (int number = 0; number < 10; ++number)
            vault.submit(u"shop/staging/service-%1"_s.arg(number), oneValue);
        vault.submit(u"shop/prod/service-0"_s, oneValue);
        vault.submit(u"shop/prod/service-1"_s, oneValue);
        vault.submit(u"shop/staging/service-9"_s, oneRead);
        InboxPage *inbox = inboxOfLaptop(fixture);
        // Somebody waits for the read, although it is the newest.
        const QString read = u"read 1 key, shop/staging/service-9"_s;
        QVERIFY2(comesToList(inbox, {read, u"change 10 secrets"_s, u"prod/service-0"_s,
                                     u"prod/service-1"_s}),
                 qPrintable(spokenRows(inbox).join(u'\n')));
        QTRY_COMPARE(
            spokenRows(inbox).at(1),
            u"developer (developer@example.org), change 10 secrets, shop/staging, 1 more listed separately, 0 of 1 approvals, 1 min old, Rotation"_s);
        QVERIFY(fixture.window().windowTitle().startsWith(u"(13)"_s));
        const auto places = [inbox] {
            test::settle();
            const auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
            return std::pair(
                approve->mapTo(inbox, approve->rect().topRight()),
                inbox->panel().view().visualRect(inbox->panel().view().currentIndex()));
        };

        pressInList(inbox, Qt::Key_Down);
        QCOMPARE(factIn(inbox, u"Request"_s),
                 u"developer wants to change 10 secrets in shop/staging"_s);
        const auto before = places();
        pressInList(inbox, Qt::Key_A, holdsShift ? Qt::ShiftModifier : Qt::NoModifier);
        const QPointer<QDialog> dialog = fixture.dialog<console::DecisionDialog>();
        auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog->focusWidget() == send; }));
        QTest::keyClick(send, Qt::Key_Return);
        test::waitUntilClosed(dialog);

        QCOMPARE(fixture.broker.count("approvals"), 10);
        QVERIFY(comesToList(inbox, {read, u"prod/service-0"_s, u"prod/service-1"_s}));
        QTRY_COMPARE(inbox->detail().request().effectiveRef, u"shop/prod/service-0"_s);
        QCOMPARE(places(), before);
        vault.work();
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return inbox->notice() == u"Approved 10 requests. 10 completed."_s; }));
        QCOMPARE(inbox->notices().shown().stay, console::Notice::Stay::UntilReplaced);
    }

    void lateWarningExcludesRequestFromBatchApproval()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopOf(fixture);
        vault.submit(u"shop/staging/service-0"_s, oneValue);
        const QString misspelt =
            vault.submit(u"shop/staging/service-1"_s, R"({"key_values":{"PASWORD":"v"}})");
        InboxPage *inbox = inboxOfLaptop(fixture);
        QVERIFY(comesToList(inbox, {u"change 2 secrets"_s}));
        pressInList(inbox, Qt::Key_A);
        const QPointer<QDialog> dialog = fixture.dialog<console::DecisionDialog>();
        auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return send->isEnabled(); }));
        QCOMPARE(send->text(), u"&Approve 2 requests"_s);
        vault.work();
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return send->isEnabled() && send->text() == u"&Approve 1 request"_s; }));
        send->click();
        test::waitUntilClosed(dialog);
        QCOMPARE(fixture.broker.count("approvals"), 1);
        QCOMPARE(fixture.broker.statusOf(misspelt), u"pending"_s);
    }

    void batchRowOfRotationsDoesNotShowProjectId()
    {
        api::AccessRequest request;
        request.projectId = QUuid::createUuid();
        request.environment = u"staging"_s;
        request.environmentType = api::EnvironmentType::Staging;
        request.targetKeys = {u"K"_s};
        request.generatedValues.insert(u"K"_s, QJsonObject());
        request.mayDecide = true;
        request.summary = {.isRoutine = true, .similarityKey = u"k"_s};
        std::vector rows(2, request);
        rows[1].id = QUuid::createUuid();
        console::InboxModel model([](const QUuid &id) { return core::toText(id); }, nullptr);
        model.setRows(rows);
        QCOMPARE(model.formBatches({}).size(), 1);
        QCOMPARE(model.rowAt(0).line.section(u" · "_s, 1), u"change 1 secret"_s);
        QCOMPARE(model.rowAt(0).title, u"…/staging"_s);
    }

    void batchRowExpandsIntoIndividualRequests()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopOf(fixture);
        QStringList ids;
        for (int number = 0; number < 3; ++number)
            ids.append(vault.submit(u"shop/staging/service-%1"_s.arg(number), oneValue));
        InboxPage *inbox = inboxOfLaptop(fixture);
        const QStringList set{u"change 3 secrets"_s};
        const auto *approve = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
        QVERIFY(comesToList(inbox, set));
        QVERIFY(test::cardIn(inbox).endsWith(u"shop/staging/service-2, PASSWORD"_s));
        pressInList(inbox, Qt::Key_Right);
        QVERIFY(comesToList(inbox, {u"service-0"_s, u"service-1"_s, u"service-2"_s}));
        QCOMPARE(approve->text(), u"&Approve…"_s);
        pressInList(inbox, Qt::Key_Down);
        pressInList(inbox, Qt::Key_Left);
        QVERIFY(comesToList(inbox, set));
        QCOMPARE(approve->text(), u"&Approve 3…"_s);
        // A search and a link find a request in a set.
        inbox->panel().quickFilter().setText(u"service-2"_s);
        QVERIFY(comesToList(inbox, {u"change 1 key"_s}));
        inbox->panel().quickFilter().clear();
        QVERIFY(comesToList(inbox, set));
        inbox->open(ids[1]);
        QVERIFY(comesToList(inbox, {u"change 2 secrets"_s, u"service-1"_s}));
        QCOMPARE(inbox->panel().view().currentIndex().row(), 1);
        QCOMPARE(approve->text(), u"&Approve…"_s);
    }

    void decidedAndEmergencyTabsListMatchingRequests()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopOf(fixture);
        putOnCall(fixture, u"approver"_s);
        const QString rejected = vault.submit(u"shop/prod/service-0"_s, oneValue);
        vault.submit(u"shop/prod/service-1"_s, oneValue);
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/requests/%1/reject"_s.arg(rejected), u"carl"_s,
                           R"({"reason":"No"})")
                     .status,
                 200);
        InboxPage *inbox = inboxOfLaptop(fixture, u"carl"_s);
        clickOnView(inbox, u"Decided"_s);
        QVERIFY(comesToList(inbox, {u"service-0, Production, rejected"_s}));
        // The counter still follows what waits.
        vault.submit(u"shop/prod/service-2"_s, oneValue);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fixture.window().windowTitle().startsWith(u"(2)"_s); }));
        clickOnView(inbox, u"Mine"_s);
        QTRY_COMPARE(inbox->panel().shownState(), u"empty"_s);
        clickOnView(inbox, u"Emergency"_s);
        QVERIFY(comesToList(inbox, {u"service-1"_s, u"service-2"_s}));
        QTRY_VERIFY(ConsoleFixture::child<QPushButton>(inbox, u"emergency"_s)->isVisible());
        fixture.window().resize(1280, 740);
        test::settle();
        QCOMPARE(test::cutTextsIn(*inbox).join(u'\n'), QString());
        inbox->takeFocus();
        pressInList(inbox, Qt::Key_E);
        fixture.dialog<QDialog>(u"decisionDialog"_s)->reject();
        fixture.session().signOut();

        inbox = inboxOfLaptop(fixture);
        QVERIFY(comesToList(inbox, {u"service-1"_s, u"service-2"_s}));
        test::settle(fixture.session());
        QCOMPARE(inbox->heading().tabs().tabText(1), u"M&ine"_s);
    }

    void onCallUserGetsEmergencyActionWithoutApproverRole()
    {
        ConsoleFixture fixture;
        putOnCall(fixture, u"developer"_s);
        const QString id = fixture.broker.submitPatch();
        fixture.signIn(u"carl"_s);
        auto *page = fixture.allRequests();
        clickOnView(page, u"Emergency"_s);
        QTRY_VERIFY(ConsoleFixture::child<QPushButton>(page, u"emergency"_s)->isVisible());
        QCOMPARE(core::toText(page->detail().shownId()), id);
    }

    void unreviewedEmergencyApprovalIsNotShownAsSuccess()
    {
        const api::AccessRequest request{.status = api::RequestStatus::Executed,
                                         .emergency = api::Emergency()};
        QCOMPARE(console::progressText(request, false).tone, console::Tone::Warning);
        console::InboxModel model({}, nullptr);
        model.setRows({request});
        QCOMPARE(model.rowAt(0).chips.size(), 2U);
        QCOMPARE(model.rowAt(0).chips.front().tone, console::Tone::Bad);
        QCOMPARE(model.rowAt(0).chips.back().tone, console::Tone::Neutral);
    }

    void unremovedDatabaseUserIsNotShownAsSuccess()
    {
        api::AccessRequest request{.status = api::RequestStatus::Executed};
        request.summary = {.tags = {{.text = u"user not removed"_s, .level = u"danger"_s}}};
        console::InboxModel model({}, nullptr);
        model.setRows({request});
        QCOMPARE(model.rowAt(0).chips.front().text, u"user not removed"_s);
        QCOMPARE(model.rowAt(0).chips.back().tone, console::Tone::Neutral);
    }

    void detailShowsSummarySentenceAndSingleTimeline()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopOf(fixture);
        const QString id = vault.submit(u"shop/prod/service-0"_s, oneValue);
        const QString path = u"/api/v1/requests/"_s + id;
        fixture.broker.sql(
            R"(UPDATE access_requests SET ticket = 'OPS-7', pipeline_run = '{"repository":"acme/shop"}';
               UPDATE agents SET name = 'eu-1')");
        QCOMPARE(
            fixture.broker.post(path + u"/comments"_s, u"admin"_s, R"({"text":"<b>Now?"})").status,
            201);
        InboxPage *inbox = inboxOfLaptop(fixture);
        QTRY_COMPARE(factIn(inbox, u"Request"_s),
                     u"developer wants to change 1 key in shop/prod/service-0"_s);
        QCOMPARE(factIn(inbox, u"Ticket"_s), u"OPS-7"_s);
        const QString pipeline = u"a pipeline in “acme/shop”"_s;
        QVERIFY(factIn(inbox, u"Pipeline"_s).contains(pipeline));
        clickOn(inbox, u"approve"_s);
        auto *vote = fixture.dialog<console::DecisionDialog>();
        QVERIFY(factIn(vote, u"Pipeline"_s).contains(pipeline));
        vote->reject();
        QCOMPARE(
            fixture.broker.post(path + u"/approve"_s, u"admin"_s, R"({"comment":"Yes"})").status,
            200);
        vault.work();
        QVERIFY(ConsoleFixture::waitFor([&] { return threadIn(inbox).contains(u"wrote"_s); }));
        // The events and the status come in two replies.
        QTRY_COMPARE(threadIn(inbox),
                     u"admin (admin@example.org) commented.|<b>Now?|admin (admin@example.org) "
                     u"approved.|Yes|Agent “eu-1” wrote 1 value."_s);
        QCOMPARE(factIn(inbox, u"ID"_s), QString());
        clickOn(inbox, u"details"_s);
        QCOMPARE(factIn(inbox, u"ID"_s), id);
    }

    void requesterCanRemindApproversAndAlertOnCall()
    {
        const test::SmtpServer mails;
        ConsoleFixture fixture([&mails](config::ServerConfig &config) {
            config.notifications.mail = {.url = QUrl(u"smtp://127.0.0.1:%1"_s.arg(mails.port())),
                                         .from = u"broker@example.org"_s};
        });
        putOnCall(fixture, u"developer"_s);
        fixture.broker.sql(
            R"(UPDATE workflow_definitions SET notification_channels = '["email:approvers"]')");
        fixture.broker.submitPatch();
        fixture.signIn(u"developer"_s);
        auto *page = fixture.allRequests();
        const auto *remind = ConsoleFixture::child<QPushButton>(page, u"remind"_s);
        QTRY_VERIFY(remind->isVisible());
        QVERIFY(
            factIn(page, u"In an emergency"_s).startsWith(u"carl can give emergency approval"_s));
        clickOn(page, u"remind"_s);
        QTRY_VERIFY(factIn(page, u"Reminder"_s).startsWith(u"You reminded the approvers"_s));
        QVERIFY(!remind->isVisible());
        clickOn(page, u"callEmergency"_s);
        QCOMPARE(fixture.broker.count("audit_events WHERE action = 'request.call_emergency'"), 0);
        clickOn(fixture.dialog<console::ConfirmDialog>(), u"send"_s);
        QTRY_VERIFY(factIn(page, u"In an emergency"_s).contains(u"You alerted them"_s));
    }

    void searchOpensRequestOrSecretFromLinkOrId()
    {
        ConsoleFixture fixture;
        test::PlayedVault vault = shopOf(fixture);
        putOnCall(fixture, u"developer"_s);
        // It is in none of Carl's lists.
        const QString id = vault.submit(u"shop/prod/service-0"_s, oneValue);
        const QString own = vault.submit(u"shop/prod/service-1"_s, oneValue, u"carl"_s);
        fixture.signIn(u"carl"_s);
        const auto open = [&](const QString &words) {
            fixture.window().showPage(u"overview"_s);
            test::triggerMenu(fixture.window(), u"&Search…"_s);
            auto *palette = fixture.dialog<console::CommandPalette>();
            test::typeInto(palette, u"words"_s, words);
            QTRY_COMPARE(ConsoleFixture::child<QListWidget>(palette, u"commands"_s)->count(), 1);
            QTest::keyClick(ConsoleFixture::child<QLineEdit>(palette, u"words"_s), Qt::Key_Return);
            QTRY_VERIFY(fixture.window().currentPage()->info().id != u"overview"_s);
        };
        for (const QString &words : {u"https://sb.example.org/requests/"_s + id, own.left(8),
                                     u"sbroker://request/"_s + id, own, id.toUpper()}) {
            open(words);
            const QString secret = own.startsWith(words) ? u"service-1"_s : u"service-0"_s;
            QTRY_VERIFY2(factIn(fixture.window().currentPage(), u"Request"_s).contains(secret),
                         qPrintable(words));
        }
        open(u"https://sb.example.org/secrets/"_s +
             vault.argumentOf(u"shop/prod/service-2"_s).left(36));
        test::press(fixture.window().currentPage(), u"details"_s);
        QTRY_COMPARE(factIn(fixture.window().currentPage(), u"Store"_s), u"Vault · eu-1 · kv"_s);
    }

    void topSearchResultIsSelectedAsMoreResultsArrive()
    {
        console::CommandPalette palette({}, nullptr);
        const auto *list = ConsoleFixture::child<QListWidget>(&palette, u"commands"_s);
        palette.setObjects({{.title = u"late"_s}}, {});
        palette.setObjects({{.title = u"best"_s}, {.title = u"late"_s}}, {});
        QCOMPARE(list->currentItem()->text(), u"best"_s);
    }

    void justUnderOneWeekIsRoundedToSevenDays()
    {
        const core::Timestamp now = console::currentTime();
        QCOMPARE(console::relativeText(now.plusSeconds(7 * 86'400 - 60), now), u"in 7 days"_s);
        QCOMPARE(console::remainingText(std::chrono::seconds(7 * 86'400 - 60)), u"7 days"_s);
    }

    void formShowsWorkflowRequirements()
    {
        ConsoleFixture fixture;
        shopOf(fixture);
        fixture.broker.sql("UPDATE workflow_definitions SET max_access_seconds = 5400, "
                           "justification_hint = 'Name the ticket.'");
        fixture.signIn(u"developer"_s);
        console::SubmitRequestDialog form(fixture.session(), fixture.store(), &fixture.window());
        form.startWith(api::AccessRequest{.type = api::RequestType::Read,
                                          .targetProviderType = u"vault"_s,
                                          .targetSecretRef = u"shop/prod/service-0"_s,
                                          .accessSeconds = 604'800});
        form.open();
        const auto *effect = ConsoleFixture::child<console::Banner>(&form, u"effect"_s);
        QTRY_COMPARE(effect->property("tone"), u"production"_s);
        QVERIFY2(effect->text().startsWith(
                     u"Reads all keys. This request belongs to “shop/prod” and needs 1 approval"_s),
                 qPrintable(effect->text()));
        const auto *hint = ConsoleFixture::child<QLabel>(&form, u"justificationHint"_s);
        QVERIFY(hint->isVisible() && hint->text() == u"Name the ticket."_s);
        const auto *access = form.findChild<console::AccessField *>();
        QCOMPARE(access->seconds().value_or(0), 5400);
        QCOMPARE(access->currentIndex(), access->count() - 1);
        // The next secret may have another workflow.
        clickOn(&form, u"anotherSecret"_s);
        QTRY_COMPARE(effect->text(), u"Reads all keys."_s);
        QTRY_COMPARE(access->seconds().value_or(0), 604'800);
    }
};

QTEST_MAIN(TestInbox)
#include "tst_inbox.moc"
