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

/// An enabled user of kind person, with all grants.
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
    /// Those of one voter stand together.
    std::vector<VoterGrant> all = {};
    BoundsIndex index = {};
};

[[nodiscard]] VoterGrants grantsOfVoters(const PlaceSearch &places,
                                         const std::vector<PossibleVoter> &voters);

/// Counts the requests that the policy decides. If other policies decide in its place, it counts
/// those that the policy matches, and so tells who would approve.
class PolicyVoters
{
public:
    /// All arguments must outlive this.
    PolicyVoters(const PlaceSearch &places, const VoterGrants &grants, const api::Policy &policy,
                 const api::Workflow &workflow);

    [[nodiscard]] const api::Policy &policy() const { return m_policy; }

    [[nodiscard]] const api::Workflow &workflow() const { return m_workflow; }

    /// The areas that have such requests.
    [[nodiscard]] const std::vector<Area> &areas() const { return m_areas; }

    /// From now on, leaves out mounts that no rule knows, and requests that name a project without
    /// need. Each area then has one environment, or none.
    void restrictToTypicalRequests();

    /// Returns people who can approve some requests in the areas, each with the groups for which.
    ///
    /// A group with more members than all groups need together cannot be short of people. So the
    /// search for its members ends there.
    [[nodiscard]] std::vector<GroupMember> membersIn(std::span<const Area> areas) const;
    /// If no single request in the area can be approved, returns the most people that one has.
    [[nodiscard]] std::optional<std::vector<GroupMember>>
    findQuorumShortfall(const Area &area) const;
    /// Whether the workflow has an emergency role that nobody holds in the areas.
    [[nodiscard]] bool lacksEmergencyRoleIn(std::span<const Area> areas) const;

    /// Returns everyone who can approve at least some of the requests, ordered by name.
    [[nodiscard]] std::vector<api::PolicyApprover> approvers() const;
    /// The same for those who have the emergency role of the workflow.
    [[nodiscard]] std::vector<api::PolicyApprover> emergencyApprovers() const;

private:
    [[nodiscard]] bool appliesAt(const ScopeTarget &place) const;
    void dropEmptyAreas();
    /// Returns the grants of the workflow's roles that can matter in the areas.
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

/// For a single policy. One that is not among `rules` decides nothing, so all that it matches
/// counts.
[[nodiscard]] std::vector<api::PolicyApprover>
approversOf(const RuleSet &rules, const std::vector<PossibleVoter> &people,
            const api::Policy &policy, const api::Workflow &workflow, bool inEmergency = false);

} // namespace sb::domain
