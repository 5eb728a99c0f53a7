// Password changes. A required one follows the login directly and blocks everything else.
#include "console/login/change_password_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/admin_clicks.h"

#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::ChangePasswordDialog;
using console::Session;
using test::ConsoleFixture;

namespace {

const QString newPassword = u"another long password"_s;

QString oldPassword()
{
    return QString::fromLatin1(test::BrokerFixture::password);
}

void demandNewPassword(ConsoleFixture &fixture)
{
    fixture.broker.sql(
        "UPDATE users SET password_needs_change = true WHERE email LIKE 'approver@%'");
}

ChangePasswordDialog *dialogAfterLogin(ConsoleFixture &fixture)
{
    demandNewPassword(fixture);
    fixture.window().askForLogin();
    auto *login = fixture.dialog<console::LoginDialog>();
    ConsoleFixture::child<QLineEdit>(login, u"email"_s)->setText(u"approver@example.org"_s);
    ConsoleFixture::child<QLineEdit>(login, u"password"_s)->setText(oldPassword());
    ConsoleFixture::click(ConsoleFixture::child<QPushButton>(login, u"send"_s));
    auto *dialog = fixture.dialog<ChangePasswordDialog>();
    if (!ConsoleFixture::waitFor([&] { return fixture.window().loginDialog() == nullptr; }))
        qFatal("the login stays open");
    return dialog;
}

void type(ChangePasswordDialog *dialog, const QString &wanted, const QString &again)
{
    ConsoleFixture::child<QLineEdit>(dialog, u"wanted"_s)->setText(wanted);
    ConsoleFixture::child<QLineEdit>(dialog, u"again"_s)->setText(again);
    ConsoleFixture::click(ConsoleFixture::child<QPushButton>(dialog, u"send"_s));
}

} // namespace

class TestChangePassword : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        // No service of the desktop answers at this address.
        qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nonexistent");
    }

    void requiredPasswordChangeCompletesSignIn()
    {
        ConsoleFixture fixture;
        const QPointer<ChangePasswordDialog> dialog = dialogAfterLogin(fixture);
        QCOMPARE(fixture.session().state(), Session::State::PasswordDue);
        QVERIFY(!fixture.window().currentPage());
        QCOMPARE(ConsoleFixture::child<QLineEdit>(dialog, u"current"_s)->text(), oldPassword());
        type(dialog, newPassword, newPassword);
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog.isNull(); }));
        QCOMPARE(fixture.broker.count("users WHERE password_needs_change"), 0);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"empty"_s; }));
        QVERIFY(!fixture.window().loginDialog());
    }

    void signedInUserCanChangePassword()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"approver"_s);
        test::triggerMenu(fixture.window(), u"Change &password…"_s);
        const QPointer<ChangePasswordDialog> dialog = fixture.dialog<ChangePasswordDialog>();
        ConsoleFixture::child<QLineEdit>(dialog, u"current"_s)->setText(oldPassword());
        type(dialog, newPassword, newPassword);
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog.isNull(); }));
        QVERIFY(fixture.session().isSignedIn());
        QVERIFY(!fixture.window().loginDialog());
        QCOMPARE(fixture.window().currentPage()->notice(), u"Your password was changed."_s);
        QCOMPARE(fixture.broker.count(
                     "audit_events WHERE action = 'auth.password' AND status = 'success'"),
                 1);
    }

    void cancellingPasswordChangeKeepsStoredSession()
    {
        ConsoleFixture fixture;
        console::ConnectionProfile profile = fixture.store().profiles().front();
        profile.isLoginRemembered = true;
        fixture.store().save(profile);
        fixture.session().signIn(
            profile, u"approver@example.org"_s,
            core::SecretBytes::copyOf(std::string_view(oldPassword().toStdString())));
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
        test::triggerMenu(fixture.window(), u"Change &password…"_s);
        const QPointer<ChangePasswordDialog> dialog = fixture.dialog<ChangePasswordDialog>();
        dialog->reject();
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog.isNull(); }));
        // The keychain is missing, so a session that is stored again would be forgotten. Calls run
        // in order, so this reply is the last one.
        console::CredentialStore keychain;
        bool hasResponded = false;
        keychain.read(u"any"_s, &fixture.window(),
                      [&](const console::KeychainResponse &) { hasResponded = true; });
        QVERIFY(ConsoleFixture::waitFor([&] { return hasResponded; }));
        const auto kept = fixture.store().find(profile.id);
        QVERIFY(kept && kept->isLoginRemembered);
    }

    void badInputIsReportedAndCanBeFixed()
    {
        ConsoleFixture fixture;
        ChangePasswordDialog *dialog = dialogAfterLogin(fixture);
        auto *current = ConsoleFixture::child<QLineEdit>(dialog, u"current"_s);
        type(dialog, u"short"_s, u"short"_s);
        QVERIFY2(dialog->problem().contains(u"at least 12"_s), qPrintable(dialog->problem()));
        type(dialog, newPassword, u"another long passwort"_s);
        QVERIFY2(dialog->problem().contains(u"do not match"_s), qPrintable(dialog->problem()));
        type(dialog, u"approver@example.org"_s, u"approver@example.org"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return dialog->problem().contains(u"ust not be the same as the email"_s); }));
        type(dialog, u"password1234"_s, u"password1234"_s);
        QTRY_VERIFY(dialog->problem().contains(u"too easy to guess"_s));
        QCOMPARE(current->text(), oldPassword());
        current->setText(u"wrong"_s);
        type(dialog, newPassword, newPassword);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return dialog->problem().contains(u"current password is incorrect"_s); }));
        QVERIFY(current->text().isEmpty());
        QCOMPARE(fixture.session().state(), Session::State::PasswordDue);
        current->setText(oldPassword());
        type(dialog, newPassword, newPassword);
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
    }

    void decliningRequiredPasswordChangeSignsOutAndShowsReason()
    {
        ConsoleFixture fixture;
        const QPointer<ChangePasswordDialog> dialog = dialogAfterLogin(fixture);
        dialog->reject();
        QCOMPARE(fixture.session().state(), Session::State::SignedOut);
        QVERIFY(fixture.session().token().isEmpty());
        const auto *reason = ConsoleFixture::child<console::Banner>(
            fixture.dialog<console::LoginDialog>(), u"reason"_s);
        QVERIFY2(reason->text().contains(u"needs a new password"_s), qPrintable(reason->text()));
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fixture.broker.count("sessions WHERE revoked_at IS NULL") == 0; }));
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog.isNull(); }));
        QCOMPARE(fixture.broker.count("users WHERE password_needs_change"), 1);
    }

    void passwordChangeRequiredMidSessionReturnsToSamePage()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        demandNewPassword(fixture);
        QVERIFY(ConsoleFixture::waitFor([&] {
            inbox->refresh();
            return fixture.session().state() == Session::State::PasswordDue;
        }));
        auto *dialog = fixture.dialog<ChangePasswordDialog>();
        auto *current = ConsoleFixture::child<QLineEdit>(dialog, u"current"_s);
        QVERIFY(current->text().isEmpty());
        QVERIFY(!inbox->isVisible());
        current->setText(oldPassword());
        type(dialog, newPassword, newPassword);
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
        QCOMPARE(fixture.window().currentPage(), inbox);
    }
};

QTEST_MAIN(TestChangePassword)
#include "tst_change_password.moc"
