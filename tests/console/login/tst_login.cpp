// Login, logout and their errors, and the window around them.
#include "console/forms/confirm_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "shared/client/http_client.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/scripted_broker.h"
#include "tests/support/fakes/tls_identity.h"

#include <algorithm>

#include <QCheckBox>
#include <QLabel>
#include <QPushButton>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;

class TestLogin : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void wrongPasswordShowsErrorAndOpensNoPage()
    {
        ConsoleFixture fixture;
        fixture.window().begin();
        auto *login = fixture.dialog<console::LoginDialog>();
        ConsoleFixture::child<QLineEdit>(login, u"email"_s)->setText(u"approver@example.org"_s);
        auto *password = ConsoleFixture::child<QLineEdit>(login, u"password"_s);
        password->setText(u"wrong"_s);
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(login, u"send"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return !login->problem().isEmpty(); }));
        QCOMPARE(login->problem(), u"Login failed. Check your email address and password."_s);
        QVERIFY(password->text().isEmpty());
        QVERIFY(!fixture.window().currentPage());
    }

    void failedPasswordSignInSuggestsIdentityProvider()
    {
        test::ScriptedBroker broker;
        broker.setResponse(
            "GET /api/v1/auth/methods",
            {.body = test::json("{'identity_provider':'Example Corp','password':false}")});
        broker.setResponse(
            "POST /api/v1/auth/login",
            {.status = 401,
             .body = test::json("{'error':'invalid_credentials','message':'Login failed.'}")});
        const QTemporaryDir settings;
        console::ConsoleApplication console({.settingsPath = settings.filePath(u"c.ini"_s)});
        console.store().setLastUsedId(
            console.store().save({.name = u"p"_s, .server = broker.server.url()}).id);
        console.window().show();
        console.window().begin();
        console::LoginDialog *login = console.window().loginDialog();
        const auto *send = ConsoleFixture::child<QPushButton>(login, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return send->text().contains(u"Example Corp"_s); }));
        ConsoleFixture::child<QPushButton>(login, u"advanced"_s)->click();
        test::typeInto(login, u"email"_s, u"a@b"_s);
        test::typeInto(login, u"password"_s, u"p"_s);
        test::clickOn(login, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !login->problem().isEmpty(); }));
        QCOMPARE(login->problem(), u"Either your email or password is incorrect, or your account "
                                   u"requires signing in with Example Corp."_s);
    }

    void theFirstStartAsksForTheAddressOnly()
    {
        test::ScriptedBroker broker;
        const QTemporaryDir settings;
        console::ConsoleApplication console({.settingsPath = settings.filePath(u"c.ini"_s)});
        console.window().show();
        console.window().begin();
        console::LoginDialog *login = console.window().loginDialog();
        QVERIFY(login && login->isVisible() && !login->isWindow());
        auto *address = ConsoleFixture::child<QLineEdit>(login, u"server"_s);
        QVERIFY(address->isVisible());
        QCOMPARE(console.window().focusWidget(), address);
        QVERIFY(!ConsoleFixture::child<QLineEdit>(login, u"email"_s)->isVisible());
        QVERIFY(login->problem().isEmpty());
        const QSize room = console.window().screen()->availableSize();
        QCOMPARE(console.window().size().boundedTo(room), console.window().size());
        // As people type it: blanks around it, no scheme.
        address->setText(u" 127.0.0.1:%1 "_s.arg(broker.server.url().port()));
        test::clickOn(login, u"send"_s);
        auto *email = ConsoleFixture::child<QLineEdit>(login, u"email"_s);
        QVERIFY2(ConsoleFixture::waitFor([&] { return email->isVisible(); }),
                 qPrintable(login->problem()));
        QCOMPARE(console.window().focusWidget(), email);
        email->setText(u"a@b"_s);
        test::typeInto(login, u"password"_s, u"p"_s);
        test::clickOn(login, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return console.session().isSignedIn(); }));
        QCOMPARE(console.store().profiles().front().server, broker.server.url());
        // The next time, only the password is missing.
        console.session().signOut();
        auto *password =
            ConsoleFixture::child<QLineEdit>(console.window().loginDialog(), u"password"_s);
        QVERIFY(password->isVisible());
        QCOMPARE(console.window().focusWidget(), password);
    }

    void aWrongAddressIsReportedAtTheField_data()
    {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("expectedError");
        QTest::newRow("nothing") << QString() << u"Enter the server address"_s;
        QTest::newRow("words") << u"our server"_s << u"Enter a valid address"_s;
        QTest::newRow("another scheme") << u"ftp://broker.example.org"_s << u"https://"_s;
        QTest::newRow("nobody there") << u"http://127.0.0.1:1"_s << u"did not respond"_s;
        QTest::newRow("another server") << u"other"_s << u"another service responded"_s;
    }

    void aWrongAddressIsReportedAtTheField()
    {
        QFETCH(const QString, typed);
        QFETCH(const QString, expectedError);
        test::ScriptedBroker other;
        other.setResponse("GET /api/v1/users/me", {.status = 404, .body = "<html>"});
        const QTemporaryDir settings;
        console::ConsoleApplication console({.settingsPath = settings.filePath(u"c.ini"_s)});
        console.window().show();
        console.window().begin();
        console::LoginDialog *login = console.window().loginDialog();
        test::typeInto(login, u"server"_s,
                       typed == u"other"_s ? other.server.url().toString() : typed);
        test::clickOn(login, u"send"_s);
        auto *fault = ConsoleFixture::child<QLabel>(login, u"fault-server"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fault->isVisible(); }));
        QVERIFY2(fault->text().contains(expectedError), qPrintable(fault->text()));
        QVERIFY(console.store().profiles().empty());
        QCOMPARE(console.window().focusWidget(),
                 ConsoleFixture::child<QLineEdit>(login, u"server"_s));
        // The form grows by the height of the error only.
        QVERIFY(
            ConsoleFixture::waitFor([&] { return login->height() == login->sizeHint().height(); }));
    }

    void untrustedCertificateIsConfirmedInLoginForm()
    {
        const test::TlsIdentity identity = test::makeTlsIdentity(u"127.0.0.1"_s);
        test::ScriptedBroker broker(identity.configuration);
        const QTemporaryDir settings;
        console::ConsoleApplication console({.settingsPath = settings.filePath(u"c.ini"_s)});
        console.window().show();
        console.window().begin();
        console::LoginDialog *login = console.window().loginDialog();
        test::typeInto(login, u"server"_s, broker.server.url().toString());
        test::clickOn(login, u"send"_s);
        auto *compared = ConsoleFixture::child<QCheckBox>(login, u"compared"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return compared->isVisible(); }));
        auto *send = ConsoleFixture::child<QPushButton>(login, u"send"_s);
        QVERIFY(!send->isEnabled());
        QVERIFY(broker.server.requests().empty());
        compared->click();
        ConsoleFixture::click(send);
        auto *email = ConsoleFixture::child<QLineEdit>(login, u"email"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return email->isVisible(); }));
        QCOMPARE(console.store().profiles().front().pinnedCertificate.toLatin1(),
                 client::fingerprintOf(identity.configuration.localCertificate()));
    }

    void removingServerNeedsConfirmation()
    {
        ConsoleFixture fixture;
        fixture.window().begin();
        auto *login = fixture.dialog<console::LoginDialog>();
        test::clickOn(login, u"advanced"_s);
        test::clickOn(login, u"removeServer"_s);
        const QPointer<QDialog> question = fixture.dialog<console::ConfirmDialog>();
        QCOMPARE(fixture.store().profiles().size(), std::size_t{1});
        // Users lose their own work with it.
        QVERIFY(ConsoleFixture::child<console::Banner>(question, u"consequence"_s)
                    ->text()
                    .contains(u"saved searches"_s));
        test::clickOn(question, u"send"_s);
        test::waitUntilClosed(question);
        QVERIFY(fixture.store().profiles().empty());
        QVERIFY(ConsoleFixture::child<QLineEdit>(login, u"server"_s)->isVisible());
    }

    void typingAsSessionEndsDoesNotReachPasswordField()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"developer"_s);
        fixture.broker.sql("UPDATE sessions SET revoked_at = now()");
        fixture.window().currentPage()->refresh();
        auto *login = fixture.dialog<console::LoginDialog>();
        auto *password = ConsoleFixture::child<QLineEdit>(login, u"password"_s);
        QVERIFY(QTest::qWaitForWindowActive(login, test::deadlineMs));
        QTest::keyClicks(login->focusWidget(), u"rest of a value"_s);
        QVERIFY(password->text().isEmpty());
        // After a pause, the password can be typed.
        QVERIFY(ConsoleFixture::waitFor([&] { return login->focusWidget() == password; }));
    }

    void aMissingKeychainIsReported()
    {
        // No service of the desktop answers at this address.
        qputenv("DBUS_SESSION_BUS_ADDRESS", "unix:path=/nonexistent");
        ConsoleFixture fixture;
        fixture.window().begin();
        auto *login = fixture.dialog<console::LoginDialog>();
        auto *why = ConsoleFixture::child<QLabel>(login, u"notKept"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return why->isVisible(); }));
        QVERIFY(!ConsoleFixture::child<QCheckBox>(login, u"remember"_s)->isEnabled());
    }

    void approverSeesPendingRequestInInbox()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"table"_s; }));
        QCOMPARE(inbox->panel().view().model()->rowCount(), 1);
        QVERIFY(fixture.window().windowTitle().startsWith(u"(1)"_s));
    }

    void nonApproverSeesOnlyAllRequestsTab()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"auditor"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        QCOMPARE(inbox->view(), console::InboxPage::View::All);
        QCOMPARE(inbox->heading().tabs().count(), 1);
    }
};

QTEST_MAIN(TestLogin)
#include "tst_login.moc"
