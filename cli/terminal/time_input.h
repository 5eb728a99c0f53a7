// Times and durations as people type them.
#pragma once

#include "shared/core/timestamp.h"

#include <chrono>
#include <optional>

#include <QString>

namespace sb::cli {

/// Accepts `14d`, `1d12h`, `90m` or `1h30m`, and a plain number of seconds.
[[nodiscard]] std::optional<std::chrono::seconds> durationFromInput(const QString &text);

/// The same for the value of an option. Warns of a small number without a unit, because people mean
/// hours or days by it.
[[nodiscard]] std::optional<std::chrono::seconds> durationOfOption(const QString &option,
                                                                   const QString &text);

/// Where a duration leads from now.
enum class Tense { Past, Future };

/// Accepts a duration from `now`, a local date, a local date and time as in tables, and RFC 3339.
[[nodiscard]] std::optional<core::Timestamp> timeFromInput(const QString &text, core::Timestamp now,
                                                           Tense tense = Tense::Past);

/// The same for the value of an option. Ends the command if it is no time.
[[nodiscard]] core::Timestamp timeOfOption(const QString &text, Tense tense);
/// Returns that time as the server takes it.
[[nodiscard]] QString timeTextOfOption(const QString &text, Tense tense);

} // namespace sb::cli
