// Rules for access that lasts for some time (invariant S14). The database has the last word: the
// SQL function sb_guard_further_look approves a repeat reveal.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Checks the duration that a request asks for against the rules that apply to it.
core::Result<void> checkRequestedDuration(const AccessRequest &request);

/// Returns whether the access of `first` allows what `wanted` asks for. Another duration asks for
/// the next access. Does not look at the clock, or at the secret.
bool accessCovers(const AccessRequest &first, const AccessRequest &wanted);

/// Returns `wanted` as a repeat reveal. It has the rules of `first`, but needs no votes.
AccessRequest asRepeatReveal(const AccessRequest &first, AccessRequest wanted);

/// Fails with 409 wrong_state unless the request has or uses a running access.
core::Result<void> checkAccessRuns(const AccessRequest &request);

/// The next two fail with 403, and do not check whether the access runs.
core::Result<void> checkMayRevealAgain(const AccessRequest &request, const Caller &actor);
core::Result<void> checkMayEndAccess(const AccessRequest &request, const Caller &actor);

} // namespace sb::domain
