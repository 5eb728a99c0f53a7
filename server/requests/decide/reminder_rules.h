// Rules for when the requester of a pending request may remind its approvers or alert its emergency
// approvers.
#pragma once

#include "server/requests/access_request.h"
#include "server/requests/notification_event.h"
#include "shared/core/result.h"

namespace sb::domain {

/// The recipients of one kind of notification.
struct Addressees
{
    QStringList channels = {};
    /// Set if the last notification of this kind is less than an hour old.
    std::optional<core::Timestamp> notifiedAt = {};
};

struct ReminderFacts
{
    Addressees approvers = {};
    Addressees onCall = {};
    /// Names of the people who can give emergency approval, excluding the requester.
    QStringList holders = {};

    /// `event` is Reminded or EmergencyCalled.
    [[nodiscard]] const Addressees &of(NotificationEvent event) const
    {
        return event == NotificationEvent::Reminded ? approvers : onCall;
    }
};

/// Fails with WrongState if nobody would be notified, or if it is too soon to notify them again.
[[nodiscard]] core::Result<void>
checkMayNotify(const AccessRequest &request, const ReminderFacts &facts, NotificationEvent event);
[[nodiscard]] api::Reminders remindersOf(const AccessRequest &request, const ReminderFacts &facts);

} // namespace sb::domain
