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

void addWatchMessages(Sweepers &sweepers, const services::NotificationOutbox &outbox,
                      std::chrono::milliseconds dueInterval,
                      std::chrono::milliseconds outsideInterval)
{
    sweepers.add(u"secrets-due"_s, dueInterval,
                 [&] { return Swept{.changed = outbox.notifyAboutDueSecrets(systemCall())}; });
    sweepers.add(u"outside-changes-told"_s, outsideInterval, [&] {
        const bool hasNotified = outbox.notifyAboutOutsideChanges(systemCall());
        return Swept{.changed = hasNotified ? 1 : 0, .more = hasNotified};
    });
}

} // namespace sb::sweepers
