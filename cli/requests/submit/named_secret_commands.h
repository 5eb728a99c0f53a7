// `sbctl change`, and other requests for a secret that is specified by name.
#pragma once

#include "cli/core/command_table.h"
#include "cli/requests/submit/request_targets.h"

namespace sb::cli {

/// Returns whether the secret is known to hold a single value, in a store where such a value can be
/// addressed without a key.
[[nodiscard]] bool needsNoKey(Session &session, const RequestTarget &target);

/// These run `request patch` and `request read` for the secret in the `name` argument, and return
/// the exit code.
[[nodiscard]] int changeByName(Session &session, const Invocation &typed);
[[nodiscard]] int submitReadByName(Session &session, const Invocation &typed);

} // namespace sb::cli
