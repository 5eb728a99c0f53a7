#include "shared/process/log_stream.h"

#include <algorithm>
#include <cerrno>
#include <climits>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <poll.h>
#include <signal.h>
#include <thread>
#include <unistd.h>
#include <utility>
#include <vector>

namespace sb::process {

namespace {

constexpr std::chrono::seconds finalFlushTimeout{1};
/// How long the writer thread waits after waking, so that a burst of lines wakes it only once.
constexpr std::chrono::milliseconds batchingDelay{1};

/// Returns the number of bytes written, which is less than the text's size if the descriptor
/// failed.
qsizetype writeAll(int descriptor, QByteArrayView text)
{
    qsizetype sum = 0;
    while (sum < text.size()) {
        const QByteArrayView rest = text.sliced(sum);
        const ssize_t written =
            ::write(descriptor, rest.data(), static_cast<std::size_t>(rest.size()));
        if (written > 0) {
            sum += written;
        } else if (written < 0 && errno == EAGAIN) {
            // This happens if another process that shares the descriptor has made it non-blocking.
            pollfd watched{.fd = descriptor, .events = POLLOUT, .revents = 0};
            ::poll(&watched, 1, -1);
        } else if (written == 0 || errno != EINTR) {
            break;
        }
    }
    return sum;
}

/// Whole lines for one write.
struct Piece
{
    QByteArray text = {};
    /// Where each line ends.
    std::vector<qsizetype> ends = {};
};

/// Takes at least one line, and as many more as fit in an atomic pipe write, so that lines from
/// several processes don't get interleaved.
Piece firstOf(const std::deque<QByteArray> &lines)
{
    Piece piece;
    for (const QByteArray &line : lines) {
        if (!piece.ends.empty() && piece.text.size() + line.size() > PIPE_BUF)
            break;
        piece.text += line;
        piece.ends.push_back(piece.text.size());
    }
    return piece;
}

} // namespace

struct LogStream::State
{
    State(int descriptor_, std::size_t maxWaiting_, GapLine gapLine_)
        : descriptor(descriptor_), maxWaiting(maxWaiting_), gapLine(std::move(gapLine_))
    {}

    int descriptor;
    std::size_t maxWaiting;
    GapLine gapLine;
    std::mutex mutex = {};
    std::condition_variable come = {};
    std::condition_variable gone = {};
    /// The buffered lines, including those at the front that the writer thread may currently be
    /// writing.
    std::deque<QByteArray> lines = {};
    std::size_t waiting = 0;
    std::uint64_t dropped = 0;
    /// Part of `dropped` that a gap line has already reported.
    std::uint64_t reported = 0;
    bool isEnding = false;
    /// True if the writer thread will check `lines` before it waits again, so it needs no
    /// notification.
    bool isAwake = false;
};

LogStream::LogStream(int descriptor, std::size_t maxWaiting, GapLine gapLine)
    : m_state(std::make_shared<State>(descriptor, maxWaiting, std::move(gapLine)))
{
    // Start the thread with all signals blocked. They must go to the program's other threads, and a
    // SIGPIPE from a closed log must not end the process.
    sigset_t all;
    sigset_t before;
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_SETMASK, &all, &before);
    std::thread([state = m_state] { run(*state); }).detach();
    ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

LogStream::~LogStream()
{
    flush(finalFlushTimeout);
    const std::lock_guard lock(m_state->mutex);
    m_state->isEnding = true;
    m_state->come.notify_one();
}

void LogStream::run(State &state)
{
    std::unique_lock lock(state.mutex);
    for (;;) {
        if (state.lines.empty() && !state.isEnding) {
            state.isAwake = false;
            state.come.wait(lock, [&] { return state.isEnding || !state.lines.empty(); });
            state.isAwake = true;
            lock.unlock();
            std::this_thread::sleep_for(batchingDelay);
            lock.lock();
        }
        if (state.isEnding)
            return;
        const Piece piece = firstOf(state.lines);
        const auto count = static_cast<std::ptrdiff_t>(piece.ends.size());
        lock.unlock();
        const qsizetype written = writeAll(state.descriptor, piece.text);
        lock.lock();
        state.dropped += static_cast<std::uint64_t>(
            std::count_if(piece.ends.begin(), piece.ends.end(),
                          [written](qsizetype end) { return end > written; }));
        const std::uint64_t missing = state.dropped - state.reported;
        const bool isOut = written == piece.text.size();
        if (isOut && missing > 0 && std::ssize(state.lines) == count && state.gapLine) {
            lock.unlock();
            const QByteArray gap = state.gapLine(missing);
            const bool isReported = writeAll(state.descriptor, gap) == gap.size();
            lock.lock();
            state.reported += isReported ? missing : 0;
        }
        state.waiting -= static_cast<std::size_t>(piece.text.size());
        state.lines.erase(state.lines.begin(), state.lines.begin() + count);
        if (state.lines.empty())
            state.gone.notify_all();
    }
}

bool LogStream::write(QByteArray line)
{
    const std::lock_guard lock(m_state->mutex);
    const auto size = static_cast<std::size_t>(line.size());
    if (m_state->waiting + size > m_state->maxWaiting) {
        ++m_state->dropped;
        return false;
    }
    m_state->waiting += size;
    m_state->lines.push_back(std::move(line));
    if (!m_state->isAwake)
        m_state->come.notify_one();
    return true;
}

bool LogStream::flush(std::chrono::milliseconds timeout)
{
    std::unique_lock lock(m_state->mutex);
    return m_state->gone.wait_for(lock, timeout, [this] { return m_state->lines.empty(); });
}

std::uint64_t LogStream::dropped() const
{
    const std::lock_guard lock(m_state->mutex);
    return m_state->dropped;
}

} // namespace sb::process
