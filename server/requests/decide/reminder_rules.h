// When the requester of a pending request may remind its approvers, or call those who can approve
// it in an emergency.
#pragma once

#include "server/requests/access_request.h"
#include "server/requests/notification_event.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Those whom one kind of message would reach.
struct Addressees
{
    QStringList channels = {};
    /// Set if the last such message is less than an hour old.
    std::optional<core::Timestamp> notifiedAt = {};
};

struct ReminderFacts
{
    Addressees approvers = {};
    Addressees onCall = {};
    /// Names of those who can approve in an emergency, except the requester.
    QStringList holders = {};

    /// `event` is Reminded or EmergencyCalled.
    [[nodiscard]] const Addressees &of(NotificationEvent event) const
    {
        return event == NotificationEvent::Reminded ? approvers : onCall;
    }
};

/// Fails with WrongState if nobody would be notified, or if it is too early.
[[nodiscard]] core::Result<void>
checkMayNotify(const AccessRequest &request, const ReminderFacts &facts, NotificationEvent event);
[[nodiscard]] api::Reminders remindersOf(const AccessRequest &request, const ReminderFacts &facts);

} // namespace sb::domain
