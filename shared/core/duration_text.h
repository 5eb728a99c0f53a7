// Parses durations in Go's syntax, extended with days: `1h30m`, `15s`, `500ms`, `90d`.
#pragma once

#include <chrono>
#include <optional>

#include <QString>
#include <QStringView>

namespace sb::core {

/// Accepts one or more numbers, each with the unit d, h, m, s or ms, without blanks or sign.
/// Fractions are allowed (`1.5h`), and `0` needs no unit. Returns nullopt for anything else and for
/// more than 100 years.
[[nodiscard]] std::optional<std::chrono::milliseconds> durationFromText(QStringView text);

} // namespace sb::core
