// Prints the result of a decision.
#pragma once

#include "cli/core/session.h"
#include "cli/requests/decide/decision.h"

namespace sb::cli {

using DecisionResponse = client::ApiResult<client::Page<api::AccessRequest>>;

/// Prints the server's response to the decision about `sent`, and names the requests that it left
/// out. Returns the exit code.
[[nodiscard]] int showResult(Session &session, const Decision &decision,
                             const std::vector<api::AccessRequest> &sent,
                             const DecisionResponse &response);

} // namespace sb::cli
