// The date format of HTTP headers such as Date and Retry-After (RFC 9110, section 5.6.7).
#pragma once

#include "shared/core/timestamp.h"

#include <optional>

#include <QByteArrayView>

namespace sb::core {

/// Parses a date like `Sun, 06 Nov 1994 08:49:37 GMT`. Returns nullopt for any other format.
[[nodiscard]] std::optional<Timestamp> timestampFromHttpDate(QByteArrayView text);

} // namespace sb::core
