// The second factor in the console: the code at the sign-in, and how users enable and disable it.
#include "console/forms/confirm_dialog.h"
#include "console/login/change_password_dialog.h"
#include "console/login/second_factor_dialog.h"
#include "console/pages/object_page.h"
#include "console/requests/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/own_factor.h"

#include <QCheckBox>
#include <QDesktopServices>
#include <QDialogButtonBox>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::SecondFactorDialog;
using console::Session;
using test::clickOn;
using test::ConsoleBench;
using test::typeInto;

namespace {

QString userPassword()
{
    return QString::fromLatin1(test::BrokerBench::password);
}

/// Types the password and returns the form.
console::LoginDialog *typePassword(ConsoleBench &bench, const QString &name)
{
    bench.window().askForLogin();
    auto *login = bench.dialog<console::LoginDialog>();
    typeInto(login, u"email"_s, name + u"@example.org"_s);
    typeInto(login, u"password"_s, userPassword());
    clickOn(login, u"send"_s);
    return login;
}

/// Types a code into the field that has the focus, and presses Enter.
void enterCode(QWidget *form, const QByteArray &code)
{
    auto *field = ConsoleBench::child<QLineEdit>(form, u"code"_s);
    if (!ConsoleBench::waitFor([&] { return field->isVisible() && field->isEnabled(); }))
        qFatal("nobody asks for a code");
    if (field->window()->focusWidget() != field)
        qFatal("the field for the code has no focus");
    QTest::keyClicks(field, QString::fromLatin1(code));
    QTest::keyClick(field, Qt::Key_Return);
}

SecondFactorDialog *openFromMenu(ConsoleBench &bench)
{
    test::triggerMenu(bench.window(), u"Second &factor…"_s);
    auto *dialog = bench.dialog<SecondFactorDialog>();
    auto *password = ConsoleBench::child<QLineEdit>(dialog, u"password"_s);
    if (!ConsoleBench::waitFor([&] { return password->isVisible(); }))
        qFatal("no password is asked: %s", qPrintable(dialog->problem()));
    return dialog;
}

QString textIn(SecondFactorDialog *dialog)
{
    return ConsoleBench::child<QLabel>(dialog, u"text"_s)->text();
}

/// Scans the QR code, so to speak.
test::AuthenticatorApp appWithKeyOf(SecondFactorDialog *dialog)
{
    auto *key = ConsoleBench::child<console::AppKeyView>(dialog, u"appKey"_s);
    if (!ConsoleBench::waitFor([&] { return key->isVisible() && !key->key().isEmpty(); }))
        qFatal("no key is shown: %s", qPrintable(dialog->problem()));
    return test::AuthenticatorApp(core::toText(key->key()));
}

/// Waits for the recovery codes and confirms that they are stored.
QStringList storeCodesOf(SecondFactorDialog *dialog)
{
    auto *stored = ConsoleBench::child<QCheckBox>(dialog, u"stored"_s);
    if (!ConsoleBench::waitFor([&] { return stored->isVisible(); }))
        qFatal("no codes are shown: %s", qPrintable(dialog->problem()));
    const QStringList codes = core::toText(dialog->secret().lines().value()).split(u'\n');
    dialog->reject();
    if (!dialog->isVisible())
        qFatal("the codes are lost");
    if (!dialog->problem().contains(u"I have stored the codes"_s))
        qFatal("the dialog says: %s", qPrintable(dialog->problem()));
    stored->setChecked(true);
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
        ConsoleBench bench;
        const test::OwnFactor factor = test::enableSecondFactor(bench.broker, u"developer"_s);
        console::LoginDialog *login = typePassword(bench, u"developer"_s);
        enterCode(login, "000000");
        auto *fault = ConsoleBench::child<QLabel>(login, u"fault-code"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return fault->isVisible(); }));
        QVERIFY2(fault->text().contains(u"code is wrong"_s), qPrintable(fault->text()));
        // This user has no security key.
        QVERIFY(!ConsoleBench::child<QPushButton>(login, u"openKeyPage"_s)->isVisible());
        enterCode(login, factor.app.code());
        QVERIFY(ConsoleBench::waitFor([&] { return bench.session().isSignedIn(); }));
        QCOMPARE(bench.session().user().email, u"developer@example.org"_s);
        // Without the phone.
        bench.session().signOut();
        login = typePassword(bench, u"developer"_s);
        enterCode(login, factor.recoveryCodes.front().toLower().toLatin1());
        QVERIFY(ConsoleBench::waitFor([&] { return bench.session().isSignedIn(); }));
    }

    void theSecurityKeyGivesTheCode()
    {
        QDesktopServices::setUrlHandler(u"https"_s, this, "visit");
        const QUrl site(u"https://broker.example.org"_s);
        ConsoleBench bench(
            [&site](config::ServerConfig &config) { config.publicUrl = site.toString(); });
        const test::OwnFactor factor = test::enableSecondFactor(bench.broker, u"developer"_s);
        const test::SoftSecurityKey key =
            test::addSecurityKey(bench.broker, u"developer"_s, site, factor.recoveryCodes.front());
        console::LoginDialog *login = typePassword(bench, u"developer"_s);
        auto *open = ConsoleBench::child<QPushButton>(login, u"openKeyPage"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return open->isVisible(); }));
        open->click();
        QCOMPARE(m_opened.toString(), u"https://broker.example.org/security-key"_s);
        // The offer stays after a wrong code.
        enterCode(login, "000000");
        auto *fault = ConsoleBench::child<QLabel>(login, u"fault-code"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return fault->isVisible(); }));
        QVERIFY(open->isVisible());
        enterCode(login, test::codeOf(bench.broker, key));
        QVERIFY(ConsoleBench::waitFor([&] { return bench.session().isSignedIn(); }));
        QDesktopServices::unsetUrlHandler(u"https"_s);
    }

    void theSecurityKeyAloneDisablesIt()
    {
        const QUrl site(u"https://broker.example.org"_s);
        ConsoleBench bench(
            [&site](config::ServerConfig &config) { config.publicUrl = site.toString(); });
        const test::OwnFactor factor = test::enableSecondFactor(bench.broker, u"developer"_s);
        const test::SoftSecurityKey key =
            test::addSecurityKey(bench.broker, u"developer"_s, site, factor.recoveryCodes.front());
        enterCode(typePassword(bench, u"developer"_s), factor.app.code());
        QVERIFY(ConsoleBench::waitFor([&] { return !bench.window().loginDialog(); }));
        SecondFactorDialog *dialog = openFromMenu(bench);
        typeInto(dialog, u"password"_s, userPassword());
        clickOn(dialog, u"send"_s);
        dialog->reject();
        QVERIFY(!dialog->problem().isEmpty());
        const auto *page = ConsoleBench::child<QPushButton>(dialog, u"openKeyPage"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return page->isVisible(); }));
        QCOMPARE(dialog->problem(), QString());
        enterCode(dialog, test::codeOf(bench.broker, key));
        // Cancelling would not stop the server.
        dialog->reject();
        QVERIFY(dialog->isVisible());
        QVERIFY(ConsoleBench::waitFor(
            [&] { return textIn(dialog).startsWith(u"Your second factor is disabled."_s); }));
        QCOMPARE(dialog->problem(), QString());
    }

    void whoGoesBackTypesThePasswordAgain()
    {
        ConsoleBench bench;
        (void)test::enableSecondFactor(bench.broker, u"developer"_s);
        console::LoginDialog *login = typePassword(bench, u"developer"_s);
        auto *code = ConsoleBench::child<QLineEdit>(login, u"code"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return code->isVisible(); }));
        login->reject();
        auto *password = ConsoleBench::child<QLineEdit>(login, u"password"_s);
        QVERIFY(password->isVisible() && !code->isVisible());
        QVERIFY(password->text().isEmpty());
        QCOMPARE(bench.session().state(), Session::State::SignedOut);
    }

    void aNewPasswordNeedsACodeToo()
    {
        ConsoleBench bench;
        const test::OwnFactor factor = test::enableSecondFactor(bench.broker, u"developer"_s);
        enterCode(typePassword(bench, u"developer"_s), factor.app.code());
        QVERIFY(ConsoleBench::waitFor([&] { return !bench.window().loginDialog(); }));
        test::forgetUsedCodes(bench.broker);
        test::triggerMenu(bench.window(), u"Change &password…"_s);
        auto *dialog = bench.dialog<console::ChangePasswordDialog>();
        typeInto(dialog, u"current"_s, userPassword());
        for (const QString &field : {u"wanted"_s, u"again"_s})
            typeInto(dialog, field, u"another long password"_s);
        clickOn(dialog, u"send"_s);
        // The form has the new password already.
        enterCode(bench.dialog<console::LoginDialog>(), factor.app.code());
        QVERIFY(ConsoleBench::waitFor([&] { return !bench.window().loginDialog(); }));
        QVERIFY(bench.session().isSignedIn());
    }

    void itIsEnabledAndDisabled()
    {
        ConsoleBench bench;
        bench.signIn(u"developer"_s);
        QPointer<SecondFactorDialog> dialog = openFromMenu(bench);
        typeInto(dialog, u"password"_s, u"wrong"_s);
        clickOn(dialog, u"send"_s);
        auto *fault = ConsoleBench::child<QLabel>(dialog, u"fault-password"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return fault->isVisible(); }));
        // A wrong password ends no session.
        QVERIFY(bench.session().isSignedIn());
        typeInto(dialog, u"password"_s, userPassword());
        clickOn(dialog, u"send"_s);
        const test::AuthenticatorApp app = appWithKeyOf(dialog);
        QVERIFY(ConsoleBench::child<QWidget>(dialog, u"qrCode"_s)->isVisible());
        clickOn(dialog, u"copyKey"_s);
        const QString note = ConsoleBench::child<QLabel>(dialog, u"copyNote"_s)->text();
        QVERIFY2(note.startsWith(u"Copied."_s), qPrintable(note));
        ConsoleBench::child<QLineEdit>(dialog, u"code"_s)->setFocus();
        enterCode(dialog, app.code());
        QCOMPARE(storeCodesOf(dialog).size(), 10);
        dialog->reject();
        test::waitUntilClosed(dialog.data());
        QCOMPARE(bench.broker.count("users WHERE second_factor"), 1);

        test::forgetUsedCodes(bench.broker);
        dialog = openFromMenu(bench);
        QVERIFY2(textIn(dialog).contains(u"10 recovery codes"_s), qPrintable(textIn(dialog)));
        QVERIFY2(textIn(dialog).contains(u"lost your phone"_s), qPrintable(textIn(dialog)));
        typeInto(dialog, u"password"_s, userPassword());
        typeInto(dialog, u"code"_s, QString::fromLatin1(app.code()));
        clickOn(dialog, u"send"_s);
        QVERIFY(ConsoleBench::waitFor(
            [&] { return textIn(dialog).startsWith(u"Your second factor is disabled."_s); }));
        QCOMPARE(bench.broker.count("users WHERE second_factor"), 0);
        dialog->reject();
        test::waitUntilClosed(dialog.data());
        QVERIFY(bench.session().isSignedIn());
    }

    void itOffersToRevokeApiTokens()
    {
        ConsoleBench bench;
        bench.broker.makeToken(u"developer"_s);
        bench.signIn(u"developer"_s);
        const QPointer<SecondFactorDialog> dialog = openFromMenu(bench);
        typeInto(dialog, u"password"_s, userPassword());
        clickOn(dialog, u"send"_s);
        const test::AuthenticatorApp app = appWithKeyOf(dialog);
        ConsoleBench::child<QLineEdit>(dialog, u"code"_s)->setFocus();
        enterCode(dialog, app.code());
        QCOMPARE(storeCodesOf(dialog).size(), 10);
        const auto *tokens = ConsoleBench::child<QLabel>(dialog, u"tokens"_s);
        QVERIFY2(tokens->text().contains(u"“of developer”"_s), qPrintable(tokens->text()));
        clickOn(dialog, u"revokeTokens"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return tokens->text().contains(u"were revoked"_s); }));
        QCOMPARE(bench.broker.count("api_tokens WHERE revoked_at IS NULL"), 0);
    }

    void aRequiredOneComesFirst()
    {
        ConsoleBench bench(
            [](config::ServerConfig &config) { config.requiresSecondFactor = true; });
        (void)typePassword(bench, u"developer"_s);
        // The password was typed a moment ago.
        const QPointer<SecondFactorDialog> dialog = bench.dialog<SecondFactorDialog>();
        QVERIFY(!dialog->isWindow());
        const test::AuthenticatorApp app = appWithKeyOf(dialog);
        QCOMPARE(bench.session().state(), Session::State::SecondFactorDue);
        QVERIFY(!bench.window().currentPage());
        enterCode(dialog, app.code());
        QCOMPARE(storeCodesOf(dialog).size(), 10);
        auto *go = dialog->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Cancel);
        QCOMPARE(go->text(), u"Continue"_s);
        ConsoleBench::click(go);
        QVERIFY(ConsoleBench::waitFor([&] { return bench.session().isSignedIn(); }));
        QVERIFY(ConsoleBench::waitFor([&] { return dialog.isNull(); }));
        QVERIFY(bench.window().page(u"requests"_s)->isVisible());
    }

    void whoDoesNotSetItUpIsSignedOut()
    {
        ConsoleBench bench(
            [](config::ServerConfig &config) { config.requiresSecondFactor = true; });
        (void)typePassword(bench, u"developer"_s);
        auto *dialog = bench.dialog<SecondFactorDialog>();
        (void)appWithKeyOf(dialog);
        dialog->reject();
        QCOMPARE(bench.session().state(), Session::State::SignedOut);
        const auto *reason =
            ConsoleBench::child<console::Banner>(bench.dialog<console::LoginDialog>(), u"reason"_s);
        QVERIFY2(reason->text().contains(u"needs a second factor"_s), qPrintable(reason->text()));
        QCOMPARE(bench.broker.count("users WHERE second_factor"), 0);
    }

    void aLockedConsoleForgetsTheKey()
    {
        ConsoleBench bench;
        bench.signIn(u"developer"_s);
        SecondFactorDialog *dialog = openFromMenu(bench);
        typeInto(dialog, u"password"_s, userPassword());
        clickOn(dialog, u"send"_s);
        (void)appWithKeyOf(dialog);
        bench.session().lock();
        QVERIFY(!dialog->isVisible());
        auto *key = ConsoleBench::child<console::AppKeyView>(dialog, u"appKey"_s);
        QVERIFY(key->key().isEmpty());
        bench.signIn(u"developer"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return dialog->isVisible(); }));
        QVERIFY(ConsoleBench::child<QLineEdit>(dialog, u"password"_s)->isVisible());
        QVERIFY(!key->isVisible());
    }

    void administratorsRemoveItAfterALoss()
    {
        ConsoleBench bench;
        (void)test::enableSecondFactor(bench.broker, u"developer"_s);
        bench.signIn(u"admin"_s);
        auto *users = bench.page<console::ObjectPage>(u"users"_s);
        test::chooseRow(users, u"developer"_s);
        clickOn(users, u"resetSecondFactor"_s);
        const QPointer<QDialog> confirm = bench.dialog<console::ConfirmDialog>();
        clickOn(confirm, u"send"_s);
        test::waitUntilClosed(confirm);
        QCOMPARE(bench.broker.count("users WHERE second_factor"), 0);
    }
};

QTEST_MAIN(TestSecondFactorDialog)
#include "tst_second_factor_dialog.moc"
