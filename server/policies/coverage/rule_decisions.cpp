#include "server/policies/coverage/rule_decisions.h"

#include "server/platform/common/selector_keys.h"
#include "server/platform/common/sentence_text.h"
#include "server/policies/coverage/place_search.h"
#include "server/policies/coverage/secret_paths.h"
#include "shared/api/provider_types.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <map>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::Policy;
using api::RequestType;

namespace {

struct DecisionCount
{
    int decided = 0;
    /// The number of secrets that the policy matches, but for which another policy wins reads or
    /// changes.
    int taken = 0;
    std::set<const Policy *> takers = {};
    std::set<RequestType> takenTypes = {};

    /// Records `winner` and returns true if it takes a request that `own` also matches.
    bool noteWinner(const Policy &own, const ScopeTarget &place, RequestType type,
                    const Policy *winner)
    {
        // A policy for all requests is only meant as a fallback, so losing to others doesn't count.
        if (!winner || winner == &own || own.selector.empty() ||
            !selectorMatches(own.selector, place, type))
            return false;
        takers.insert(winner);
        takenTypes.insert(type);
        return true;
    }

    void add(const Policy &own, const PlaceRules &rules, int secrets)
    {
        const Policy *forChanges = rules.change.choice.policy;
        const Policy *forReads = rules.read.choice.policy;
        if (forChanges == &own || forReads == &own)
            decided += secrets;
        const bool losesChanges = noteWinner(own, rules.place, RequestType::Patch, forChanges);
        if (noteWinner(own, rules.place, RequestType::Read, forReads) || losesChanges)
            taken += secrets;
    }
};

using DecisionCounts = std::map<const Policy *, DecisionCount>;

DecisionCounts writtenPolicies(const RuleSet &before, const RuleSet &after)
{
    DecisionCounts counts;
    for (const Policy &policy : after.policies) {
        const auto workflow =
            std::ranges::find(after.workflows, policy.workflowId, &api::Workflow::id);
        if (policy.enabled && workflow != after.workflows.end() && workflow->enabled &&
            (!std::ranges::contains(before.policies, policy) ||
             !std::ranges::contains(before.workflows, *workflow)))
            counts.try_emplace(&policy);
    }
    return counts;
}

void countDecisions(const RuleIndex &index, const RuleStore &store, const SecretArea &area,
                    DecisionCounts &counts)
{
    std::vector<const Policy *> nearby;
    for (const auto &[policy, count] : counts) {
        if (!pathsBelow(area.paths, api::foldedName(store.providerType,
                                                    scopeValue(policy->selector, refPrefixKey)))
                 .empty())
            nearby.push_back(policy);
    }
    if (nearby.empty())
        return;
    for (const PathClass &one :
         classesOf(index.prefixesIn(placeWithoutOwner(store, area.mount)), area.paths)) {
        if (one.paths.empty())
            continue;
        const PlaceRules rules =
            index.rulesAt(store, placeWithoutOwner(store, area.mount, one.prefix));
        for (const Policy *policy : nearby)
            counts[policy].add(*policy, rules, static_cast<int>(one.paths.size()));
    }
}

/// For a policy that matches no known secret, finds the policies that would take precedence for new
/// secrets. For example, a rule inside an empty protected folder would only win in other mounts or
/// stores, which its author wouldn't expect.
void findTakersOfNewSecrets(const PlaceSearch &places, const Policy &policy, DecisionCount &count)
{
    for (const Area &area : places.areasOf(policy.selector)) {
        (void)places.anyPlace(area, {}, [&](const ScopeTarget &place) {
            for (const RequestType type : ruledTypes)
                count.noteWinner(policy, place, type, places.index().choiceAt(place, type).policy);
            return false;
        });
    }
}

QString decidedText(const DecisionCount &count, bool isPartial)
{
    return u"to %1%2"_s.arg(count.decided == 0 ? u"no known secrets"_s
                                               : countText(count.decided, u"secret"_s),
                            isPartial ? u" that you can list"_s : QString());
}

QString takersSentence(const Policy &first, const DecisionCount &count)
{
    const auto more = std::ssize(count.takers) - 1;
    const QString who = more == 0 ? u"The rule %1 takes"_s.arg(core::quoted(first.name))
                                  : u"The rule %1 and %2 take"_s.arg(core::quoted(first.name),
                                                                     countText(more, u"other"_s));
    QString what = count.taken == 0 ? u"new secrets"_s : countText(count.taken, u"secret"_s);
    if (count.takenTypes.size() == 1)
        what.prepend(count.takenTypes.contains(RequestType::Read) ? u"reads of "_s
                                                                  : u"changes to "_s);
    return u"%1 precedence for %2."_s.arg(who, what);
}

api::RuleDecision decisionOfCount(const PlaceSearch &places, const Policy &policy,
                                  DecisionCount count, bool isPartial)
{
    api::RuleDecision decision{.policyId = policy.id, .secrets = count.decided};
    const QString name = core::quoted(policy.name);
    const Policy *first = count.decided == 0 ? places.shadowingPolicy(policy) : nullptr;
    decision.isShadowed = first != nullptr;
    if (first) {
        decision.text = u"The rule %1 never applies because the rule %2 takes precedence."_s.arg(
            name, core::quoted(first->name));
    } else {
        decision.text = u"The rule %1 applies %2."_s.arg(name, decidedText(count, isPartial));
        if (count.decided == 0 && count.taken == 0)
            findTakersOfNewSecrets(places, policy, count);
        if (count.takers.empty())
            return decision;
        first =
            *std::ranges::min_element(count.takers, [](const Policy *left, const Policy *right) {
                return ranksBefore(*left, *right);
            });
        decision.text += u' ' + takersSentence(*first, count);
    }
    decision.otherPolicyId = first->id;
    decision.otherPriority = first->priority;
    return decision;
}

} // namespace

std::vector<api::RuleDecision> decisionsOf(const RuleSet &before, const RuleSet &after,
                                           const std::vector<SecretArea> &secrets, bool isPartial)
{
    DecisionCounts counts = writtenPolicies(before, after);
    if (counts.empty())
        return {};
    const PlaceSearch places(after);
    for (const SecretArea &area : secrets) {
        if (const auto store = std::ranges::find(after.stores, area.storeId, &RuleStore::id);
            store != after.stores.end())
            countDecisions(places.index(), *store, area, counts);
    }
    std::vector<api::RuleDecision> decisions;
    decisions.reserve(counts.size());
    for (const auto &[policy, count] : counts)
        decisions.push_back(decisionOfCount(places, *policy, count, isPartial));
    return decisions;
}

} // namespace sb::domain
