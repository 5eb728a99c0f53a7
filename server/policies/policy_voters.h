// Finds the people who can approve the requests of a policy.
#pragma once

#include "server/platform/common/caller.h"
#include "server/policies/group_rules.h"
#include "shared/api/policy.h"
#include "shared/api/policy_approver.h"
#include "shared/api/project.h"
#include "shared/api/workflow.h"

#include <optional>
#include <vector>

namespace sb::domain {

/// Largest number of eligible approvers in a response.
inline constexpr int maxApproversNamed = 200;

/// An enabled user of kind person, with all grants.
struct PossibleVoter
{
    QUuid userId = {};
    QString name = {};
    std::vector<Grant> grants = {};
};

/// The share of a policy's requests that somebody can approve.
enum class VoterReach { None, Some, All };

/// `approverRole` is the role that the workflow wants approvers to have. nullopt: any.
///
/// Grants are compared one by one. Several grants that cover all requests only together count as
/// Some. `environments` are all that exist.
VoterReach reachOf(const PossibleVoter &voter, const api::Selector &selector,
                   const std::optional<QUuid> &approverRole,
                   const std::vector<api::Environment> &environments);

/// Returns people who can approve at least some of the requests, each with the groups for which.
///
/// A group with more members than all groups need together cannot be short of people. So the search
/// for its members ends there, which spares most of the thousands of grants of a large company.
std::vector<GroupMember> findGroupMembers(const api::Selector &selector,
                                          const api::ApproverGroups &groups,
                                          const std::vector<PossibleVoter> &voters,
                                          const std::vector<api::Environment> &environments);

/// Returns a warning if the workflow has an emergency role that nobody holds for these requests.
/// Otherwise it is empty.
QString validateEmergencyRole(const api::Selector &selector, const api::Workflow &workflow,
                              const std::vector<PossibleVoter> &voters,
                              const std::vector<api::Environment> &environments);

/// Returns everyone who can approve at least some of the requests, ordered by name.
std::vector<api::PolicyApprover> approversOf(const api::Selector &selector,
                                             const api::Workflow &workflow,
                                             const std::vector<PossibleVoter> &voters,
                                             const std::vector<api::Environment> &environments);
/// The same for those who have the emergency role of the workflow.
std::vector<api::PolicyApprover>
emergencyApproversOf(const api::Selector &selector, const api::Workflow &workflow,
                     const std::vector<PossibleVoter> &voters,
                     const std::vector<api::Environment> &environments);

} // namespace sb::domain
