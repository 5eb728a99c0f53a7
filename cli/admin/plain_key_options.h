// The options that add and remove a workflow's plain keys.
#pragma once

#include "cli/core/command_table.h"

namespace sb::cli {

inline const QString addPlainOption = QStringLiteral("--plain");
inline const QString removePlainOption = QStringLiteral("--remove-plain");

/// Returns the option's values. Ends the command if one looks like `KEY=value`.
[[nodiscard]] QStringList plainKeysIn(const Invocation &given, const QString &option);

/// Applies both options to the listed keys. Unlike other list options, --plain adds to the list,
/// which can be too long to repeat. Ends the command if the options contradict each other, or
/// remove a key that isn't listed.
[[nodiscard]] QStringList editedPlainKeys(QStringList keys, const Invocation &given);

} // namespace sb::cli
