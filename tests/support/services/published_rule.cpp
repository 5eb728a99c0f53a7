#include "tests/support/services/published_rule.h"

#include "server/platform/common/scope_match.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <span>

#include <QSet>

namespace sb::test {

using domain::AccessRequest;

namespace {

bool isInGroup(const Voter &voter, const api::ApproverGroup &group, const AccessRequest &request)
{
    return group.roleId.isNull() ||
           std::ranges::any_of(voter.grants, [&](const domain::Grant &grant) {
               return grant.roleId == group.roleId &&
                      domain::scopeCovers(grant.scope, domain::placeOf(request));
           });
}

/// Tries every way to give each voter at most one of the free places.
// NOLINTNEXTLINE(misc-no-recursion): as deep as a test has voters.
int maxPlaces(std::span<const Voter> voters, api::ApproverGroups &free,
              const AccessRequest &request)
{
    if (voters.empty())
        return 0;
    int most = maxPlaces(voters.subspan(1), free, request);
    for (api::ApproverGroup &group : free) {
        if (group.minApprovers == 0 || !isInGroup(voters.front(), group, request))
            continue;
        --group.minApprovers;
        most = std::max(most, 1 + maxPlaces(voters.subspan(1), free, request));
        ++group.minApprovers;
    }
    return most;
}

} // namespace

bool isEligible(const Voter &voter, const AccessRequest &request)
{
    const domain::Caller identity{
        .kind = domain::IdentityKind::Person, .id = voter.id, .grants = voter.grants};
    return voter.enabled && voter.kind == api::UserKind::Person &&
           (voter.id != request.requesterId || request.snapshot.allowSelfApproval) &&
           domain::holdsFor(identity, model::permissions::secretApprove,
                            domain::placeOf(request)) &&
           std::ranges::any_of(
               api::groupsOf(request.snapshot),
               [&](const api::ApproverGroup &group) { return isInGroup(voter, group, request); });
}

std::vector<domain::Grant> grantsAt(std::vector<domain::Grant> grants, core::Timestamp time)
{
    std::erase_if(
        grants, [&](const domain::Grant &grant) { return grant.endsAt && *grant.endsAt <= time; });
    return grants;
}

bool mayUseEmergency(const Voter &voter, const AccessRequest &request)
{
    const std::optional<QUuid> &role = request.snapshot.emergencyRoleId;
    return voter.enabled && voter.kind == api::UserKind::Person && role &&
           isInGroup(voter, {.roleId = *role}, request);
}

bool mayReview(const Voter &voter, const AccessRequest &request, const QUuid &usedBy)
{
    return isEligible(voter, request) && voter.id != request.requesterId && voter.id != usedBy;
}

Tally tallyVotes(const AccessRequest &request, const std::vector<domain::Approval> &votes,
                 const std::vector<Voter> &voters)
{
    // A request with a quorum of 0 is approved at submit. A request that waits for votes needs at
    // least one.
    Tally tally{.required = std::max(1, api::approvalsNeeded(request.snapshot))};
    QSet<QUuid> counted;
    std::vector<Voter> approving;
    for (const domain::Approval &vote : votes) {
        const auto voter = std::ranges::find(voters, vote.approverId, &Voter::id);
        if (vote.requestId != request.id || counted.contains(vote.approverId) ||
            voter == voters.end() || !isEligible(*voter, request))
            continue;
        counted += vote.approverId;
        if (vote.decision == domain::Decision::Approve)
            approving.push_back(*voter);
        else
            ++tally.reject;
    }
    api::ApproverGroups free = api::groupsOf(request.snapshot);
    tally.approve =
        free.size() == 1 ? static_cast<int>(approving.size()) : maxPlaces(approving, free, request);
    return tally;
}

domain::RequestStatus decide(const Tally &tally)
{
    using Status = domain::RequestStatus;
    if (tally.reject > 0)
        return Status::Rejected;
    return tally.approve >= tally.required ? Status::Approved : Status::Pending;
}

} // namespace sb::test
