#include "server/projects/watch_rules.h"

#include "server/platform/channels/notification_channel.h"
#include "shared/api/workflow.h"

using namespace Qt::StringLiterals;

namespace sb::domain {

using api::WatchRule;
using core::ErrorCode;
using core::failure;

namespace {

/// The minimum is one day, because an environment gets at most one notification a day about due
/// secrets.
constexpr std::int64_t minAgeSeconds = 24 * 3600;

core::Result<QStringList> checkChannels(const QStringList &texts)
{
    const QString pointer = u"/notification_channels"_s;
    const auto channels = notificationChannelsFrom(texts, pointer);
    if (!channels)
        return failure(channels);
    QStringList checked;
    for (const NotificationChannel &channel : *channels) {
        if (channel.address == "requester"_L1 || channel.address == "approvers"_L1)
            return failure(ErrorCode::InvalidValue,
                           u"Monitoring notifications cannot go to a requester or approvers. "
                           u"Specify an address, such as “email:team@example.org”."_s,
                           u"%1/%2"_s.arg(pointer).arg(checked.size()));
        checked.append(textOf(channel));
    }
    return checked;
}

} // namespace

core::Result<std::optional<WatchRule>> editedWatch(const std::optional<WatchRule> &current,
                                                   const WatchEdit &edit)
{
    WatchRule watch = current.value_or(WatchRule());
    watch.outsideChanges = edit.outsideChanges.value_or(watch.outsideChanges);
    if (const auto age = edit.maxAgeSeconds) {
        if (*age != 0 && (*age < minAgeSeconds || *age > api::maxTtlSeconds))
            return failure(ErrorCode::InvalidValue,
                           u"must be 0, or between %1 seconds (1 day) and %2 seconds (100 years)"_s
                               .arg(minAgeSeconds)
                               .arg(api::maxTtlSeconds),
                           u"/max_age_seconds"_s);
        watch.maxAgeSeconds = *age;
    }
    if (edit.notificationChannels) {
        const auto channels = checkChannels(*edit.notificationChannels);
        if (!channels)
            return failure(channels);
        watch.notificationChannels = *channels;
    }
    return watch == WatchRule() ? std::nullopt : std::optional(watch);
}

} // namespace sb::domain
