// Rules for sending data to a server, and behaviour with unreliable servers.
#include "console/audit/audit_export.h"
#include "console/requests/inbox/inbox_page.h"
#include "console/style/time_text.h"
#include "tests/console/support/admin_clicks.h"
#include "tests/console/support/scripted_broker.h"
#include "tests/console/support/settle.h"
#include "tests/support/fakes/tls_identity.h"

#include <algorithm>

#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using console::ConnectionProfile;
using console::Session;
using test::ConsoleFixture;
using test::ScriptedBroker;
using test::ScriptedConsole;
using test::ScriptedResponse;

namespace {

const QByteArray lists = "GET /api/v1/requests";

bool isSignedIn(ScriptedConsole &console)
{
    return ConsoleFixture::waitFor([&] { return console.app.session().isSignedIn(); });
}

console::InboxPage *inboxOf(ScriptedConsole &console)
{
    console.app.window().showPage(u"inbox"_s);
    return qobject_cast<console::InboxPage *>(console.app.window().page(u"inbox"_s));
}

bool shows(console::InboxPage *inbox, const QString &state)
{
    return ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == state; });
}

QByteArray fingerprintOf(const test::TlsIdentity &identity)
{
    return client::fingerprintOf(identity.configuration.localCertificate());
}

} // namespace

