// Parses and formats the “not before” time of a scheduled change.
#pragma once

#include "shared/api/access_request.h"
#include "shared/core/result.h"
#include "shared/core/timestamp.h"

#include <QDateTime>
#include <QString>

namespace sb::api {

/// Parses a time that includes its zone. Accepts RFC 3339 and the output of YAML and `date`, such
/// as `2027-01-09 22:00:00+01:00` and `2027-01-09T22:00:00+0100`.
[[nodiscard]] std::optional<core::Timestamp> zonedTimeFromText(const QString &text);

/// Parses a time in the time zone of `now`, such as `22:00`, `10pm`, `tonight at 22:00`, `tomorrow
/// 6:30`, `sat 22:00`, `2027-01-09 22:00`, `in 2h`, or RFC 3339. A time without a date means its
/// next occurrence. Fails with InvalidValue and a user-facing message. The range is left for the
/// server to check.
[[nodiscard]] core::Result<core::Timestamp> laterFromText(const QString &text,
                                                          const QDateTime &now);

/// Returns e.g. `Sat 2027-01-09 22:00 CET`, in local time.
[[nodiscard]] QString laterText(core::Timestamp time);
/// Returns a string that `laterFromText` parses back to the same time, to the second.
[[nodiscard]] QString laterInput(core::Timestamp time);

/// Returns the request's `notBefore` time if it's still in the future.
[[nodiscard]] std::optional<core::Timestamp> waitsUntil(const AccessRequest &request,
                                                        core::Timestamp now);
/// Formats the request's `notBefore` time. Adds a note if that time has passed and the request is
/// still pending. Empty if the request has no such time.
[[nodiscard]] QString notBeforeText(const AccessRequest &request, core::Timestamp now);

} // namespace sb::api
