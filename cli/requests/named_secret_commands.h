// `sbctl change` and `sbctl read`: requests for a secret that is specified by name.
#pragma once

#include "cli/core/command_table.h"

namespace sb::cli {

/// These run `request patch` and `request read` for the secret in the `name` argument, and return
/// the exit code.
[[nodiscard]] int changeByName(Session &session, const Invocation &typed);
[[nodiscard]] int submitReadByName(Session &session, const Invocation &typed);

} // namespace sb::cli
