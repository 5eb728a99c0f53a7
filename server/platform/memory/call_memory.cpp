#include "server/platform/memory/call_memory.h"

#include <malloc.h>
#include <utility>

namespace sb::memory {

namespace {

thread_local CallMemory *currentCall = nullptr;

/// Claims grow in steps, so that a query doesn't lock the budget for every row.
constexpr qint64 stepBytes = 128 * 1024;
constexpr qint64 minBytesToTrim = 8 * mebibyte;

} // namespace

CallMemory::CallMemory(Budget &budget, WhenFull whenFull)
    : m_claim(budget), m_whenFull(whenFull), m_outer(std::exchange(currentCall, this))
{}

CallMemory::~CallMemory()
{
    currentCall = m_outer;
    // The C library has a heap for each thread. Without this, every worker would keep the memory of
    // its largest call.
    if (m_claim.bytes() >= minBytesToTrim)
        ::malloc_trim(0);
}

void CallMemory::require(qint64 bytes)
{
    if (!currentCall || bytes <= currentCall->m_claim.bytes())
        return;
    const qint64 rounded = (bytes + stepBytes - 1) / stepBytes * stepBytes;
    if (currentCall->m_whenFull == WhenFull::Continue)
        currentCall->m_claim.resize(rounded);
    else if (!currentCall->m_claim.growInTurn(rounded))
        throw NoRoom();
}

} // namespace sb::memory
