// Names from the server for shell completion.
#pragma once

#include "cli/app/completion.h"
#include "cli/core/session.h"

namespace sb::cli {

/// Returns the names that `query` asks for. Prints nothing. Returns an empty list without a login,
/// without the permission to list, or if the server does not answer quickly.
[[nodiscard]] std::vector<Candidate> serverNames(Session &session, const NameQuery &query);

} // namespace sb::cli
