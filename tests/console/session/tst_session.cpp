// Expired sessions, locked windows and unreachable servers. No input is lost and every state is
// shown.
#include "console/requests/inbox/inbox_page.h"
#include "console/session/name_directory.h"
#include "tests/console/support/console_fixture.h"
#include "tests/console/support/scripted_broker.h"
#include "tests/console/support/settle.h"

#include <functional>
#include <memory>

#include <QPushButton>
#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using console::Session;
using test::ConsoleFixture;
using test::json;
using test::ScriptedBroker;
using test::ScriptedConsole;

namespace {

void typePassword(console::LoginDialog *login)
{
    ConsoleFixture::child<QLineEdit>(login, u"password"_s)
        ->setText(QString::fromLatin1(test::BrokerFixture::password));
    ConsoleFixture::click(ConsoleFixture::child<QPushButton>(login, u"send"_s));
}

console::InboxPage *inboxOf(ScriptedConsole &console)
{
    console.app.window().showPage(u"inbox"_s);
    return qobject_cast<console::InboxPage *>(console.app.window().page(u"inbox"_s));
}

} // namespace

class TestSession : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void revokedSessionPromptsLoginAndKeepsView()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        auto *page = fixture.allRequests();
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"table"_s; }));
        page->panel().quickFilter().setText(u"app"_s);
        const QUuid shown = page->detail().shownId();
        QVERIFY(!shown.isNull());
        fixture.broker.sql("UPDATE sessions SET revoked_at = now()");
        page->refresh();
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return fixture.session().state() == Session::State::Expired; }));
        auto *login = fixture.dialog<console::LoginDialog>();
        QCOMPARE(ConsoleFixture::child<QLineEdit>(login, u"email"_s)->text(),
                 u"approver@example.org"_s);
        QVERIFY(page->isVisible());
        typePassword(login);
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
        QCOMPARE(fixture.window().currentPage(), page);
        QCOMPARE(page->panel().quickFilter().text(), u"app"_s);
        QCOMPARE(page->detail().shownId(), shown);
    }

    void lockHidesPageAndUnlockRestoresIt()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        auto *page = fixture.allRequests();
        QVERIFY(ConsoleFixture::waitFor([&] { return page->panel().shownState() == u"table"_s; }));
        fixture.session().lock();
        QVERIFY(!page->isVisible());
        QVERIFY(fixture.session().token().isEmpty());
        QVERIFY(ConsoleFixture::waitFor([&] {
            return fixture.broker.count("sessions s JOIN users u ON u.id = s.user_id WHERE "
                                        "s.revoked_at IS NULL AND u.display_name = 'approver'") ==
                   0;
        }));
        typePassword(fixture.dialog<console::LoginDialog>());
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isSignedIn(); }));
        QCOMPARE(fixture.window().currentPage(), page);
        QVERIFY(page->isVisible());
    }

    void eventStreamUpdatesInboxWithoutPolling()
    {
        ConsoleFixture fixture;
        fixture.signIn(u"approver"_s);
        auto *inbox = fixture.page<console::InboxPage>(u"inbox"_s);
        QVERIFY(ConsoleFixture::waitFor([&] { return fixture.session().isLive(); }));
        QVERIFY(ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"empty"_s; }));
        // With the event stream, the fixture lets no poll happen.
        fixture.broker.submitPatch();
        QVERIFY(ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"table"_s; }));
        QVERIFY(fixture.window().windowTitle().startsWith(u"(1)"_s));
    }

    void serverWithoutEventStreamIsPolled()
    {
        ScriptedBroker broker;
        broker.setResponse("GET /api/v1/events", {.status = 404});
        ScriptedConsole console(broker.server.url());
        QVERIFY(ConsoleFixture::waitFor([&] { return console.app.session().isSignedIn(); }));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY(ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"empty"_s; }));
        const auto lists = [&] { return broker.count("GET /api/v1/requests"); };
        test::settle(console.app.session());
        const int before = lists();
        QVERIFY(ConsoleFixture::waitFor([&] { return lists() > before; }));
        QVERIFY(!console.app.session().isLive());
    }

    void unauthorizedEventStreamExpiresSession()
    {
        ScriptedBroker broker;
        broker.setResponse("GET /api/v1/events",
                           {.status = 401, .body = R"({"error":"unauthenticated"})"});
        ScriptedConsole console(broker.server.url());
        QVERIFY(ConsoleFixture::waitFor(
            [&] { return console.app.session().state() == Session::State::Expired; }));
    }

    /// A password change ends all sessions before its response arrives.
    void sessionDoesNotExpireOn401WhileItsEndIsExpected()
    {
        ScriptedBroker broker;
        broker.setResponse("GET /api/v1/events", {.silent = true});
        ScriptedConsole console(broker.server.url());
        Session &session = console.app.session();
        QVERIFY(ConsoleFixture::waitFor([&] { return session.isSignedIn(); }));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY(ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"empty"_s; }));
        broker.setResponse("GET /api/v1/requests",
                           {.status = 401, .body = R"({"error":"unauthenticated"})"});
        auto change = std::make_unique<QObject>();
        session.expectEnd(change.get());
        inbox->refresh();
        QVERIFY(
            ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"failed"_s; }));
        QVERIFY(session.isSignedIn());
        change.reset();
        inbox->refresh();
        QVERIFY(
            ConsoleFixture::waitFor([&] { return session.state() == Session::State::Expired; }));
    }

    /// Forms rebuild their lists with new names, and the user may be choosing from one.
    void unchangedNamesDoNotEmitChangedSignal()
    {
        using console::NameDirectory;
        const QByteArray roles = "GET /api/v1/roles";
        ScriptedBroker broker;
        const auto callRole = [&](const QByteArray &name) {
            broker.setResponse(roles, {.body = json("[{'id':'7d444840-9dc0-11d1-b245-5ffdce74fad2',"
                                                    "'name':'" +
                                                    name + "'}]")});
        };
        callRole("first");
        ScriptedConsole console(broker.server.url());
        QVERIFY(ConsoleFixture::waitFor([&] { return console.app.session().isSignedIn(); }));
        NameDirectory names(console.app.session());
        int changes = 0;
        connect(&names, &NameDirectory::changed, this, [&] { ++changes; });
        const auto fetchUntil = [&](const std::function<bool()> &isDone) {
            return ConsoleFixture::waitFor([&] {
                names.refresh(NameDirectory::Kind::Roles);
                return isDone();
            });
        };
        QVERIFY(fetchUntil([&] { return changes == 1; }));
        // The second of these calls begins after the answer to the first.
        const int before = broker.count(roles);
        QVERIFY(fetchUntil([&] { return broker.count(roles) > before + 1; }));
        callRole("second");
        QVERIFY(fetchUntil([&] {
            const auto entries = names.entries(NameDirectory::Kind::Roles);
            return entries.front().second == "second"_L1;
        }));
        QCOMPARE(changes, 2);
    }

    void idleLockFiresAfterTimeout()
    {
        std::chrono::milliseconds now = std::chrono::hours(1);
        console::IdleLock idle(nullptr, [&] { return now; });
        bool isIdle = false;
        connect(&idle, &console::IdleLock::idled, this, [&] { isIdle = true; });
        QWidget widget;
        widget.show();
        idle.setLimit(std::chrono::milliseconds(300));
        for (int touch = 0; touch < 5; ++touch) {
            now += std::chrono::milliseconds(100);
            QTest::keyClick(&widget, Qt::Key_A);
        }
        QVERIFY(!isIdle);
        now += std::chrono::milliseconds(300);
        QVERIFY(ConsoleFixture::waitFor([&] { return isIdle; }));

        console::IdleLock byRealClock;
        const QSignalSpy idled(&byRealClock, &console::IdleLock::idled);
        byRealClock.setLimit(std::chrono::milliseconds(50));
        QTRY_COMPARE(idled.count(), 1);
    }

    /// Timers stop while the machine sleeps.
    void sleepCountsAsIdleness()
    {
        std::chrono::milliseconds now = std::chrono::hours(1);
        console::IdleLock idle(nullptr, [&] { return now; });
        int idled = 0;
        connect(&idle, &console::IdleLock::idled, this, [&] { ++idled; });
        QLineEdit field;
        field.show();
        idle.setLimit(std::chrono::minutes(10));
        now += std::chrono::minutes(9);
        QTest::keyClick(&field, Qt::Key_A);
        QCOMPARE(idled, 0);
        now += std::chrono::hours(6);
        // The first input after wake-up may come from another person.
        QTest::keyClick(&field, Qt::Key_B);
        QCOMPARE(idled, 1);
        QCOMPARE(field.text(), u"a"_s);
    }

    void inputInOtherProgramsResetsIdleTimer()
    {
        std::chrono::milliseconds now = std::chrono::hours(1);
        console::IdleLock idle(nullptr, [&] { return now; });
        int idled = 0;
        connect(&idle, &console::IdleLock::idled, this, [&] { ++idled; });
        idle.setLimit(std::chrono::minutes(10));
        for (int times = 0; times < 10; ++times) {
            now += std::chrono::minutes(9);
            idle.noteInput(std::chrono::seconds(30));
        }
        QCOMPARE(idled, 0);
        // An answer from before the machine slept.
        now += std::chrono::hours(6);
        idle.noteInput(std::chrono::milliseconds(0));
        QCOMPARE(idled, 1);
        QVERIFY(!idle.isWatching());
    }

    void differentUserStartsWithFreshPages()
    {
        ConsoleFixture fixture;
        fixture.broker.submitPatch();
        fixture.signIn(u"approver"_s);
        QCOMPARE(fixture.page<console::InboxPage>(u"inbox"_s)->view(),
                 console::InboxPage::View::Waiting);
        fixture.session().signOut();
        QVERIFY(!fixture.window().currentPage());
        fixture.signIn(u"auditor"_s);
        QCOMPARE(fixture.page<console::InboxPage>(u"inbox"_s)->view(),
                 console::InboxPage::View::All);
        QVERIFY(fixture.window().page(u"audit"_s));
    }

    void offlineBannerIsShownUntilServerIsReachable()
    {
        ScriptedBroker broker;
        ScriptedConsole console(broker.server.url());
        QVERIFY(ConsoleFixture::waitFor([&] { return console.app.session().isSignedIn(); }));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY(ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"empty"_s; }));
        auto *banner = console.app.window().findChild<console::OfflineBanner *>();
        QVERIFY(!banner->isVisible());
        broker.server.goAway();
        inbox->refresh();
        QVERIFY(ConsoleFixture::waitFor([&] { return banner->isVisible(); }));
        QVERIFY(banner->text().contains(u"Cannot reach the server"_s));
        QVERIFY(console.app.session().isSignedIn());
        broker.server.comeBack();
        console.app.session().retryNow();
        QVERIFY(ConsoleFixture::waitFor([&] { return !banner->isVisible(); }));
    }

    void destroyingCredentialStoreWithPendingJobsDropsCallbacks()
    {
        const QString key = u"nothing of that name"_s;
        bool isCalled = false;
        const auto call = [&](const console::KeychainResponse &) { isCalled = true; };
        {
            QObject context;
            console::CredentialStore store;
            store.read(key, &context, call);
            store.erase(key, &context, call);
            // The first call is running, the second waits for it, and the third has not started.
            QCoreApplication::processEvents();
            isCalled = false;
            store.read(key, &context, call);
        }
        // Calls run in order, so this reply is the last one.
        console::CredentialStore other;
        QObject here;
        bool hasResponded = false;
        other.read(key, &here, [&](const console::KeychainResponse &) { hasResponded = true; });
        QVERIFY(ConsoleFixture::waitFor([&] { return hasResponded; }));
        QVERIFY(!isCalled);
    }

    void everyErrorResponseShowsMessage_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("expectedError");
        const auto problem = [](const QByteArray &code) {
            return json("{'error':'" + code + "','message':'what the server says'}");
        };
        QTest::newRow("403") << 403 << problem("missing_permission") << u"not have permission"_s;
        QTest::newRow("404") << 404 << problem("not_found") << u"does not exist"_s;
        QTest::newRow("404 with upgrade advice")
            << 404
            << json("{'error':'not_found','message':'There is no such path. Upgrade the server.',"
                    "'errors':[{'pointer':'User-Agent','detail':'Upgrade the server.'}]}")
            << u"There is no such path. Upgrade the server."_s;
        QTest::newRow("409") << 409 << problem("conflict") << u"hat the server says"_s;
        QTest::newRow("410") << 410 << problem("wrap_expired") << u"time limit for revealing"_s;
        QTest::newRow("422") << 422 << problem("invalid_value") << u"hat the server says"_s;
        QTest::newRow("429") << 429 << problem("rate_limited") << u"Rate limit exceeded"_s;
        QTest::newRow("500") << 500 << problem("internal_error") << u"Internal server error"_s;
        QTest::newRow("503") << 503 << problem("unavailable") << u"hat the server says"_s;
        QTest::newRow("500, no JSON") << 500 << "<html>"_ba << u"A proxy"_s;
        for (const int status : {302, 401, 403, 404})
            QTest::addRow("%d of a gateway", status) << status << "<html>"_ba << u"A proxy"_s;
        QTest::newRow("not JSON") << 200 << "<html>"_ba << u"Unexpected response"_s;
        QTest::newRow("no list") << 200 << "{}"_ba << u"Unexpected response"_s;
        QTest::newRow("broken element") << 200 << "[{\"id\":3}]"_ba << u"[0].id"_s;
    }

    void everyErrorResponseShowsMessage()
    {
        QFETCH(int, status);
        QFETCH(QByteArray, body);
        QFETCH(QString, expectedError);
        ScriptedBroker broker;
        broker.setResponse(status, body);
        ScriptedConsole console(broker.server.url());
        QVERIFY(ConsoleFixture::waitFor([&] { return console.app.session().isSignedIn(); }));
        console::InboxPage *inbox = inboxOf(console);
        QVERIFY(
            ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"failed"_s; }));
        const auto &model = inbox->panel().filter().table();
        QVERIFY2(model.problem().contains(expectedError), qPrintable(model.problem()));
        QVERIFY(console.app.session().isSignedIn());
        broker.setResponse(200, "[]");
        inbox->refresh();
        QVERIFY(ConsoleFixture::waitFor([&] { return inbox->panel().shownState() == u"empty"_s; }));
    }
};

QTEST_MAIN(TestSession)
#include "tst_session.moc"
