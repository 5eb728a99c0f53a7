#include "server/policies/policy_lint.h"

#include "server/platform/common/enum_names.h"
#include "server/platform/common/prefix_lint.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/common/selector_keys.h"
#include "server/policies/approver_lint.h"
#include "server/policies/database_user_advice.h"
#include "server/policies/policy_resolution.h"
#include "server/policies/protection/followed_settings.h"
#include "server/policies/protection/overridden_rules.h"
#include "server/policies/selector_overlap.h"
#include "server/policies/ticket_rules.h"
#include "shared/api/provider_types.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace sb::domain {

using api::LintCode;
using api::LintFinding;
using api::Policy;
using api::Selector;
using api::Workflow;

namespace {

/// An enabled policy. `workflow` is null if the policy's workflow is disabled or missing.
struct LiveRule
{
    const Policy *policy = nullptr;
    const Workflow *workflow = nullptr;
    Bounds bounds = {};
    std::vector<Area> areas = {};
};

Selector withoutOwner(Selector selector)
{
    for (const QString &key : {projectKey, environmentKey, environmentTypeKey})
        selector.erase(key);
    return selector;
}

/// Returns how many seconds after logging in people may still vote.
std::int64_t maxLoginAge(const Workflow &workflow)
{
    return workflow.freshLoginSeconds == 0 ? std::numeric_limits<std::int64_t>::max()
                                           : workflow.freshLoginSeconds;
}

/// Returns whether `other` has several groups, and `one` needs fewer approvals from one of their
/// roles.
bool lacksGroup(const Workflow &one, const Workflow &other)
{
    if (other.furtherGroups.empty())
        return false;
    const api::ApproverGroups own = api::groupsOf(one);
    return std::ranges::any_of(api::groupsOf(other), [&](const api::ApproverGroup &wanted) {
        return !wanted.roleId.isNull() &&
               std::ranges::none_of(own, [&](const api::ApproverGroup &group) {
                   return group.roleId == wanted.roleId &&
                          group.minApprovers >= wanted.minApprovers;
               });
    });
}

class Lint
{
public:
    explicit Lint(const LintInput &input)
        : m_input(input), m_places(input), m_grants(grantsOfVoters(m_places, input.voters))
    {
        for (const Policy &policy : m_input.policies) {
            if (policy.enabled)
                m_rules.push_back({&policy, workflowOf(policy), m_places.boundsOf(policy.selector),
                                   m_places.areasOf(policy.selector)});
        }
        std::sort(m_rules.begin(), m_rules.end(), [](const LiveRule &left, const LiveRule &right) {
            return ranksBefore(*left.policy, *right.policy);
        });
    }

    std::vector<LintFinding> run()
    {
        for (std::size_t at = 0; at < m_rules.size(); ++at) {
            const LiveRule &rule = m_rules[at];
            checkPrefix(rule);
            const QString dead = validateReach(rule);
            if (!dead.isEmpty()) {
                report(LintCode::NeverMatches, rule,
                       u"This rule does not match any requests. "_s + dead);
                continue;
            }
            if (checkShadow(rule))
                continue;
            checkLaxerInProduction(at);
            checkApprovers(rule);
            checkDatabaseUsers(rule);
            checkMountBypass(at);
        }
        checkBareProduction();
        checkDeadTargets();
        checkDeadGrants();
        return std::move(m_findings);
    }

    std::vector<LintFinding> localShortages()
    {
        for (const LiveRule &rule : m_rules) {
            if (!rule.workflow)
                continue;
            for (const auto &[code, text] : localShortagesOf(m_input, votersOf(rule)))
                report(code, rule, text);
        }
        return std::move(m_findings);
    }

    std::vector<LintFinding> singleApprovers()
    {
        for (const LiveRule &rule : m_rules) {
            if (!rule.workflow)
                continue;
            for (const QString &text : singleApproversOf(votersOf(rule)))
                report(LintCode::SingleApprover, rule, text);
        }
        return std::move(m_findings);
    }

    std::vector<LintFinding> laxProduction()
    {
        const auto forAll = std::ranges::find_if(m_rules, [](const LiveRule &rule) {
            return rule.workflow && rule.policy->selector.empty();
        });
        const PolicyChoice usual = forAll == m_rules.end()
                                       ? defaultChoice()
                                       : PolicyChoice{forAll->policy, forAll->workflow};
        for (const LiveRule &rule : m_rules) {
            if (rule.workflow && usual.workflow)
                compareWithDefault(rule, usual);
        }
        return std::move(m_findings);
    }

private:
    [[nodiscard]] PolicyVoters votersOf(const LiveRule &rule) const
    {
        return {m_places, m_grants, *rule.policy, *rule.workflow};
    }

