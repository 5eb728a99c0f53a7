// The rule for votes as docs/invariants.md publishes it (invariant S1). The product has it in SQL,
// and tests compare the two. This one gives each voter a place, where the SQL counts combinations
// of groups.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/access_request.h"

#include <vector>

namespace sb::test {

/// A possible voter, with the current grants.
struct Voter
{
    QUuid id = {};
    api::UserKind kind = api::UserKind::Person;
    bool enabled = true;
    std::vector<domain::Grant> grants = {};
};

/// Returns whether a vote of this user counts now. The voter must be an enabled person, and not the
/// requester unless the snapshot allows it. A grant of secret.approve must cover the request. The
/// role of a group, if it has one, must be held through a grant that covers the request too.
bool isEligible(const Voter &voter, const domain::AccessRequest &request);

/// Returns the grants that hold at this time: those without an end, or with a later one.
std::vector<domain::Grant> grantsAt(std::vector<domain::Grant> grants, core::Timestamp time);

/// An enabled person may approve in an emergency with a grant of the request's emergency role that
/// covers it, also the requester. Without such a role, nobody may.
bool mayUseEmergency(const Voter &voter, const domain::AccessRequest &request);

/// Whoever may vote can close the review, except the requester and who has used the emergency.
bool mayReview(const Voter &voter, const domain::AccessRequest &request, const QUuid &usedBy);

struct Tally
{
    int required = 1;
    /// With several groups: the most places that the approvals can fill, one each.
    int approve = 0;
    int reject = 0;

    bool operator==(const Tally &) const = default;
};

/// Counts the votes of distinct users in `voters` who are eligible now.
Tally tallyVotes(const domain::AccessRequest &request, const std::vector<domain::Approval> &votes,
                 const std::vector<Voter> &voters);

/// Returns the new status of a pending request. One reject vote rejects it. Enough approve votes
/// approve it.
domain::RequestStatus decide(const Tally &tally);

} // namespace sb::test
