#include "server/kms/bounded_calls.h"

#include <algorithm>
#include <condition_variable>
#include <cstdio>
#include <cstdlib>
#include <mutex>
#include <thread>
#include <unistd.h>

namespace sb::kms {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using Clock = std::chrono::steady_clock;

namespace {

/// Chosen to be higher than the number of concurrent callers. With more hanging calls than this,
/// the retry delay grows quadratically.
constexpr int manyHanging = 32;

} // namespace

struct BoundedCalls::State
{
    std::mutex mutex;
    /// Calls that timed out and have not returned.
    int hanging = 0;
    /// Set when a call times out, and cleared when one returns in time.
    bool isHung = false;
    /// While `isHung` is set, the earliest time for another call.
    Clock::time_point nextTry = {};
    /// A self-reference that keeps the state alive after its owner is destroyed, until the program
    /// exits.
    std::shared_ptr<State> kept = {};
};

BoundedCalls::BoundedCalls(CallTimes times) : m_times(times), m_state(std::make_shared<State>())
{}

BoundedCalls::~BoundedCalls()
{
    const std::lock_guard lock(m_state->mutex);
    if (m_state->hanging == 0)
        return;
    m_state->kept = m_state;
    ::on_exit(exitIfCallsHang, m_state.get());
}

void BoundedCalls::exitIfCallsHang(int exitCode, void *state)
{
    const std::shared_ptr<State> kept = std::move(static_cast<State *>(state)->kept);
    const std::lock_guard lock(kept->mutex);
    if (kept->hanging == 0)
        return;
    std::fflush(nullptr);
    ::_exit(exitCode);
}

Result<void> BoundedCalls::mayBegin()
{
    const std::lock_guard lock(m_state->mutex);
    const auto now = Clock::now();
    if (m_state->isHung && now < m_state->nextTry)
        return failure(ErrorCode::Unavailable,
                       u"an earlier call to the PKCS#11 library has not returned yet"_s);
    m_state->nextTry = now + m_times.deadline;
    return {};
}

Result<void> BoundedCalls::perform(std::function<void()> work, const CallTerms &terms)
{
    struct Call
    {
        std::condition_variable back;
        bool isBack = false;
        bool isGivenUp = false;
    };

    if (auto may = mayBegin(); !may)
        return may;
    const auto call = std::make_shared<Call>();
    std::thread thread([call, state = m_state, work = std::move(work)]() mutable {
        work();
        // Destroy the closure on this thread, because it may hold the last reference to a token.
        // The token then calls the library to close itself, which can also hang.
        work = nullptr;
        const std::lock_guard lock(state->mutex);
        call->isBack = true;
        call->back.notify_one();
        if (call->isGivenUp) {
            --state->hanging;
            state->nextTry = {};
        }
    });
    std::unique_lock lock(m_state->mutex);
    const auto deadline = terms.deadline.value_or(m_times.deadline);
    if (call->back.wait_for(lock, deadline, [&] { return call->isBack; })) {
        m_state->isHung = false;
        lock.unlock();
        thread.join();
        return {};
    }
    thread.detach();
    call->isGivenUp = true;
    m_state->isHung = true;
    // Each call that never returns costs a thread, so wait longer the more calls are hanging.
    const int hanging = ++m_state->hanging;
    m_state->nextTry =
        Clock::now() + m_times.rest * std::max(hanging, hanging * hanging / manyHanging);
    lock.unlock();
    if (terms.whenGivenUp)
        terms.whenGivenUp();
    return failure(ErrorCode::Unavailable, u"a call to the PKCS#11 library timed out"_s);
}

} // namespace sb::kms
