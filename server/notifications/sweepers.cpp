#include "server/notifications/sweepers.h"

namespace sb::sweepers {

using namespace Qt::StringLiterals;

void addApproverReminders(Sweepers &sweepers, const services::NotificationOutbox &outbox,
                          std::chrono::milliseconds interval)
{
    sweepers.addBatches(u"approvers-reminded"_s, interval, [&](const auto &system, int max) {
        return outbox.remindApprovers(system, max);
    });
}

} // namespace sb::sweepers
