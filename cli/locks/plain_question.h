// Prompts and warns about secrets that aren't locked, as lock::secretsToConfirm() requires. Does
// nothing if the user has no lock file.
#pragma once

#include "shared/lock/plain_values.h"

namespace sb::cli {

/// Asks the user to confirm each secret that isn't locked, except those in `intended`, which the
/// user typed. Ends the command if the user declines or there is no terminal. Returns `intended`
/// plus the confirmed secrets, so that a later call doesn't ask again.
lock::Secrets confirmPlain(const lock::Secrets &secrets, lock::Secrets intended);

/// Warns instead of asking. Use this for a secret that the server chose, when no value leaves this
/// machine.
void warnIfPlain(const api::Location &secret);

} // namespace sb::cli
