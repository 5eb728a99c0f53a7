// Asks at the terminal for everything that a request needs, and sends it.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// Ends the command before a person who may request nothing types values and a reason. A script
/// gets the refusal of the server instead.
void checkMayRequest(Session &session);

/// Needs a terminal: see canAsk(). Returns the exit code.
[[nodiscard]] int askForRequest(Session &session);

} // namespace sb::cli