    /// Returns the choice for requests that no policy matches.
    [[nodiscard]] PolicyChoice defaultChoice() const
    {
        return choosePolicy({}, m_input.workflows, {}, api::RequestType::Read);
    }

    [[nodiscard]] bool anyPlace(const LiveRule &rule, const Bounds &narrower,
                                const PlaceTest &isWanted) const
    {
        return std::ranges::any_of(rule.areas, [&](const Area &area) {
            return m_places.anyPlace(area, narrower, isWanted);
        });
    }

    /// Returns the production environments in which the rule has a place that `isWanted` accepts.
    [[nodiscard]] EnvironmentKeys productionOf(const LiveRule &rule, const Bounds &narrower,
                                               const PlaceTest &isWanted) const
    {
        EnvironmentKeys found;
        const Bounds production{.environmentType = toName(api::EnvironmentType::Prod)};
        (void)anyPlace(rule, production.intersection(narrower), [&](const ScopeTarget &place) {
            const std::pair key(place.projectId.value(), place.environment.value());
            if (!found.contains(key) && isWanted(place))
                found.insert(key);
            return false;
        });
        return found;
    }

    [[nodiscard]] EnvironmentKeys productionDecidedBy(const LiveRule &rule) const
    {
        return productionOf(rule, {}, [&](const ScopeTarget &place) {
            return m_places.decides(*rule.policy, place);
        });
    }

    /// Returns whether `loser` matches a request for the place `intended`, but `winner` wins if
    /// that request is made for the place `sent`.
    [[nodiscard]] bool takes(const Policy *winner, const ScopeTarget &sent, const Policy &loser,
                             const ScopeTarget &intended) const
    {
        return std::ranges::any_of(ruledTypes, [&](api::RequestType type) {
            return selectorMatches(loser.selector, intended, type) &&
                   m_places.index().choiceAt(sent, type).policy == winner;
        });
    }

    [[nodiscard]] const Workflow *workflowOf(const Policy &policy) const
    {
        const auto found = std::find_if(
            m_input.workflows.begin(), m_input.workflows.end(), [&](const Workflow &workflow) {
                return workflow.id == policy.workflowId && workflow.enabled;
            });
        return found == m_input.workflows.end() ? nullptr : &*found;
    }

    LintFinding &report(LintCode code, const LiveRule &rule, const QString &detail,
                        const Policy *other = nullptr)
    {
        m_findings.push_back({.code = code,
                              .policyId = rule.policy->id,
                              .policyName = rule.policy->name,
                              .otherPolicyId = other ? std::optional(other->id) : std::nullopt,
                              .detail = detail});
        return m_findings.back();
    }

    void checkPrefix(const LiveRule &rule)
    {
        // A prefix that matches nothing is reported by validateReach() instead.
        for (const LintFinding &finding : lintPrefix(rule.policy->selector)) {
            if (finding.code == LintCode::PrefixWithoutSlash)
                report(LintCode::PrefixWithoutSlash, rule, finding.detail);
        }
    }

    void checkApprovers(const LiveRule &rule)
    {
        if (m_input.subjects && !m_input.subjects->contains(rule.policy->id))
            return;
        for (const auto &[code, text] : lintApprovers(votersOf(rule)))
            report(code, rule, text);
    }

    void checkDatabaseUsers(const LiveRule &rule)
    {
        const Selector &selector = rule.policy->selector;
        if (!api::factsOf(scopeValue(selector, providerKey)).createsDatabaseUsers)
            return;
        if (scopeValue(selector, typeKey) == api::toName(api::RequestType::Patch))
            report(LintCode::NeverMatches, rule,
                   u"This rule only matches changes, and database roles can't be changed."_s);
        else if (rule.workflow->maxAccessSeconds == 0)
            report(LintCode::NoTimedAccess, rule, timedAccessAdvice(rule.workflow->name));
    }

