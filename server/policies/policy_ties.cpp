#include "server/policies/policy_ties.h"

#include "server/platform/common/selector_keys.h"
#include "server/policies/coverage/place_search.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <map>

#include <QSet>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::Policy;

namespace {

/// Returns the active policies that share their priority with a policy for another workflow, in
/// rank order.
std::vector<const Policy *> tieCandidates(const RuleSet &rules)
{
    QSet<QUuid> enabledWorkflows;
    for (const api::Workflow &workflow : rules.workflows) {
        if (workflow.enabled)
            enabledWorkflows.insert(workflow.id);
    }
    std::vector<const Policy *> candidates;
    std::map<int, QSet<QUuid>> workflowsByPriority;
    for (const Policy &policy : rules.policies) {
        if (policy.enabled && enabledWorkflows.contains(policy.workflowId)) {
            candidates.push_back(&policy);
            workflowsByPriority[policy.priority].insert(policy.workflowId);
        }
    }
    std::erase_if(candidates, [&](const Policy *policy) {
        return workflowsByPriority.at(policy->priority).size() == 1;
    });
    std::ranges::sort(candidates, [](const Policy *left, const Policy *right) {
        return ranksBefore(*left, *right);
    });
    return candidates;
}

/// Returns the cost of checking one place. Policies are indexed by path, so the cost grows when
/// many share a path.
int placeCostOf(const RuleSet &rules)
{
    constexpr int policiesPerUnit = 100;
    std::map<QString, int> countsByPath;
    int largest = 0;
    for (const Policy &policy : rules.policies)
        largest =
            std::max(largest, ++countsByPath[scopeValue(policy.selector, refPrefixKey).toLower()]);
    return 1 + largest / policiesPerUnit;
}

/// Finds ties by indexing the areas that policies match, so that unrelated policies are never
/// compared.
class TieFinder
{
public:
    TieFinder(const RuleSet &rules, int budget)
        : m_places(rules), m_placeCost(placeCostOf(rules)), m_budget(budget)
    {}

    /// Once this is true, `add` may miss ties.
    [[nodiscard]] bool isOutOfBudget() const { return m_budget < 0; }

    /// Adds a policy, and returns up to `limit` policies that win a tie against it. Policies must
    /// be added in rank order.
    std::vector<const Policy *> add(const Policy &policy, std::size_t limit)
    {
        std::vector<const Policy *> winners;
        const auto isTied = [&](const Policy &other) { return other.priority == policy.priority; };
        const auto isItself = [&](const Policy &other) { return &other == &policy; };
        for (const Area &area : m_places.areasOf(policy.selector)) {
            const bool decides = isDecidedBy(policy, area, isItself);
            if (!decides && (winners.size() == limit || !isDecidedBy(policy, area, isTied)))
                continue;
            Tier &tier = m_tiers[{policy.priority, area.kind}];
            for (const std::size_t at : tier.areas.find(area.bounds)) {
                if (winners.size() == limit)
                    break;
                const Policy *earlier = tier.policies[at];
                if (earlier->workflowId != policy.workflowId &&
                    !std::ranges::contains(winners, earlier) &&
                    isDecidedBy(policy, {area.kind, area.bounds.intersection(tier.areas.at(at))},
                                [&](const Policy &other) { return &other == earlier; }))
                    winners.push_back(earlier);
            }
            if (decides) {
                tier.areas.add(area.bounds);
                tier.policies.push_back(&policy);
            }
        }
        return winners;
    }

private:
    /// The areas in which policies of one priority win. Entries with the same index in both members
    /// belong together.
    struct Tier
    {
        BoundsIndex areas;
        std::vector<const Policy *> policies;
    };

    /// Returns whether the area has a request that `policy` matches and whose winning policy passes
    /// `test`.
    [[nodiscard]] bool isDecidedBy(const Policy &policy, const Area &area,
                                   const std::function<bool(const Policy &)> &test)
    {
        if (--m_budget < 0)
            return false;
        return m_places.anyPlace(area, {}, [&](const ScopeTarget &place) {
            m_budget -= m_placeCost;
            return std::ranges::any_of(ruledTypes, [&](api::RequestType type) {
                if (!selectorMatches(policy.selector, place, type))
                    return false;
                const Policy *winner = m_places.index().choiceAt(place, type).policy;
                return winner && test(*winner);
            });
        });
    }

    PlaceSearch m_places;
    int m_placeCost;
    /// Checking an area costs 1, plus m_placeCost for each place in it.
    int m_budget;
    std::map<std::pair<int, Area::Kind>, Tier> m_tiers;
};

} // namespace

std::vector<api::LintFinding> findTieNotes(const RuleSet &rules, int budget)
{
    std::vector<api::LintFinding> notes;
    TieFinder finder(rules, budget);
    for (const Policy *policy : tieCandidates(rules)) {
        for (const Policy *winner : finder.add(*policy, 1))
            notes.push_back(
                {.code = api::LintCode::PriorityTie,
                 .policyId = policy->id,
                 .policyName = policy->name,
                 .otherPolicyId = winner->id,
                 .detail =
                     u"Rules %1 and %2 overlap and both have priority %3. %1 currently takes "
                     u"precedence. Give them different priorities to make the order explicit."_s
                         .arg(core::quoted(winner->name), core::quoted(policy->name),
                              QString::number(policy->priority))});
        if (finder.isOutOfBudget()) {
            notes.push_back(
                {.code = api::LintCode::PriorityTie,
                 .detail = u"Could not check all rules for overlaps because too many have the same "
                           u"priority. The check stopped at %1 (priority %2)."_s.arg(
                               core::quoted(policy->name), QString::number(policy->priority))});
            break;
        }
    }
    return notes;
}

std::optional<std::vector<api::PolicyTie>> findTies(const RuleSet &rules, int budget)
{
    // The number of ties can grow with the square of the number of policies.
    constexpr std::size_t maxTies = 2'000;
    std::vector<api::PolicyTie> ties;
    TieFinder finder(rules, budget);
    for (const Policy *policy : tieCandidates(rules)) {
        for (const Policy *winner : finder.add(*policy, maxTies + 1))
            ties.push_back({.winner = winner->name, .loser = policy->name});
        if (ties.size() > maxTies || finder.isOutOfBudget())
            return std::nullopt;
    }
    return ties;
}

} // namespace sb::domain
