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

} // namespace sb::domain
