// Tells callers whether they may vote, and why not (invariant S1). The database has the last word:
// the SQL function sb_voter_groups says who may vote, and sb_is_complete whether that is enough.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/scope_match.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

#include <vector>

namespace sb::domain {

/// Checks that the caller is an eligible voter, whatever the status of the request. Fails with 403
/// self_approval or 403 not_eligible. Respects the limits of an API token.
core::Result<void> checkIsVoter(const Caller &actor, const AccessRequest &request);

/// Checks that the caller may vote now. Fails with 409 not_pending, or as `checkIsVoter`. Does not
/// check for an earlier vote of the caller.
core::Result<void> checkMayVote(const Caller &actor, const AccessRequest &request);

/// Returns whether the request is approved at submit, without votes.
bool approvesItself(const Snapshot &snapshot);

/// Counts the approve votes that the database counts (Approval::counts).
int countApprovals(const std::vector<Approval> &votes);

/// Sets `includesCaller` in the quorum of a request for `place`.
void markGroupsOf(const Caller &caller, const ScopeTarget &place, api::Quorum &quorum);

} // namespace sb::domain
