// Writes timestamps in the three formats of the API. Reads RFC 3339.
#pragma once

#include "shared/core/timestamp.h"

#include <optional>

#include <QByteArray>
#include <QStringView>

namespace sb::core {

/// `2026-05-30T10:11:12.123456000Z`: always nine fraction digits.
[[nodiscard]] QByteArray toTextT9(Timestamp time);
/// Like toTextT9(), but without trailing zeros in the fraction. A fraction of zero is omitted.
[[nodiscard]] QByteArray toTextTn(Timestamp time);
/// Whole seconds.
[[nodiscard]] QByteArray toTextTs(Timestamp time);

/// Accepts RFC 3339 with `Z` or an offset, and up to nine fraction digits, of which six are kept.
/// Years go from 0001 to 9999. Returns nullopt for anything else, leap seconds included.
[[nodiscard]] std::optional<Timestamp> timestampFromText(QStringView text);

} // namespace sb::core
