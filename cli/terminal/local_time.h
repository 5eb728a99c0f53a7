// Human-readable times and durations.
#pragma once

#include "shared/core/timestamp.h"

#include <chrono>

#include <QString>

namespace sb::cli {

/// Returns a phrase such as `just now`, `4 min ago`, `in 3 h` or `5 days ago`. Beyond 30 days,
/// returns the local date.
[[nodiscard]] QString relativeTime(core::Timestamp time, core::Timestamp now);
/// Local time to the second: `2026-05-30 12:11:12`.
[[nodiscard]] QString localTime(core::Timestamp time);

/// Formats a duration, for example as `14 days`, `1 h 30 min` or `45 s`.
[[nodiscard]] QString durationText(std::chrono::seconds duration);

} // namespace sb::cli
