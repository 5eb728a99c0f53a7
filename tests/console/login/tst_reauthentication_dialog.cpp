// An action that needs a recent sign-in asks for it, and then continues by itself.
#include "console/login/reauthentication_dialog.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/inbox/inbox_page.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/own_factor.h"
#include "tests/support/fakes/scripted_provider.h"
#include "tests/support/programs/http_browser.h"

#include <QDateTime>
#include <QDesktopServices>
#include <QPlainTextEdit>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::DecisionDialog;
using console::ReauthenticationDialog;
using test::clickOn;
using test::ConsoleFixture;
using test::typeInto;

namespace {

const QByteArray addressForPeople = "http://broker.example"_ba;

/// Votes need a sign-in within 15 minutes, and all are 20 minutes old.
void requireFreshVotes(const ConsoleFixture &fixture)
{
    fixture.broker.sql("UPDATE workflow_definitions SET fresh_login_seconds = 900");
}

void makeSessionsOld(const ConsoleFixture &fixture)
{
    fixture.broker.sql("UPDATE sessions SET proven_at = proven_at - interval '20 minutes'");
}

/// Approves the only request, with a comment.
QPointer<DecisionDialog> approve(ConsoleFixture &fixture)
{
    auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
    auto *button = ConsoleFixture::child<QPushButton>(inbox, u"approve"_s);
    if (!ConsoleFixture::waitFor([&] { return button->isVisible() && button->isEnabled(); }))
        qFatal("nothing can be approved");
    ConsoleFixture::click(button);
    auto *dialog = fixture.dialog<DecisionDialog>();
    ConsoleFixture::child<QPlainTextEdit>(dialog, u"text"_s)->setPlainText(u"checked"_s);
    auto *send = ConsoleFixture::child<QPushButton>(dialog, u"send"_s);
    if (!ConsoleFixture::waitFor([&] { return send->isEnabled(); }))
        qFatal("the decision cannot be sent");
    ConsoleFixture::click(send);
    return dialog;
}

void enterPassword(QWidget *dialog)
{
    auto *password = ConsoleFixture::child<QLineEdit>(dialog, u"password"_s);
    // A form that appears by itself takes no keys at first, because they were meant for another.
    if (!ConsoleFixture::waitFor([&] { return dialog->focusWidget() == password; }))
        qFatal("the password has no focus");
    QTest::keyClicks(password, QString::fromLatin1(test::BrokerFixture::password));
    QTest::keyClick(password, Qt::Key_Return);
}

} // namespace

class TestReauthenticationDialog : public QObject
{
    Q_OBJECT

public Q_SLOTS:

    void visit(const QUrl &url) { m_opened = url; }

private:
    QUrl m_opened;

private Q_SLOTS:

