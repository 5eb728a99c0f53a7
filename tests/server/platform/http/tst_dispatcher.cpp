// When the dispatcher runs the handler of a call that waits.
#include "server/platform/http/dispatcher.h"
#include "tests/support/server_loop.h"

#include <atomic>
#include <chrono>

#include <QTest>
#include <QThread>

using namespace std::chrono_literals;
using namespace sb;
using http::Response;

namespace {

/// A handler that waits until it has a result.
struct LongPoll
{
    Response run()
    {
        const bool isDone = hasResult;
        ++runs;
        while (isHeld)
            QThread::msleep(1);
        if (isDone)
            return Response::json("{}");
        Response idle = Response::noContent();
        idle.wait = {.timeout = 1h, .mayHaveResult = [this] {
                         const bool answer = mayHaveResult;
                         ++checks;
                         while (isHeld)
                             QThread::msleep(1);
                         return answer;
                     }};
        return idle;
    }

    std::atomic<bool> hasResult = false;
    std::atomic<bool> mayHaveResult = false;
    /// Keeps the handler or its test running after it has looked for its result.
    std::atomic<bool> isHeld = false;
    std::atomic<int> runs = 0;
    std::atomic<int> checks = 0;
    int status = 0;
};

struct DispatcherFixture
{
    explicit DispatcherFixture(http::Milliseconds retry)
        : dispatcher(
              {.workers = 2, .maxWait = 1h, .parkedRetry = retry},
              [](const std::exception &, const QString &) { return Response{.status = 500}; }, {})
    {}

    /// A held handler would keep its worker from ending.
    ~DispatcherFixture() { poll.isHeld = false; }

    void start(LongPoll &call)
    {
        dispatcher.run({.workerPool = http::WorkerPool::Asking,
                        .work = [&call] { return call.run(); },
                        .done = [&call](const Response &answer) { call.status = answer.status; },
                        .isGone = [] { return false; }});
    }

    LongPoll poll;
    LongPoll other;
    http::Dispatcher dispatcher;
};

} // namespace

class TestDispatcher : public QObject
{
    Q_OBJECT

public:
    static void initMain() { test::useServerLoop(); }

private Q_SLOTS:

    void wakeUpRunsOnlyHandlersThatMayHaveAResult()
    {
        DispatcherFixture fixture(1h);
        fixture.start(fixture.poll);
        fixture.start(fixture.other);
        QTRY_COMPARE(fixture.dispatcher.parked(), 2);

        fixture.poll.hasResult = true;
        fixture.poll.mayHaveResult = true;
        fixture.other.hasResult = true;
        fixture.dispatcher.wake();
        QTRY_COMPARE(fixture.poll.status, 200);
        QTRY_COMPARE(fixture.dispatcher.parked(), 1);
        QCOMPARE(fixture.other.checks.load(), 1);
        QCOMPARE(fixture.other.runs.load(), 1);

        fixture.other.mayHaveResult = true;
        fixture.dispatcher.wake();
        QTRY_COMPARE(fixture.other.status, 200);
    }

    void periodicRetryNeedsNoWakeUp()
    {
        DispatcherFixture fixture(20ms);
        fixture.start(fixture.poll);
        QTRY_VERIFY(fixture.poll.checks >= 3);
        QCOMPARE(fixture.poll.runs.load(), 1);
        fixture.poll.hasResult = true;
        fixture.poll.mayHaveResult = true;
        QTRY_COMPARE(fixture.poll.status, 200);
    }

    void wakeUpsDuringATestLeadToOneMore()
    {
        DispatcherFixture fixture(1h);
        fixture.start(fixture.poll);
        QTRY_COMPARE(fixture.dispatcher.parked(), 1);
        fixture.poll.isHeld = true;
        fixture.dispatcher.wake();
        QTRY_COMPARE(fixture.poll.checks.load(), 1);

        fixture.poll.hasResult = true;
        fixture.poll.mayHaveResult = true;
        for (int commit = 0; commit < 3; ++commit) {
            fixture.dispatcher.wake();
            QTest::qWait(30);
        }
        QCOMPARE(fixture.poll.checks.load(), 1);
        fixture.poll.isHeld = false;
        QTRY_COMPARE(fixture.poll.status, 200);
    }

    void wakeUpDuringARunIsNotLost()
    {
        DispatcherFixture fixture(1h);
        fixture.start(fixture.other);
        QTRY_COMPARE(fixture.dispatcher.parked(), 1);
        fixture.poll.isHeld = true;
        fixture.start(fixture.poll);
        QTRY_COMPARE(fixture.poll.runs.load(), 1);

        fixture.poll.hasResult = true;
        fixture.poll.mayHaveResult = true;
        fixture.dispatcher.wake();
        // The other call shows that the wake-up is over.
        QTRY_COMPARE(fixture.other.checks.load(), 1);
        fixture.poll.isHeld = false;
        QTRY_COMPARE(fixture.poll.status, 200);
        QCOMPARE(fixture.poll.runs.load(), 2);
    }
};

QTEST_GUILESS_MAIN(TestDispatcher)
#include "tst_dispatcher.moc"
