#include "server/policies/policy_voters.h"

#include "server/policies/selector_overlap.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <tuple>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

VoterReach reachOfScope(const Scope &scope, const api::Selector &selector,
                        const std::vector<api::Environment> &environments)
{
    if (!mayMeet(scope, selector, environments))
        return VoterReach::None;
    return meetsAll(scope, selector, environments) ? VoterReach::All : VoterReach::Some;
}

bool canApprove(const Grant &grant)
{
    return grant.permissions.contains(model::permissions::secretApprove);
}

/// Returns the first name of a role that lets the voter approve some of the requests.
QString approvingRole(const PossibleVoter &voter, const api::Selector &selector,
                      const std::vector<api::Environment> &environments)
{
    QString first;
    for (const Grant &grant : voter.grants) {
        if (canApprove(grant) && mayMeet(grant.scope, selector, environments) &&
            (first.isEmpty() || grant.roleName < first))
            first = grant.roleName;
    }
    return first;
}

/// Returns whether a wanted grant of the voter covers some of the requests. `isWanted` comes first,
/// because mayMeet may search all environments.
template <typename IsWanted>
bool hasGrantForSome(const PossibleVoter &voter, const api::Selector &selector,
                     const std::vector<api::Environment> &environments, const IsWanted &isWanted)
{
    return std::ranges::any_of(voter.grants, [&](const Grant &grant) {
        return isWanted(grant) && mayMeet(grant.scope, selector, environments);
    });
}

bool holdsForSome(const PossibleVoter &voter, const QUuid &roleId, const api::Selector &selector,
                  const std::vector<api::Environment> &environments)
{
    return hasGrantForSome(voter, selector, environments,
                           [&](const Grant &grant) { return grant.roleId == roleId; });
}

std::optional<QUuid> roleOf(const api::ApproverGroup &group)
{
    return group.roleId.isNull() ? std::nullopt : std::optional(group.roleId);
}

std::vector<api::PolicyApprover> sortedByName(std::vector<api::PolicyApprover> approvers)
{
    std::sort(approvers.begin(), approvers.end(),
              [](const api::PolicyApprover &left, const api::PolicyApprover &right) {
                  return std::tie(left.displayName, left.userId) <
                         std::tie(right.displayName, right.userId);
              });
    return approvers;
}

} // namespace

VoterReach reachOf(const PossibleVoter &voter, const api::Selector &selector,
                   const std::optional<QUuid> &approverRole,
                   const std::vector<api::Environment> &environments)
{
    VoterReach approving = VoterReach::None;
    VoterReach holding = approverRole ? VoterReach::None : VoterReach::All;
    for (const Grant &grant : voter.grants) {
        const VoterReach reach = reachOfScope(grant.scope, selector, environments);
        if (canApprove(grant))
            approving = std::max(approving, reach);
        if (approverRole && grant.roleId == *approverRole)
            holding = std::max(holding, reach);
    }
    return std::min(approving, holding);
}

std::vector<GroupMember> findGroupMembers(const api::Selector &selector,
                                          const api::ApproverGroups &groups,
                                          const std::vector<PossibleVoter> &voters,
                                          const std::vector<api::Environment> &environments)
{
    int needed = 0;
    for (const api::ApproverGroup &group : groups)
        needed += group.minApprovers;
    std::vector<int> counts(groups.size());
    std::vector<GroupMember> members;
    for (const PossibleVoter &voter : voters) {
        GroupSet reached = 0;
        for (std::size_t at = 0; at < groups.size(); ++at) {
            const QUuid &role = groups[at].roleId;
            if (counts[at] <= needed &&
                (role.isNull() || holdsForSome(voter, role, selector, environments)) &&
                hasGrantForSome(voter, selector, environments, canApprove)) {
                reached |= 1U << at;
                ++counts[at];
            }
        }
        if (reached != 0)
            members.push_back({.name = voter.name, .groups = reached});
    }
    return members;
}

QString validateEmergencyRole(const api::Selector &selector, const api::Workflow &workflow,
                              const std::vector<PossibleVoter> &voters,
                              const std::vector<api::Environment> &environments)
{
    const auto holdsIt = [&](const PossibleVoter &voter) {
        return holdsForSome(voter, workflow.emergencyRoleId.value(), selector, environments);
    };
    if (!workflow.emergencyRoleId || workflow.minApprovers == 0 ||
        std::ranges::any_of(voters, holdsIt))
        return {};
    return u"Nobody can approve in an emergency, because nobody has the role %1 for these "
           u"requests. "
           "Grant it to a person, or remove it from the workflow %2."_s.arg(
               core::quoted(workflow.emergencyRoleName), core::quoted(workflow.name));
}

std::vector<api::PolicyApprover> approversOf(const api::Selector &selector,
                                             const api::Workflow &workflow,
                                             const std::vector<PossibleVoter> &voters,
                                             const std::vector<api::Environment> &environments)
{
    const api::ApproverGroups groups = api::groupsOf(workflow);
    std::vector<api::PolicyApprover> approvers;
    for (const PossibleVoter &voter : voters) {
        VoterReach widest = VoterReach::None;
        QStringList roles;
        for (const api::ApproverGroup &group : groups) {
            const VoterReach reach = reachOf(voter, selector, roleOf(group), environments);
            widest = std::max(widest, reach);
            if (reach != VoterReach::None && groups.size() > 1 && !group.roleId.isNull())
                roles.append(group.roleName);
        }
        if (widest != VoterReach::None)
            approvers.push_back({.userId = voter.userId,
                                 .displayName = voter.name,
                                 .viaRole = approvingRole(voter, selector, environments),
                                 .approvesAll = widest == VoterReach::All,
                                 .groupRoles = roles});
    }
    return sortedByName(std::move(approvers));
}

std::vector<api::PolicyApprover>
emergencyApproversOf(const api::Selector &selector, const api::Workflow &workflow,
                     const std::vector<PossibleVoter> &voters,
                     const std::vector<api::Environment> &environments)
{
    std::vector<api::PolicyApprover> approvers;
    for (const PossibleVoter &voter : voters) {
        VoterReach widest = VoterReach::None;
        for (const Grant &grant : voter.grants) {
            if (grant.roleId == workflow.emergencyRoleId)
                widest = std::max(widest, reachOfScope(grant.scope, selector, environments));
        }
        if (widest != VoterReach::None)
            approvers.push_back({.userId = voter.userId,
                                 .displayName = voter.name,
                                 .viaRole = workflow.emergencyRoleName,
                                 .approvesAll = widest == VoterReach::All});
    }
    return sortedByName(std::move(approvers));
}

} // namespace sb::domain
