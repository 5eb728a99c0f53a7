// Rate limit per identity across all servers (SB_RATE_LIMIT). Each server counts locally, and syncs
// an identity's calls through the database once per second. That way, most calls don't wait for a
// shared counter, but each server still learns what the others have admitted.
#pragma once

#include "server/platform/common/token_buckets.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

class CallRates
{
public:
    /// `unitOfWork` must outlive this object. `perMinute` must be at least 1.
    CallRates(const UnitOfWork &unitOfWork, int perMinute)
        : m_unitOfWork(unitOfWork), m_here(perMinute)
    {}

    /// Uses one call from the caller's limit, if any is left. Safe from any thread.
    [[nodiscard]] TokenBuckets::Taken take(const domain::CallContext &call);

    [[nodiscard]] int perMinute() const { return m_here.perMinute(); }

private:
    const UnitOfWork &m_unitOfWork;
    TokenBuckets m_here;
};

} // namespace sb::services
