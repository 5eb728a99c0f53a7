// The system's time zone, as the server accepts it.
#pragma once

#include <QString>

namespace sb::core {

/// Returns a name such as `Europe/Berlin`, or the offset if the system does not name its zone.
[[nodiscard]] QString localTimeZone();
/// Returns the current offset, such as `UTC+02:00`. Every server understands an offset, whereas it
/// may not know a zone's name.
[[nodiscard]] QString localTimeOffset();

} // namespace sb::core
