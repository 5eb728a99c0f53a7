// `sbctl change` for a folder.
#pragma once

#include "cli/requests/submit/folder.h"

namespace sb::cli {

/// Requests a new value for each key's secret, as one set. Returns the exit code.
[[nodiscard]] int changeFolder(Session &session, Invocation given, const Folder &folder);

} // namespace sb::cli
