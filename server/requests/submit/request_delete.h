// The steps that the submission of a delete or restore needs beyond the steps of any change.
#pragma once

#include "server/inventory/secret_state.h"
#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"
#include "server/requests/submit/secret_place.h"

namespace sb::services {

/// Returns the version that a delete would be for, or WrongState if the secret cannot be deleted.
/// The caller must be allowed to list the secret.
[[nodiscard]] core::Result<domain::KnownVersion> versionToDelete(storage::Transaction &tx,
                                                                 const SecretPlace &found);

/// Gives a new delete or restore its version and its rules. `request` has today's workflow. Returns
/// MissingPermission, WrongState or NotFound.
[[nodiscard]] core::Result<void> completeDelete(storage::Transaction &tx,
                                                const domain::Caller &caller,
                                                const SecretPlace &found,
                                                domain::AccessRequest &request);

} // namespace sb::services
