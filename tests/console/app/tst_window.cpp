// The main window around its pages: sidebar, account menu, search, tray, and the texts of errors.
#include "console/app/command_palette.h"
#include "console/app/settings_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/proxied_fixture.h"
#include "tests/console/support/seeded_data.h"
#include "tests/console/support/settle.h"

#include <QMenu>
#include <QMessageBox>
#include <QTabBar>
#include <QTest>
#include <QWindow>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

namespace {

QColor colourAt(QWidget &widget, const QPoint &place)
{
    const QImage image = widget.grab().toImage();
    return image.pixelColor(place * image.devicePixelRatio());
}

QColor accent()
{
    return console::currentColours().accent;
}

/// Searches, and opens the first result that begins with `title`.
void openResult(ConsoleFixture &fixture, const QString &words, const QString &title)
{
    test::triggerMenu(fixture.window(), u"&Search…"_s);
    auto *palette = fixture.dialog<console::CommandPalette>();
    test::typeInto(palette, u"words"_s, words);
    auto *list = ConsoleFixture::child<QListWidget>(palette, u"commands"_s);
    if (!ConsoleFixture::waitFor(
            [&] { return !list->findItems(title, Qt::MatchStartsWith).isEmpty(); }))
        qFatal("there is no result %s", qPrintable(title));
    list->setCurrentItem(list->findItems(title, Qt::MatchStartsWith).front());
    QTest::keyClick(ConsoleFixture::child<QLineEdit>(palette, u"words"_s), Qt::Key_Return);
}

QString sidebarOf(ConsoleFixture &fixture)
{
    const auto *pages = ConsoleFixture::child<QListWidget>(&fixture.window(), u"navigation"_s);
    QStringList entries;
    for (int row = 0; row < pages->count(); ++row) {
        if (!pages->item(row)->isHidden())
            entries.append(pages->item(row)->text());
    }
    return entries.join(u'|');
}

} // namespace

