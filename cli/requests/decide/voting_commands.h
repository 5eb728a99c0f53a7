// `request approve`, `request reject` and `request cancel`.
#pragma once

#include "cli/core/command_table.h"

namespace sb::cli {

[[nodiscard]] std::vector<Command> votingCommands();

} // namespace sb::cli
