// `sbctl copy` between folders: a set of reads, followed by a set of changes. Plain settings skip
// the reads.
#pragma once

#include "cli/requests/submit/folder.h"

namespace sb::cli {

/// Copies whole values from `source` to the folder in the `destination` argument. Returns the exit
/// code.
[[nodiscard]] int copyFolder(Session &session, const Invocation &given, Folder source);

} // namespace sb::cli
