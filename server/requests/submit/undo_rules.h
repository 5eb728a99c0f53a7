// Which changes can be undone.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Returns WrongState if another secret is known to exist under the deleted secret's name.
[[nodiscard]] core::Result<void> checkNameIsFree(const AccessRequest &deletion);

/// Returns WrongState with the reason if nobody can undo the request.
[[nodiscard]] core::Result<void> checkCanBeUndone(const AccessRequest &request);

/// Returns MissingPermission if the actor may not request the secret, and WrongState with the
/// reason if nobody can undo the request. Call this function only if the actor may see the request.
[[nodiscard]] core::Result<void> checkMayUndo(const AccessRequest &request, const Caller &actor);

/// Like checkMayUndo(), for someone who is on the secret's team but may not see the request.
[[nodiscard]] core::Result<void> checkTeammateMayUndo(const AccessRequest &request,
                                                      const Caller &teammate);

/// Marks a new undo whose workflow is weaker than the one used for `undone`, and makes it need at
/// least one approval. The undo's snapshot must already contain the current workflow.
void guardAgainstWeakerRule(AccessRequest &undo, const AccessRequest &undone);

/// Returns AccessRequest::undone for the undo of `request`. `request` must have passed
/// checkCanBeUndone.
[[nodiscard]] QJsonObject undoneOf(const AccessRequest &request);

/// Decides whether a new undo may overwrite values that are newer than the undone change.
/// `undo.overwriteNewer` is the requester's input. The decision is made once, on submission, so
/// that every voter sees the warning.
[[nodiscard]] bool mayOverwriteNewer(const AccessRequest &undo, bool isChangedSince);

} // namespace sb::domain
