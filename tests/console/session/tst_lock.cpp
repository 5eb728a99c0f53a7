// Open dialogs and values when the window is locked, the session ends or another user signs in.
// Other users must not see them. The same user keeps everything that may be kept.
#include "console/agents/create_agent_dialog.h"
#include "console/forms/confirm_dialog.h"
#include "console/forms/edit_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/requests_page.h"
#include "console/requests/submit/submit_request_dialog.h"
#include "tests/console/support/admin_clicks.h"

#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::Session;
using console::SubmitRequestDialog;
using test::clickOn;
using test::ConsoleBench;

namespace {

SubmitRequestDialog *openSubmit(ConsoleBench &bench)
{
    clickOn(bench.page<console::RequestsPage>(u"requests"_s), u"newRequest"_s);
    auto *dialog = bench.dialog<SubmitRequestDialog>();
    ConsoleBench::child<QComboBox>(dialog, u"provider"_s)->setCurrentText(u"file"_s);
    test::typeInto(dialog, u"secret"_s, u"shop/db"_s);
    ConsoleBench::child<QPlainTextEdit>(dialog, u"justification"_s)->setPlainText(u"rotate"_s);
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

void endSession(ConsoleBench &bench)
{
    bench.broker.sql("UPDATE sessions SET revoked_at = now()");
}

} // namespace

class TestLock : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void aLockedWindowHidesItsDialogsAndForgetsValues()
    {
        ConsoleBench bench;
        bench.signIn(u"developer"_s);
        SubmitRequestDialog *dialog = openSubmit(bench);
        QCOMPARE(valueIn(dialog), "hidden"_ba);
        bench.session().lock();
        QVERIFY(!dialog->isVisible());
        QCOMPARE(valueIn(dialog), ""_ba);
        // Without a login, nothing is accessible.
        bench.dialog<console::LoginDialog>()->reject();
        QTest::qWait(100);
        QVERIFY(bench.window().loginDialog()->isVisible());
        QVERIFY(!dialog->isVisible());
        QVERIFY(!bench.window().currentPage()->isVisible());

