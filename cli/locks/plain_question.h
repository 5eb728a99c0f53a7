// Prompts and warns as lock::secretsToConfirm() requires. Without a lock file, it does nothing.
#pragma once

#include "shared/lock/plain_values.h"

namespace sb::cli {

/// Ends the command unless each unlocked secret is in `intended`, meaning that the user typed it,
/// or the user confirms it at a terminal. Returns `intended` plus the confirmed secrets, so that a
/// later call doesn't ask again.
lock::Secrets confirmPlain(const lock::Secrets &secrets, lock::Secrets intended);

/// Warns instead of asking. Use this for a secret that the server chose, when no value leaves this
/// machine.
void warnIfPlain(const api::Location &secret);

} // namespace sb::cli
