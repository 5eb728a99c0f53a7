// The variables that `sbctl run` gives to its command.
#pragma once

#include "shared/core/result.h"

#include <map>

#include <QStringList>

namespace sb::cli {

/// Returns a clause that says why `--all` can't set this variable, or an empty string if it can.
[[nodiscard]] QString validateUnnamedVariable(const QString &name);

/// Maps each variable's name to its key. `keys` are used as names unchanged, and `pairs` have the
/// form `NAME=KEY`. Fails with a message if there are no variables, if a name is repeated, or if a
/// name would let the secret's author choose which code runs.
[[nodiscard]] core::Result<std::map<QString, QString>> keysOfVariables(const QStringList &keys,
                                                                       const QStringList &pairs);

} // namespace sb::cli
