// One limit for all the memory that the server holds on behalf of callers (invariant S11): request
// bodies, results that are being built, unsent responses and cached events.
#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <vector>

#include <QtGlobal>

namespace sb::memory {

inline constexpr qint64 mebibyte = 1024 * 1024;

struct Limits
{
    qint64 totalBytes = 128 * mebibyte;
    /// A call that needs no more than this never waits. The number of workers bounds their sum.
    qint64 smallCallBytes = 2 * mebibyte;
    /// What the second call in line may use even if the budget is full, so that one huge call
    /// can't hold up all the others.
    qint64 secondCallBytes = 32 * mebibyte;
    /// A call that has waited this long for room, in total, gets a 503.
    std::chrono::milliseconds maxWait{8'000};
};

/// Thread-safe.
class Budget
{
public:
    explicit Budget(Limits limits = {}) : m_limits(limits) {}

    [[nodiscard]] qint64 used() const;

    [[nodiscard]] bool isExceeded() const { return used() > m_limits.totalBytes; }

private:
    friend class Claim;

    const Limits m_limits;
    mutable std::mutex m_mutex;
    std::condition_variable m_released;
    qint64 m_used = 0;
    /// The claims of large calls, whether running or waiting, oldest first.
    std::vector<const void *> m_line;
};

/// A part of the budget, which is released on destruction. Use each from one thread at a time.
class Claim
{
public:
    /// `budget` must outlive the claim.
    explicit Claim(Budget &budget) : m_budget(budget) {}

    Claim(const Claim &) = delete;
    Claim &operator=(const Claim &) = delete;
    ~Claim();

    /// Records memory that is already in use. Never waits, so it can exceed the budget.
    void resize(qint64 bytes);
    /// Grows the claim once there is room, or returns false after Limits::maxWait. The oldest large
    /// call never waits, so that calls can't block each other forever.
    [[nodiscard]] bool growInTurn(qint64 bytes);

    [[nodiscard]] qint64 bytes() const { return m_bytes; }

private:
    [[nodiscard]] bool mayGrowTo(qint64 bytes) const;

    Budget &m_budget;
    qint64 m_bytes = 0;
    std::chrono::steady_clock::duration m_waited = {};
};

} // namespace sb::memory
