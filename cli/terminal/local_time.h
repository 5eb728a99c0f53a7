// Times and durations as people read them.
#pragma once

#include "shared/core/timestamp.h"

#include <chrono>

#include <QString>

namespace sb::cli {

/// `just now`, `4 min ago`, `in 3 h`, `5 days ago`. The local date for more than 30 days.
[[nodiscard]] QString relativeTime(core::Timestamp time, core::Timestamp now);
/// Local time to the second: `2026-05-30 12:11:12`.
[[nodiscard]] QString localTime(core::Timestamp time);

/// `14 days`, `1 h 30 min`, `45 s`.
[[nodiscard]] QString durationText(std::chrono::seconds duration);

} // namespace sb::cli
