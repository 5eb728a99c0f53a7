// The email that invites a colleague.
#pragma once

#include "server/notifications/mail_client.h"
#include "server/notifications/notification_text.h"

namespace sb::notify {

/// Returns the subject and both bodies. `notification` must have an invitation.
[[nodiscard]] Mail invitationMailOf(const domain::Notification &notification,
                                    const OwnAddresses &own);

} // namespace sb::notify
