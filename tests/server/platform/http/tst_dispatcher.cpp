// When the dispatcher runs the handler of a call that waits, and how senders share its workers.
#include "server/platform/http/dispatcher.h"
#include "tests/support/server_loop.h"

#include <atomic>
#include <chrono>

#include <QScopeGuard>
#include <QTest>
#include <QThread>

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;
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
                         const bool result = mayHaveResult;
                         ++checks;
                         while (isHeld)
                             QThread::msleep(1);
                         return result;
                     }};
        idle.wait.prepareChecks = prepareChecks;
        return idle;
    }

    std::atomic<bool> hasResult = false;
    std::atomic<bool> mayHaveResult = false;
    /// Keeps the handler or its test running after it has looked for its result.
    std::atomic<bool> isHeld = false;
    std::atomic<int> runs = 0;
    std::atomic<int> checks = 0;
    std::function<void()> prepareChecks;
    int status = 0;
};

struct DispatcherFixture
{
    explicit DispatcherFixture(http::Milliseconds retry, int workers = 2)
        : dispatcher(
              {.workers = workers, .maxWait = 1h, .parkedRetry = retry},
              [](const std::exception &, const QString &) { return Response{.status = 500}; }, {})
    {}

    /// A held handler would keep its worker from ending.
    ~DispatcherFixture() { poll.isHeld = false; }

    void start(LongPoll &call, http::WorkerPool pool = http::WorkerPool::Asking,
               const http::Sender &sender = {})
    {
        dispatcher.run(
            {.workerPool = pool,
             .sender = sender,
             .work = [&call] { return call.run(); },
             .done = [&call](const Response &response) { call.status = response.status; },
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

    void slowCheckOfWatchersDoesNotHoldUpOtherCalls()
    {
        std::atomic<int> preparations = 0;
        std::atomic<bool> isSlow = true;
        DispatcherFixture fixture(1h);
        const auto release = qScopeGuard([&] { isSlow = false; });
        fixture.other.prepareChecks = [&] {
            ++preparations;
            while (isSlow)
                QThread::msleep(1);
        };
        fixture.start(fixture.other, http::WorkerPool::Normal);
        fixture.start(fixture.poll);
        QTRY_COMPARE(fixture.dispatcher.parked(), 2);
        fixture.dispatcher.wake();
        QTRY_COMPARE(preparations.load(), 1);
        fixture.poll.hasResult = true;
        fixture.poll.mayHaveResult = true;
        fixture.dispatcher.wake();
        QTRY_COMPARE(fixture.poll.status, 200);
        // The wake-up that came during the check isn't lost, and doesn't run the handler.
        isSlow = false;
        QTRY_COMPARE(preparations.load(), 2);
        QCOMPARE(fixture.other.runs.load(), 1);
    }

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

    void slowCallerCannotOccupyAllWorkersOfAnyPool()
    {
        using enum http::WorkerPool;
        for (const http::WorkerPool pool : {Normal, Reserved, Asking, Password, Stream}) {
            DispatcherFixture fixture(1h);
            fixture.poll.isHeld = fixture.poll.hasResult = fixture.other.hasResult = true;
            // Changing the credential doesn't help.
            for (std::size_t credential = 0; credential < 10; ++credential)
                fixture.start(fixture.poll, pool, {u"slow"_s, credential});
            QTRY_VERIFY(fixture.poll.runs > 0);
            fixture.start(fixture.other, pool, {u"other"_s});
            QTRY_COMPARE(fixture.other.status, 200);
            QCOMPARE(fixture.poll.runs.load(), 1);
            fixture.poll.isHeld = false;
            QTRY_COMPARE(fixture.poll.runs.load(), 10);
        }
    }

    void workerLimitPerTokenAppliesAcrossAddresses()
    {
        DispatcherFixture fixture(1h, 5);
        fixture.poll.isHeld = fixture.poll.hasResult = fixture.other.hasResult = true;
        for (int address = 0; address < 10; ++address)
            fixture.start(fixture.poll, http::WorkerPool::Normal, {QString::number(address), 1});
        QTRY_VERIFY(fixture.poll.runs >= 3);
        fixture.start(fixture.other, http::WorkerPool::Normal, {u"0"_s, 2});
        QTRY_COMPARE(fixture.other.status, 200);
        QCOMPARE(fixture.poll.runs.load(), 3);
    }

    void waitingCallIsRetriedPeriodicallyWithoutWakeUp()
    {
        DispatcherFixture fixture(20ms);
        fixture.start(fixture.poll);
        QTRY_VERIFY(fixture.poll.checks >= 3);
        QCOMPARE(fixture.poll.runs.load(), 1);
        fixture.poll.hasResult = true;
        fixture.poll.mayHaveResult = true;
        QTRY_COMPARE(fixture.poll.status, 200);
    }

    void wakeUpsDuringCheckTriggerAnotherCheck()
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
