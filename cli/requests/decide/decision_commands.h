// The commands that decide requests.
#pragma once

#include "cli/core/command_table.h"

namespace sb::cli {

/// `request approve`, `request reject` and `request cancel`.
[[nodiscard]] std::vector<Command> votingCommands();

} // namespace sb::cli