        bench.signIn(u"developer"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return dialog->isVisible(); }));
        QCOMPARE(ConsoleBench::child<QLineEdit>(dialog, u"secret"_s)->text(), u"shop/db"_s);
        QCOMPARE(dialog->keys().keys(), QStringList{u"PASSWORD"_s});
    }

    void somebodyElseFindsNoDialogOfTheFirst()
    {
        ConsoleBench bench;
        QCOMPARE(
            bench.broker.post(u"/api/v1/roles"_s, u"admin"_s, R"({"name":"gone","permissions":[]})")
                .status,
            201);
        bench.signIn(u"admin"_s);
        auto *roles = bench.page<console::ObjectPage>(u"roles"_s);
        test::chooseRow(roles, u"gone"_s);
        clickOn(roles, u"deleteRole"_s);
        // Both dialogs refer to pages that are deleted with their user.
        const QPointer<console::ConfirmDialog> confirm = bench.dialog<console::ConfirmDialog>();
        // A keyboard shortcut could press this button behind the first dialog.
        ConsoleBench::child<QPushButton>(bench.page<console::ObjectPage>(u"assignments"_s),
                                         u"grantRole"_s)
            ->click();
        const QPointer<console::EditDialogBase> grant =
            bench.dialog<console::EditDialogBase>(u"grantRoleDialog"_s);
        bench.session().lock();
        bench.signIn(u"developer"_s);
        QVERIFY(confirm.isNull());
        QVERIFY(grant.isNull());
        QVERIFY(!bench.window().page(u"roles"_s));
        QCOMPARE(bench.broker.count("roles WHERE name = 'gone'"), 1);
    }

    void anEndedSessionLosesNothing()
    {
        ConsoleBench bench;
        bench.signIn(u"developer"_s);
        SubmitRequestDialog *dialog = openSubmit(bench);
        auto *secret = ConsoleBench::child<QLineEdit>(dialog, u"secret"_s);
        secret->setFocus();
        secret->setCursorPosition(4);
        endSession(bench);
        bench.window().currentPage()->refresh();
        QVERIFY(ConsoleBench::waitFor(
            [&] { return bench.session().state() == Session::State::Expired; }));
        QVERIFY(!dialog->isVisible());
        // The user can cancel the login and start it again later.
        bench.dialog<console::LoginDialog>()->reject();
        QVERIFY(ConsoleBench::waitFor([&] { return !bench.window().loginDialog(); }));
        auto *banner = ConsoleBench::child<console::Banner>(&bench.window(), u"expired"_s);
        QVERIFY(banner->isVisible());
        ConsoleBench::click(banner->findChild<QPushButton *>());
        bench.signIn(u"developer"_s);
        QVERIFY(!banner->isVisible());
        QVERIFY(ConsoleBench::waitFor([&] { return dialog->isVisible(); }));
        QCOMPARE(valueIn(dialog), "hidden"_ba);
        // The next letter replaces nothing.
        QCOMPARE(dialog->focusWidget(), secret);
        QVERIFY(!secret->hasSelectedText());
        QCOMPARE(secret->cursorPosition(), 4);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return bench.broker.count("access_requests") == 1; }));
    }

    void anEndedSessionIsLockedWhenNobodyIsThere()
    {
        ConsoleBench bench;
        bench.signIn(u"developer"_s);
        SubmitRequestDialog *dialog = openSubmit(bench);
        endSession(bench);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleBench::waitFor(
            [&] { return bench.session().state() == Session::State::Expired; }));
        QVERIFY(bench.window().idleLock().isWatching());
        bench.session().lock();
        QCOMPARE(valueIn(dialog), ""_ba);
        QVERIFY(!bench.window().currentPage()->isVisible());
    }

    void aSecretShownOnceGoesWithTheLock()
    {
        ConsoleBench bench;
        bench.signIn(u"admin"_s);
        clickOn(bench.page<console::ObjectPage>(u"agents"_s), u"newAgent"_s);
        const QPointer<console::MintAgentDialog> dialog = bench.dialog<console::MintAgentDialog>();
        test::typeInto(dialog, u"name"_s, u"eu"_s);
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return !dialog->secret().lines().value().isEmpty(); }));
        bench.session().lock();
        QVERIFY(dialog->secret().lines().value().isEmpty());
        bench.signIn(u"admin"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return dialog->isVisible(); }));
        QVERIFY2(dialog->problem().contains(u"locked"_s), qPrintable(dialog->problem()));
        dialog->reject();
        QVERIFY(ConsoleBench::waitFor([&] { return dialog.isNull(); }));
    }

    void whoMayDoLessSeesLess()
    {
        ConsoleBench bench;
        bench.broker.submitPatch();
        bench.signIn(u"approver"_s);
        QVERIFY(bench.window().page(u"inbox"_s));
        bench.window().showPage(u"requests"_s);
        bench.broker.sql("DELETE FROM user_roles USING users u WHERE u.id = user_id AND "
                         "u.display_name = 'approver'");
        bench.session().lock();
        bench.signIn(u"approver"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return !bench.window().page(u"inbox"_s); }));
        QCOMPARE(bench.window().currentPage()->info().id, u"requests"_s);
    }

    void aNewRoleShowsByItself()
    {
        ConsoleBench bench;
        bench.signIn(u"admin"_s);
        // Users who manage roles receive role events.
        QVERIFY(ConsoleBench::waitFor([&] { return bench.session().isLive(); }));
        QVERIFY(bench.window().page(u"policies"_s));
        bench.broker.sql("UPDATE roles SET permissions = permissions - 'policy.edit' WHERE name = "
                         "'admin'");
        QCOMPARE(
            bench.broker.post(u"/api/v1/roles"_s, u"admin"_s, R"({"name":"r","permissions":[]})")
                .status,
            201);
        QVERIFY(ConsoleBench::waitFor([&] { return !bench.window().page(u"policies"_s); }));
    }
};

QTEST_MAIN(TestLock)
#include "tst_lock.moc"
