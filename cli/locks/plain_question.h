// Prompts and warns as lock::secretsToConfirm() requires. Without a lock file, it does nothing.
#pragma once

#include "shared/lock/plain_values.h"

namespace sb::cli {

/// Ends the command unless the person has typed each secret that is not locked, or confirms it at a
/// terminal. Returns `intended` with the confirmed ones, so that a later call does not ask again.
lock::Secrets confirmPlain(const lock::Secrets &secrets, lock::Secrets intended);

/// For a secret that the server has named, where no value leaves this machine. Does not ask.
void warnIfPlain(const api::Location &secret);

} // namespace sb::cli
