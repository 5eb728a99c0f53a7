#include "server/policies/policy_voters.h"

#include "shared/model/permission.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace sb::domain {

namespace {

using ApproversByVoter = std::map<const PossibleVoter *, api::PolicyApprover>;

bool canApprove(const Grant &grant)
{
    return grant.permissions.contains(model::permissions::secretApprove);
}

bool isGrantFor(const VoterGrant &held, const api::ApproverGroup &group)
{
    return group.roleId.isNull() ? held.canApprove : held.grant->roleId == group.roleId;
}

bool approvesAt(const ScopeTarget &place, const VoterGrant &held)
{
    return scopeCovers(held.grant->scope, place) &&
           (held.canApprove || std::ranges::any_of(held.voter->grants, [&](const Grant &grant) {
                return canApprove(grant) && scopeCovers(grant.scope, place);
            }));
}

/// Appends the parts of `whole` in which the holder has the role and can approve, unless `parts`
/// already has them.
void addParts(const PlaceSearch &places, const Bounds &whole, const VoterGrant &held,
              std::vector<Bounds> &parts)
{
    if (whole.isDisjointFrom(held.bounds))
        return;
    const Bounds withRole = whole.intersection(held.bounds);
    const auto add = [&](const Bounds &part) {
        if (!std::ranges::contains(parts, part))
            parts.push_back(part);
    };
    if (held.canApprove)
        return add(withRole);
    for (const Grant &grant : held.voter->grants) {
        if (canApprove(grant))
            add(withRole.intersection(places.boundsOf(grant.scope)));
    }
}

std::vector<api::PolicyApprover> sortedByName(const ApproversByVoter &found)
{
    std::vector<api::PolicyApprover> approvers;
    for (const auto &[voter, approver] : found) {
        approvers.push_back(approver);
        approvers.back().userId = voter->userId;
        approvers.back().displayName = voter->name;
    }
    std::sort(approvers.begin(), approvers.end(),
              [](const api::PolicyApprover &left, const api::PolicyApprover &right) {
                  return std::tie(left.displayName, left.userId) <
                         std::tie(right.displayName, right.userId);
              });
    return approvers;
}

} // namespace

VoterGrants grantsOfVoters(const PlaceSearch &places, const std::vector<PossibleVoter> &voters)
{
    VoterGrants grants;
    for (const PossibleVoter &voter : voters) {
        for (const Grant &grant : voter.grants)
            grants.all.push_back({.voter = &voter,
                                  .grant = &grant,
                                  .bounds = places.boundsOf(grant.scope),
                                  .canApprove = canApprove(grant)});
    }
    for (const VoterGrant &held : grants.all)
        grants.index.add(held.bounds);
    return grants;
}

PolicyVoters::PolicyVoters(const PlaceSearch &places, const VoterGrants &grants,
                           const api::Policy &policy, const api::Workflow &workflow)
    : m_places(places), m_grants(grants), m_policy(policy), m_workflow(workflow),
      m_groups(api::groupsOf(workflow)), m_areas(places.areasOf(policy.selector))
{
    const PlaceTest isDecided = [&](const ScopeTarget &place) {
        return place.location.kvMount != anyOtherMount && places.decides(policy, place);
    };
    m_decides = std::ranges::any_of(
        m_areas, [&](const Area &area) { return places.anyPlace(area, {}, isDecided); });
    dropEmptyAreas();
    const Bounds bounds = places.boundsOf(policy.selector);
    if (m_areas.empty()) {
        m_areas = {{.kind = Area::Kind::Future, .bounds = bounds}};
        dropEmptyAreas();
    }
}

std::vector<const VoterGrant *> PolicyVoters::grantsIn(std::span<const Area> areas) const
{
    // With many areas, one search for the whole selector is quicker.
    constexpr std::size_t maxSearches = 50;
    const Area whole{.bounds = m_places.boundsOf(m_policy.selector)};
    std::set<const VoterGrant *> found;
    for (const Area &area : areas.size() > maxSearches ? std::span<const Area>(&whole, 1) : areas) {
        for (const std::size_t at : m_grants.index.find(area.bounds)) {
            const VoterGrant &held = m_grants.all[at];
            if (held.grant->roleId == m_workflow.emergencyRoleId ||
                std::ranges::any_of(m_groups, std::bind_front(isGrantFor, std::cref(held))))
                found.insert(&held);
        }
    }
    return {found.begin(), found.end()};
}