    void approvalContinuesAfterPasswordIsReentered()
    {
        ConsoleFixture fixture;
        requireFreshVotes(fixture);
        const QString id = fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        makeSessionsOld(fixture);
        const auto vote = approve(fixture);
        const QPointer<ReauthenticationDialog> fresh = fixture.dialog<ReauthenticationDialog>();
        const QString why = ConsoleFixture::child<QLabel>(fresh, u"why"_s)->text();
        QVERIFY2(why.contains(u"within the last 15 min"_s), qPrintable(why));
        typeInto(fresh, u"password"_s, u"wrong"_s);
        clickOn(fresh, u"send"_s);
        auto *fault = ConsoleFixture::child<QLabel>(fresh, u"fault-password"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fault->isVisible(); }));
        QVERIFY(fixture.session().isSignedIn());
        enterPassword(fresh);
        QVERIFY(ConsoleFixture::waitFor([&] { return vote.isNull() && fresh.isNull(); }));
        QCOMPARE(fixture.broker.statusOf(id), u"approved"_s);
        QCOMPARE(fixture.broker.count("approvals WHERE comment = 'checked'"), 1);
    }

    void reauthenticationAsksForSecondFactorCode()
    {
        ConsoleFixture fixture;
        requireFreshVotes(fixture);
        const QString id = fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        const test::OwnFactor factor = test::enableSecondFactor(fixture.broker, u"approver"_s);
        // Enabling it has ended this session.
        QVERIFY(ConsoleFixture::waitFor([&] {
            fixture.window().currentPage()->refresh();
            return fixture.session().state() == console::Session::State::Expired;
        }));
        auto *login = fixture.dialog<console::LoginDialog>();
        enterPassword(login);
        auto *code = ConsoleFixture::child<QLineEdit>(login, u"code"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return code->isVisible(); }));
        code->setText(QString::fromLatin1(factor.app.code()));
        clickOn(login, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
        makeSessionsOld(fixture);
        test::forgetUsedCodes(fixture.broker);
        const auto vote = approve(fixture);
        const QPointer<ReauthenticationDialog> fresh = fixture.dialog<ReauthenticationDialog>();
        enterPassword(fresh);
        code = ConsoleFixture::child<QLineEdit>(fresh, u"code"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return code->isVisible(); }));
        QCOMPARE(fresh->focusWidget(), code);
        QTest::keyClicks(code, QString::fromLatin1(factor.app.code()));
        QTest::keyClick(code, Qt::Key_Return);
        QVERIFY(ConsoleFixture::waitFor([&] { return vote.isNull(); }));
        QCOMPARE(fixture.broker.statusOf(id), u"approved"_s);
    }

    void reauthenticationAcceptsSecurityKeyCode()
    {
        const QUrl site(u"https://broker.example.org"_s);
        ConsoleFixture fixture(
            [&site](config::ServerConfig &config) { config.publicUrl = site.toString(); });
        requireFreshVotes(fixture);
        const QString id = fixture.broker.submitPatch();
        const test::OwnFactor factor = test::enableSecondFactor(fixture.broker, u"approver"_s);
        const test::SoftSecurityKey key =
            test::addSecurityKey(fixture.broker, u"approver"_s, site, factor.recoveryCodes.front());
        const auto sendCode = [&](QWidget *form) {
            auto *open = ConsoleFixture::child<QPushButton>(form, u"openKeyPage"_s);
            if (!ConsoleFixture::waitFor([&] { return open->isVisible(); }))
                qFatal("the page for the security key is not offered");
            typeInto(form, u"code"_s, QString::fromLatin1(test::codeOf(fixture.broker, key)));
            clickOn(form, u"send"_s);
        };
        fixture.window().askForLogin();
        auto *login = fixture.dialog<console::LoginDialog>();
        typeInto(login, u"email"_s, u"approver@example.org"_s);
        typeInto(login, u"password"_s, QString::fromLatin1(test::BrokerFixture::password));
        clickOn(login, u"send"_s);
        sendCode(login);
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
        makeSessionsOld(fixture);
        const auto vote = approve(fixture);
        const QPointer<ReauthenticationDialog> fresh = fixture.dialog<ReauthenticationDialog>();
        enterPassword(fresh);
        sendCode(fresh);
        QVERIFY(ConsoleFixture::waitFor([&] { return vote.isNull(); }));
        QCOMPARE(fixture.broker.statusOf(id), u"approved"_s);
    }

    void cancelKeepsSessionAndVoteComment()
    {
        ConsoleFixture fixture;
        requireFreshVotes(fixture);
        const QString id = fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        makeSessionsOld(fixture);
        const auto vote = approve(fixture);
        fixture.dialog<ReauthenticationDialog>()->reject();
        QVERIFY(ConsoleFixture::waitFor([&] { return !vote->problem().isEmpty(); }));
        QVERIFY2(vote->problem().contains(u"recent sign-in"_s), qPrintable(vote->problem()));
        QCOMPARE(ConsoleFixture::child<QPlainTextEdit>(vote, u"text"_s)->toPlainText(),
                 u"checked"_s);
        QVERIFY(fixture.session().isSignedIn());
        QCOMPARE(fixture.broker.statusOf(id), u"pending"_s);
        // The same button asks again.
        clickOn(vote, u"send"_s);
        enterPassword(fixture.dialog<ReauthenticationDialog>());
        QVERIFY(ConsoleFixture::waitFor([&] { return vote.isNull(); }));
        QCOMPARE(fixture.broker.statusOf(id), u"approved"_s);
    }

    void lockingConsoleClosesReauthenticationDialog()
    {
        ConsoleFixture fixture;
        requireFreshVotes(fixture);
        (void)fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        makeSessionsOld(fixture);
        const auto vote = approve(fixture);
        const QPointer<ReauthenticationDialog> fresh = fixture.dialog<ReauthenticationDialog>();
        fixture.session().lock();
        QVERIFY(ConsoleFixture::waitFor([&] { return fresh.isNull(); }));
        fixture.signIn(u"approver"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return vote->isVisible(); }));
        // This sign-in is the proof.
        auto *send = ConsoleFixture::child<QPushButton>(vote, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return send->isEnabled(); }));
        clickOn(vote, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return vote.isNull(); }));
    }

    void reauthenticationWorksThroughIdentityProvider()
    {
        QDesktopServices::setUrlHandler(u"http"_s, this, "visit");
        test::ScriptedProvider provider;
        ConsoleFixture fixture([&provider](config::ServerConfig &config) {
            config.publicUrl = QString::fromLatin1(addressForPeople);
            config.providerLogin.client = {.issuer = provider.issuer(),
                                           .clientId = test::ScriptedProvider::clientId,
                                           .clientSecret = core::SecretBytes::copyOf(
                                               test::ScriptedProvider::clientSecret.toStdString())};
            config.providerLogin.name = u"Example Corp"_s;
            config.providerLogin.scopes = u"openid"_s;
        });
        requireFreshVotes(fixture);
        const QString id = fixture.broker.submitPatch();
        const auto playBrowser = [&] {
            const QUrl server(fixture.broker.application->url());
            (void)test::browse(m_opened.toEncoded(), addressForPeople, server);
        };
        fixture.window().askForLogin();
        auto *button = ConsoleFixture::child<QPushButton>(fixture.dialog<console::LoginDialog>(),
                                                          u"withProvider"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return button->isVisible(); }));
        ConsoleFixture::click(button);
        playBrowser();
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
        fixture.broker.grant(fixture.session().user().id, u"approver"_s, "{}");
        fixture.session().signOut();
        button = ConsoleFixture::child<QPushButton>(fixture.dialog<console::LoginDialog>(),
                                                    u"withProvider"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return button->isVisible(); }));
        ConsoleFixture::click(button);
        playBrowser();
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));

        const auto vote = approve(fixture);
        const QPointer<ReauthenticationDialog> fresh = fixture.dialog<ReauthenticationDialog>();
        QVERIFY(!ConsoleFixture::child<QLineEdit>(fresh, u"password"_s)->isVisible());
        provider.behave({.person = {{u"sub"_s, u"ada-1"_s},
                                    {u"email"_s, u"ada@corp.example"_s},
                                    {u"auth_time"_s, QDateTime::currentSecsSinceEpoch()}}});
        m_opened.clear();
        clickOn(fresh, u"send"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return !m_opened.isEmpty(); }));
        QVERIFY2(m_opened.query().contains(u"max_age=900"_s), qPrintable(m_opened.toString()));
        playBrowser();
        QVERIFY(ConsoleFixture::waitFor([&] { return vote.isNull() && fresh.isNull(); }));
        QCOMPARE(fixture.broker.statusOf(id), u"approved"_s);
        QDesktopServices::unsetUrlHandler(u"http"_s);
    }
};

QTEST_MAIN(TestReauthenticationDialog)
#include "tst_reauthentication_dialog.moc"
