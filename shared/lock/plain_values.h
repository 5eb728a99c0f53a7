// The rule for sending unsealed values. A machine that has a lock file sends such a value only for
// a secret that the user has typed or confirmed. Otherwise, the server could substitute another
// secret for a locked one, and read the value.
#pragma once

#include "shared/api/asked_value.h"
#include "shared/client/broker_client.h"
#include "shared/lock/own_locks.h"

#include <vector>

namespace sb::lock {

using Secrets = std::vector<api::Location>;

/// Returns the location of the secret that a colleague is asked to enter a value for.
[[nodiscard]] api::Location wantedSecretOf(const api::WantedValue &wanted);

/// True if a patch includes a value that was entered on this machine.
[[nodiscard]] bool carriesValue(const std::vector<client::PatchValue> &values);

/// Returns the `secrets` that the user must confirm before one value is sent to all of them. Fails
/// for the same reasons as findLock(), and also if only some of them are locked.
///
/// `intended` lists what the user has already typed or confirmed. An entry may omit the provider,
/// store or mount. The server can then choose those parts, so the entry counts only if none of the
/// choices is a locked secret.
[[nodiscard]] core::Result<Secrets> secretsToConfirm(const OwnLocks &locks, const Secrets &secrets,
                                                     const Secrets &intended);

/// Verifies the secret that the server resolved a typed name to, and returns the locations that
/// count as typed by the user. If that secret or any interpretation of the name is locked, the name
/// alone must identify the secret. If it doesn't, this fails, and the caller must not send any
/// value.
[[nodiscard]] core::Result<Secrets> typedSecretsOf(const OwnLocks &locks, const QString &name,
                                                   const api::Location &resolved);

/// Returns `Not locked: vault eu kv/dev/db. The server can see its values.`
[[nodiscard]] QString notLockedText(const api::Location &secret);

} // namespace sb::lock