bool PolicyVoters::appliesAt(const ScopeTarget &place) const
{
    if (m_isTypicalOnly && (!m_decides || place.location.kvMount == anyOtherMount))
        return false;
    return !m_places.index().isArchived(place) &&
           (m_decides ? m_places.decides(m_policy, place) : matchesPlace(m_policy.selector, place));
}

void PolicyVoters::dropEmptyAreas()
{
    std::erase_if(m_areas, [this](const Area &area) {
        return !scopesOverlapIn({&area, 1}, {}, {}, {});
    });
}

void PolicyVoters::restrictToTypicalRequests()
{
    m_isTypicalOnly = true;
    dropEmptyAreas();
}

/// Returns whether any request in the areas is covered by both scopes. `bounds` is the intersection
/// of their bounds.
bool PolicyVoters::scopesOverlapIn(std::span<const Area> areas, const Bounds &bounds,
                                   const Scope &one, const Scope &other) const
{
    const auto isCovered = [&](const ScopeTarget &place) {
        return scopeCovers(one, place) && scopeCovers(other, place) && appliesAt(place);
    };
    return std::ranges::any_of(areas, [&](const Area &area) {
        return m_places.anyPlace(area, bounds, std::cref(isCovered));
    });
}

/// Returns a grant that lets the holder approve a request that `held` covers, or null.
const Grant *PolicyVoters::approvingGrant(const VoterGrant &held, std::span<const Area> areas) const
{
    if (!scopesOverlapIn(areas, held.bounds, held.grant->scope, {}))
        return nullptr;
    if (held.canApprove)
        return held.grant;
    const auto found = std::ranges::find_if(held.voter->grants, [&](const Grant &grant) {
        return canApprove(grant) &&
               scopesOverlapIn(areas, held.bounds.intersection(m_places.boundsOf(grant.scope)),
                               held.grant->scope, grant.scope);
    });
    return found == held.voter->grants.end() ? nullptr : &*found;
}

/// Returns whether the voter has one of the roles for every request. A null ID stands for any role
/// that can approve.
bool PolicyVoters::holdsEverywhere(const PossibleVoter &voter, const QList<QUuid> &roles) const
{
    std::vector<Scope> scopes;
    for (const Grant &grant : voter.grants) {
        if (roles.contains(grant.roleId) || (roles.contains(QUuid()) && canApprove(grant)))
            scopes.push_back(grant.scope);
    }
    if (std::ranges::contains(scopes, Scope()))
        return true;
    const PlaceTest isMissed = [&](const ScopeTarget &place) {
        return std::ranges::none_of(
                   scopes, [&](const Scope &scope) { return scopeCovers(scope, place); }) &&
               appliesAt(place);
    };
    return std::ranges::none_of(
        m_areas, [&](const Area &area) { return m_places.anyPlace(area, {}, isMissed); });
}

std::vector<GroupMember> PolicyVoters::membersIn(std::span<const Area> areas) const
{
    return membersAmong(grantsIn(areas), [&](const VoterGrant &held) {
        return approvingGrant(held, areas) != nullptr;
    });
}

/// People with grants for different folders or projects can't be added together. So we try the area
/// as a whole first, and then the parts that the grants divide it into.
std::optional<std::vector<GroupMember>> PolicyVoters::findQuorumShortfall(const Area &area) const
{
    // Hundreds of grants can divide an area into too many parts. Beyond this limit, we count
    // everyone who can approve in any part.
    constexpr std::size_t maxSteps = 50'000;
    const std::vector<const VoterGrant *> grants = grantsIn({&area, 1});
    std::size_t steps = 0;
    std::vector<GroupMember> most;
    const PlaceTest endsSearch = [&](const ScopeTarget &place) {
        if (!appliesAt(place))
            return false;
        auto people = membersAmong(grants, std::bind_front(approvesAt, std::cref(place)));
        const bool areEnough = shortageOf(m_groups, people).isEmpty();
        if (areEnough || people.size() > most.size())
            most = std::move(people);
        steps += grants.size();
        return areEnough || steps > maxSteps;
    };
    std::vector<Bounds> parts{area.bounds};
    for (std::size_t at = 0;
         at < parts.size() && steps <= maxSteps && !m_places.anyPlace(area, parts[at], endsSearch);
         ++at) {
        const Bounds whole = parts[at];
        for (const VoterGrant *held : grants) {
            addParts(m_places, whole, *held, parts);
            steps += parts.size();
            if (steps > maxSteps)
                break;
        }
    }
    if (steps > maxSteps)
        most = membersIn({&area, 1});
    return shortageOf(m_groups, most).isEmpty() ? std::nullopt : std::optional(most);
}

