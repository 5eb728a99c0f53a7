// An action that needs a recent sign-in asks for it, and then continues by itself.
#include "console/login/reauthentication_dialog.h"
#include "console/requests/decide/decide_request_dialog.h"
#include "console/requests/inbox_page.h"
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
using console::DecideRequestDialog;
using console::FreshLoginDialog;
using test::clickOn;
using test::ConsoleBench;
using test::typeInto;

namespace {

const QByteArray addressForPeople = "http://broker.example"_ba;

/// Votes need a sign-in within 15 minutes, and all are 20 minutes old.
void requireFreshVotes(const ConsoleBench &bench)
{
    bench.broker.sql("UPDATE workflow_definitions SET fresh_login_seconds = 900");
}

void makeSessionsOld(const ConsoleBench &bench)
{
    bench.broker.sql("UPDATE sessions SET proven_at = proven_at - interval '20 minutes'");
}

/// Approves the only request, with a comment.
QPointer<DecideRequestDialog> approve(ConsoleBench &bench)
{
    auto *inbox = bench.page<console::InboxPage>(u"inbox"_s);
    auto *button = ConsoleBench::child<QPushButton>(inbox, u"approve"_s);
    if (!ConsoleBench::waitFor([&] { return button->isVisible() && button->isEnabled(); }))
        qFatal("nothing can be approved");
    ConsoleBench::click(button);
    auto *dialog = bench.dialog<DecideRequestDialog>();
    ConsoleBench::child<QPlainTextEdit>(dialog, u"comment"_s)->setPlainText(u"checked"_s);
    auto *send = ConsoleBench::child<QPushButton>(dialog, u"send"_s);
    if (!ConsoleBench::waitFor([&] { return send->isEnabled(); }))
        qFatal("the decision cannot be sent");
    ConsoleBench::click(send);
    return dialog;
}

void enterPassword(QWidget *dialog)
{
    auto *password = ConsoleBench::child<QLineEdit>(dialog, u"password"_s);
    // A form that appears by itself takes no keys at first, because they were meant for another.
    if (!ConsoleBench::waitFor([&] { return dialog->focusWidget() == password; }))
        qFatal("the password has no focus");
    QTest::keyClicks(password, QString::fromLatin1(test::BrokerBench::password));
    QTest::keyClick(password, Qt::Key_Return);
}

} // namespace

class TestFreshLoginDialog : public QObject
{
    Q_OBJECT

public Q_SLOTS:

    void visit(const QUrl &url) { m_opened = url; }

private:
    QUrl m_opened;

private Q_SLOTS:

