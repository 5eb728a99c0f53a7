// Rate limit per identity across all servers (SB_RATE_LIMIT). Each server counts locally and shares
// the calls of an identity once per second through the database. So most calls do not wait for a
// shared counter, and each server learns what the others admitted.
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
