// The memory that a running call needs to build its result. It's estimated from the largest thing
// that the call has read, such as its body or the rows of one query.
#pragma once

#include "server/platform/memory/budget.h"

#include <new>

namespace sb::memory {

/// No room became free in time.
class NoRoom : public std::bad_alloc
{
public:
    [[nodiscard]] const char *what() const noexcept override
    {
        return "the memory budget is used up by other calls";
    }
};

enum class WhenFull {
    Wait,
    /// For work that others depend on. It must limit its own size, for example with BatchSize.
    Continue
};

/// Charges the work of the current thread to the budget, until it's destroyed.
class CallMemory
{
public:
    CallMemory(Budget &budget, WhenFull whenFull);
    CallMemory(const CallMemory &) = delete;
    CallMemory &operator=(const CallMemory &) = delete;
    ~CallMemory();

    /// Makes sure that the current thread's call has claimed at least this much. Does nothing
    /// outside a call. May wait, and throws NoRoom.
    static void require(qint64 bytes);

private:
    Claim m_claim;
    WhenFull m_whenFull;
    CallMemory *m_outer;
};

} // namespace sb::memory
