// Carries the type of each value from the source of a copy to its destination.
#pragma once

#include "cli/requests/copy/copy_checks.h"

namespace sb::cli {

/// Turns a revealed value into the value to write. Ends the command if the source's agent reported
/// no type, and the result would depend on it.
[[nodiscard]] client::PatchValue copiedValue(const Copy &copy, client::RevealedValue revealed);

/// Removes the type from text that goes from another store into a parameter. With a type, the
/// parameter would have to be encrypted, and the agent would have to support types.
void omitNeedlessType(const Copy &copy, client::PatchValue &value);

/// Returns warnings about the values that the destination can't store the way the source does, and
/// turns those that it would round into strings. Ends the command if its agent would refuse a
/// value.
[[nodiscard]] QStringList convertForDestination(const Copy &copy,
                                                std::vector<client::PatchValue> &values);

} // namespace sb::cli
