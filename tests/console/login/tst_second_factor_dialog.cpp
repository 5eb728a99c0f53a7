// The second factor in the console: the code at the sign-in, and how users enable and disable it.
#include "console/forms/confirm_dialog.h"
#include "console/login/change_password_dialog.h"
#include "console/login/second_factor_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/detail_reader.h"
#include "tests/console/support/own_factor.h"
#include "tests/console/support/shown_once.h"

#include <QCheckBox>
#include <QDesktopServices>
#include <QDialogButtonBox>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::SecondFactorDialog;
using console::Session;
using test::clickOn;
using test::ConsoleFixture;
using test::typeInto;

namespace {

QString userPassword()
{
    return QString::fromLatin1(test::BrokerFixture::password);
}

/// Types the password and returns the form.
console::LoginDialog *typePassword(ConsoleFixture &fixture, const QString &name)
{
    fixture.window().askForLogin();
    auto *login = fixture.dialog<console::LoginDialog>();
    typeInto(login, u"email"_s, name + u"@example.org"_s);
    typeInto(login, u"password"_s, userPassword());
    clickOn(login, u"send"_s);
    return login;
}

/// Types a code into the field that has the focus, and presses Enter.
void enterCode(QWidget *form, const QByteArray &code)
{
    auto *field = ConsoleFixture::child<QLineEdit>(form, u"code"_s);
    if (!ConsoleFixture::waitFor([&] { return field->isVisible() && field->isEnabled(); }))
        qFatal("nobody asks for a code");
    if (field->window()->focusWidget() != field)
        qFatal("the field for the code has no focus");
    QTest::keyClicks(field, QString::fromLatin1(code));
    QTest::keyClick(field, Qt::Key_Return);
}

SecondFactorDialog *openFromMenu(ConsoleFixture &fixture)
{
    test::triggerMenu(fixture.window(), u"Second &factor…"_s);
    auto *dialog = fixture.dialog<SecondFactorDialog>();
    auto *password = ConsoleFixture::child<QLineEdit>(dialog, u"password"_s);
    if (!ConsoleFixture::waitFor([&] { return password->isVisible(); }))
        qFatal("no password is asked: %s", qPrintable(dialog->problem()));
    return dialog;
}

QString textIn(SecondFactorDialog *dialog)
{
    return ConsoleFixture::child<QLabel>(dialog, u"text"_s)->text();
}

/// Scans the QR code, so to speak.
test::AuthenticatorApp appWithKeyOf(SecondFactorDialog *dialog)
{
    auto *key = ConsoleFixture::child<console::AppKeyView>(dialog, u"appKey"_s);
    if (!ConsoleFixture::waitFor([&] { return key->isVisible() && !key->key().isEmpty(); }))
        qFatal("no key is shown: %s", qPrintable(dialog->problem()));
    return test::AuthenticatorApp(core::toText(key->key()));
}

/// Waits for the recovery codes and copies them.
QStringList storeCodesOf(SecondFactorDialog *dialog)
{
    const QStringList codes = QString::fromUtf8(test::shownOnce(dialog)).split(u'\n');
    dialog->reject();
    if (!dialog->isVisible())
        qFatal("the codes are lost");
    if (!dialog->problem().contains(u"not copied or saved “Recovery codes”"_s))
        qFatal("the dialog says: %s", qPrintable(dialog->problem()));
    test::copyShown(dialog);
    return codes;
}

} // namespace

class TestSecondFactorDialog : public QObject
{
    Q_OBJECT

public Q_SLOTS:

    void visit(const QUrl &url) { m_opened = url; }

private:
    QUrl m_opened;

private Q_SLOTS:

