// The one way in which sbctl decides: preview, show, confirm and send. If the server then reports
// something new, it starts again.
#pragma once

#include "cli/core/session.h"
#include "cli/requests/decide/decision.h"

namespace sb::cli {

/// Fetches the decision's preview, makes the decision and prints its result. Returns the exit code.
[[nodiscard]] int decide(Session &session, const Invocation &given, Decision decision);

} // namespace sb::cli
