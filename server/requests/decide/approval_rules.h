// Checks whether a caller may vote, and explains why not (invariant S1). The database is
// authoritative: the SQL function sb_voter_groups decides who may vote, and sb_has_approvals
// whether there are enough votes.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/scope_match.h"
#include "server/requests/access_request.h"
#include "shared/api/workflow.h"
#include "shared/core/result.h"

#include <vector>

namespace sb::domain {

/// Checks that the caller is an eligible voter, regardless of the request's status. Fails with 403
/// self_approval or 403 not_eligible. Respects the limits of an API token.
core::Result<void> checkIsVoter(const Caller &actor, const AccessRequest &request);

/// Checks that the caller may vote now. Fails with 409 not_pending or an error from `checkIsVoter`.
/// Does not check whether the caller has already voted.
core::Result<void> checkMayVote(const Caller &actor, const AccessRequest &request);

/// Returns what a rule demands of a request, in the form that lossesOf() compares.
api::Workflow requirementsOf(const Snapshot &rule);

/// Fails with 409 wrong_state if the request's rule is weaker than `current`, or if that is null
/// because no rule matches anymore.
core::Result<void> checkMeetsRule(const AccessRequest &request, const Snapshot *current);

/// Returns whether the request is approved on submission, without votes.
bool approvesItself(const Snapshot &snapshot);

/// Returns the number of approvals that count according to the database (Approval::counts).
int countApprovals(const std::vector<Approval> &votes);

/// Sets `includesCaller` on each of the quorum's groups, for a request for the secret at `place`.
void markGroupsOf(const Caller &caller, const ScopeTarget &place, api::Quorum &quorum);

/// Fails with 412 precondition_failed if `warnings` has a code that the approver has not seen.
/// Warnings that only describe the queue don't count.
core::Result<void> checkSeenWarnings(const QStringList &warnings, const QStringList &seen);

} // namespace sb::domain
