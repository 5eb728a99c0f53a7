// Worker threads behind bounded queues, and long polls that don't tie up a thread.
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
    /// Threads that produce stream pieces. They are a separate pool so that even a thousand streams
    /// don't delay other calls.
    int streamWorkers = 2;
    /// These workers mostly wait and need no database connection, so there can be many of them.
    int identityProviderWorkers = 16;
    /// Queue limit for user calls, and for calls to the identity provider. The queue for agents'
    /// in-flight work has room for every connection.
    qsizetype normalQueue = 256;
    qsizetype passwordQueue = 32;
    /// A call that waited longer than this gets a 503 and is not run.
    Milliseconds maxWait{8'000};
    /// A parked call (or its Wait::mayHaveResult check) runs again after about this long, even
    /// without a wake-up.
    Milliseconds parkedRetry{2'000};
};

/// Delay before a "busy" response from the password pool is sent. Without it, clients that retry
/// immediately would use up the CPU time needed for hashing.
inline constexpr Milliseconds pauseOfPasswords{500};

/// Who sent a call, as far as the event loop can tell. The dispatcher uses this to share queues
/// fairly, and to keep any sender from occupying all the workers of a pool. Per-caller rate limits
/// can't stop a caller from filling a queue, because they need the database and so only apply after
/// queuing.
struct Sender
{
    /// Something that the caller can't choose freely, either an account or an address. Each one
    /// gets an equal share of a queue. Empty for agents, probes and the server's own work.
    QString known = {};
    /// Digest of an unverified credential, or 0 if there is none. It only subdivides the share that
    /// `known` gets.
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

    /// `onThreadEnd` runs on each worker thread just before it exits.
    Dispatcher(WorkerSettings settings, ExceptionTranslator translate,
               std::function<void()> onThreadEnd);
    /// Waits for the workers, then calls `done` for the calls they finished and for parked calls.
    ~Dispatcher() override;

    /// Runs the task's work in its pool and calls `done` on the dispatcher's thread. A response
    /// with a Wait parks the call, which runs again later. A response with a NextStep queues that
    /// step. Once `isGone` returns true, the call is completed without being run. A call gets a 503
    /// if the queue is full or no worker becomes free in time. In bounded queues, senders take
    /// turns, and on overflow the sender with the most queued calls has one dropped.
    void run(Task task);

    /// Runs the parked calls again soon. Callable from any thread, cheap when called often.
    void wake();

    /// Completes all parked calls with their last response. From then on, calls respond immediately
    /// instead of being parked.
    void releaseParked();

    [[nodiscard]] qsizetype queued(WorkerPool workerPool) const;

    [[nodiscard]] qsizetype parked() const
    {
        return std::ssize(m_parked.calls) + std::ssize(m_parkedStreams.calls) +
               std::ssize(m_parkedWatchers.calls);
    }

Q_SIGNALS:
    /// Both signals are used to reach the event loop from other threads.
    void hasFinished();
    void hasWork();

private:
    struct Call
    {
        Task task;
        QElapsedTimer queuedSince;
        /// Sort key in a bounded queue.
        qint64 turn = 0;
        /// End of the wait. Set once the call has been parked.
        std::optional<std::chrono::steady_clock::time_point> deadline;
        /// The handler's last response. It's sent if a parked call's wait ends without a result.
        Response response;
        /// Time since the handler or its Wait::mayHaveResult check last ran.
        QElapsedTimer ranSince;
        /// The value of Parked::wakeUps when the call was last queued.
        quint64 wakeUps = 0;

        [[nodiscard]] bool isWatcher() const { return response.wait.prepareChecks != nullptr; }
    };

    using Calls = std::deque<std::shared_ptr<Call>>;

    struct Parked
    {
        Calls calls;
        quint64 wakeUps = 0;
        /// True while the task started by `runReadyCalls` is queued, running or resting.
        bool isAsking = false;
        bool asksAgain = false;
    };

    struct Pool
    {
        std::mutex mutex;
        /// Idle workers. The one that finished most recently gets the next call, because its
        /// database connection is already open with its statements prepared. This way, a quiet
        /// server needs few connections.
        std::vector<std::condition_variable *> idle;
        /// Served before `normal`.
        Calls reserved;
        Calls normal;
        /// Served after `normal`, but gets a turn after at most `maxPeopleInARow` consecutive calls
        /// from `normal`.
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
    void rejectCall(const std::shared_ptr<Call> &call);
    void notifyFinished();
    void takeFinished();
    void gatherWakes();
    void finish(const std::shared_ptr<Call> &call);
    [[nodiscard]] Parked &parkedOf(const Call &call);
    void park(const std::shared_ptr<Call> &call);
    [[nodiscard]] bool mayResume(const Call &call) const;
    void runParked(Parked &parked, bool isWakeUp);
    void runReadyCalls(Parked &parked);
    void endChecks(Parked &parked);

    WorkerSettings m_settings;
    ExceptionTranslator m_translate;
    std::function<void()> m_onThreadEnd;
    mutable Pool m_pool;
    mutable Pool m_passwordPool;
    mutable Pool m_identityProviderPool;
    mutable Pool m_streamPool;
    std::mutex m_finishedMutex;
    Calls m_finished;
    Parked m_parked;
    Parked m_parkedStreams;
    /// Separate, so that their checks never hold up those of agents. Always woken together with
    /// `m_parked`, because a call only turns out to be a watcher after its first run.
    Parked m_parkedWatchers;
    bool m_parksNoMore = false;
    QTimer m_retry;
    QTimer m_shed;
    QTimer m_streamWake;
    std::atomic<bool> m_wakePosted = false;
};

} // namespace sb::http
