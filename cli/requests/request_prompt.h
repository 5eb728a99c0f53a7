// Asks at the terminal for everything that a request needs, and sends it.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// Needs a terminal: see canAsk(). Returns the exit code.
[[nodiscard]] int askForRequest(Session &session);

} // namespace sb::cli
