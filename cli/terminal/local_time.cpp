#include "cli/terminal/local_time.h"

#include <cstdlib>

#include <QDateTime>
#include <QStringList>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr std::int64_t minute = 60;
constexpr std::int64_t hour = 60 * minute;
constexpr std::int64_t day = 24 * hour;

QString distanceText(std::int64_t seconds)
{
    if (seconds < hour)
        return u"%1 min"_s.arg(std::max<std::int64_t>(1, seconds / minute));
    if (seconds < 2 * day)
        return u"%1 h"_s.arg(seconds / hour);
    return u"%1 days"_s.arg((seconds + day / 2) / day);
}

QDateTime localDateTime(core::Timestamp time)
{
    return QDateTime::fromSecsSinceEpoch(time.seconds()).toLocalTime();
}

} // namespace

QString relativeTime(core::Timestamp time, core::Timestamp now)
{
    constexpr std::int64_t moment = 45;
    const std::int64_t past = now.seconds() - time.seconds();
    const std::int64_t distance = std::abs(past);
    if (distance < moment)
        return u"just now"_s;
    if (distance > 30 * day)
        return localDateTime(time).toString(u"yyyy-MM-dd"_s);
    return past < 0 ? u"in "_s + distanceText(distance) : distanceText(distance) + u" ago"_s;
}

QString localTime(core::Timestamp time)
{
    return localDateTime(time).toString(u"yyyy-MM-dd HH:mm:ss"_s);
}

QString durationText(std::chrono::seconds duration)
{
    QStringList parts;
    std::int64_t rest = duration.count();
    for (const auto &[unit, name] :
         {std::pair(day, u"days"_s), std::pair(hour, u"h"_s), std::pair(minute, u"min"_s),
          std::pair(std::int64_t{1}, u"s"_s)}) {
        const std::int64_t count = rest / unit;
        if (count > 0)
            parts.append(u"%1 %2"_s.arg(count).arg(count == 1 && unit == day ? u"day"_s : name));
        rest %= unit;
    }
    return parts.isEmpty() ? u"0 s"_s : parts.join(u' ');
}

} // namespace sb::cli
