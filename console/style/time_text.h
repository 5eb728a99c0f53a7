// Relative and exact times as text.
#pragma once

#include "shared/core/timestamp.h"

#include <chrono>
#include <functional>

#include <QObject>
#include <QString>

namespace sb::console {

/// Returns the current time by the server's clock (the local time plus the known offset), because
/// the displayed timestamps come from the server.
[[nodiscard]] core::Timestamp currentTime();
/// Sets the server's current time, to the second. Call it only in the GUI thread.
void setServerTime(core::Timestamp time);

/// Returns e.g. `just now`, `4 min ago`, `in 3 h`, `yesterday 14:02`, `12 May 14:02` or `12 May
/// 2025`.
[[nodiscard]] QString relativeText(core::Timestamp time, core::Timestamp now = currentTime());
/// Returns e.g. `5 min`, `3 h` or `4 days`. Anything shorter than a minute is shown as `1 min`.
[[nodiscard]] QString spanText(std::chrono::seconds span);
/// Local time to the second with its zone: `2026-05-30 12:11:12 CEST`.
[[nodiscard]] QString exactText(core::Timestamp time);
/// Returns e.g. `1:59:03`, `4:05` or `12 s`, or `now` if no time is left.
[[nodiscard]] QString remainingText(std::chrono::seconds left);

/// Calls `renew` every minute until `context` is destroyed, to update relative times.
void renewEachMinute(QObject *context, const std::function<void()> &renew);

} // namespace sb::console
