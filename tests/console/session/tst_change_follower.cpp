// When the console loads a list again after changes on the server.
#include "console/requests/inbox/inbox_page.h"
#include "console/session/change_follower.h"
#include "tests/console/support/console_fixture.h"
#include "tests/console/support/scripted_broker.h"

#include <QElapsedTimer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::ConsoleFixture;

namespace {

/// A view whose loads the test ends by hand.
struct FollowingView
{
    explicit FollowingView(console::Session &session)
        : changes(session, call, [this] {
              ++loads;
              startCall();
          })
    {}

    void startCall() { QVERIFY(call.start()); }

    void endCall()
    {
        call.cancel();
        QCoreApplication::sendPostedEvents(&changes);
    }

    int loads = 0;
    client::CallSlot call{nullptr};
    console::ChangeFollower changes;
};

struct SignedInConsole
{
    SignedInConsole()
    {
        broker.setResponse("GET /api/v1/events", {.status = 404});
        broker.setResponse("GET /api/v1/requests?", {.body = test::waitingRequests(3)});
        program = std::make_unique<test::ScriptedConsole>(broker.server.url());
        QVERIFY(ConsoleFixture::waitFor([this] { return session().isSignedIn(); }));
    }

    [[nodiscard]] console::Session &session() const { return program->app.session(); }

    test::ScriptedBroker broker;
    std::unique_ptr<test::ScriptedConsole> program;
};

} // namespace

class TestChangeFollower : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void cooldownScalesWithLoadTimeWithinBounds()
    {
        QCOMPARE(console::restAfter(0ms, 0ms).count(), 1000);
        // With the load before it and the load after it, that is less than two seconds.
        QCOMPARE(console::restAfter(200ms, 30s).count(), 1500);
        QCOMPARE(console::restAfter(550ms, 550ms).count(), 5000);
        QCOMPARE(console::restAfter(30s, 30s).count(), 10'000);
        QCOMPARE(console::restAfter(30s, 40ms).count(), 1000);
    }

    void changesDuringLoadCauseOneReloadAfterCooldown()
    {
        const SignedInConsole signedIn;
        FollowingView view(signedIn.session());
        view.changes.noteChange();
        QCOMPARE(view.loads, 1);
        view.changes.noteChange();
        view.changes.noteChange();
        // The first page of the list is slow. The second page belongs to the same load.
        QTest::qSleep(250);
        view.call.cancel();
        view.startCall();
        QElapsedTimer rest;
        rest.start();
        view.endCall();
        QCOMPARE(view.loads, 1);
        QVERIFY(ConsoleFixture::waitFor([&] { return view.loads == 2; }));
        // Timers may be 5 percent early.
        QVERIFY(rest.elapsed() >= 1850);
        view.endCall();
        QVERIFY(ConsoleFixture::waitFor([&] { return !view.changes.isWaiting(); }));
        QCOMPARE(view.loads, 2);
    }

    void userActionEndsCooldownWithoutLosingChanges()
    {
        const SignedInConsole signedIn;
        FollowingView view(signedIn.session());
        view.changes.noteChange();
        view.endCall();
        view.startCall();
        view.changes.noteChange();
        QCOMPARE(view.loads, 1);
        view.endCall();
        QCOMPARE(view.loads, 2);
    }

    void lockCancelsCooldownAndDefersLoadsUntilSignIn()
    {
        const SignedInConsole signedIn;
        FollowingView view(signedIn.session());
        view.changes.noteChange();
        view.endCall();
        QVERIFY(view.changes.isWaiting());
        signedIn.session().lock();
        QVERIFY(!view.changes.isWaiting());
        view.changes.noteChange();
        QCOMPARE(view.loads, 1);
        signedIn.session().signIn({.id = u"p"_s, .server = signedIn.broker.server.url()}, u"a@b"_s,
                                  core::SecretBytes::copyOf(std::string_view("p")));
        QVERIFY(ConsoleFixture::waitFor([&] { return view.loads == 2; }));
    }

    void inboxThrottlesReloadsDuringManyChanges()
    {
        SignedInConsole signedIn;
        console::MainWindow &window = signedIn.program->app.window();
        window.showPage(u"inbox"_s);
        auto *inbox = qobject_cast<console::InboxPage *>(window.page(u"inbox"_s));
        const console::TableModel &table = inbox->panel().filter().table();
        QVERIFY(ConsoleFixture::waitFor([&] { return table.rowCount() == 3; }));
        QElapsedTimer time;
        time.start();
        for (const int rows : {2, 1, 4}) {
            signedIn.broker.setResponse("GET /api/v1/requests?",
                                        {.body = test::waitingRequests(rows)});
            QVERIFY(ConsoleFixture::waitFor([&] {
                Q_EMIT signedIn.session().refreshDue();
                return table.rowCount() == rows;
            }));
        }
        // At least one rest lies between these three loads.
        QVERIFY(time.elapsed() >= 900);
    }
};

QTEST_MAIN(TestChangeFollower)
#include "tst_change_follower.moc"
