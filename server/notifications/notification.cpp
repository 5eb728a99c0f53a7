#include "server/notifications/notification.h"

#include <algorithm>
#include <cmath>

namespace sb::domain {

namespace {

constexpr double firstPause = 5;
constexpr double maxPause = 3600;
constexpr int maxDoublings = 10;
/// Number of attempts for which a receiver's Retry-After replaces the computed delay.
constexpr int maxAttemptsWithRetryAfter = 10;

} // namespace

bool asksForDecision(NotificationEvent event)
{
    using enum NotificationEvent;
    return event == Submitted || event == Waiting || event == Reminded || event == EmergencyCalled;
}

bool reportsWritesOfSet(NotificationEvent event, const api::AccessRequest &request)
{
    return request.set && request.isPatch() &&
           (event == NotificationEvent::Executed || event == NotificationEvent::Failed);
}

QStringList keysAskedOf(const Notification &notification, const NotifiedRequest &request)
{
    QStringList keys;
    for (const api::AskedValue &value : request.askedValues) {
        if (notification.goesTo(value.email) && !value.enteredAt)
            keys.append(value.keyName);
    }
    return keys;
}

bool isOutdated(const Notification &notification, const NotifiedRequest &request)
{
    if (notification.channel.startsWith(u"webhook:"))
        return false;
    // Skip a successful write if a later message will cover it. Failures are reported right away.
    if (reportsWritesOfSet(notification.event, request))
        return request.status == RequestStatus::Executed && notification.isFollowedUp;
    const bool waits =
        request.isPending() && !request.isOverdue && !request.waitsForSet.value_or(false);
    switch (notification.event) {
    case NotificationEvent::Approved:
        return request.status != RequestStatus::Approved ||
               (request.set && request.isPatch() &&
                request.set->counts.approved < request.set->size);
    case NotificationEvent::Executed:
        return !request.isPatch() && !request.valuesExpireAt &&
               notification.goesTo(request.requesterEmail);
    case NotificationEvent::ValueAsked:
        return !waits || keysAskedOf(notification, request).isEmpty();
    case NotificationEvent::Expiring:
        return !request.valuesExpireAt;
    default:
        return asksForDecision(notification.event) && !waits;
    }
}

std::optional<std::chrono::seconds> retryPause(int attempts, double draw, std::chrono::seconds age,
                                               std::chrono::seconds maxAge,
                                               std::chrono::seconds asked)
{
    const int doublings = std::clamp(attempts - 1, 0, maxDoublings);
    const double pause = std::min(firstPause * (1 << doublings), maxPause);
    auto drawn = std::chrono::seconds(std::llround(pause * (0.8 + 0.4 * draw)));
    if (asked.count() > 0)
        drawn = attempts <= maxAttemptsWithRetryAfter ? asked : std::max(asked, drawn);
    if (age + drawn >= maxAge)
        return std::nullopt;
    return drawn;
}

} // namespace sb::domain
