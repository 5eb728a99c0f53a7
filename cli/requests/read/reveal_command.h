// What `sbctl read` shares with `sbctl reveal`.
#pragma once

#include "cli/core/command_table.h"
#include "cli/requests/read/awaited_read.h"

namespace sb::cli {

/// Reveals and outputs the values of a read that this command submitted, like `sbctl reveal`. A
/// read of all keys must have listed them with `checkWraps`.
[[nodiscard]] int revealAwaited(const Invocation &given, AwaitedRead &read);

} // namespace sb::cli