std::vector<GroupMember>
PolicyVoters::membersAmong(const std::vector<const VoterGrant *> &grants,
                           const std::function<bool(const VoterGrant &)> &approves) const
{
    const int needed = api::approvalsNeeded(m_workflow);
    std::map<const PossibleVoter *, GroupSet> found;
    for (std::size_t at = 0; at < m_groups.size(); ++at) {
        int count = 0;
        const PossibleVoter *last = nullptr;
        for (const VoterGrant *held : grants) {
            if (held->voter == last || !isGrantFor(*held, m_groups[at]) || !approves(*held))
                continue;
            last = held->voter;
            found[last] |= 1U << at;
            if (++count > needed)
                break;
        }
    }
    std::vector<GroupMember> members;
    members.reserve(found.size());
    for (const auto &[voter, groups] : found)
        members.push_back({.name = voter->name, .groups = groups});
    return members;
}

bool PolicyVoters::lacksEmergencyRoleIn(std::span<const Area> areas) const
{
    return m_workflow.emergencyRoleId && m_workflow.minApprovers > 0 &&
           std::ranges::none_of(grantsIn(areas), [&](const VoterGrant *held) {
               return held->grant->roleId == m_workflow.emergencyRoleId &&
                      scopesOverlapIn(areas, held->bounds, held->grant->scope, {});
           });
}

std::vector<api::PolicyApprover> PolicyVoters::approvers() const
{
    ApproversByVoter found;
    QList<QUuid> roles;
    for (const api::ApproverGroup &group : m_groups) {
        roles.append(group.roleId);
        for (const VoterGrant *held : grantsIn(m_areas)) {
            const Grant *via = isGrantFor(*held, group) ? approvingGrant(*held, m_areas) : nullptr;
            if (!via)
                continue;
            api::PolicyApprover &approver = found[held->voter];
            if (approver.viaRole.isEmpty() || via->roleName < approver.viaRole)
                approver.viaRole = via->roleName;
            if (m_groups.size() > 1 && !group.roleId.isNull() &&
                !approver.groupRoles.contains(group.roleName))
                approver.groupRoles.append(group.roleName);
        }
    }
    for (auto &[voter, approver] : found)
        approver.approvesAll = holdsEverywhere(*voter, roles) && holdsEverywhere(*voter, {QUuid()});
    return sortedByName(found);
}

std::vector<api::PolicyApprover> PolicyVoters::emergencyApprovers() const
{
    ApproversByVoter found;
    for (const VoterGrant *held : grantsIn(m_areas)) {
        if (held->grant->roleId == m_workflow.emergencyRoleId &&
            scopesOverlapIn(m_areas, held->bounds, held->grant->scope, {}))
            found[held->voter] = {.viaRole = m_workflow.emergencyRoleName,
                                  .approvesAll =
                                      holdsEverywhere(*held->voter, {held->grant->roleId})};
    }
    return sortedByName(found);
}

std::vector<api::PolicyApprover> approversOf(const RuleSet &rules,
                                             const std::vector<PossibleVoter> &people,
                                             const api::Policy &policy,
                                             const api::Workflow &workflow, bool inEmergency)
{
    const PlaceSearch places(rules);
    const VoterGrants grants = grantsOfVoters(places, people);
    const PolicyVoters voters(places, grants, policy, workflow);
    return inEmergency ? voters.emergencyApprovers() : voters.approvers();
}

} // namespace sb::domain