    void theVoteContinuesAfterThePassword()
    {
        ConsoleBench bench;
        requireFreshVotes(bench);
        const QString id = bench.broker.submitPatch();
        bench.signIn(u"approver"_s);
        makeSessionsOld(bench);
        const auto vote = approve(bench);
        const QPointer<FreshLoginDialog> fresh = bench.dialog<FreshLoginDialog>();
        const QString why = ConsoleBench::child<QLabel>(fresh, u"why"_s)->text();
        QVERIFY2(why.contains(u"within the last 15 min"_s), qPrintable(why));
        typeInto(fresh, u"password"_s, u"wrong"_s);
        clickOn(fresh, u"send"_s);
        auto *fault = ConsoleBench::child<QLabel>(fresh, u"fault-password"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return fault->isVisible(); }));
        QVERIFY(bench.session().isSignedIn());
        enterPassword(fresh);
        QVERIFY(ConsoleBench::waitFor([&] { return vote.isNull() && fresh.isNull(); }));
        QCOMPARE(bench.broker.statusOf(id), u"approved"_s);
        QCOMPARE(bench.broker.count("approvals WHERE comment = 'checked'"), 1);
    }

    void itAsksForTheCodeToo()
    {
        ConsoleBench bench;
        requireFreshVotes(bench);
        const QString id = bench.broker.submitPatch();
        bench.signIn(u"approver"_s);
        const test::OwnFactor factor = test::enableSecondFactor(bench.broker, u"approver"_s);
        // Enabling it has ended this session.
        QVERIFY(ConsoleBench::waitFor([&] {
            bench.window().currentPage()->refresh();
            return bench.session().state() == console::Session::State::Expired;
        }));
        auto *login = bench.dialog<console::LoginDialog>();
        enterPassword(login);
        auto *code = ConsoleBench::child<QLineEdit>(login, u"code"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return code->isVisible(); }));
        code->setText(QString::fromLatin1(factor.app.code()));
        clickOn(login, u"send"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return bench.session().isSignedIn(); }));
        makeSessionsOld(bench);
        test::forgetUsedCodes(bench.broker);
        const auto vote = approve(bench);
        const QPointer<FreshLoginDialog> fresh = bench.dialog<FreshLoginDialog>();
        enterPassword(fresh);
        code = ConsoleBench::child<QLineEdit>(fresh, u"code"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return code->isVisible(); }));
        QCOMPARE(fresh->focusWidget(), code);
        QTest::keyClicks(code, QString::fromLatin1(factor.app.code()));
        QTest::keyClick(code, Qt::Key_Return);
        QVERIFY(ConsoleBench::waitFor([&] { return vote.isNull(); }));
        QCOMPARE(bench.broker.statusOf(id), u"approved"_s);
    }

    void theSecurityKeyGivesTheCode()
    {
        const QUrl site(u"https://broker.example.org"_s);
        ConsoleBench bench(
            [&site](config::ServerConfig &config) { config.publicUrl = site.toString(); });
        requireFreshVotes(bench);
        const QString id = bench.broker.submitPatch();
        const test::OwnFactor factor = test::enableSecondFactor(bench.broker, u"approver"_s);
        const test::SoftSecurityKey key =
            test::addSecurityKey(bench.broker, u"approver"_s, site, factor.recoveryCodes.front());
        const auto sendCode = [&](QWidget *form) {
            auto *open = ConsoleBench::child<QPushButton>(form, u"openKeyPage"_s);
            if (!ConsoleBench::waitFor([&] { return open->isVisible(); }))
                qFatal("the page for the security key is not offered");
            typeInto(form, u"code"_s, QString::fromLatin1(test::codeOf(bench.broker, key)));
            clickOn(form, u"send"_s);
        };
        bench.window().askForLogin();
        auto *login = bench.dialog<console::LoginDialog>();
        typeInto(login, u"email"_s, u"approver@example.org"_s);
        typeInto(login, u"password"_s, QString::fromLatin1(test::BrokerBench::password));
        clickOn(login, u"send"_s);
        sendCode(login);
        QVERIFY(ConsoleBench::waitFor([&] { return bench.session().isSignedIn(); }));
        makeSessionsOld(bench);
        const auto vote = approve(bench);
        const QPointer<FreshLoginDialog> fresh = bench.dialog<FreshLoginDialog>();
        enterPassword(fresh);
        sendCode(fresh);
        QVERIFY(ConsoleBench::waitFor([&] { return vote.isNull(); }));
        QCOMPARE(bench.broker.statusOf(id), u"approved"_s);
    }

    void cancelKeepsTheSessionAndTheText()
    {
        ConsoleBench bench;
        requireFreshVotes(bench);
        const QString id = bench.broker.submitPatch();
        bench.signIn(u"approver"_s);
        makeSessionsOld(bench);
        const auto vote = approve(bench);
        bench.dialog<FreshLoginDialog>()->reject();
        QVERIFY(ConsoleBench::waitFor([&] { return !vote->problem().isEmpty(); }));
        QVERIFY2(vote->problem().contains(u"recent sign-in"_s), qPrintable(vote->problem()));
        QCOMPARE(ConsoleBench::child<QPlainTextEdit>(vote, u"comment"_s)->toPlainText(),
                 u"checked"_s);
        QVERIFY(bench.session().isSignedIn());
        QCOMPARE(bench.broker.statusOf(id), u"pending"_s);
        // The same button asks again.
        clickOn(vote, u"send"_s);
        enterPassword(bench.dialog<FreshLoginDialog>());
        QVERIFY(ConsoleBench::waitFor([&] { return vote.isNull(); }));
        QCOMPARE(bench.broker.statusOf(id), u"approved"_s);
    }

    void aLockedConsoleDropsTheQuestion()
    {
        ConsoleBench bench;
        requireFreshVotes(bench);
        (void)bench.broker.submitPatch();
        bench.signIn(u"approver"_s);
        makeSessionsOld(bench);
        const auto vote = approve(bench);
        const QPointer<FreshLoginDialog> fresh = bench.dialog<FreshLoginDialog>();
        bench.session().lock();
        QVERIFY(ConsoleBench::waitFor([&] { return fresh.isNull(); }));
        bench.signIn(u"approver"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return vote->isVisible(); }));
        // This sign-in is the proof.
        auto *send = ConsoleBench::child<QPushButton>(vote, u"send"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return send->isEnabled(); }));
        clickOn(vote, u"send"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return vote.isNull(); }));
    }

    void theIdentityProviderProves()
    {
        QDesktopServices::setUrlHandler(u"http"_s, this, "visit");
        test::ScriptedProvider provider;
        ConsoleBench bench([&provider](config::ServerConfig &config) {
            config.publicUrl = QString::fromLatin1(addressForPeople);
            config.providerLogin.client = {.issuer = provider.issuer(),
                                           .clientId = test::ScriptedProvider::clientId,
                                           .clientSecret = core::SecretBytes::copyOf(
                                               test::ScriptedProvider::clientSecret.toStdString())};
            config.providerLogin.name = u"Example Corp"_s;
            config.providerLogin.scopes = u"openid"_s;
        });
        requireFreshVotes(bench);
        const QString id = bench.broker.submitPatch();
        const auto playBrowser = [&] {
            const QUrl server(bench.broker.application->url());
            (void)test::browse(m_opened.toEncoded(), addressForPeople, server);
        };
        bench.window().askForLogin();
        auto *button = ConsoleBench::child<QPushButton>(bench.dialog<console::LoginDialog>(),
                                                        u"withProvider"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return button->isVisible(); }));
        ConsoleBench::click(button);
        playBrowser();
        QVERIFY(ConsoleBench::waitFor([&] { return bench.session().isSignedIn(); }));
        bench.broker.grant(bench.session().user().id, u"approver"_s, "{}");
        bench.session().signOut();
        button = ConsoleBench::child<QPushButton>(bench.dialog<console::LoginDialog>(),
                                                  u"withProvider"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return button->isVisible(); }));
        ConsoleBench::click(button);
        playBrowser();
        QVERIFY(ConsoleBench::waitFor([&] { return bench.session().isSignedIn(); }));

        const auto vote = approve(bench);
        const QPointer<FreshLoginDialog> fresh = bench.dialog<FreshLoginDialog>();
        QVERIFY(!ConsoleBench::child<QLineEdit>(fresh, u"password"_s)->isVisible());
        provider.behave({.person = {{u"sub"_s, u"ada-1"_s},
                                    {u"email"_s, u"ada@corp.example"_s},
                                    {u"auth_time"_s, QDateTime::currentSecsSinceEpoch()}}});
        m_opened.clear();
        clickOn(fresh, u"send"_s);
        QVERIFY(ConsoleBench::waitFor([&] { return !m_opened.isEmpty(); }));
        QVERIFY2(m_opened.query().contains(u"max_age=900"_s), qPrintable(m_opened.toString()));
        playBrowser();
        QVERIFY(ConsoleBench::waitFor([&] { return vote.isNull() && fresh.isNull(); }));
        QCOMPARE(bench.broker.statusOf(id), u"approved"_s);
        QDesktopServices::unsetUrlHandler(u"http"_s);
    }
};

QTEST_MAIN(TestFreshLoginDialog)
#include "tst_reauthentication_dialog.moc"
