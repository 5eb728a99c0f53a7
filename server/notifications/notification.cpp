#include "server/notifications/notification.h"

#include <algorithm>
#include <cmath>

namespace sb::domain {

namespace {

constexpr double firstPause = 5;
constexpr double maxPause = 3600;
constexpr int maxDoublings = 10;
/// Number of attempts for which a receiver's Retry-After replaces the computed delay.
constexpr int maxBelieved = 10;

} // namespace

QStringList keysAskedOf(const Notification &notification)
{
    QStringList keys;
    for (const api::AskedValue &value : notification.askedValues) {
        if (notification.channel == QStringLiteral("email:") + value.email && !value.enteredAt)
            keys.append(value.keyName);
    }
    return keys;
}

bool isOutdated(const Notification &notification)
{
    switch (notification.event) {
    case NotificationEvent::Submitted:
        return !notification.isPending && !notification.channel.startsWith(u"webhook:");
    case NotificationEvent::ValueAsked:
        return !notification.isPending || keysAskedOf(notification).isEmpty();
    case NotificationEvent::Expiring:
        return !notification.valuesExpireAt;
    case NotificationEvent::Waiting:
        return notification.reminder.count == 0;
    default:
        return false;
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
        drawn = attempts <= maxBelieved ? asked : std::max(asked, drawn);
    if (age + drawn >= maxAge)
        return std::nullopt;
    return drawn;
}

} // namespace sb::domain
