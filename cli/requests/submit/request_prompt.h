// Prompts interactively for everything that a request needs, and sends it.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// Ends the command if the user can't request anything, so that they don't type values and a reason
/// in vain. Scripts skip this check and get the server's error instead.
void checkMayRequest(Session &session);

/// Prompts for a request and submits it. Requires a terminal (see canAsk()). Returns the exit code.
[[nodiscard]] int askForRequest(Session &session);

} // namespace sb::cli
