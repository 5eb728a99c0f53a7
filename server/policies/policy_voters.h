// Finds the people who can approve the requests of a policy.
#pragma once

#include "server/policies/coverage/place_search.h"
#include "server/policies/group_rules.h"
#include "shared/api/policy_approver.h"

#include <span>
#include <vector>

namespace sb::domain {

/// Largest number of eligible approvers in a response.
inline constexpr int maxApproversNamed = 200;

/// An enabled user who is a person rather than a service account, with all of their grants.
struct PossibleVoter
{
    QUuid userId = {};
    QString name = {};
    std::vector<Grant> grants = {};
};

struct VoterGrant
{
    const PossibleVoter *voter = nullptr;
    const Grant *grant = nullptr;
    Bounds bounds = {};
    bool canApprove = false;
};

struct VoterGrants
{
    /// Each voter's grants are adjacent.
    std::vector<VoterGrant> all = {};
    BoundsIndex index = {};
};

[[nodiscard]] VoterGrants grantsOfVoters(const PlaceSearch &places,
                                         const std::vector<PossibleVoter> &voters);

/// Finds who can approve the requests for which a policy wins. If the policy is always outranked,
/// we use the requests that it matches instead, to show who would approve them if it won.
class PolicyVoters
{
public:
    /// All arguments must outlive this object.
    PolicyVoters(const PlaceSearch &places, const VoterGrants &grants, const api::Policy &policy,
                 const api::Workflow &workflow);

    [[nodiscard]] const api::Policy &policy() const { return m_policy; }

    [[nodiscard]] const api::Workflow &workflow() const { return m_workflow; }

    /// The areas that contain any of the policy's requests.
    [[nodiscard]] const std::vector<Area> &areas() const { return m_areas; }

    /// Makes later calls ignore mounts that no rule names, and requests for which the policy
    /// doesn't win.
    void restrictToTypicalRequests();

    /// Returns people who can approve at least some requests in the areas, each with the groups
    /// that they can approve for.
    ///
    /// The search for a group's members stops once it has more than all groups need together,
    /// because that group can't be short of people.
    [[nodiscard]] std::vector<GroupMember> membersIn(std::span<const Area> areas) const;
    /// If no request in the area has enough approvers, returns the largest set of approvers that
    /// any one request has. Otherwise returns nullopt.
    [[nodiscard]] std::optional<std::vector<GroupMember>>
    findQuorumShortfall(const Area &area) const;
    /// Whether the workflow has an emergency role that nobody holds in the areas.
    [[nodiscard]] bool lacksEmergencyRoleIn(std::span<const Area> areas) const;

    /// Returns everyone who can approve at least some of the requests, ordered by name.
    [[nodiscard]] std::vector<api::PolicyApprover> approvers() const;
    /// Like approvers(), but for the holders of the workflow's emergency role.
    [[nodiscard]] std::vector<api::PolicyApprover> emergencyApprovers() const;

private:
    [[nodiscard]] bool appliesAt(const ScopeTarget &place) const;
    void dropEmptyAreas();
    /// Returns the grants of the workflow's roles that may apply in the areas.
    [[nodiscard]] std::vector<const VoterGrant *> grantsIn(std::span<const Area> areas) const;
    [[nodiscard]] std::vector<GroupMember>
    membersAmong(const std::vector<const VoterGrant *> &grants,
                 const std::function<bool(const VoterGrant &)> &approves) const;
    [[nodiscard]] bool scopesOverlapIn(std::span<const Area> areas, const Bounds &bounds,
                                       const Scope &one, const Scope &other) const;
    [[nodiscard]] const Grant *approvingGrant(const VoterGrant &held,
                                              std::span<const Area> areas) const;
    [[nodiscard]] bool holdsEverywhere(const PossibleVoter &voter, const QList<QUuid> &roles) const;

    const PlaceSearch &m_places;
    const VoterGrants &m_grants;
    const api::Policy &m_policy;
    const api::Workflow &m_workflow;
    api::ApproverGroups m_groups;
    std::vector<Area> m_areas;
    bool m_decides = false;
    bool m_isTypicalOnly = false;
};

/// Returns the approvers for a single policy. A policy that isn't in `rules` never wins, so all
/// requests that it matches count.
[[nodiscard]] std::vector<api::PolicyApprover>
approversOf(const RuleSet &rules, const std::vector<PossibleVoter> &people,
            const api::Policy &policy, const api::Workflow &workflow, bool inEmergency = false);

} // namespace sb::domain
