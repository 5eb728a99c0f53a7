// The rule for values that are not sealed. On a machine with a lock file, such a value leaves only
// for a secret that the person has typed or confirmed. Otherwise the server could name another
// secret in place of a locked one, and read the value.
#pragma once

#include "shared/api/asked_value.h"
#include "shared/client/broker_client.h"
#include "shared/lock/own_locks.h"

#include <vector>

namespace sb::lock {

using Secrets = std::vector<api::Location>;

/// Returns the secret for which a colleague is asked for a value.
[[nodiscard]] api::Location wantedSecretOf(const api::WantedValue &wanted);

/// True if a patch has a value from this machine.
[[nodiscard]] bool carriesValue(const std::vector<client::PatchValue> &values);

/// Returns those of `secrets` that the person must confirm before one value goes to all of them.
/// Fails like findLock(), and if only some are locked.
///
/// `intended` has what the person has typed or confirmed. An entry may lack provider, store or
/// mount. The server can then choose these parts, so the entry counts only if no choice is a locked
/// secret.
[[nodiscard]] core::Result<Secrets> secretsToConfirm(const OwnLocks &locks, const Secrets &secrets,
                                                     const Secrets &intended);

/// Checks the secret into which the server has resolved a typed name, and returns what counts as
/// typed. If any reading of the name is locked, or that secret is, the name by itself must lead to
/// it. Fails otherwise, and no value may be sent then.
[[nodiscard]] core::Result<Secrets> typedSecretsOf(const OwnLocks &locks, const QString &name,
                                                   const api::Location &resolved);

/// Returns `Not locked: vault eu kv/dev/db. The server can see its values.`
[[nodiscard]] QString notLockedText(const api::Location &secret);

} // namespace sb::lock
