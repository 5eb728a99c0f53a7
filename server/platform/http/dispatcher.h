// Worker threads behind bounded queues, and long polls that occupy no thread.
#pragma once

#include "server/platform/http/limits.h"
#include "server/platform/http/response.h"
#include "server/platform/http/route.h"

#include <atomic>
#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

namespace sb::http {

struct WorkerSettings
{
    int workers = 8;
    int passwordWorkers = 2;
    /// Threads that produce the pieces of streams. Separate, so that a thousand streams delay no
    /// other call.
    int streamWorkers = 2;
    /// Limit for users' calls. The queue for agents' work in flight has room for every connection.
    qsizetype normalQueue = 256;
    qsizetype passwordQueue = 32;
    /// A call that waited longer than this gets a 503 and is not run.
    Milliseconds maxWait{8'000};
    /// A parked call, or its Wait::mayHaveResult, runs again after about this time, even without a
    /// wake-up.
    Milliseconds parkedRetry{2'000};
};

/// Delays a busy answer of the pool for passwords. Clients that repeat their calls at once would
/// take the time that the hashes need.
inline constexpr Milliseconds pauseOfPasswords{500};

/// Whose call this is, as far as the event loop can tell. The limits of each caller need the
/// database, so they come after the queue and cannot protect its places. No sender gets all workers
/// of a pool.
struct Sender
{
    /// What the caller cannot choose: an account or an address. Each gets the same share of a
    /// queue. Empty for agents, probes and the server's own work.
    QString known = {};
    /// Digest of an unchecked credential. It only divides the share of `known`. 0 if there is none.
    std::size_t claimed = 0;
};

/// Converts an exception that escaped a handler into a response. Called in the worker's thread with
/// the request's id.
using ExceptionTranslator = std::function<Response(const std::exception &, const QString &)>;

class Dispatcher : public QObject
{
    Q_OBJECT

public:
    using Work = std::function<Response()>;
    using Done = std::function<void(Response)>;

    struct Task
    {
        WorkerPool workerPool = WorkerPool::Normal;
        Sender sender = {};
        Work work = {};
        Done done = {};
        /// Returns whether the client has disconnected. Callable from any thread.
        std::function<bool()> isGone = {};
        QString requestId = {};
    };

    /// `onThreadEnd` runs in each worker before it ends.
    Dispatcher(WorkerSettings settings, ExceptionTranslator translate,
               std::function<void()> onThreadEnd);
    /// Waits for the workers, and calls `done` for their calls and the parked ones.
    ~Dispatcher() override;

    /// Runs the task's work in its pool and calls `done` in the dispatcher's thread. A response
    /// with a Wait parks the call, which runs again later. Once `isGone` returns true, the call is
    /// answered without being run. It gets a 503 if the queue is full or no worker is free in time.
    /// In the queues with a limit, senders take turns, and the one with the most calls loses a
    /// place.
    void run(Task task);

    /// Runs the parked calls again soon. Callable from any thread, cheap when called often.
    void wake();

    /// Answers all parked calls with their last response. Later calls are answered instead of
    /// parked.
    void releaseParked();

    [[nodiscard]] qsizetype queued(WorkerPool workerPool) const;

    [[nodiscard]] qsizetype parked() const
    {
        return static_cast<qsizetype>(m_parked.calls.size() + m_parkedStreams.calls.size());
    }

Q_SIGNALS:
    /// Both reach the event loop from other threads.
    void hasFinished();
    void hasWork();

private:
    struct Call
    {
        Task task;
        QElapsedTimer queuedSince;
        /// Orders a queue with a limit.
        qint64 turn = 0;
        /// End of the wait. Set once the call has been parked.
        std::optional<std::chrono::steady_clock::time_point> deadline;
        /// Last response of the handler. A parked call gets it if the wait ends without a result.
        Response response;
        /// When the handler or its test has last been run.
        QElapsedTimer ranSince;
        /// Parked::wakeUps when the call was last queued.
        quint64 wakeUps = 0;
    };

    using Calls = std::deque<std::shared_ptr<Call>>;

    struct Parked
    {
        Calls calls;
        quint64 wakeUps = 0;
        /// The task of `runThoseWithResult` waits or runs.
        bool isAsking = false;
        bool asksAgain = false;
    };

    struct Pool
    {
        std::mutex mutex;
        /// The worker that finished last gets the next call. Its connection to the database is open
        /// and has its statements prepared, and a quiet server needs few connections.
        std::vector<std::condition_variable *> idle;
        /// Served before `normal`.
        Calls reserved;
        Calls normal;
        /// Served after `normal`, but at the latest after `maxPeopleInARow` of its calls.
        Calls asking;
        int peopleInARow = 0;
        bool stopping = false;
        std::vector<std::thread> threads;
        /// One entry for each busy worker.
        std::vector<const Sender *> running;

        [[nodiscard]] Calls &queueOf(WorkerPool workerPool);
        [[nodiscard]] bool isAtLimit(const Sender &sender) const;
        /// Removes the next call that may run from its queue. Returns null if there is none.
        [[nodiscard]] std::shared_ptr<Call> takeNext();
        void wakeWorker();
    };

    void start(Pool &pool, int threads);
    static void stop(Pool &pool);
    void loop(Pool &pool);
    void perform(Call &call) const;
    [[nodiscard]] bool isOverdue(const Call &call) const;
    [[nodiscard]] bool isRetryDue(const Call &call) const;
    void shed(Call &call) const;
    void shedOverdue();
    [[nodiscard]] Pool &poolOf(WorkerPool workerPool) const;
    void enqueue(const std::shared_ptr<Call> &call);
    static void insertInTurn(Calls &queue, const std::shared_ptr<Call> &call);
    void turnAway(const std::shared_ptr<Call> &call);
    void takeFinished();
    void gatherWakes();
    void finish(const std::shared_ptr<Call> &call);
    [[nodiscard]] Parked &parkedOf(const Call &call);
    void runParked(Parked &parked, bool isWakeUp);
    void runThoseWithResult(Parked &parked);

    WorkerSettings m_settings;
    ExceptionTranslator m_translate;
    std::function<void()> m_onThreadEnd;
    mutable Pool m_pool;
    mutable Pool m_passwordPool;
    mutable Pool m_streamPool;
    std::mutex m_finishedMutex;
    Calls m_finished;
    Parked m_parked;
    Parked m_parkedStreams;
    bool m_parksNoMore = false;
    QTimer m_retry;
    QTimer m_shed;
    QTimer m_streamWake;
    std::atomic<bool> m_wakePosted = false;
};

} // namespace sb::http
