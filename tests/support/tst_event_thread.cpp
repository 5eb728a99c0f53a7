// A test server must leave no thread behind that still runs when the program exits.
#include "shared/client/await.h"
#include "shared/client/http_client.h"
#include "tests/support/fakes/event_thread.h"
#include "tests/support/fakes/scripted_http_server.h"

#include <atomic>
#include <thread>

#include <QAbstractEventDispatcher>
#include <QTest>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;

namespace {

std::atomic<bool> isCleared = false;

/// Thread-local data whose destruction takes as long as OpenSSL's on a busy machine.
struct Leavings
{
    Leavings() = default;
    Leavings(const Leavings &) = delete;
    Leavings &operator=(const Leavings &) = delete;

    ~Leavings()
    {
        std::this_thread::sleep_for(200ms);
        isCleared = true;
    }

    bool isThere = true;
};

} // namespace

class TestEventThread : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void threadLocalsAreDestroyedWhenThreadEnds();
    void threadsWithBusyTimersShutDown();
};

void TestEventThread::threadLocalsAreDestroyedWhenThreadEnds()
{
    {
        const test::ScriptedHttpServer server([](const test::ScriptedRequest &) {
            thread_local const Leavings leavings;
            return test::ScriptedResponse{.status = leavings.isThere ? 204 : 500};
        });
        client::HttpClient caller({});
        const auto response =
            client::await<client::HttpResponse>([&](QObject *context, client::HttpCallback done) {
                caller.send({.url = server.url()}, context, std::move(done));
            });
        QVERIFY(response.has_value());
        QCOMPARE(response->status, 204);
        QVERIFY(!isCleared);
    }
    QVERIFY(isCleared);
}

/// A busy loop gets its last event before Qt has woken it. Under ASan, Qt crashes if it then
/// wakes a thread that has ended.
void TestEventThread::threadsWithBusyTimersShutDown()
{
    constexpr int count = 500;
    std::atomic<int> ended = 0;
    for (int made = 0; made < count; ++made) {
        const test::EventThread thread;
        thread.run([&] {
            auto *busy = new QTimer(QAbstractEventDispatcher::instance());
            connect(busy, &QObject::destroyed, [&] { ++ended; });
            busy->start(0);
        });
    }
    QCOMPARE(ended.load(), count);
}

QTEST_GUILESS_MAIN(TestEventThread)
#include "tst_event_thread.moc"
