// The kinds of messages.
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
    /// The requester has withdrawn the request. Webhooks do not get this and later ones.
    Cancelled,
    /// Values that the requester has not revealed are about to be deleted.
    Expiring,
    Commented,
    /// Somebody has approved the request without votes.
    Emergency,
    /// A reminder for one person, with everything that waits for them.
    Waiting,
    /// To a colleague, who may see nothing else of the request.
    ValueAsked,
    /// To such a colleague, when the request has ended without their value.
    ValueUnneeded,
    /// To such a colleague who has commented, when the requester comments.
    Answered,
    /// The requester asks the approvers again.
    Reminded,
    /// The requester calls those who can approve in an emergency.
    EmergencyCalled,
    /// This and the next are about a watched environment, not about a request.
    SecretsDue,
    ChangedOutside,
    /// To a new colleague. It is about no request either.
    Invited,
};

/// The names used in the database.
QString toName(NotificationEvent event);
std::optional<NotificationEvent> notificationEventFromName(QStringView name);
QStringList notificationEventNames();

} // namespace sb::domain
