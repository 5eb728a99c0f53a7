// The end of a grant, as people type and read it.
#pragma once

#include "shared/core/result.h"
#include "shared/core/timestamp.h"

#include <QDateTime>
#include <QString>

namespace sb::api {

/// Reads a time as `laterFromText` does. A date alone includes that day, so it ends at the next
/// midnight in the zone of `now`. Returns InvalidValue with a sentence for people.
[[nodiscard]] core::Result<core::Timestamp> grantEndFromText(const QString &text,
                                                             const QDateTime &now);

/// Returns `the end of Sun 2027-01-10 CET` or `Sun 2027-01-10 18:00 CET`, in the reader's clock.
[[nodiscard]] QString grantEndText(core::Timestamp end);

} // namespace sb::api
