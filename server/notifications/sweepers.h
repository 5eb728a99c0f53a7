#pragma once

#include "server/notifications/notification_outbox.h"
#include "server/platform/sweepers/sweeper.h"

namespace sb::sweepers {

void addApproverReminders(Sweepers &sweepers, const services::NotificationOutbox &outbox,
                          std::chrono::milliseconds interval);

} // namespace sb::sweepers
