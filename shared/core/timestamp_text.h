// Writes timestamps in the three formats of the API. Reads RFC 3339 and PostgreSQL's format.
#pragma once

#include "shared/core/timestamp.h"

#include <optional>

#include <QByteArray>
#include <QByteArrayView>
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
/// Accepts `2026-01-31 12:00:00.123456+00`, PostgreSQL's format for a timestamptz with DateStyle
/// ISO. Returns nullopt for anything else.
[[nodiscard]] std::optional<Timestamp> timestampFromSql(QByteArrayView text);

} // namespace sb::core
