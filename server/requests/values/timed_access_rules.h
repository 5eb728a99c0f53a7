// Rules for timed access (invariant S14). The database is authoritative: the SQL function
// sb_guard_further_look approves a repeat reveal.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Checks the duration that a request asks for against the rules that apply to it.
core::Result<void> checkRequestedDuration(const AccessRequest &request,
                                          bool hasDefaultWorkflow = false);

/// Returns whether the access that `first` started covers `wanted`. A different duration counts as
/// a request for a new access. Doesn't check whether the access is still active, or whether the
/// secret is the same.
bool accessCovers(const AccessRequest &first, const AccessRequest &wanted);

/// Returns `wanted` as a repeat reveal. It has the rules of `first`, but needs no votes.
AccessRequest asRepeatReveal(const AccessRequest &first, AccessRequest wanted);

/// Fails with 409 wrong_state unless the request has or uses an active access.
core::Result<void> checkAccessRuns(const AccessRequest &request);

/// The next two functions fail with 403. They don't check whether the access is active.
core::Result<void> checkMayRevealAgain(const AccessRequest &request, const Caller &actor);
core::Result<void> checkMayEndAccess(const AccessRequest &request, const Caller &actor);
/// Returns the warning for a set that has `remaining` accesses that the caller isn't allowed to
/// end.
[[nodiscard]] QString remainingAccessText(int remaining);
/// Returns the error for a call that found no running access that the caller may end.
[[nodiscard]] core::Error whyNoAccessEnded(const AccessRequest &first, int remaining);

} // namespace sb::domain