    /// Returns why no request can match the rule, or an empty string if some request can.
    [[nodiscard]] QString validateReach(const LiveRule &rule) const
    {
        if (!rule.workflow)
            return u"Its workflow is disabled."_s;
        const Selector &selector = rule.policy->selector;
        if (QString fault = validateSelector(selector, m_input.projects, m_input.environments);
            !fault.isEmpty())
            return fault;
        if (namesOwner(selector) && !matchesAnyTarget(selector, m_input.environments))
            return u"None of the environments that it applies to has targets."_s;
        const Selector anywhere = withoutOwner(selector);
        // The rule is also reachable if part of its location is unclaimed, because a matching
        // environment could still claim that part later.
        if (anyPlace(rule, {}, std::bind_front(matchesPlace, selector)) ||
            m_places.anyPlace({.bounds = m_places.boundsOf(anywhere)}, {},
                              std::bind_front(matchesPlace, anywhere)))
            return {};
        for (const Area &area : m_places.areasOf(anywhere)) {
            if (area.kind == Area::Kind::Claimed &&
                m_places.anyPlace(area, {}, std::bind_front(matchesPlace, anywhere)))
                return u"Every location that the selector matches belongs to the environment %1."_s
                    .arg(core::quoted(area.bounds.environment));
        }
        return {};
    }

    bool checkShadow(const LiveRule &rule)
    {
        const Policy *shadow = m_places.shadowingPolicy(*rule.policy);
        if (!shadow)
            return false;
        report(LintCode::Shadowed, rule,
               u"Earlier rules, such as %1, already match all of this rule's requests. Raise its "
               u"priority or delete it."_s.arg(core::quoted(shadow->name)),
               shadow)
            .summary = u"This rule never applies."_s;
        return true;
    }

    [[nodiscard]] bool isOnlyForProduction(const Policy &policy) const
    {
        return covers({{environmentTypeKey, toName(api::EnvironmentType::Prod)}},
                      withImpliedType(policy.selector, m_input.environments));
    }

    /// Returns whether the rule is for a folder that belongs entirely to production in the current
    /// stores.
    [[nodiscard]] bool matchesOnlyProduction(const LiveRule &rule) const
    {
        return !rule.bounds.prefix.isEmpty() && !anyPlace(rule, {}, [&](const ScopeTarget &place) {
            return place.environmentType != api::EnvironmentType::Prod &&
                   matchesPlace(rule.policy->selector, place);
        });
    }

    /// Reports higher-ranked rules that apply weaker requirements than this one to part of
    /// production.
    void checkLaxerInProduction(std::size_t at)
    {
        const Policy &strict = *m_rules[at].policy;
        for (std::size_t before = 0; before < at; ++before) {
            const LiveRule &lax = m_rules[before];
            if (!lax.workflow || lax.bounds.isDisjointFrom(m_rules[at].bounds))
                continue;
            const Workflow &required = *m_rules[at].workflow;
            const bool isFolder = isProtection(*lax.policy, *lax.workflow);
            if (isFolder ? !isLaxer(*lax.workflow, withApproversOf(*lax.workflow, required))
                         : !isLaxer(*lax.workflow, required))
                continue;
            // A higher priority is a deliberate exception, unless only the lower-ranked rule was
            // written with production in mind.
            if (lax.policy->priority > strict.priority &&
                (isOnlyForProduction(*lax.policy) || !isOnlyForProduction(strict)))
                continue;
            const QString listed = environmentNames(
                m_input, productionOf(lax, m_rules[at].bounds, [&](const ScopeTarget &place) {
                    return takes(lax.policy, place, strict, place);
                }));
            if (listed.isEmpty())
                continue;
            if (isFolder) {
                reportLaxProtection(lax, m_rules[at], listed);
                continue;
            }
            LintFinding &finding =
                report(LintCode::Shadowed, m_rules[at],
                       u"In %1, the less strict rule %2 takes precedence. Raise this rule's "
                       u"priority above %3."_s.arg(listed, core::quoted(lax.policy->name),
                                                   QString::number(lax.policy->priority)),
                       lax.policy);
            finding.summary = u"This rule does not apply in %1."_s.arg(listed);
            finding.isOtherWeaker = true;
            if (lax.policy->priority > strict.priority && matchesOnlyProduction(lax)) {
                finding.suggestedCondition = {
                    {environmentTypeKey, toName(api::EnvironmentType::Prod)}};
                finding.detail +=
                    u" If the exception is intended, add environment_type=prod to "
                    "the selector of %1 instead."_s.arg(core::quoted(lax.policy->name));
            }
        }
    }