    void theSignInAsksForTheCode()
    {
        ConsoleFixture fixture;
        const test::OwnFactor factor = test::enableSecondFactor(fixture.broker, u"developer"_s);
        console::LoginDialog *login = typePassword(fixture, u"developer"_s);
        enterCode(login, "000000");
        auto *fault = ConsoleFixture::child<QLabel>(login, u"fault-code"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fault->isVisible(); }));
        QVERIFY2(fault->text().contains(u"code is incorrect"_s), qPrintable(fault->text()));
        // This user has no security key.
        QVERIFY(!ConsoleFixture::child<QPushButton>(login, u"openKeyPage"_s)->isVisible());
        enterCode(login, factor.app.code());
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
        QCOMPARE(fixture.session().user().email, u"developer@example.org"_s);
        // Without the phone.
        fixture.session().signOut();
        login = typePassword(fixture, u"developer"_s);
        enterCode(login, factor.recoveryCodes.front().toLower().toLatin1());
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
    }

    void signInAcceptsSecurityKeyCode()
    {
        QDesktopServices::setUrlHandler(u"https"_s, this, "visit");
        const QUrl site(u"https://broker.example.org"_s);
        ConsoleFixture fixture(
            [&site](config::ServerConfig &config) { config.publicUrl = site.toString(); });
        const test::OwnFactor factor = test::enableSecondFactor(fixture.broker, u"developer"_s);
        const test::SoftSecurityKey key = test::addSecurityKey(fixture.broker, u"developer"_s, site,
                                                               factor.recoveryCodes.front());
        console::LoginDialog *login = typePassword(fixture, u"developer"_s);
        auto *open = ConsoleFixture::child<QPushButton>(login, u"openKeyPage"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return open->isVisible(); }));
        open->click();
        QCOMPARE(m_opened.toString(), u"https://broker.example.org/security-key"_s);
        // The offer stays after a wrong code.
        enterCode(login, "000000");
        auto *fault = ConsoleFixture::child<QLabel>(login, u"fault-code"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fault->isVisible(); }));
        QVERIFY(open->isVisible());
        enterCode(login, test::codeOf(fixture.broker, key));
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
        QDesktopServices::unsetUrlHandler(u"https"_s);
    }

    void secondFactorCanBeDisabledWithSecurityKey()
    {
        const QUrl site(u"https://broker.example.org"_s);
        ConsoleFixture fixture(
            [&site](config::ServerConfig &config) { config.publicUrl = site.toString(); });
        const test::OwnFactor factor = test::enableSecondFactor(fixture.broker, u"developer"_s);
        const test::SoftSecurityKey key = test::addSecurityKey(fixture.broker, u"developer"_s, site,
                                                               factor.recoveryCodes.front());
        enterCode(typePassword(fixture, u"developer"_s), factor.app.code());
        QVERIFY(ConsoleFixture::waitFor([&] { return !fixture.window().loginDialog(); }));
        SecondFactorDialog *dialog = openFromMenu(fixture);
        typeInto(dialog, u"password"_s, userPassword());
        clickOn(dialog, u"send"_s);
        dialog->reject();
        QVERIFY(!dialog->problem().isEmpty());
        const auto *page = ConsoleFixture::child<QPushButton>(dialog, u"openKeyPage"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return page->isVisible(); }));
        QCOMPARE(dialog->problem(), QString());
        enterCode(dialog, test::codeOf(fixture.broker, key));
        // Cancelling would not stop the server.
        dialog->reject();
        QVERIFY(dialog->isVisible());
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return textIn(dialog).startsWith(u"Your second factor is disabled."_s); }));
        QCOMPARE(dialog->problem(), QString());
    }

    void goingBackFromCodePromptClearsPassword()
    {
        ConsoleFixture fixture;
        (void)test::enableSecondFactor(fixture.broker, u"developer"_s);
        console::LoginDialog *login = typePassword(fixture, u"developer"_s);
        auto *code = ConsoleFixture::child<QLineEdit>(login, u"code"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return code->isVisible(); }));
        login->reject();
        auto *password = ConsoleFixture::child<QLineEdit>(login, u"password"_s);
        QVERIFY(password->isVisible() && !code->isVisible());
        QVERIFY(password->text().isEmpty());
        QCOMPARE(fixture.session().state(), Session::State::SignedOut);
    }

    void signInAfterPasswordChangeRequiresSecondFactorCode()
    {
        ConsoleFixture fixture;
        const test::OwnFactor factor = test::enableSecondFactor(fixture.broker, u"developer"_s);
        enterCode(typePassword(fixture, u"developer"_s), factor.app.code());
        QVERIFY(ConsoleFixture::waitFor([&] { return !fixture.window().loginDialog(); }));
        test::forgetUsedCodes(fixture.broker);
        test::triggerMenu(fixture.window(), u"Change &password…"_s);
        auto *dialog = fixture.dialog<console::ChangePasswordDialog>();
        typeInto(dialog, u"current"_s, userPassword());
        for (const QString &field : {u"wanted"_s, u"again"_s})
            typeInto(dialog, field, u"another long password"_s);
        clickOn(dialog, u"send"_s);
        // The form has the new password already.
        enterCode(fixture.dialog<console::LoginDialog>(), factor.app.code());
        QVERIFY(ConsoleFixture::waitFor([&] { return !fixture.window().loginDialog(); }));
        QVERIFY(fixture.session().isSignedIn());
    }

    void secondFactorCanBeEnabledAndDisabled()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        QPointer<SecondFactorDialog> dialog = openFromMenu(fixture);
        typeInto(dialog, u"password"_s, u"wrong"_s);
        clickOn(dialog, u"send"_s);
        auto *fault = ConsoleFixture::child<QLabel>(dialog, u"fault-password"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fault->isVisible(); }));
        // A wrong password ends no session.
        QVERIFY(fixture.session().isSignedIn());
        typeInto(dialog, u"password"_s, userPassword());
        clickOn(dialog, u"send"_s);
        const test::AuthenticatorApp app = appWithKeyOf(dialog);
        QVERIFY(ConsoleFixture::child<QWidget>(dialog, u"qrCode"_s)->isVisible());
        clickOn(dialog, u"copyKey"_s);
        const QString note = ConsoleFixture::child<QLabel>(dialog, u"copyNote"_s)->text();
        QVERIFY2(note.startsWith(u"Copied."_s), qPrintable(note));
        ConsoleFixture::child<QLineEdit>(dialog, u"code"_s)->setFocus();
        enterCode(dialog, app.code());
        QCOMPARE(storeCodesOf(dialog).size(), 10);
        dialog->reject();
        test::waitUntilClosed(dialog.data());
        QCOMPARE(fixture.broker.count("users WHERE second_factor"), 1);

        test::forgetUsedCodes(fixture.broker);
        dialog = openFromMenu(fixture);
        QVERIFY2(textIn(dialog).contains(u"10 recovery codes"_s), qPrintable(textIn(dialog)));
        QVERIFY2(textIn(dialog).contains(u"lost your phone"_s), qPrintable(textIn(dialog)));
        typeInto(dialog, u"password"_s, userPassword());
        typeInto(dialog, u"code"_s, QString::fromLatin1(app.code()));
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return textIn(dialog).startsWith(u"Your second factor is disabled."_s); }));
        QCOMPARE(fixture.broker.count("users WHERE second_factor"), 0);
        dialog->reject();
        test::waitUntilClosed(dialog.data());
        QVERIFY(fixture.session().isSignedIn());
    }

    void setupSaysThatItWillRevokeApiTokens()
    {
        ConsoleFixture fixture;
        fixture.broker.makeToken(u"developer"_s);
        fixture.signIn(u"developer"_s);
        const QPointer<SecondFactorDialog> dialog = openFromMenu(fixture);
        QTRY_VERIFY(textIn(dialog).contains(u"revoke your API tokens"_s));
        typeInto(dialog, u"password"_s, userPassword());
        clickOn(dialog, u"send"_s);
        const test::AuthenticatorApp app = appWithKeyOf(dialog);
        ConsoleFixture::child<QLineEdit>(dialog, u"code"_s)->setFocus();
        enterCode(dialog, app.code());
        QCOMPARE(storeCodesOf(dialog).size(), 10);
        QCOMPARE(fixture.broker.count("api_tokens WHERE revoked_at IS NULL"), 0);
    }

    void requiredSecondFactorIsSetUpBeforeSignInCompletes()
    {
        ConsoleFixture fixture(
            [](config::ServerConfig &config) { config.requiresSecondFactor = true; });
        (void)typePassword(fixture, u"developer"_s);
        // The password was typed a moment ago.
        const QPointer<SecondFactorDialog> dialog = fixture.dialog<SecondFactorDialog>();
        QVERIFY(!dialog->isWindow());
        const test::AuthenticatorApp app = appWithKeyOf(dialog);
        QCOMPARE(fixture.session().state(), Session::State::SecondFactorDue);
        QVERIFY(!fixture.window().currentPage());
        enterCode(dialog, app.code());
        QCOMPARE(storeCodesOf(dialog).size(), 10);
        auto *go = dialog->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Cancel);
        QCOMPARE(go->text(), u"Continue"_s);
        ConsoleFixture::click(go);
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog.isNull(); }));
        QVERIFY(fixture.window().page(u"secrets"_s)->isVisible());
    }

    void decliningRequiredSetupSignsOut()
    {
        ConsoleFixture fixture(
            [](config::ServerConfig &config) { config.requiresSecondFactor = true; });
        (void)typePassword(fixture, u"developer"_s);
        auto *dialog = fixture.dialog<SecondFactorDialog>();
        (void)appWithKeyOf(dialog);
        dialog->reject();
        QCOMPARE(fixture.session().state(), Session::State::SignedOut);
        const auto *reason = ConsoleFixture::child<console::Banner>(
            fixture.dialog<console::LoginDialog>(), u"reason"_s);
        QVERIFY2(reason->text().contains(u"needs a second factor"_s), qPrintable(reason->text()));
        QCOMPARE(fixture.broker.count("users WHERE second_factor"), 0);
    }

    void lockingConsoleWipesSetupKey()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        SecondFactorDialog *dialog = openFromMenu(fixture);
        typeInto(dialog, u"password"_s, userPassword());
        clickOn(dialog, u"send"_s);
        (void)appWithKeyOf(dialog);
        fixture.session().lock();
        QVERIFY(!dialog->isVisible());
        auto *key = ConsoleFixture::child<console::AppKeyView>(dialog, u"appKey"_s);
        QVERIFY(key->key().isEmpty());
        fixture.signIn(u"developer"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return dialog->isVisible(); }));
        QVERIFY(ConsoleFixture::child<QLineEdit>(dialog, u"password"_s)->isVisible());
        QVERIFY(!key->isVisible());
    }

    void adminCanResetSecondFactor()
    {
        ConsoleFixture fixture;
        (void)test::enableSecondFactor(fixture.broker, u"developer"_s);
        fixture.signIn(u"admin"_s);
        auto *users = fixture.page<console::ObjectPage>(u"users"_s);
        test::chooseRow(users, u"developer"_s);
        test::press(users, u"resetSecondFactor"_s);
        const QPointer<QDialog> confirm = fixture.dialog<console::ConfirmDialog>();
        clickOn(confirm, u"send"_s);
        test::waitUntilClosed(confirm);
        QCOMPARE(fixture.broker.count("users WHERE second_factor"), 0);
    }
};

QTEST_MAIN(TestSecondFactorDialog)
#include "tst_second_factor_dialog.moc"
