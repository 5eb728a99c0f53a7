#include "server/requests/query/calendar_days.h"

#include <QDateTime>

namespace sb::domain {

std::vector<CalendarDay> lastDays(core::Timestamp now, int count, const QTimeZone &zone)
{
    const QDate today = QDateTime::fromSecsSinceEpoch(now.seconds(), zone).date();
    std::vector<CalendarDay> days;
    for (int ago = count - 1; ago >= 0; --ago) {
        const QDate date = today.addDays(-ago);
        days.push_back(
            {date, core::Timestamp::fromSeconds(date.startOfDay(zone).toSecsSinceEpoch())});
    }
    return days;
}

QTimeZone timeZoneFrom(const QString &name)
{
    // Qt opens the name as a path under the system's zone directory, while holding a global lock.
    // With “..”, that could be any file, even a pipe that blocks forever.
    return name.contains(u"..") || name.startsWith(u'/') ? QTimeZone() : QTimeZone(name.toUtf8());
}

} // namespace sb::domain
