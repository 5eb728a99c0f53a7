// A test server must leave no thread behind that still runs when the program exits.
#include "shared/client/await.h"
#include "shared/client/http_client.h"
#include "tests/support/fakes/scripted_http_server.h"

#include <atomic>
#include <thread>

#include <QTest>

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
    void nothingIsLeft();
};

void TestEventThread::nothingIsLeft()
{
    {
        const test::ScriptedHttpServer server([](const test::ScriptedRequest &) {
            thread_local const Leavings leavings;
            return test::ScriptedResponse{.status = leavings.isThere ? 204 : 500};
        });
        client::HttpClient caller({});
        const auto answer =
            client::await<client::HttpResponse>([&](QObject *context, client::HttpCallback done) {
                caller.send({.url = server.url()}, context, std::move(done));
            });
        QVERIFY(answer.has_value());
        QCOMPARE(answer->status, 204);
        QVERIFY(!isCleared);
    }
    QVERIFY(isCleared);
}

QTEST_GUILESS_MAIN(TestEventThread)
#include "tst_event_thread.moc"
