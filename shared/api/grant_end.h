// Parses and formats the end time of a grant.
#pragma once

#include "shared/core/result.h"
#include "shared/core/timestamp.h"

#include <QDateTime>
#include <QString>

namespace sb::api {

/// Parses a time like `laterFromText`. A date without a time includes that whole day, so the grant
/// ends at the following midnight in the time zone of `now`. Fails with InvalidValue and a
/// user-facing message.
[[nodiscard]] core::Result<core::Timestamp> grantEndFromText(const QString &text,
                                                             const QDateTime &now);

/// Returns e.g. `the end of Sun 2027-01-10 CET` or `Sun 2027-01-10 18:00 CET`, in local time.
[[nodiscard]] QString grantEndText(core::Timestamp end);

} // namespace sb::api
