// Open dialogs and values when the window is locked, the session ends or another user signs in.
// Other users must not see them. The same user keeps everything that may be kept.
#include "console/agents/create_agent_dialog.h"
#include "console/forms/confirm_dialog.h"
#include "console/forms/edit_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/settle.h"
#include "tests/console/support/shown_once.h"

#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::Session;
using console::SubmitRequestDialog;
using test::clickOn;
using test::ConsoleFixture;

namespace {

SubmitRequestDialog *openSubmit(ConsoleFixture &fixture)
{
    clickOn(fixture.allRequests(), u"newRequest"_s);
    auto *dialog = fixture.dialog<SubmitRequestDialog>();
    ConsoleFixture::child<QComboBox>(dialog, u"provider"_s)->setCurrentText(u"file"_s);
    test::typeInto(dialog, u"secret"_s, u"shop/db"_s);
    ConsoleFixture::child<QPlainTextEdit>(dialog, u"justification"_s)->setPlainText(u"rotate"_s);
    test::typeInto(dialog, u"key"_s, u"PASSWORD"_s);
    test::typeInto(dialog, u"value"_s, u"hidden"_s);
    return dialog;
}

QByteArray valueIn(SubmitRequestDialog *dialog)
{
    const auto values = dialog->keys().values();
    return values ? QByteArray(values->front().value.view().data(),
                               static_cast<qsizetype>(values->front().value.size()))
                  : QByteArray("none");
}

void endSession(ConsoleFixture &fixture)
{
    fixture.broker.sql("UPDATE sessions SET revoked_at = now()");
}

} // namespace

