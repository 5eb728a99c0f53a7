// Which changes can be undone.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Returns MissingPermission if the actor may not request the secret, and WrongState with the
/// reason if nobody can undo the request. Call this function only if the actor may see the request.
[[nodiscard]] core::Result<void> checkMayUndo(const AccessRequest &request, const Caller &actor);

/// Returns AccessRequest::undone for the undo of `request`. `request` must have passed
/// checkMayUndo.
[[nodiscard]] QJsonObject undoneOf(const AccessRequest &request);

/// What the server knows of values that are newer than a change.
enum class NewerValues {
    Unknown,
    Known,
    /// An earlier undo has failed because of the newer values, and has told its requester to
    /// request the undo again.
    Reported
};

/// Decides whether a new undo may overwrite values that are newer than the undone change.
/// `undo.overwriteNewer` is what the requester has sent. The submission decides this once, so that
/// every voter sees the warning.
[[nodiscard]] bool mayOverwriteNewer(const AccessRequest &undo, NewerValues newer);

} // namespace sb::domain
