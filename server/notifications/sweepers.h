#pragma once

#include "server/notifications/notification_outbox.h"
#include "server/platform/sweepers/sweeper.h"

namespace sb::sweepers {

void addApproverReminders(Sweepers &sweepers, const services::NotificationOutbox &outbox,
                          std::chrono::milliseconds interval);
/// The intervals are separate because checking for due secrets reads all secrets, while checking
/// for outside changes is cheap.
void addWatchMessages(Sweepers &sweepers, const services::NotificationOutbox &outbox,
                      std::chrono::milliseconds dueInterval,
                      std::chrono::milliseconds outsideInterval);

} // namespace sb::sweepers