class TestWindow : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void sidebarHighlightsCurrentPageAndFocus()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        auto *pages = ConsoleFixture::child<QListWidget>(&fixture.window(), u"navigation"_s);
        const QRect page = pages->visualItemRect(pages->currentItem());
        QCOMPARE(colourAt(*pages->viewport(), {page.left() + 3, page.center().y()}),
                 console::currentColours().hover);
        const QPoint frame(page.center().x(), page.top());
        QVERIFY(colourAt(*pages->viewport(), frame) != accent());
        fixture.window().activateWindow();
        pages->setFocus();
        QVERIFY(ConsoleFixture::waitFor([&] { return pages->hasFocus(); }));
        QCOMPARE(colourAt(*pages->viewport(), frame), accent());

        auto *requests = fixture.allRequests();
        test::chooseRow(requests, u"app/db"_s);
        QCOMPARE(colourAt(*requests->panel().view().viewport(), {9, 40}), accent());
    }

    void pagesNotInSidebarAreReachableByTabsAndSearch()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        QCOMPARE(sidebarOf(fixture), u"Overview|Inbox|Secrets|Manage|Rules|People|Stores|Audit"_s);
        auto *pages = ConsoleFixture::child<QListWidget>(&fixture.window(), u"navigation"_s);
        const auto tabs = [&] { return &fixture.window().currentPage()->heading().tabs(); };
        pages->setCurrentItem(pages->findItems(u"Rules"_s, Qt::MatchExactly).front());
        QCOMPARE(fixture.window().currentPage()->info().id, u"policies"_s);
        QCOMPARE(tabs()->count(), 3);
        tabs()->setFocus();
        for (int step = 0; step < 2; ++step)
            QTest::keyClick(fixture.window().focusWidget(), Qt::Key_Right);
        QCOMPARE(fixture.window().currentPage()->heading().title().text(), u"Rules"_s);
        QCOMPARE(fixture.window().currentPage()->info().id, u"projects"_s);
        QCOMPARE(pages->currentItem()->text(), u"Rules"_s);

        fixture.session().signOut();
        fixture.broker.addUser(u"ida"_s, {u"auditor"_s});
        fixture.signIn(u"ida"_s);
        QCOMPARE(sidebarOf(fixture), u"Overview|Inbox|Secrets|Manage|Rules|Stores|Audit"_s);

        fixture.session().signOut();
        fixture.signIn(u"approver"_s);
        QCOMPARE(sidebarOf(fixture), u"Inbox|Secrets"_s);

        fixture.session().signOut();
        fixture.signIn(u"developer"_s);
        QCOMPARE(sidebarOf(fixture), u"Inbox|Secrets"_s);
        // The tabs are views of the secrets. No tab leads to another page.
        QCOMPARE(fixture.window().currentPage()->info().id, u"secrets"_s);
        for (int at = 0; at < tabs()->count(); ++at)
            QVERIFY(!fixture.window().page(tabs()->tabData(at).toString()));
        for (const QString &title : {u"Overview"_s, u"By folder"_s, u"Stores"_s, u"Jobs"_s}) {
            openResult(fixture, title, u"Go: "_s + title);
            QTRY_COMPARE(fixture.window().currentPage()->info().title, title);
        }
        QCOMPARE(sidebarOf(fixture), u"Inbox|Secrets|Manage|Stores"_s);
        fixture.window().showPage(u"secrets"_s);
        QCOMPARE(sidebarOf(fixture), u"Inbox|Secrets"_s);
    }

    void sidebarEntryAppearsWithAnyRelatedPermission()
    {
        const std::map<QString, QString> entries{
            {u"policy.edit"_s, u"Rules"_s},  {u"workflow.edit"_s, u"Rules"_s},
            {u"project.edit"_s, u"Rules"_s}, {u"user.edit"_s, u"People"_s},
            {u"role.edit"_s, u"People"_s},   {u"user_role.edit"_s, u"People"_s},
            {u"audit.read"_s, u"Audit"_s}};
        ConsoleFixture fixture;
        for (const auto &[permission, entry] : entries) {
            fixture.addRole(permission, "[\"" + permission.toLatin1() + "\"]");
            fixture.broker.addUser(permission, {permission});
            fixture.signIn(permission);
            QCOMPARE(permission + u' ' + sidebarOf(fixture),
                     permission + u" Overview|Inbox|Manage|"_s + entry);
            fixture.session().signOut();
        }
    }

    void searchFindsSidebarEntryByItsName()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        openResult(fixture, u"rules"_s, u"Go: Rules"_s);
        QTRY_COMPARE(fixture.window().currentPage()->info().id, u"policies"_s);
    }

    void allRequestsCommandOpensInboxWithoutFilters()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        openResult(fixture, u"All requests"_s, u"Go: All requests"_s);
        QTRY_VERIFY(qobject_cast<console::InboxPage *>(fixture.window().currentPage()));
        QCOMPARE(qobject_cast<console::InboxPage *>(fixture.window().currentPage())->view(),
                 console::InboxPage::View::All);
    }

    void pageIsCreatedOnFirstOpen()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        const auto rolePages = [&] {
            return fixture.window().findChildren<console::Page *>(u"roles"_s);
        };
        QVERIFY(fixture.window().pageInfo(u"roles"_s));
        QVERIFY(rolePages().isEmpty());
        for (const QString &id : {u"roles"_s, u"users"_s, u"roles"_s})
            fixture.window().showPage(id);
        QCOMPARE(rolePages(), QList{fixture.window().currentPage()});
    }

    void userNameButtonHasAccountMenu()
    {
        ConsoleFixture fixture;
        fixture.broker.sql("UPDATE users SET display_name = 'R&D' WHERE email LIKE 'developer@%'");
        fixture.signIn(u"developer"_s);
        const auto *name = ConsoleFixture::child<QToolButton>(&fixture.window(), u"account"_s);
        QVERIFY(name->isVisible() && name->shortcut().isEmpty());
        QCOMPARE(name->accessibleName(), u"R&D"_s);
        QStringList items;
        for (const QAction *item : name->menu()->actions())
            items.append(item->text().remove(u'&'));
        QCOMPARE(items.join(u'|'),
                 u"New request…|Go|View||Change password…|Second factor…|My sessions…|Locks…||"
                 "Settings…|About Secret Broker||Sign in|Lock|Sign out|Quit"_s);
        test::triggerMenu(fixture.window(), u"Sign &out"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !fixture.session().isSignedIn(); }));
    }

    void menuIsAvailableBeforeLogin()
    {
        ConsoleFixture fixture;
        fixture.window().askForLogin();
        QVERIFY(QTest::qWaitForWindowActive(&fixture.window(), test::deadlineMs));
        const auto buttons = fixture.window().findChildren<QToolButton *>(u"menu"_s);
        QVERIFY(std::ranges::any_of(buttons, &QWidget::isVisible));
        QTest::keyClick(&fixture.window(), Qt::Key_F10);
        QVERIFY(fixture.window().menu().isVisible());
        fixture.window().menu().close();
        QVERIFY(QTest::qWaitForWindowActive(&fixture.window(), test::deadlineMs));
        QTest::keyClick(&fixture.window(), Qt::Key_Comma, Qt::ControlModifier);
        fixture.dialog<console::SettingsDialog>()->reject();
    }

    void productionServerShowsEnvironmentChip()
    {
        ConsoleFixture fixture;
        console::ConnectionProfile profile = fixture.store().profiles().front();
        profile.environment = console::EnvironmentKind::Production;
        fixture.store().save(profile);
        fixture.signIn(u"approver"_s);
        const auto *chip = ConsoleFixture::child<QLabel>(&fixture.window(), u"environmentChip"_s);
        QVERIFY(chip->isVisible());
        QCOMPARE(chip->text(), u"Production"_s);
    }

    void commandPaletteFindsUsersSecretsAndRequests()
    {
        ConsoleFixture fixture;
        const test::SeededData data = test::seed(fixture.broker);
        fixture.signIn(u"ann"_s);
        const auto comesToShow = [&](const QString &page, const QString &fact,
                                     const QString &text) {
            return ConsoleFixture::waitFor(
                [&] { return test::factIn(fixture.window().page(page), fact).contains(text); });
        };
        openResult(fixture, u"zoe"_s, u"User: zoe@example.org"_s);
        QTRY_VERIFY(
            test::detailTextIn(fixture.window().page(u"users"_s)).contains(u"zoe@example.org"_s));
        openResult(fixture, u"relay eu-1"_s, u"Secret: eu-1:mail/relay"_s);
        QVERIFY(comesToShow(u"secrets"_s, u"About"_s, u"app:mail"_s));
        openResult(fixture, u"vault/eu-1:shop/search"_s, u"Secret: eu-1:shop/search"_s);
        QVERIFY(comesToShow(u"secrets"_s, u"About"_s, u"app:search"_s));
        openResult(fixture, u"eu-1:mail/relay"_s, u"Secret: eu-1:mail/relay"_s);
        QVERIFY(comesToShow(u"secrets"_s, u"About"_s, u"app:mail"_s));
        openResult(fixture, u"leaked dora"_s, u"Request: eu-1:shop/database"_s);
        QVERIFY(comesToShow(u"inbox"_s, u"Reason"_s, u"leaked into a log"_s));

        test::triggerMenu(fixture.window(), u"&Search…"_s);
        auto *palette = fixture.dialog<console::CommandPalette>();
        test::typeInto(palette, u"words"_s, u"xyzzy"_s);
        const auto *nothing = ConsoleFixture::child<QLabel>(palette, u"nothing"_s);
        QVERIFY(ConsoleFixture::waitFor([&] {
            return nothing->isVisible() && nothing->text() == u"No results for “xyzzy”."_s;
        }));
    }

    void windowPositionIsRestoredFromTray()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"approver"_s);
        console::MainWindow &window = fixture.window();
        window.setHasTray(true);
        window.resize(window.minimumSize());
        window.move(0, 40);
        test::settle();
        const int top = window.y();
        window.close();
        const auto *question = fixture.dialog<QMessageBox>();
        // Qt's own icon has white, grey and black.
        const QImage icon = question->iconPixmap().toImage();
        for (int at = 0; at < icon.width(); ++at)
            QVERIFY(icon.pixelColor(at, icon.height() / 2) != QColor(Qt::white));
        QCOMPARE(question->defaultButton()->property("tone").toString(), u"primary"_s);
        ConsoleFixture::click(question->defaultButton());
        QVERIFY(ConsoleFixture::waitFor([&] { return !window.isVisible(); }));
        // As a window manager does it with a window that is gone.
        window.move(0, 0);
        window.raiseUp();
        QVERIFY(ConsoleFixture::waitFor([&] { return window.y() == top; }));
    }

    void formErrorUpdatesWhenServerIsBackOnline()
    {
        test::ProxiedFixture fixture;
        fixture.signIn(u"admin"_s);
        test::clickOn(fixture.page<console::ObjectPage>(u"projects"_s), u"newProject"_s);
        auto *dialog = fixture.dialog<console::FormDialog>();
        test::typeInto(dialog, u"name"_s, u"shop"_s);
        fixture.proxy.spoil("POST /api/v1/projects", {.cut = true});
        test::clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !dialog->problem().isEmpty(); }));
        QVERIFY2(dialog->problem().startsWith(u"The server did not respond."_s) &&
                     !dialog->problem().contains(u"POST"_s),
                 qPrintable(dialog->problem()));
        fixture.proxy.spoilNothing();
        fixture.session().retryNow();
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return dialog->problem() == u"The server is back online. Try again."_s; }));
    }

    void aMissingPermissionIsExplainedOnce()
    {
        ConsoleFixture fixture;
        fixture.broker.grant(fixture.broker.addUser(u"nina"_s), u"developer"_s,
                             R"({"secret_ref_prefix":"shop/"})");
        fixture.signIn(u"nina"_s);
        QStringList texts;
        const auto note = [&texts](const auto &response) {
            texts.append(response ? QString() : console::problemText(response.error()));
        };
        QObject context;
        fixture.session().audit().list({}, {}, &context, note);
        QVERIFY(ConsoleFixture::waitFor([&] { return texts.size() == 1; }));
        QCOMPARE(texts.back(), u"You need a role, granted without a scope, that lets you read the "
                               u"audit trail. Ask an administrator."_s);
        client::RequestDraft draft;
        draft.targetProviderType = u"file"_s;
        draft.targetSecretRef = u"payroll/db"_s;
        fixture.session().requests().submitRead(draft, {}, client::IdempotencyKey().text(),
                                                &context, note);
        QVERIFY(ConsoleFixture::waitFor([&] { return texts.size() == 2; }));
        QCOMPARE(texts.back(), u"To read all keys in the file secret “payroll/db”, you need a role "
                               u"that lets you request changes and reads. Ask an administrator."_s);
    }
};

QTEST_MAIN(TestWindow)
#include "tst_window.moc"
