// Converts calendar days in a time zone to timestamps.
#pragma once

#include "shared/core/timestamp.h"

#include <vector>

#include <QDate>
#include <QTimeZone>

namespace sb::domain {

struct CalendarDay
{
    QDate date = {};
    /// First moment of the day. A day has 23 to 25 hours.
    core::Timestamp start = {};

    bool operator==(const CalendarDay &) const = default;
};

/// Returns the last `count` days of the zone, oldest first. The last one contains `now`.
[[nodiscard]] std::vector<CalendarDay> lastDays(core::Timestamp now, int count,
                                                const QTimeZone &zone);

/// Accepts untrusted input. Returns an invalid zone if `name` is not a time zone.
[[nodiscard]] QTimeZone timeZoneFrom(const QString &name);

} // namespace sb::domain