    /// Advises editing the folder's workflow, because reordering the rules would bypass the
    /// folder's own approvers.
    void reportLaxProtection(const LiveRule &folder, const LiveRule &strict, const QString &listed)
    {
        const QStringList missing = missingSettingsOf(
            *folder.workflow, {strict.policy, strict.workflow, api::RequestType::Read});
        if (!missing.isEmpty())
            report(LintCode::LaxByEnvironment, folder,
                   u"In %1, this protected folder overrides the stricter rule %2, but %3. Update "
                   u"the workflow %4 to match."_s.arg(listed, core::quoted(strict.policy->name),
                                                      core::enumeration(missing),
                                                      core::quoted(folder.workflow->name)),
                   strict.policy);
    }

    /// Reports a rule for production that lacks the default rule's ticket or fresh login.
    void compareWithDefault(const LiveRule &rule, const PolicyChoice &usual)
    {
        QStringList lacking;
        if (rule.workflow->justificationPattern.isEmpty() &&
            !usual.workflow->justificationPattern.isEmpty())
            lacking.append(u"a ticket"_s);
        if (maxLoginAge(*rule.workflow) > maxLoginAge(*usual.workflow))
            lacking.append(rule.workflow->freshLoginSeconds == 0 ? u"a recent login"_s
                                                                 : u"a more recent login"_s);
        const QString listed =
            lacking.isEmpty() ? QString() : environmentNames(m_input, productionDecidedBy(rule));
        if (!listed.isEmpty())
            report(LintCode::LaxByEnvironment, rule,
                   u"The default rule requires %1, but the rule for production in %2 does not. "
                   u"Update the workflow %3 to match."_s.arg(core::enumeration(lacking), listed,
                                                             core::quoted(rule.workflow->name)),
                   usual.policy);
    }

    /// Checks whether a request can get weaker requirements than those of the rule at index `at` by
    /// omitting something. Returns the first weaker rule of lower rank that would then apply, or
    /// else the default workflow if that would apply and is weaker. `leaveOut` performs the
    /// omission, and returns nullopt if the server wouldn't allow it.
    [[nodiscard]] std::optional<PolicyChoice>
    weakerRuleWithout(std::size_t at,
                      const std::function<std::optional<ScopeTarget>(ScopeTarget)> &leaveOut) const
    {
        const LiveRule &rule = m_rules[at];
        const auto isSofter = [&](const PolicyChoice &other, const Bounds &bounds) {
            const auto isTaken = [&](const ScopeTarget &place) {
                const auto sent = leaveOut(place);
                return sent && takes(other.policy, *sent, *rule.policy, place);
            };
            return other.workflow && !bounds.isDisjointFrom(rule.bounds) &&
                   isLaxer(*other.workflow, *rule.workflow) && anyPlace(rule, bounds, isTaken);
        };
        for (const LiveRule &later : std::span(m_rules).subspan(at + 1)) {
            if (const PolicyChoice choice{later.policy, later.workflow};
                isSofter(choice, later.bounds))
                return choice;
        }
        return isSofter(defaultChoice(), {}) ? std::optional(defaultChoice()) : std::nullopt;
    }

    /// Reports a rule that a request can avoid by omitting the mount. That's possible if the server
    /// doesn't know the default mount, because agents then fill in their own. Omitting the store
    /// doesn't help, because the server always fills it in.
    void checkMountBypass(std::size_t at)
    {
        const LiveRule &rule = m_rules[at];
        if (rule.bounds.mount.isEmpty())
            return;
        const auto withoutMount = [this](ScopeTarget place) -> std::optional<ScopeTarget> {
            place.location.kvMount.reset();
            // Assume that a store that isn't connected yet will report its default mount, if any
            // other store has.
            const bool isFilledIn =
                std::ranges::any_of(m_input.stores, [&](const RuleStore &store) {
                    return store.defaultMount && place.storeId.value_or(store.id) == store.id;
                });
            if (isFilledIn || !checkUnambiguous(place.location, m_input.claims))
                return std::nullopt;
            return place;
        };
        if (const auto softer = weakerRuleWithout(at, withoutMount))
            report(
                LintCode::LaxWhenLeftOut, rule,
                u"Requests that omit kv_mount fall under %1, which is less strict. Add these "
                u"locations to an environment's targets, or add a rule without kv_mount."_s.arg(
                    core::quoted(softer->policy ? softer->policy->name : softer->workflow->name)),
                softer->policy)
                .summary = u"Requests that omit the mount fall under a less strict rule. Assign "
                           u"these paths to an environment, or add a rule for any mount."_s;
    }

