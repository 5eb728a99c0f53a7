#include "server/requests/sweepers.h"

#include "server/requests/values/database_user_removal.h"

#include <algorithm>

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

void addDatabaseUserSweeper(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                            std::chrono::milliseconds jobInterval)
{
    constexpr std::chrono::milliseconds interval{5000};
    sweepers.addBatches(u"database-users-ended"_s, std::min(interval, jobInterval),
                        [&unitOfWork](const auto &system, int max) {
                            return services::queueDueRemovals(unitOfWork, system, max);
                        });
}

} // namespace sb::sweepers
