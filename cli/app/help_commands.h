// Commands about sbctl itself: help, version and completion.
#pragma once

#include "cli/core/command_table.h"

namespace sb::cli {

/// Prints the help of the command or group that `words` begins with, or of sbctl without words.
/// Returns the exit code.
int showHelp(const QStringList &words);

} // namespace sb::cli
