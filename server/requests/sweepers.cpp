#include "server/requests/sweepers.h"

namespace sb::sweepers {

using namespace Qt::StringLiterals;

void addRequestSweepers(Sweepers &sweepers, const services::RequestExpiry &expiry,
                        const services::RequestDecision &decision,
                        std::chrono::milliseconds requestInterval,
                        std::chrono::milliseconds wrapInterval)
{
    sweepers.addBatches(u"requests-overdue"_s, requestInterval, [&](const auto &system, int max) {
        return expiry.expireOverdue(system, max);
    });
    sweepers.addBatches(u"quorums-complete"_s, requestInterval, [&](const auto &system, int max) {
        return decision.approveComplete(system, max);
    });
    sweepers.addBatches(u"wraps-expired"_s, wrapInterval, [&](const auto &system, int max) {
        return expiry.shredExpiredWraps(system, max);
    });
    sweepers.addBatches(u"values-reminded"_s, wrapInterval, [&](const auto &system, int max) {
        return expiry.remindOfValues(system, max);
    });
}

} // namespace sb::sweepers
