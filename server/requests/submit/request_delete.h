// Extra submission steps for a delete or restore.
#pragma once

#include "server/inventory/secret_state.h"
#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"
#include "server/requests/submit/secret_place.h"

namespace sb::services {

/// Returns the version that a delete would target, or WrongState if the secret cannot be deleted.
/// The caller must be allowed to list the secret.
[[nodiscard]] core::Result<domain::KnownVersion> versionToDelete(storage::Transaction &tx,
                                                                 const SecretPlace &found);

/// Sets the version and rules of a new delete or restore. `request` must contain the current
/// workflow. Returns MissingPermission, WrongState or NotFound.
[[nodiscard]] core::Result<void> completeDelete(storage::Transaction &tx,
                                                const domain::Caller &caller,
                                                const SecretPlace &found,
                                                domain::AccessRequest &request);

} // namespace sb::services
