// Times and durations as people type them.
#pragma once

#include "shared/core/timestamp.h"

#include <chrono>
#include <optional>

#include <QString>

namespace sb::cli {

/// Accepts `14d`, `1d12h`, `90m` or `1h30m`, and a plain number of seconds.
[[nodiscard]] std::optional<std::chrono::seconds> durationFromInput(const QString &text);

/// Like durationFromInput, for an option's value. Warns about a small number without a unit,
/// because the user probably meant hours or days.
[[nodiscard]] std::optional<std::chrono::seconds> durationOfOption(const QString &option,
                                                                   const QString &text);

/// Whether a duration is counted backward or forward from now.
enum class Tense { Past, Future };

/// Parses a duration relative to `now`, a local date, a local date and time as shown in tables, or
/// an RFC 3339 timestamp.
[[nodiscard]] std::optional<core::Timestamp> timeFromInput(const QString &text, core::Timestamp now,
                                                           Tense tense = Tense::Past);

/// Like timeFromInput, for an option's value. Ends the command if it isn't a valid time.
[[nodiscard]] core::Timestamp timeOfOption(const QString &text, Tense tense);
/// Like timeOfOption, but returns the time in the server's format.
[[nodiscard]] QString timeTextOfOption(const QString &text, Tense tense);

} // namespace sb::cli
