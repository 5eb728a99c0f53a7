// Checks which lists the caller may read. The server records every denied call in the audit trail,
// so calls that only make the output more readable are skipped if the permission is missing.
#pragma once

#include <functional>

#include <QJsonValue>

namespace sb::cli {

/// Returns whether the caller may read the list at `route`, one of contract::routes. `me` must
/// return the response of contract::routes::me, and is only called if the list requires a
/// permission.
[[nodiscard]] bool mayList(const char *route, const std::function<QJsonValue()> &me);

} // namespace sb::cli
