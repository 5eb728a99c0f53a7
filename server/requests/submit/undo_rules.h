// Which changes can be undone.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Returns MissingPermission if the actor may not request the secret, and WrongState with the
/// reason if nobody can undo the request. The actor must be able to see it.
[[nodiscard]] core::Result<void> checkMayUndo(const AccessRequest &request, const Caller &actor);

/// Returns AccessRequest::undone for the undo of this request, which must allow one.
[[nodiscard]] QJsonObject undoneOf(const AccessRequest &request);

} // namespace sb::domain