    /// Returns whether the rule just sends all requests to the default workflow, like the rule on a
    /// new server.
    [[nodiscard]] static bool isDefault(const LiveRule &rule)
    {
        return rule.policy->selector.empty() && rule.workflow && rule.workflow->isDefault;
    }

    template <typename Wanted> [[nodiscard]] QString listEnvironments(const Wanted &isWanted) const
    {
        EnvironmentKeys keys;
        for (const api::Environment &environment : m_input.environments) {
            if (isWanted(environment))
                keys.emplace(environment.projectId, environment.name);
        }
        return environmentNames(m_input, keys);
    }

    void checkBareProduction()
    {
        const auto fallback = std::find_if(m_rules.cbegin(), m_rules.cend(), isDefault);
        const QString listed = listEnvironments([&](const api::Environment &environment) {
            const Bounds bounds = boundsOfEnvironment(environment);
            return environment.type == api::EnvironmentType::Prod &&
                   std::none_of(m_rules.cbegin(), fallback,
                                [&](const LiveRule &rule) {
                                    return !rule.bounds.isDisjointFrom(bounds) &&
                                           anyPlace(rule, bounds, [&](const ScopeTarget &place) {
                                               return m_places.decides(*rule.policy, place);
                                           });
                                }) &&
                   m_places.isReached(m_places.areasOf(environment), {});
        });
        if (listed.isEmpty())
            return;
        LintFinding finding{.code = LintCode::LaxByEnvironment,
                            .detail =
                                u"No rule covers production in %1, so only the default workflow "
                                u"applies. Add a rule with environment_type=prod."_s.arg(listed),
                            .summary = u"No rule covers production in %1. Add a rule for the "
                                       u"Production environment type."_s.arg(listed)};
        if (fallback != m_rules.cend()) {
            finding.policyId = fallback->policy->id;
            finding.policyName = fallback->policy->name;
        }
        m_findings.push_back(std::move(finding));
    }

    void checkDeadTargets()
    {
        for (const api::Environment &environment : m_input.environments) {
            for (const api::EnvironmentTarget &target : environment.targets) {
                const QString dead = api::validateNamePrefix(
                    {.providerType = target.providerType, .text = target.secretRefPrefix});
                if (dead.isEmpty())
                    continue;
                const QString name = listEnvironments(
                    [&](const api::Environment &each) { return &each == &environment; });
                if (!name.isEmpty())
                    m_findings.push_back(
                        {.code = LintCode::NeverMatches,
                         .detail =
                             u"One of the targets for %1 does not match any secrets. %2"_s.arg(
                                 name, dead)});
            }
        }
    }

    void checkDeadGrants()
    {
        for (const GrantedPrefix &granted : m_input.grantedPrefixes) {
            if (const QString dead = api::validateNamePrefix(granted.prefix); !dead.isEmpty())
                m_findings.push_back(
                    {.code = LintCode::NeverMatches,
                     .detail = u"A grant of the role %1 does not cover any secrets. %2"_s.arg(
                         core::quoted(granted.roleName), dead)});
        }
    }

    [[nodiscard]] static bool isLaxer(const Workflow &one, const Workflow &other)
    {
        return api::approvalsNeeded(one) < api::approvalsNeeded(other) || lacksGroup(one, other) ||
               (one.allowSelfApproval && !other.allowSelfApproval) ||
               (!one.approverRoleId && one.furtherGroups.empty() && other.approverRoleId) ||
               maxLoginAge(one) > maxLoginAge(other) ||
               // These two settings make no difference if no approval is needed.
               (other.minApprovers > 0 &&
                (one.maxAccessSeconds > other.maxAccessSeconds ||
                 (one.emergencyRoleId && one.emergencyRoleId != other.emergencyRoleId))) ||
               (!needsJustification(one) && needsJustification(other)) ||
               (one.justificationPattern.isEmpty() && !other.justificationPattern.isEmpty());
    }

    const LintInput &m_input;
    PlaceSearch m_places;
    VoterGrants m_grants;
    std::vector<LiveRule> m_rules;
    std::vector<LintFinding> m_findings;
};

} // namespace

std::vector<LintFinding> lintPolicies(const LintInput &input)
{
    return Lint(input).run();
}

std::vector<LintFinding> findLocalShortages(const LintInput &input)
{
    return Lint(input).localShortages();
}

std::vector<LintFinding> findSingleApprovers(const LintInput &input)
{
    return Lint(input).singleApprovers();
}

std::vector<LintFinding> findLaxProduction(const LintInput &input)
{
    return Lint(input).laxProduction();
}

} // namespace sb::domain
