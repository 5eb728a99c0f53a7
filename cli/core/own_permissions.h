// Lists that the caller may read. The server records each rejected call in the audit trail. So a
// call that only makes the output more readable is not made without the permission.
#pragma once

#include <functional>

#include <QJsonValue>

namespace sb::cli {

/// Returns whether the caller may read the list at `route`, one of contract::routes. `me` returns
/// the answer of contract::routes::me. It is only called if the list needs a permission.
[[nodiscard]] bool mayList(const char *route, const std::function<QJsonValue()> &me);

} // namespace sb::cli
