// The variables that `sbctl run` gives to its command.
#pragma once

#include "shared/core/result.h"

#include <map>

#include <QStringList>

namespace sb::cli {

/// Returns the key of each variable. `keys` keep their names, and `pairs` are `NAME=KEY`. Fails
/// with a sentence if there is none, for a repeated name, and for a name that would let whoever
/// writes the secret choose the code that runs.
[[nodiscard]] core::Result<std::map<QString, QString>> keysOfVariables(const QStringList &keys,
                                                                       const QStringList &pairs);

} // namespace sb::cli
