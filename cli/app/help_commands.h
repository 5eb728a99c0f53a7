// Commands about sbctl itself: help, version and completion.
#pragma once

#include "cli/core/command_table.h"

namespace sb::cli {

/// Prints the help for the command or group at the start of `words`, or the general help if `words`
/// is empty. Returns the exit code.
int showHelp(const QStringList &words);

} // namespace sb::cli
