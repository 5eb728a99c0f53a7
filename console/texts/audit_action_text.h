// Names of the actions in the audit trail.
#pragma once

#include <utility>
#include <vector>

#include <QString>

namespace sb::console {

/// Returns all actions with their names, sorted by name: `request.approve` and `Approve request`.
[[nodiscard]] const std::vector<std::pair<QString, QString>> &auditActions();
/// Returns the action itself if it is unknown, because a newer server may have others. With the
/// actor of an event, such as `user:<id>`, the name can be more exact.
[[nodiscard]] QString auditActionText(const QString &action, const QString &actor = {});

} // namespace sb::console
