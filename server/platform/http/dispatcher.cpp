#include "server/platform/http/dispatcher.h"

#include "server/platform/http/error_mapping.h"

#include <algorithm>
#include <array>
#include <exception>
#include <utility>

#include <QSet>

namespace sb::http {

namespace {
/// Wake-ups within this time are merged into a single run of the parked calls.
constexpr Milliseconds wakeGathering{10};
/// Longer for streams: there may be a thousand of them, and they are not urgent.
constexpr Milliseconds streamWakeGathering{60};
/// How many times we check for overdue calls per `maxWait`.
constexpr int shedChecks = 16;
/// Parked calls are retried in this many groups, so that they do not all fill the queue at once.
constexpr int retryChecks = 16;
/// Maximum number of consecutive user calls that may run ahead of an agent that is polling for
/// work.
constexpr int maxPeopleInARow = 8;
/// After checking the watchers, we rest this many times as long as that took. However many there
/// are, their checks then use at most a quarter of one worker's time.
constexpr int restPerCheckTime = 3;

/// Returns whether the pool's queue is bounded, in which case senders take turns.
bool takesTurns(WorkerPool workerPool)
{
    return workerPool == WorkerPool::Normal || workerPool == WorkerPool::Password ||
           workerPool == WorkerPool::IdentityProvider;
}

} // namespace

Dispatcher::Dispatcher(WorkerSettings settings, ExceptionTranslator translate,
                       std::function<void()> onThreadEnd)
    : m_settings(settings), m_translate(std::move(translate)), m_onThreadEnd(std::move(onThreadEnd))
{
    connect(this, &Dispatcher::hasFinished, this, &Dispatcher::takeFinished, Qt::QueuedConnection);
    connect(this, &Dispatcher::hasWork, this, &Dispatcher::gatherWakes, Qt::QueuedConnection);
    connect(&m_retry, &QTimer::timeout, this, [this] {
        runParked(m_parked, false);
        runParked(m_parkedStreams, false);
        runParked(m_parkedWatchers, false);
    });
    m_retry.start(m_settings.parkedRetry / retryChecks);
    connect(&m_shed, &QTimer::timeout, this, &Dispatcher::shedOverdue);
    m_shed.start(m_settings.maxWait / shedChecks);
    m_streamWake.setSingleShot(true);
    connect(&m_streamWake, &QTimer::timeout, this, [this] { runParked(m_parkedStreams, true); });
    start(m_pool, m_settings.workers);
    start(m_passwordPool, m_settings.passwordWorkers);
    start(m_identityProviderPool, m_settings.identityProviderWorkers);
    start(m_streamPool, m_settings.streamWorkers);
}

Dispatcher::~Dispatcher()
{
    stop(m_pool);
    stop(m_passwordPool);
    stop(m_identityProviderPool);
    stop(m_streamPool);
    releaseParked();
    takeFinished();
}

Dispatcher::Calls &Dispatcher::Pool::queueOf(WorkerPool workerPool)
{
    if (workerPool == WorkerPool::Reserved)
        return reserved;
    return workerPool == WorkerPool::Asking ? asking : normal;
}

/// Returns whether the sender already occupies as many workers as it may. A running call can't be
/// interrupted, so we always keep one worker free for other senders, in case this sender's calls
/// turn out to be slow. A single credential must leave a second worker free, for other callers at
/// the same address.
bool Dispatcher::Pool::isAtLimit(const Sender &sender) const
{
    const auto leavesOnly = [&](std::ptrdiff_t spare, auto member) {
        return std::ranges::count(running, sender.*member, member) >=
               std::max<std::ptrdiff_t>(std::ssize(threads) - spare, 1);
    };
    return (!sender.known.isEmpty() && leavesOnly(1, &Sender::known)) ||
           (sender.claimed != 0 && leavesOnly(2, &Sender::claimed));
}

std::shared_ptr<Dispatcher::Call> Dispatcher::Pool::takeNext()
{
    std::array queues{&reserved, &normal, &asking};
    if (peopleInARow >= maxPeopleInARow)
        std::swap(queues[1], queues[2]);
    for (Calls *queue : queues) {
        const auto next = std::ranges::find_if(*queue, [this](const std::shared_ptr<Call> &call) {
            return !isAtLimit(call->task.sender);
        });
        if (next == queue->end())
            continue;
        if (queue != &reserved)
            peopleInARow = queue == &normal ? std::min(peopleInARow + 1, maxPeopleInARow) : 0;
        std::shared_ptr<Call> call = std::move(*next);
        queue->erase(next);
        return call;
    }
    return nullptr;
}

void Dispatcher::Pool::wakeWorker()
{
    if (!idle.empty()) {
        idle.back()->notify_one();
        idle.pop_back();
    }
}

void Dispatcher::start(Pool &pool, int threads)
{
    for (int count = 0; count < threads; ++count)
        pool.threads.emplace_back([this, &pool] { loop(pool); });
}

void Dispatcher::stop(Pool &pool)
{
    {
        const std::lock_guard lock(pool.mutex);
        pool.stopping = true;
        for (std::condition_variable *worker : pool.idle)
            worker->notify_one();
    }
    for (std::thread &thread : pool.threads)
        thread.join();
}

Dispatcher::Pool &Dispatcher::poolOf(WorkerPool workerPool) const
{
    if (workerPool == WorkerPool::Password)
        return m_passwordPool;
    if (workerPool == WorkerPool::IdentityProvider)
        return m_identityProviderPool;
    return workerPool == WorkerPool::Stream ? m_streamPool : m_pool;
}

qsizetype Dispatcher::queued(WorkerPool workerPool) const
{
    Pool &pool = poolOf(workerPool);
    const std::lock_guard lock(pool.mutex);
    return static_cast<qsizetype>(pool.queueOf(workerPool).size());
}

/// Inserts the call so that senders take turns: a sender's first call goes near the front, and each
/// further one a turn later. The more credentials share an address, the more turns there are
/// between their calls.
void Dispatcher::insertInTurn(Calls &queue, const std::shared_ptr<Call> &call)
{
    const Sender &sender = call->task.sender;
    QSet<std::size_t> credentials{sender.claimed};
    qint64 last = queue.empty() ? 0 : queue.front()->turn;
    for (const std::shared_ptr<Call> &other : queue) {
        if (other->task.sender.known != sender.known)
            continue;
        credentials.insert(other->task.sender.claimed);
        if (other->task.sender.claimed == sender.claimed)
            last = other->turn;
    }
    call->turn = last + credentials.size();
    queue.insert(std::ranges::upper_bound(queue, call->turn, {}, &Call::turn), call);
}

void Dispatcher::enqueue(const std::shared_ptr<Call> &call)
{
    const WorkerPool workerPool = call->task.workerPool;
    const bool isPassword = workerPool == WorkerPool::Password;
    Pool &pool = poolOf(workerPool);
    const std::lock_guard lock(pool.mutex);
    Calls &queue = pool.queueOf(workerPool);
    call->queuedSince.start();
    call->wakeUps = parkedOf(*call).wakeUps;
    if (takesTurns(workerPool)) {
        insertInTurn(queue, call);
        if (std::ssize(queue) > (isPassword ? m_settings.passwordQueue : m_settings.normalQueue)) {
            rejectCall(queue.back());
            queue.pop_back();
        }
    } else {
        // Each connection has at most one call here, so the connection limit bounds these queues.
        queue.push_back(call);
    }
    if (!pool.isAtLimit(call->task.sender))
        pool.wakeWorker();
}

/// Rejects the call. The response is sent later from the event loop, because another connection may
/// be in the middle of reading.
void Dispatcher::rejectCall(const std::shared_ptr<Call> &call)
{
    shed(*call);
    const bool isPassword = call->task.workerPool == WorkerPool::Password;
    QTimer::singleShot(isPassword ? pauseOfPasswords : Milliseconds(0), this,
                       [call] { call->task.done(std::move(call->response)); });
}

void Dispatcher::run(Task task)
{
    auto call = std::make_shared<Call>();
    call->task = std::move(task);
    enqueue(call);
}

void Dispatcher::loop(Pool &pool)
{
    std::condition_variable wakeUp;
    std::unique_lock lock(pool.mutex);
    for (auto call = pool.takeNext(); call || !pool.stopping; call = pool.takeNext()) {
        if (!call) {
            pool.idle.push_back(&wakeUp);
            wakeUp.wait(lock);
            std::erase(pool.idle, &wakeUp);
            continue;
        }
        const Sender &sender = call->task.sender;
        pool.running.push_back(&sender);
        lock.unlock();
        perform(*call);
        lock.lock();
        // Finishing this call can unblock two others, one from the same address and one with the
        // same credential, so wake a second worker.
        if (sender.claimed != 0 && pool.isAtLimit(sender))
            pool.wakeWorker();
        std::erase(pool.running, &sender);
        const std::lock_guard finishing(m_finishedMutex);
        m_finished.push_back(std::move(call));
        // Only notify for the first result, because the event loop collects them all at once.
        if (m_finished.size() == 1)
            notifyFinished();
    }
    lock.unlock();
    if (m_onThreadEnd)
        m_onThreadEnd();
}

/// A separate function so that cmake/tsan_suppressions.txt can name it.
void Dispatcher::notifyFinished()
{
    Q_EMIT hasFinished();
}

void Dispatcher::takeFinished()
{
    Calls all;
    {
        const std::lock_guard lock(m_finishedMutex);
        all.swap(m_finished);
    }
    for (const std::shared_ptr<Call> &call : all)
        finish(call);
}

/// A stream's call is never overdue. A long wait only slows the stream down.
bool Dispatcher::isOverdue(const Call &call) const
{
    return call.task.workerPool != WorkerPool::Stream &&
           Milliseconds(call.queuedSince.elapsed()) > m_settings.maxWait;
}

bool Dispatcher::isRetryDue(const Call &call) const
{
    // Retry up to one check interval early, because at the next check the retry would already be
    // overdue.
    return Milliseconds(call.ranSince.elapsed()) >=
           m_settings.parkedRetry - m_settings.parkedRetry / retryChecks;
}

/// Gives up on a call. If it was parked or is between two steps, it keeps its last response.
/// Otherwise, it gets a 503.
void Dispatcher::shed(Call &call) const
{
    const bool hadNextStep = std::exchange(call.response.next, {}).work != nullptr;
    if (!call.deadline && !hadNextStep)
        call.response = busy(call.task.requestId);
}

void Dispatcher::perform(Call &call) const
{
    // Skip the call if the client has disconnected. A job claimed for a disconnected agent would
    // stay leased without being worked on.
    if (call.task.isGone()) {
        call.response = {.status = clientClosed};
        return;
    }
    if (isOverdue(call)) {
        shed(call);
        return;
    }
    // The only catch in a worker thread. No exception may end the process.
    try {
        // A watcher is only queued if it has to run. Ending its wait first frees what that holds.
        if (call.isWatcher())
            call.response.wait = {};
        const auto &mayHaveResult = call.response.wait.mayHaveResult;
        call.ranSince.start();
        if (mayHaveResult && !mayHaveResult())
            return;
        const NextStep step = std::exchange(call.response.next, {});
        call.response = step.work ? step.work() : call.task.work();
    } catch (const std::exception &error) {
        call.response = m_translate(error, call.task.requestId);
    }
}

/// Responds to overdue calls from the event loop. The workers can't do that if they all hang, for
/// example on an unresponsive database.
void Dispatcher::shedOverdue()
{
    Calls overdue;
    for (Pool *pool : {&m_pool, &m_passwordPool, &m_identityProviderPool}) {
        const std::lock_guard lock(pool->mutex);
        for (Calls *queue : {&pool->reserved, &pool->normal, &pool->asking}) {
            // Scan the whole queue, because taking turns can put newer calls ahead of older ones.
            const auto late = std::stable_partition(
                queue->begin(), queue->end(),
                [this](const std::shared_ptr<Call> &call) { return !isOverdue(*call); });
            overdue.insert(overdue.end(), late, queue->end());
            queue->erase(late, queue->end());
        }
    }
    for (const std::shared_ptr<Call> &call : overdue) {
        shed(*call);
        call->task.done(std::move(call->response));
    }
}

void Dispatcher::finish(const std::shared_ptr<Call> &call)
{
    // Don't queue the next step during destruction, because no worker is left to run it.
    if (call->response.next.work && !m_pool.stopping) {
        call->task.workerPool = call->response.next.workerPool;
        enqueue(call);
        return;
    }
    const auto now = std::chrono::steady_clock::now();
    const bool isStream = call->task.workerPool == WorkerPool::Stream;
    const auto [wait, pause] = std::pair(call->response.wait.timeout, call->response.pause);
    if (wait > Milliseconds(0) && (isStream || !m_parksNoMore) && !call->task.isGone()) {
        if (!call->deadline)
            call->deadline = now + wait;
        if (now < *call->deadline) {
            park(call);
            return;
        }
    }
    const auto respond = [call] { call->task.done(std::move(call->response)); };
    if (pause <= Milliseconds(0) || m_parksNoMore)
        respond();
    else
        // Use a precise timer. A coarse one would batch the responses, whereas their pauses are
        // supposed to spread them out.
        QTimer::singleShot(pause, Qt::PreciseTimer, this, respond);
}

void Dispatcher::park(const std::shared_ptr<Call> &call)
{
    Parked &parked = parkedOf(*call);
    // If there was a wake-up while the call was running, it may have missed the change.
    const bool wasWoken = call->wakeUps != parked.wakeUps;
    if (wasWoken && !call->isWatcher())
        return enqueue(call);
    parked.calls.push_back(call);
    if (wasWoken)
        runReadyCalls(parked);
}

/// One change can affect every watcher, so they only get half of the queue. Otherwise they would
/// crowd out other calls.
bool Dispatcher::mayResume(const Call &call) const
{
    return !call.isWatcher() || queued(call.task.workerPool) <= m_settings.normalQueue / 2;
}

void Dispatcher::wake()
{
    if (!m_wakePosted.exchange(true))
        Q_EMIT hasWork();
}

void Dispatcher::gatherWakes()
{
    QTimer::singleShot(wakeGathering, this, [this] {
        m_wakePosted = false;
        runParked(m_parked, true);
        runParked(m_parkedWatchers, true);
    });
    if (!m_streamWake.isActive())
        m_streamWake.start(streamWakeGathering);
}

Dispatcher::Parked &Dispatcher::parkedOf(const Call &call)
{
    if (call.isWatcher())
        return m_parkedWatchers;
    return call.task.workerPool == WorkerPool::Stream ? m_parkedStreams : m_parked;
}

void Dispatcher::runParked(Parked &parked, bool isWakeUp)
{
    const auto now = std::chrono::steady_clock::now();
    if (isWakeUp)
        ++parked.wakeUps;
    bool isTestDue = false;
    for (const std::shared_ptr<Call> &call : std::exchange(parked.calls, {})) {
        const bool isDue = isWakeUp || isRetryDue(*call);
        const bool isOver = now >= call->deadline.value();
        const bool hasLastRun = isOver && call->isWatcher() && mayResume(*call);
        if ((isOver && !hasLastRun) || call->task.isGone()) {
            call->task.done(std::move(call->response));
        } else if (hasLastRun || (isDue && !call->response.wait.mayHaveResult)) {
            enqueue(call);
        } else {
            parked.calls.push_back(call);
            isTestDue = isTestDue || isDue;
        }
    }
    if (isTestDue)
        runReadyCalls(parked);
}

/// Runs the `mayHaveResult` checks of all parked calls in a single task, and queues the calls that
/// pass. Only one such task is pending at a time, because more would fill a busy server's queue.
void Dispatcher::runReadyCalls(Parked &parked)
{
    if (std::exchange(parked.isAsking, true)) {
        parked.asksAgain = true;
        return;
    }
    // The calls stay parked and may end in the meantime, so the worker gets copies of their checks.
    using Question = std::pair<std::shared_ptr<Call>, std::function<bool()>>;
    const auto questions = std::make_shared<std::vector<Question>>();
    std::function<void()> prepare;
    for (const std::shared_ptr<Call> &call : parked.calls) {
        if (call->response.wait.mayHaveResult) {
            call->ranSince.start();
            questions->emplace_back(call, call->response.wait.mayHaveResult);
            prepare = call->response.wait.prepareChecks;
        }
    }
    const auto rest = std::make_shared<Milliseconds>(0);
    const auto check = [questions, prepare, rest] {
        if (prepare) {
            QElapsedTimer preparing;
            preparing.start();
            prepare();
            *rest = Milliseconds(preparing.elapsed()) * restPerCheckTime;
        }
        for (Question &question : *questions) {
            if (!question.second())
                question.second = nullptr;
        }
        return Response();
    };
    const auto resume = [this, &parked, questions, rest](const Response &) {
        for (const auto &[call, isWanted] : std::exchange(*questions, {})) {
            if (isWanted && mayResume(*call) && std::erase(parked.calls, call) > 0)
                enqueue(call);
        }
        if (*rest == Milliseconds(0))
            return endChecks(parked);
        QTimer::singleShot(*rest, this, [this, &parked] { endChecks(parked); });
    };
    run({.workerPool = WorkerPool::Asking, .work = check, .done = resume, .isGone = [] {
             return false;
         }});
}

void Dispatcher::endChecks(Parked &parked)
{
    parked.isAsking = false;
    if (std::exchange(parked.asksAgain, false) && !parked.calls.empty())
        runReadyCalls(parked);
}

void Dispatcher::releaseParked()
{
    // Streams can still be parked after this, because their connections are responsible for ending
    // them.
    m_parksNoMore = true;
    for (Calls *calls : {&m_parked.calls, &m_parkedStreams.calls, &m_parkedWatchers.calls}) {
        for (const std::shared_ptr<Call> &call : std::exchange(*calls, {}))
            call->task.done(std::move(call->response));
    }
}

} // namespace sb::http

#include "moc_dispatcher.cpp"
