// What `sbctl read` shares with `sbctl reveal`.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"

namespace sb::cli {

/// Runs `sbctl reveal`. `known` is the request if the caller just fetched it, and empty otherwise.
[[nodiscard]] int revealValues(Session &session, const Invocation &given,
                               const api::AccessRequest &known);

} // namespace sb::cli
