// Asks at the terminal which secret a request is about.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// Offers the known secrets and accepts any other path. Sets the provider, its options, the
/// store, the project and the environment in `draft`. Returns false after Ctrl+D.
[[nodiscard]] bool askForSecret(Session &session, client::RequestDraft &draft);

} // namespace sb::cli