class TestConnection : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void plainHttpToRemoteHostIsRefusedUnlessAllowed()
    {
        Session session;
        QSignalSpy failed(&session, &Session::signInFailed);
        // Documentation address (RFC 5737), where no server answers.
        ConnectionProfile profile{.server = QUrl(u"http://192.0.2.1"_s)};
        const auto secret = [] { return core::SecretBytes::copyOf(std::string_view("s")); };
        session.signIn(profile, u"a@b"_s, secret());
        session.resume(profile, secret());
        QCOMPARE(failed.count(), 2);
        QCOMPARE(session.state(), Session::State::SignedOut);
        profile.allowsPlainHttp = true;
        session.signIn(profile, u"a@b"_s, secret());
        QCOMPARE(session.state(), Session::State::SigningIn);
        session.cancelSignIn();
    }

    void rememberedLoginIsClearedWhenEmailChanges()
    {
        const QTemporaryDir settings;
        console::ConsoleApplication console({.settingsPath = settings.filePath(u"c.ini"_s)});
        const QString server = u"https://broker.example.org"_s;
        const QString id = console.store()
                               .save({.name = u"p"_s,
                                      .server = QUrl(server),
                                      .email = u"ada@b"_s,
                                      .isLoginRemembered = true})
                               .id;
        QVERIFY(console.chooseServer({.server = server, .email = u"ADA@b"_s}));
        QVERIFY(console.store().find(id)->isLoginRemembered);
        QVERIFY(console.chooseServer({.server = server, .email = u"dora@b"_s}));
        QVERIFY(!console.store().find(id)->isLoginRemembered);
    }

    void auditExportRetriesAfter503AndSucceeds()
    {
        ScriptedBroker broker;
        ScriptedConsole console(broker.server.url());
        QVERIFY(isSignedIn(console));
        const QByteArray events = "GET /api/v1/audit-events";
        broker.setResponse(events, {.status = 503});
        const QTemporaryDir directory;
        console::AuditExport running(console.app.session(), {}, directory.filePath(u"a.csv"_s));
        QSignalSpy finished(&running, &console::AuditExport::finished);
        running.start();
        QVERIFY(ConsoleFixture::waitFor([&] { return broker.count(events) > 0; }));
        broker.setResponse(events, {.body = "[]"});
        QVERIFY(ConsoleFixture::waitFor([&] { return finished.count() == 1; }));
        QCOMPARE(finished.front().at(1).toString(), QString());
    }

    void tokenIsNotSentIfProfileCaFileIsMissing()
    {
        const test::TlsIdentity identity = test::makeTlsIdentity(u"127.0.0.1"_s);
        ScriptedBroker broker(identity.configuration);
        Session session;
        QSignalSpy failed(&session, &Session::signInFailed);
        session.resume({.server = broker.server.url(), .caFile = u"/nowhere/ca.pem"_s},
                       core::SecretBytes::copyOf(std::string_view("t")));
        QCOMPARE(failed.count(), 1);
        const auto error = failed.front().front().value<client::ApiError>();
        QVERIFY2(error.error.message.contains(u"ca.pem"_s), qPrintable(error.error.message));
        QTest::qWait(200);
        QCOMPARE(broker.server.requests().size(), std::size_t{0});
    }

    void certificateChangeMidSessionPromptsForTrust()
    {
        const test::TlsIdentity first = test::makeTlsIdentity(u"127.0.0.1"_s);
        const test::TlsIdentity second = test::makeTlsIdentity(u"127.0.0.1"_s);
        ScriptedBroker broker(first.configuration);
        ScriptedConsole console({.id = u"p"_s,
                                 .server = broker.server.url(),
                                 .pinnedCertificate = QString::fromLatin1(fingerprintOf(first))});
        QVERIFY(isSignedIn(console));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY(shows(inbox, u"empty"_s));
        broker.server.goAway();
        broker.server.comeBack(second.configuration);
        const std::size_t before = broker.server.requests().size();
        inbox->refresh();
        console::TrustCertificateDialog *dialog = nullptr;
        QVERIFY(ConsoleFixture::waitFor([&] {
            dialog = console.app.window().findChild<console::TrustCertificateDialog *>();
            return dialog && dialog->isVisible();
        }));
        QCOMPARE(broker.server.requests().size(), before);
        // As openssl prints it for the administrator.
        const QString start =
            QString::fromLatin1(fingerprintOf(second).left(4).toUpper()).insert(2, u':');
        const auto texts = dialog->findChildren<console::TextBlock *>();
        QVERIFY(std::any_of(texts.begin(), texts.end(), [&start](const console::TextBlock *text) {
            return text->toPlainText().startsWith(start);
        }));
        ConsoleFixture::child<QCheckBox>(dialog, u"compared"_s)->click();
        test::clickOn(dialog, u"send"_s);
        QVERIFY(isSignedIn(console));
        QCOMPARE(console.app.window().currentPage(), inbox);
        QVERIFY(ConsoleFixture::waitFor([&] { return broker.server.requests().size() > before; }));
        QCOMPARE(console.app.store().find(u"p"_s)->pinnedCertificate.toLatin1(),
                 fingerprintOf(second));
    }

    void trustPromptIsDroppedOncePinnedCertificateReturns()
    {
        const test::TlsIdentity right = test::makeTlsIdentity(u"127.0.0.1"_s);
        const test::TlsIdentity foreign = test::makeTlsIdentity(u"127.0.0.1"_s);
        ScriptedBroker broker(right.configuration);
        ScriptedConsole console({.id = u"p"_s,
                                 .server = broker.server.url(),
                                 .pinnedCertificate = QString::fromLatin1(fingerprintOf(right))});
        QVERIFY(isSignedIn(console));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY(shows(inbox, u"empty"_s));
        console::MainWindow &window = console.app.window();
        Session &session = console.app.session();
        window.setHasTray(true);
        console.app.store().setClosing(console::ClosingChoice::KeepRunning);
        QVERIFY(!window.close());
        const QSignalSpy refused(&session, &Session::certificateRefused);
        broker.server.goAway();
        broker.server.comeBack(foreign.configuration);
        inbox->refresh();
        QVERIFY(ConsoleFixture::waitFor([&] { return refused.count() == 1; }));
        broker.server.goAway();
        broker.server.comeBack(right.configuration);
        session.retryNow();
        QVERIFY(ConsoleFixture::waitFor([&] { return !session.offlineSince(); }));
        window.raiseUp();
        test::settle(session);
        QVERIFY(!window.findChild<console::TrustCertificateDialog *>());
    }

    void listsRefreshAfterTheNextLogin()
    {
        ScriptedBroker broker;
        broker.setResponse("GET /api/v1/events", {.status = 404});
        broker.setResponse(lists, {.silent = true});
        ScriptedConsole console(broker.server.url());
        QVERIFY(isSignedIn(console));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY(ConsoleFixture::waitFor([&] { return broker.count(lists) > 0; }));
        QCOMPARE(inbox->panel().shownState(), u"loading"_s);
        // Signing out cancels the running call.
        console.app.session().lock();
        broker.setResponse(lists, {.body = "[]"});
        console.app.session().signIn({.id = u"p"_s, .server = broker.server.url()}, u"a@b"_s,
                                     core::SecretBytes::copyOf(std::string_view("p")));
        QVERIFY(isSignedIn(console));
        QVERIFY(shows(inbox, u"empty"_s));
    }

    void refreshesDuringFetchTriggerOneMoreFetch()
    {
        ScriptedBroker broker;
        broker.setResponse("GET /api/v1/events", {.silent = true});
        ScriptedConsole console(broker.server.url());
        QVERIFY(isSignedIn(console));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY(shows(inbox, u"empty"_s));
        broker.setResponse(lists, {.body = "[]", .delay = 500ms});
        // The inbox also looks for emergencies, at a time of its own.
        const QByteArray waiting = lists + "?may_decide=";
        const int before = broker.count(waiting);
        inbox->refresh();
        inbox->refresh();
        inbox->refresh();
        QVERIFY(ConsoleFixture::waitFor([&] { return broker.count(waiting) == before + 2; }));
    }

    void aBusyServerIsReportedAndRetried()
    {
        ScriptedBroker broker;
        broker.setResponse("GET /api/v1/events", {.status = 404});
        broker.setResponse(lists + '?', {.body = test::waitingRequests(1)});
        ScriptedConsole console(broker.server.url());
        QVERIFY(isSignedIn(console));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY(shows(inbox, u"table"_s));
        // Blocks the session's own refreshes.
        const QSignalBlocker quiet(&console.app.session());
        const QSignalSpy notices(inbox, &console::Page::noticeRaised);
        broker.setResponse(lists + '?',
                           {.status = 503,
                            .headers = {{"Retry-After"_ba, "1"_ba}},
                            .body = test::json("{'error':'unavailable','message':'the server is "
                                               "busy'}")});
        inbox->refresh();
        QVERIFY(ConsoleFixture::waitFor([&] { return notices.count() == 1; }));
        broker.setResponse(lists + '?', {.body = "[]"});
        QVERIFY(shows(inbox, u"empty"_s));
    }

    void offlineBannerIsShownOn503UntilServerRecovers()
    {
        ScriptedBroker broker;
        broker.setResponse("GET /api/v1/events", {.status = 404});
        ScriptedConsole console(broker.server.url());
        QVERIFY(isSignedIn(console));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY(shows(inbox, u"empty"_s));
        broker.setResponse(lists, {.status = 503});
        inbox->refresh();
        auto *banner = console.app.window().findChild<console::OfflineBanner *>();
        QVERIFY(ConsoleFixture::waitFor([&] { return banner->isVisible(); }));
        QVERIFY2(banner->text().contains(u"503"_s), qPrintable(banner->text()));
        // The console reconnects without user input.
        broker.setResponse(lists, {.body = "[]"});
        QVERIFY(ConsoleFixture::waitFor([&] { return !banner->isVisible(); }));
    }

    void persistent503ShowsOfflineBannerWithoutProbeFlood()
    {
        ScriptedBroker broker;
        broker.setResponse("GET /api/v1/events", {.status = 404});
        ScriptedConsole console(broker.server.url());
        QVERIFY(isSignedIn(console));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY(shows(inbox, u"empty"_s));
        const ScriptedResponse trouble{
            .status = 503, .body = test::json("{'error':'unavailable','message':'no database'}")};
        broker.setResponse(lists, trouble);
        broker.setResponse("GET /api/v1/users/me", trouble);
        inbox->refresh();
        auto *banner = console.app.window().findChild<console::OfflineBanner *>();
        QVERIFY(ConsoleFixture::waitFor([&] { return banner->isVisible(); }));
        QVERIFY2(banner->text().startsWith(u"The server is not available (503)."_s),
                 qPrintable(banner->text()));
        // At most one probe runs at a time, whatever the reply.
        QVERIFY(broker.count("GET /api/v1/users/me") < 5);
    }

    void consoleReconnectsAutomaticallyAfterOutage()
    {
        ScriptedBroker broker;
        ScriptedConsole console(broker.server.url());
        QVERIFY(isSignedIn(console));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY(shows(inbox, u"empty"_s));
        broker.server.goAway();
        inbox->refresh();
        auto *banner = console.app.window().findChild<console::OfflineBanner *>();
        QVERIFY(ConsoleFixture::waitFor([&] { return banner->isVisible(); }));
        broker.server.comeBack();
        QVERIFY(test::waitUntil([&] { return !banner->isVisible(); }));
    }

    void signOutHidesOfflineBanner()
    {
        ScriptedBroker broker;
        ScriptedConsole console(broker.server.url());
        QVERIFY(isSignedIn(console));
        broker.server.goAway();
        inboxOf(console)->refresh();
        auto *banner = console.app.window().findChild<console::OfflineBanner *>();
        QVERIFY(ConsoleFixture::waitFor([&] { return banner->isVisible(); }));
        console.app.session().signOut();
        QVERIFY(!banner->isVisible());
        QVERIFY(!console.app.session().offlineSince());
    }

    void repeatedErrorIsReportedAgainOnlyAfterRecovery()
    {
        ScriptedBroker broker;
        broker.setResponse("GET /api/v1/events", {.silent = true});
        const QByteArray row = test::waitingRequests(1);
        broker.setResponse(lists, {.body = row});
        ScriptedConsole console(broker.server.url());
        QVERIFY(isSignedIn(console));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY2(shows(inbox, u"table"_s), qPrintable(inbox->panel().filter().table().problem()));
        QSignalSpy notices(inbox, &console::Page::noticeRaised);
        console::TableModel &table = inbox->panel().filter().table();
        const auto refreshWith = [&](int status, const QByteArray &body) {
            using State = console::TableModel::State;
            broker.setResponse(lists + '?', {.status = status, .body = body});
            // Otherwise, a repeated fault would change nothing that the test can wait for.
            table.beginLoading();
            inbox->refresh();
            const State expected = status == 200 ? State::Ready : State::Failed;
            QVERIFY(ConsoleFixture::waitFor([&] { return table.state() == expected; }));
        };
        refreshWith(500, "{}");
        refreshWith(500, "{}");
        QCOMPARE(notices.count(), 1);
        refreshWith(200, row);
        refreshWith(500, "{}");
        QCOMPARE(notices.count(), 2);
    }

    void currentTimeFollowsServerClock()
    {
        ScriptedBroker broker;
        const QDateTime yesterday = QDateTime::currentDateTimeUtc().addDays(-1);
        const QByteArray date =
            QLocale::c().toString(yesterday, u"ddd, dd MMM yyyy hh:mm:ss 'GMT'"_s).toLatin1();
        broker.setResponse(""_ba, {.headers = {{"Date", date}}, .body = "[]"});
        ScriptedConsole console(broker.server.url());
        QVERIFY(isSignedIn(console));
        QVERIFY(shows(inboxOf(console), u"empty"_s));
        const auto shown = console::currentTime().seconds();
        QVERIFY(std::abs(shown - yesterday.toSecsSinceEpoch()) < 600);
        broker.setResponse(200, "[]");
        inboxOf(console)->refresh();
        QVERIFY(ConsoleFixture::waitFor([] {
            return console::currentTime().seconds() + 600 > QDateTime::currentSecsSinceEpoch();
        }));
    }
};

QTEST_MAIN(TestConnection)
#include "tst_connection.moc"
