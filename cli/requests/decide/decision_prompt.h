// Shows a decision's preview, and asks the user to confirm it.
#pragma once

#include "cli/requests/decide/decision.h"

namespace sb::cli {

/// Returns the decidable requests that the user has confirmed, or ends the command if there are
/// none. The preview must have a decidable item.
[[nodiscard]] std::vector<api::AccessRequest> confirmDecision(const Invocation &given,
                                                              const Decision &decision);

} // namespace sb::cli
