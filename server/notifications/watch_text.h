// The counterparts of the functions in notification_text.h, for a message about a watched
// environment.
#pragma once

#include "server/notifications/notification_text.h"

namespace sb::notify {

/// Each function needs a notification with a `report`.
namespace watch_text {

[[nodiscard]] QString headline(const domain::Notification &notification);
[[nodiscard]] QString mailText(const domain::Notification &notification, const OwnAddresses &own);
[[nodiscard]] QString mailHtml(const domain::Notification &notification, const OwnAddresses &own);
[[nodiscard]] QByteArray webhookBody(const domain::Notification &notification,
                                     const OwnAddresses &own);
[[nodiscard]] QByteArray slackBody(const domain::Notification &notification,
                                   const OwnAddresses &own);
[[nodiscard]] QByteArray teamsBody(const domain::Notification &notification,
                                   const OwnAddresses &own);

} // namespace watch_text

} // namespace sb::notify
