#include "server/platform/memory/budget.h"

#include <algorithm>
#include <utility>

namespace sb::memory {

qint64 Budget::used() const
{
    const std::lock_guard lock(m_mutex);
    return m_used;
}

Claim::~Claim()
{
    const std::lock_guard lock(m_budget.m_mutex);
    m_budget.m_used -= m_bytes;
    std::erase(m_budget.m_line, this);
    m_budget.m_released.notify_all();
}

void Claim::resize(qint64 bytes)
{
    const std::lock_guard lock(m_budget.m_mutex);
    m_budget.m_used += bytes - m_bytes;
    if (bytes < std::exchange(m_bytes, bytes))
        m_budget.m_released.notify_all();
}

/// Needs the budget's mutex, and a place in its line.
bool Claim::mayGrowTo(qint64 bytes) const
{
    const Limits &limits = m_budget.m_limits;
    const auto place = std::ranges::find(m_budget.m_line, this) - m_budget.m_line.begin();
    return place == 0 || (place == 1 && bytes <= limits.secondCallBytes) ||
           m_budget.m_used + bytes - m_bytes <= limits.totalBytes;
}

bool Claim::growInTurn(qint64 bytes)
{
    const Limits &limits = m_budget.m_limits;
    std::unique_lock lock(m_budget.m_mutex);
    if (bytes > limits.smallCallBytes) {
        if (!std::ranges::contains(m_budget.m_line, this))
            m_budget.m_line.push_back(this);
        const auto began = std::chrono::steady_clock::now();
        const bool hasRoom = m_budget.m_released.wait_for(lock, limits.maxWait - m_waited,
                                                          [&] { return mayGrowTo(bytes); });
        m_waited += std::chrono::steady_clock::now() - began;
        if (!hasRoom)
            return false;
    }
    m_budget.m_used += bytes - std::exchange(m_bytes, bytes);
    return true;
}

} // namespace sb::memory
