// A message to one channel, about a request, a watched environment or an invitation.
#pragma once

#include "server/identity/invitations/invitation_rules.h"
#include "server/notifications/watch_report.h"
#include "server/requests/access_request.h"
#include "server/requests/notification_event.h"

#include <chrono>
#include <optional>
#include <vector>

#include <QList>
#include <QString>
#include <QUuid>

namespace sb::domain {

/// A request's state at the time of a delivery attempt. Includes its warnings if the message asks
/// for a decision or reports an approval, and its votes if the message reports a rejection.
struct NotifiedRequest : AccessRequest
{
    QString projectName = {};
    bool isOverdue = false;
};

struct Notification
{
    /// Stays the same across delivery attempts.
    QUuid id = {};
    NotificationEvent event = NotificationEvent::Submitted;
    /// The channel in the workflow's format. `email:requester` and `email:approvers` are already
    /// replaced by a user's address.
    QString channel = {};
    /// The URL's host, or the mail server. Deliveries are limited per receiver, so that a slow one
    /// only delays its own messages.
    QString receiver = {};
    /// Includes the current attempt.
    int attempts = 0;
    /// The time of the event.
    core::Timestamp at = {};
    std::chrono::seconds age{0};

    /// Contains several IDs if the message covers a burst of requests from one requester, or lists
    /// the requests that are waiting for a person.
    QList<QUuid> requestIds = {};
    /// The requests in `requestIds` that still have something to report.
    std::vector<NotifiedRequest> requests = {};
    /// The number of additional requests that are waiting for the person but don't fit in the
    /// message.
    qsizetype moreCount = 0;
    /// For a message about a set's writes: true if a later message to this channel will report the
    /// set's result.
    bool isFollowedUp = false;
    /// The user who triggered the message, such as the author of a comment.
    QString actorName = {};
    QString actorEmail = {};
    /// For a list of waiting requests, this is the recipient.
    std::optional<QUuid> actorId = {};
    /// Set for a message about a watched environment, which has no requests.
    std::optional<WatchReport> report = {};
    /// Set for an invitation, which has no requests either.
    std::optional<InvitationMail> invitation = {};

    [[nodiscard]] bool goesTo(const QString &address) const
    {
        return channel == QStringLiteral("email:") + address;
    }
};

/// The maximum number of requests in one message.
inline constexpr int maxRequestsPerMessage = 100;

[[nodiscard]] bool asksForDecision(NotificationEvent event);
/// Returns whether the message reports which secrets of a set of changes were written.
[[nodiscard]] bool reportsWritesOfSet(NotificationEvent event, const api::AccessRequest &request);
/// Returns the keys whose values the email's recipient still has to enter.
QStringList keysAskedOf(const Notification &notification, const NotifiedRequest &request);
/// Returns whether the message would ask a person for something that is no longer needed, or is
/// superseded by a later message. Webhooks get all events.
bool isOutdated(const Notification &notification, const NotifiedRequest &request);

/// Returns the delay before the next attempt after `attempts` failed ones. It doubles from 5 s up
/// to one hour. `draw` (0 to 1) varies it by up to 20% in either direction.
/// `asked` is the receiver's Retry-After. It replaces the delay for the first attempts, and acts as
/// a minimum after that.
/// Returns nullopt, which means giving up, if the message would have reached `maxAge` by then.
std::optional<std::chrono::seconds> retryPause(int attempts, double draw, std::chrono::seconds age,
                                               std::chrono::seconds maxAge,
                                               std::chrono::seconds asked = {});

} // namespace sb::domain
