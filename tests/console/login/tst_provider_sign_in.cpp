// The console signs in with an identity provider. The test replaces the system's browser.
#include "console/widgets/banner.h"
#include "tests/console/support/console_fixture.h"
#include "tests/support/fakes/scripted_provider.h"
#include "tests/support/programs/http_browser.h"

#include <QDesktopServices>
#include <QDialogButtonBox>
#include <QPushButton>
#include <QTest>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace sb;
using test::ConsoleFixture;
using test::ScriptedProvider;

namespace {

const QByteArray publicUrl = "http://broker.example"_ba;

} // namespace

class TestProviderSignIn : public QObject
{
    Q_OBJECT

public Q_SLOTS:

    void visit(const QUrl &url) { m_opened = url; }

private:
    ScriptedProvider m_provider;
    std::unique_ptr<ConsoleFixture> m_fixture;
    QUrl m_opened;

    void configure(config::ServerConfig &config) const
    {
        config.publicUrl = QString::fromLatin1(publicUrl);
        config.providerLogin.client = {.issuer = m_provider.issuer(),
                                       .clientId = ScriptedProvider::clientId,
                                       .clientSecret = core::SecretBytes::copyOf(
                                           ScriptedProvider::clientSecret.toStdString())};
        config.providerLogin.name = u"Example Corp"_s;
        config.providerLogin.scopes = u"openid"_s;
    }

    /// Clicks the button and plays the browser.
    void signIn(console::LoginDialog *login, const QString &name = u"withProvider"_s)
    {
        auto *button = ConsoleFixture::child<QPushButton>(login, name);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return button->isVisible() && button->text().contains(u"Example Corp"_s); }));
        QCOMPARE(button->text(), u"Sign in &with Example Corp"_s);
        m_opened.clear();
        ConsoleFixture::click(button);
        QVERIFY(!m_opened.isEmpty());
        QCOMPARE(login->windowTitle(), u"Continue in your browser"_s);
        (void)test::browse(m_opened.toEncoded(), publicUrl,
                           QUrl(m_fixture->broker.application->url()));
    }

