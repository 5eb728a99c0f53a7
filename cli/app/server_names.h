// Names from the server for shell completion.
#pragma once

#include "cli/app/completion.h"
#include "cli/core/session.h"

namespace sb::cli {

/// Returns the names that `query` asks for, without printing anything. Returns an empty list if the
/// user isn't logged in or can't list them, or if the server doesn't respond quickly.
[[nodiscard]] std::vector<Candidate> serverNames(Session &session, const NameQuery &query);

} // namespace sb::cli
