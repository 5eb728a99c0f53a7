// Notification types.
#pragma once

#include <optional>

#include <QStringList>

namespace sb::domain {

enum class NotificationEvent {
    Submitted,
    Approved,
    Rejected,
    Executed,
    Failed,
    Expired,
    /// The requester withdrew the request. This event and those below are not sent to webhooks.
    Cancelled,
    /// Values that the requester has not revealed are about to be deleted.
    Expiring,
    Commented,
    /// Someone approved the request without votes.
    Emergency,
    /// Reminds one person of everything that is waiting for them.
    Waiting,
    /// Asks a colleague for a value. They may have no other access to the request.
    ValueAsked,
    /// Sent to a colleague who was asked for a value, if the request ends without it.
    ValueUnneeded,
    /// Sent to a colleague who was asked for a value and has commented, when the requester replies.
    Answered,
    /// The requester reminded the approvers.
    Reminded,
    /// The requester alerted the emergency approvers.
    EmergencyCalled,
    /// Sent to the requester of a change when someone else asks to undo it. They may not be allowed
    /// to see the undo.
    UndoRequested,
    /// The next two are about a watched environment rather than a request.
    SecretsDue,
    ChangedOutside,
    /// Invites a new colleague. Like the previous two, it isn't about a request.
    Invited,
};

/// The names used in the database.
QString toName(NotificationEvent event);
std::optional<NotificationEvent> notificationEventFromName(QStringView name);
QStringList notificationEventNames();

} // namespace sb::domain
