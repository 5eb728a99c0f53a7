// Permissions in the words of the console.
#pragma once

#include <QString>

namespace sb::console {

/// Returns what the permission lets somebody do, e.g. `approve requests` for `secret.approve`.
[[nodiscard]] QString abilityOf(const QString &permission);

} // namespace sb::console
