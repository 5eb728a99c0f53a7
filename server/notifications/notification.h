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
    /// The same for all attempts.
    QUuid id = {};
    NotificationEvent event = NotificationEvent::Submitted;
    /// The channel in the workflow's format. `email:requester` and `email:approvers` are already
    /// replaced by a user's address.
    QString channel = {};
    /// The host of the URL, or the mail server. One slow receiver delays only its own messages.
    QString receiver = {};
    /// Includes the current attempt.
    int attempts = 0;
    /// The time of the event.
    core::Timestamp at = {};
    std::chrono::seconds age{0};

    /// Several for a burst of one requester, and for a list of what waits for a person.
    QList<QUuid> requestIds = {};
    /// The requests in `requestIds` that still have something to report.
    std::vector<NotifiedRequest> requests = {};
    /// Number of further requests that wait for the person.
    qsizetype moreCount = 0;
    /// For a message about the writes of a set: a later message to this channel will have its
    /// result.
    bool isFollowedUp = false;
    /// Whoever has caused the message, such as the author of a comment.
    QString actorName = {};
    QString actorEmail = {};
    /// For a list of what waits, this is whom it is for.
    std::optional<QUuid> actorId = {};
    /// Set for a message about a watched environment. It has no requests then.
    std::optional<WatchReport> report = {};
    /// Set for an invitation, which has no requests either.
    std::optional<InvitationMail> invitation = {};

    [[nodiscard]] bool goesTo(const QString &address) const
    {
        return channel == QStringLiteral("email:") + address;
    }
};

/// Most requests in one message.
inline constexpr int maxRequestsPerMessage = 100;

[[nodiscard]] bool asksForDecision(NotificationEvent event);
/// Returns whether the message reports which secrets of a set of changes were written.
[[nodiscard]] bool reportsWritesOfSet(NotificationEvent event, const api::AccessRequest &request);
/// Returns the keys whose values the receiver of a mail has still to enter.
QStringList keysAskedOf(const Notification &notification, const NotifiedRequest &request);
/// Returns whether the message would ask a person for something that is no longer needed, or is
/// superseded by a later message. Webhooks get all events.
bool isOutdated(const Notification &notification, const NotifiedRequest &request);

/// Returns the delay before the next attempt after `attempts` failed ones. It doubles from 5 s up
/// to one hour. `draw` (0 to 1) varies it by up to 20 %.
/// `asked` is the receiver's Retry-After. It replaces the delay for the first attempts, and later
/// is its minimum.
/// Returns nullopt when the message would then be `maxAge` old or older: the server gives up.
std::optional<std::chrono::seconds> retryPause(int attempts, double draw, std::chrono::seconds age,
                                               std::chrono::seconds maxAge,
                                               std::chrono::seconds asked = {});

} // namespace sb::domain
