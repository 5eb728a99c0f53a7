// `sbctl change` and `sbctl read`: requests for a secret that is given by its name.
#pragma once

#include "cli/core/command_table.h"

namespace sb::cli {

/// Run `request patch` and `request read` with the argument `name`. Both return the exit code.
[[nodiscard]] int changeByName(Session &session, const Invocation &typed);
[[nodiscard]] int submitReadByName(Session &session, const Invocation &typed);

} // namespace sb::cli