class TestLock : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void aLockedWindowHidesItsDialogsAndForgetsValues()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        SubmitRequestDialog *dialog = openSubmit(fixture);
        QCOMPARE(valueIn(dialog), "hidden"_ba);
        fixture.session().lock();
        QVERIFY(!dialog->isVisible());
        QCOMPARE(valueIn(dialog), ""_ba);
        // Without a login, nothing is accessible.
        fixture.dialog<console::LoginDialog>()->reject();
        test::settle();
        QVERIFY(fixture.window().loginDialog()->isVisible());
        QVERIFY(!dialog->isVisible());
        QVERIFY(!fixture.window().currentPage()->isVisible());

        fixture.signIn(u"developer"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog->isVisible(); }));
        QCOMPARE(ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s)->text(), u"shop/db"_s);
        QCOMPARE(dialog->keys().keys(), QStringList{u"PASSWORD"_s});
    }

    void previousUsersDialogsCloseWhenAnotherUserSignsIn()
    {
        ConsoleFixture fixture;
        QCOMPARE(fixture.broker
                     .post(u"/api/v1/roles"_s, u"admin"_s, R"({"name":"gone","permissions":[]})")
                     .status,
                 201);
        fixture.signIn(u"admin"_s);
        auto *roles = fixture.page<console::ObjectPage>(u"roles"_s);
        test::chooseRow(roles, u"gone"_s);
        clickOn(roles, u"deleteRole"_s);
        // Both dialogs refer to pages that are deleted with their user.
        const QPointer<console::ConfirmDialog> confirm = fixture.dialog<console::ConfirmDialog>();
        // A keyboard shortcut could press this button behind the first dialog.
        ConsoleFixture::child<QPushButton>(roles, u"grantRole"_s)->click();
        const QPointer<console::FormDialog> grant =
            fixture.dialog<console::FormDialog>(u"grantRoleDialog"_s);
        fixture.session().lock();
        fixture.signIn(u"developer"_s);
        QVERIFY(confirm.isNull());
        QVERIFY(grant.isNull());
        QVERIFY(!fixture.window().page(u"roles"_s));
        QCOMPARE(fixture.broker.count("roles WHERE name = 'gone'"), 1);
    }

    void formInputSurvivesSessionExpiry()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        SubmitRequestDialog *dialog = openSubmit(fixture);
        auto *secret = ConsoleFixture::child<QLineEdit>(dialog, u"secret"_s);
        secret->setFocus();
        secret->setCursorPosition(4);
        endSession(fixture);
        fixture.window().currentPage()->refresh();
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fixture.session().state() == Session::State::Expired; }));
        QVERIFY(!dialog->isVisible());
        // The user can cancel the login and start it again later.
        fixture.dialog<console::LoginDialog>()->reject();
        QVERIFY(ConsoleFixture::waitFor([&] { return !fixture.window().loginDialog(); }));
        auto *banner = ConsoleFixture::child<console::Banner>(&fixture.window(), u"expired"_s);
        QVERIFY(banner->isVisible());
        ConsoleFixture::click(banner->findChild<QPushButton *>());
        fixture.signIn(u"developer"_s);
        QVERIFY(!banner->isVisible());
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog->isVisible(); }));
        QCOMPARE(valueIn(dialog), "hidden"_ba);
        // The next letter replaces nothing.
        QCOMPARE(dialog->focusWidget(), secret);
        QVERIFY(!secret->hasSelectedText());
        QCOMPARE(secret->cursorPosition(), 4);
        clickOn(dialog, u"send"_s);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return fixture.broker.count("access_requests") == 1; }));
    }

    void idleLockStillAppliesAfterSessionExpires()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        SubmitRequestDialog *dialog = openSubmit(fixture);
        endSession(fixture);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fixture.session().state() == Session::State::Expired; }));
        QVERIFY(fixture.window().idleLock().isWatching());
        fixture.session().lock();
        QCOMPARE(valueIn(dialog), ""_ba);
        QVERIFY(!fixture.window().currentPage()->isVisible());
    }

    void lockWipesOneTimeSecret()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        clickOn(fixture.page<console::ObjectPage>(u"stores"_s), u"connectStore"_s);
        const QPointer<console::CreateAgentDialog> dialog =
            fixture.dialog<console::CreateAgentDialog>();
        test::typeInto(dialog, u"name"_s, u"eu"_s);
        test::chooseStoreType(dialog);
        clickOn(dialog, u"send"_s);
        QVERIFY(!test::shownOnce(dialog).isEmpty());
        fixture.session().lock();
        QVERIFY(test::shownOnce(dialog).isEmpty());
        fixture.signIn(u"admin"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog->isVisible(); }));
        QVERIFY2(dialog->problem().contains(u"locked"_s), qPrintable(dialog->problem()));
        dialog->reject();
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog.isNull(); }));
    }

    void tabsReflectLostPermissionsAfterUnlock()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        const auto tabs = [&] {
            return fixture.window().page(u"inbox"_s)->heading().tabs().count();
        };
        QVERIFY(tabs() > 1);
        fixture.window().showPage(u"inbox"_s);
        fixture.broker.sql("DELETE FROM user_roles USING users u WHERE u.id = user_id AND "
                           "u.display_name = 'approver'");
        fixture.session().lock();
        fixture.signIn(u"approver"_s);
        QTRY_COMPARE(tabs(), 1);
        QCOMPARE(fixture.window().currentPage()->info().id, u"inbox"_s);
    }

    void roleChangeUpdatesPagesWithoutNewSignIn()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"admin"_s);
        // Users who manage roles receive role events.
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isLive(); }));
        QVERIFY(fixture.window().page(u"policies"_s));
        fixture.broker.sql(
            "UPDATE roles SET permissions = permissions - 'policy.edit' - 'workflow.edit' "
            "WHERE name = 'admin'");
        QCOMPARE(
            fixture.broker.post(u"/api/v1/roles"_s, u"admin"_s, R"({"name":"r","permissions":[]})")
                .status,
            201);
        // Without the event, the console would notice after a minute.
        QTRY_VERIFY_WITH_TIMEOUT(!fixture.window().page(u"policies"_s), 40'000);
    }
};

QTEST_MAIN(TestLock)
#include "tst_lock.moc"