private Q_SLOTS:

    void initTestCase()
    {
        QDesktopServices::setUrlHandler(u"http"_s, this, "visit");
        m_fixture = std::make_unique<ConsoleFixture>(
            [this](config::ServerConfig &config) { configure(config); });
        m_fixture->window().begin();
    }

    void cleanupTestCase()
    {
        m_fixture.reset();
        QDesktopServices::unsetUrlHandler(u"http"_s);
    }

    void identityProviderDenialShowsError()
    {
        m_provider.behave({.error = u"access_denied"_s});
        auto *login = m_fixture->dialog<console::LoginDialog>();
        signIn(login);
        QVERIFY(ConsoleFixture::waitFor([&] { return !login->problem().isEmpty(); }));
        QVERIFY2(login->problem().startsWith(u"The identity provider did not log you in."),
                 qPrintable(login->problem()));
    }

    void theBrowserCanBeOpenedAgain()
    {
        auto *login = m_fixture->dialog<console::LoginDialog>();
        auto *begin = ConsoleFixture::child<QPushButton>(login, u"withProvider"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return begin->isVisible(); }));
        ConsoleFixture::click(begin);
        QVERIFY(!begin->isVisible());
        auto *again = ConsoleFixture::child<QPushButton>(login, u"send"_s);
        QCOMPARE(again->text(), u"&Open browser again"_s);
        const QUrl first = std::exchange(m_opened, {});
        ConsoleFixture::click(again);
        QCOMPARE(m_opened, first);
        auto *cancel = login->findChild<QDialogButtonBox *>()->button(QDialogButtonBox::Cancel);
        QVERIFY(cancel->isVisible());
        ConsoleFixture::click(cancel);
        QVERIFY(begin->isVisible());
        QCOMPARE(login->problem(), QString());
    }

    void browserSignInTimesOutAfterTenMinutes()
    {
        auto *login = m_fixture->dialog<console::LoginDialog>();
        auto *begin = ConsoleFixture::child<QPushButton>(login, u"withProvider"_s);
        ConsoleFixture::click(begin);
        auto *timeout = login->findChild<QTimer *>(u"browserTimeout"_s);
        QVERIFY(timeout->isActive());
        QCOMPARE(timeout->intervalAsDuration(), std::chrono::minutes(10));
        timeout->start(0);
        QVERIFY(ConsoleFixture::waitFor([&] { return begin->isVisible(); }));
        QCOMPARE(login->problem(), u"Browser sign-in timed out after 10 minutes. To try again, "
                                   u"choose “Sign in with Example Corp”."_s);
        timeout->setInterval(std::chrono::minutes(10));
    }

    void firstSsoSignInToExistingAccountRequiresPassword()
    {
        m_provider.behave(
            {.person = {{u"sub"_s, u"app-1"_s}, {u"email"_s, u"approver@example.org"_s}}});
        auto *login = m_fixture->dialog<console::LoginDialog>();
        signIn(login);
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return login->problem().contains(u"Enter its password once"_s); }));
        ConsoleFixture::child<QLineEdit>(login, u"password"_s)
            ->setText(QString::fromLatin1(test::BrokerFixture::password));
        ConsoleFixture::click(ConsoleFixture::child<QPushButton>(login, u"send"_s));
        QVERIFY(ConsoleFixture::waitFor([&] { return m_fixture->session().isSignedIn(); }));
        QCOMPARE(m_fixture->session().user().email, u"approver@example.org"_s);
    }

    void signInThroughBrowserSucceeds()
    {
        m_provider.behave({});
        if (m_fixture->session().isSignedIn())
            m_fixture->session().signOut();
        signIn(m_fixture->dialog<console::LoginDialog>());
        QVERIFY(ConsoleFixture::waitFor([&] { return m_fixture->session().isSignedIn(); }));
        QCOMPARE(m_fixture->session().user().email, u"ada@corp.example"_s);
        QCOMPARE(m_fixture->store().profiles().front().email, u"ada@corp.example"_s);
    }

    /// People would type the password of their company's account there.
    void bannerExplainsWhyRolesAreSuspended()
    {
        m_fixture = std::make_unique<ConsoleFixture>(
            [this](config::ServerConfig &config) { configure(config); });
        m_fixture->broker.sql(
            "INSERT INTO group_roles (id, group_name, role_id, scope, created_by) SELECT "
            "gen_random_uuid(), 'leads', id, '{}', 'system' FROM roles WHERE name = 'approver'");
        m_fixture->window().begin();
        m_provider.behave(
            {.changeClaims = [](QJsonObject &claims) { claims.insert(u"hasgroups"_s, true); }});
        signIn(m_fixture->dialog<console::LoginDialog>());
        const auto *banner =
            ConsoleFixture::child<console::Banner>(&m_fixture->window(), u"accountWarnings"_s);
        QTRY_VERIFY(banner->isVisible());
        QVERIFY2(banner->text().contains(u"too many groups"_s), qPrintable(banner->text()));
    }

    void passwordFieldIsHiddenWhenPasswordLoginIsRestricted()
    {
        m_fixture = std::make_unique<ConsoleFixture>([this](config::ServerConfig &config) {
            configure(config);
            config.hasPasswordLogin = false;
            config.emergencyUsers = QStringList{u"admin@example.org"_s};
        });
        m_fixture->window().begin();
        m_provider.behave({});
        auto *login = m_fixture->dialog<console::LoginDialog>();
        auto *password = ConsoleFixture::child<QLineEdit>(login, u"password"_s);
        auto *send = ConsoleFixture::child<QPushButton>(login, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !password->isVisible(); }));
        QCOMPARE(login->focusWidget(), send);
        // Emergency accounts have one.
        auto *advanced = ConsoleFixture::child<QPushButton>(login, u"advanced"_s);
        advanced->click();
        QVERIFY(password->isVisible());
        QCOMPARE(send->text(), u"Sign &in"_s);
        advanced->click();
        signIn(login, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return m_fixture->session().isSignedIn(); }));
    }

    /// Meanwhile the browser is the active window.
    void pageHasKeyboardFocusAfterBrowserSignIn()
    {
        QTRY_VERIFY(!m_fixture->window().loginDialog());
        QWidget browser;
        browser.show();
        browser.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&browser, test::deadlineMs));
        m_fixture->session().signOut();
        signIn(m_fixture->dialog<console::LoginDialog>(), u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return m_fixture->session().isSignedIn(); }));
        QTRY_VERIFY(!m_fixture->window().loginDialog());
        m_fixture->window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&m_fixture->window(), test::deadlineMs));
        const auto *page = m_fixture->window().currentPage();
        QTRY_VERIFY(page->isAncestorOf(QApplication::focusWidget()));
    }
};

QTEST_MAIN(TestProviderSignIn)
#include "tst_provider_sign_in.moc"
