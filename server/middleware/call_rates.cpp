#include "server/middleware/call_rates.h"

#include "server/identity/login/call_rate_repository.h"

namespace sb::services {

using core::Result;

TokenBuckets::Taken CallRates::take(const domain::CallContext &call)
{
    using Micros = std::chrono::microseconds;
    const QString key = call.actor.actor();
    const TokenBuckets::Taken taken = m_here.take(key);
    if (taken.toShare == 0)
        return taken;
    const auto share = [&](int calls) {
        const auto untilFull =
            m_unitOfWork.write(call, [&](storage::Transaction &tx) -> Result<Unaudited<Micros>> {
                // Exempt from the audit trail, like the login counters.
                return Unaudited<Micros>{AuditExemption::LoginCounters,
                                         storage::call_rates::spend(tx, key, perMinute(), calls)};
            });
        // value() is safe, because recording calls never returns an error.
        const std::chrono::duration<double, std::ratio<60>> minutes = untilFull.value();
        return m_here.adopt(key, minutes.count() * perMinute());
    };
    const TokenBuckets::Taken everywhere = share(taken.toShare);
    if (everywhere.isAdmitted)
        return everywhere;
    // Refund the rejected call. Otherwise, a client that is slightly above the limit would always
    // be rejected.
    TokenBuckets::Taken refused = share(-1);
    refused.isAdmitted = false;
    return refused;
}

} // namespace sb::services
