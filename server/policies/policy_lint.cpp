#include "server/policies/policy_lint.h"

#include "server/platform/common/prefix_lint.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/common/selector_keys.h"
#include "server/platform/common/word_table.h"
#include "server/policies/policy_resolution.h"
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
};

/// Seconds after a login in which people may vote.
std::int64_t oldestLogin(const Workflow &workflow)
{
    return workflow.freshLoginSeconds == 0 ? std::numeric_limits<std::int64_t>::max()
                                           : workflow.freshLoginSeconds;
}

/// Whether `other` has several groups, and `one` needs fewer people of one of their roles.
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

QString quorumText(int wanted, int possible)
{
    const QString needed = wanted == 1 ? u"1 approval"_s : u"%1 approvals"_s.arg(wanted);
    const QString voters = possible == 0   ? u"nobody can approve"_s
                           : possible == 1 ? u"only 1 person can approve"_s
                                           : u"only %1 people can approve"_s.arg(possible);
    return u"This rule needs %1, but %2."_s.arg(needed, voters);
}

/// Names each group in which a single person can approve.
QStringList lonelyApprovers(const api::ApproverGroups &groups,
                            const std::vector<GroupMember> &people)
{
    QStringList texts;
    for (std::size_t at = 0; at < groups.size(); ++at) {
        const auto isIn = [at](const GroupMember &one) { return (one.groups & (1U << at)) != 0; };
        if (groups[at].minApprovers == 0 || std::ranges::count_if(people, isIn) != 1)
            continue;
        const QString role = groups[at].roleId.isNull()
                                 ? QString()
                                 : u" for the role "_s + core::quoted(groups[at].roleName);
        texts.append(
            u"Only %1 can approve%2, so requests wait when this person is away. Make a "
            "second person an approver."_s.arg(std::ranges::find_if(people, isIn)->name, role));
    }
    return texts;
}

class Lint
{
public:
    explicit Lint(const LintInput &input) : m_input(input)
    {
        for (const Policy &policy : m_input.policies) {
            if (policy.enabled)
                m_rules.push_back({&policy, workflowOf(policy)});
        }
        std::sort(m_rules.begin(), m_rules.end(), [](const LiveRule &left, const LiveRule &right) {
            return ranksBefore(*left.policy, *right.policy);
        });
    }

    std::vector<LintFinding> run()
    {
        for (std::size_t at = 0; at < m_rules.size(); ++at) {
            const LiveRule &rule = m_rules[at];
            lookAtPrefix(rule);
            const QString dead = validateReach(rule);
            if (!dead.isEmpty()) {
                report(LintCode::NeverMatches, rule, u"This rule matches no request. "_s + dead);
                continue;
            }
            if (lookForShadow(at))
                continue;
            lookForLaxerInProduction(at);
            countVoters(rule);
            lookForStricter(rule);
            lookForWayOut(at);
            lookForMissingTargets(at);
        }
        lookForBareProduction();
        lookForDeadTargets();
        lookForDeadGrants();
        return std::move(m_findings);
    }

private:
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

    void lookAtPrefix(const LiveRule &rule)
    {
        // validateReach() tells of a prefix that matches nothing.
        for (const LintFinding &finding : lintPrefix(rule.policy->selector)) {
            if (finding.code == LintCode::PrefixWithoutSlash)
                report(LintCode::PrefixWithoutSlash, rule, finding.detail);
        }
    }

    /// Returns why no request can match the rule. Empty: some request can.
    [[nodiscard]] QString validateReach(const LiveRule &rule) const
    {
        if (!rule.workflow)
            return u"Its workflow is disabled."_s;
        return validateSelector(rule.policy->selector, m_input.projects, m_input.environments);
    }

    /// Returns the first rule before `at` that matches everything the selector matches.
    [[nodiscard]] const Policy *coverOf(const Selector &selector, std::size_t at) const
    {
        for (std::size_t before = 0; before < at; ++before) {
            if (m_rules[before].workflow && covers(m_rules[before].policy->selector, selector))
                return m_rules[before].policy;
        }
        return nullptr;
    }

    /// Several earlier rules together can also shadow a rule. So each request type and provider
    /// type is checked separately.
    bool lookForShadow(std::size_t at)
    {
        const Selector selector =
            withImpliedType(m_rules[at].policy->selector, m_input.environments);
        const Policy *shadow = coverOf(selector, at);
        if (!shadow) {
            for (const Selector &part : partsOf(selector)) {
                shadow = coverOf(part, at);
                if (!shadow)
                    break;
            }
        }
        if (!shadow)
            return false;
        report(LintCode::Shadowed, m_rules[at],
               u"Rules that rank higher, such as %1, already match all requests of this rule. "
               "Raise its priority or delete it."_s.arg(core::quoted(shadow->name)),
               shadow)
            .summary = u"It never decides."_s;
        return true;
    }

    [[nodiscard]] bool isOnlyForProduction(const Policy &policy) const
    {
        return covers({{environmentTypeKey, toWord(api::EnvironmentType::Prod)}},
                      withImpliedType(policy.selector, m_input.environments));
    }

    /// Whether the rule at `before` decides requests for the environment that `later` matches, too.
    /// Their selectors must overlap.
    [[nodiscard]] bool takesFrom(std::size_t before, const Policy &later,
                                 const api::Environment &environment) const
    {
        const Selector &earlier = m_rules[before].policy->selector;
        if (!mayBeFor(later.selector, environment) || !mayBeFor(earlier, environment))
            return false;
        Selector both = earlier;
        both.insert(later.selector.begin(), later.selector.end());
        both.insert({{projectKey, environment.projectId.toString(QUuid::WithoutBraces)},
                     {environmentKey, environment.name},
                     {environmentTypeKey, environment.type.text()}});
        return !coverOf(both, before);
    }

    /// Finds earlier rules that give a part of production less than this one promises.
    void lookForLaxerInProduction(std::size_t at)
    {
        const Policy &strict = *m_rules[at].policy;
        for (std::size_t before = 0; before < at; ++before) {
            const LiveRule &lax = m_rules[before];
            if (!lax.workflow || !mayOverlap(lax.policy->selector, strict.selector) ||
                !isLaxer(*lax.workflow, *m_rules[at].workflow))
                continue;
            // A higher priority is an exception on purpose, unless only the later rule was written
            // with production in mind.
            if (lax.policy->priority > strict.priority &&
                (isOnlyForProduction(*lax.policy) || !isOnlyForProduction(strict)))
                continue;
            const QString listed = listEnvironments([&](const api::Environment &environment) {
                return environment.type == api::EnvironmentType::Prod &&
                       takesFrom(before, strict, environment);
            });
            if (listed.isEmpty())
                continue;
            LintFinding &finding = report(
                LintCode::Shadowed, m_rules[at],
                u"In %1, the less strict rule %2 comes first and decides instead. Raise the "
                "priority of this rule above %3."_s.arg(listed, core::quoted(lax.policy->name),
                                                        QString::number(lax.policy->priority)),
                lax.policy);
            finding.summary = u"It does not decide in %1."_s.arg(listed);
            finding.isOtherWeaker = true;
        }
    }

    [[nodiscard]] static std::vector<Selector> partsOf(const Selector &selector)
    {
        const auto split = [](const std::vector<Selector> &wholes, const QString &key,
                              const QStringList &words) {
            std::vector<Selector> parts;
            for (const Selector &whole : wholes) {
                for (const QString &word :
                     whole.contains(key) ? QStringList{whole.at(key)} : words) {
                    Selector part = whole;
                    part.insert_or_assign(key, word);
                    parts.push_back(std::move(part));
                }
            }
            return parts;
        };
        const QStringList types{toWord(api::RequestType::Patch), toWord(api::RequestType::Read)};
        return split(split({selector}, typeKey, types), providerKey, api::providerTypeNames());
    }

    void countVoters(const LiveRule &rule)
    {
        const api::ApproverGroups groups = api::groupsOf(*rule.workflow);
        const std::vector<GroupMember> people =
            findGroupMembers(rule.policy->selector, groups, m_input.voters, m_input.environments);
        const QString shortage = shortageOf(groups, people);
        if (!shortage.isEmpty())
            report(LintCode::QuorumTooLarge, rule,
                   groups.size() > 1
                       ? shortage
                       : quorumText(rule.workflow->minApprovers, static_cast<int>(people.size())));
        // A finding fails pipelines, so a workflow that version 0.2.0 could have gets none. For
        // those, sbctl prints a note. Clients know a closed list of codes. This is the nearest one.
        const bool isNew = groups.size() > 1 || rule.workflow->remindAfterSeconds > 0 ||
                           rule.workflow->emergencyRoleId;
        for (const QString &text :
             isNew &&shortage.isEmpty() ? lonelyApprovers(groups, people) : QStringList())
            report(LintCode::QuorumTooLarge, rule, text);
        const QString unheld = validateEmergencyRole(rule.policy->selector, *rule.workflow,
                                                     m_input.voters, m_input.environments);
        if (!unheld.isEmpty())
            report(LintCode::QuorumTooLarge, rule, unheld);
    }

    /// Returns whether a requester can avoid the strict rule by naming another environment or
    /// project.
    [[nodiscard]] bool isEscapable(const Policy &lax, const Policy &strict) const
    {
        // An environment that claims locations accepts no others. A project alone accepts any.
        if ((lax.selector.contains(environmentKey) || lax.selector.contains(environmentTypeKey)) &&
            claimsLocations(lax.selector, m_input.environments))
            return false;
        Selector ownPart = lax.selector;
        Selector strictPart = strict.selector;
        for (const QString &key : {projectKey, environmentKey, environmentTypeKey}) {
            ownPart.erase(key);
            strictPart.erase(key);
        }
        const bool namesEither = namesOwner(strict.selector);
        // A claimed location always belongs to its own environment.
        if (namesEither && claimsLocations(strict.selector, m_input.environments))
            return false;
        // A strict rule that ranks first and names neither matches such a request anyway.
        if (!namesEither && ranksBefore(strict, lax))
            return false;
        return mayOverlap(ownPart, strictPart);
    }

    void lookForStricter(const LiveRule &rule)
    {
        const Selector &selector = rule.policy->selector;
        if (!namesOwner(selector) || selector.contains(refPrefixKey) || selector.contains(mountKey))
            return;
        for (const LiveRule &other : m_rules) {
            if (other.policy == rule.policy || !other.workflow ||
                !isLaxer(*rule.workflow, *other.workflow) ||
                !isEscapable(*rule.policy, *other.policy))
                continue;
            report(
                LintCode::LaxByEnvironment, rule,
                u"Requesters choose project and environment themselves, so they can use this "
                "rule instead of the stricter %1. Add secret_ref_prefix to its selector, or "
                "let environments claim their locations."_s.arg(core::quoted(other.policy->name)),
                other.policy)
                .summary =
                u"Requesters can choose it instead of the stricter rule %1. Limit it to a folder, or give each environment its paths."_s
                    .arg(core::quoted(other.policy->name));
            return;
        }
    }

    /// Finds the rule for requests that would match this one if they did not leave out `keys`.
    /// Returns the first weaker rule after it that may match, or else a weaker default workflow.
    [[nodiscard]] std::optional<LiveRule> softerWithout(const QStringList &keys,
                                                        std::size_t at) const
    {
        const Workflow &own = *m_rules[at].workflow;
        Selector left = m_rules[at].policy->selector;
        if (left.contains(mountKey))
            left.emplace(providerKey, u"vault"_s);
        for (const QString &key : keys)
            left.erase(key);
        for (std::size_t behind = at + 1; behind < m_rules.size(); ++behind) {
            const LiveRule &other = m_rules[behind];
            const Selector &selector = other.policy->selector;
            const bool asksForThem = std::any_of(keys.begin(), keys.end(), [&](const QString &key) {
                return selector.contains(key);
            });
            if (!other.workflow || asksForThem || !mayOverlap(selector, left))
                continue;
            if (isLaxer(*other.workflow, own))
                return other;
            if (covers(selector, left))
                return std::nullopt;
        }
        const auto fallback = std::find_if(
            m_input.workflows.begin(), m_input.workflows.end(),
            [](const Workflow &workflow) { return workflow.isDefault && workflow.enabled; });
        if (fallback == m_input.workflows.end() || !isLaxer(*fallback, own))
            return std::nullopt;
        return LiveRule{.workflow = &*fallback};
    }

    /// Whether the server fills in the mount of each request that the selector may match.
    [[nodiscard]] bool isMountFilledIn(const Selector &selector) const
    {
        const auto store = selector.find(clusterKey);
        if (store != selector.end() && m_input.storesWithDefault.contains(store->second))
            return true;
        return !m_input.storesWithDefault.isEmpty() && m_input.storesWithoutDefault.isEmpty();
    }

    /// Where the server does not know the default mount, agents fill in their own. So a request can
    /// avoid a rule by leaving out the mount. The server always fills in the store.
    void lookForWayOut(std::size_t at)
    {
        const LiveRule &rule = m_rules[at];
        const Selector &selector = rule.policy->selector;
        if (!selector.contains(mountKey) || isMountFilledIn(selector) ||
            mustNameMount(selector, m_input.environments))
            return;
        if (const std::optional<LiveRule> softer = softerWithout({mountKey}, at))
            report(LintCode::LaxWhenLeftOut, rule,
                   u"Requests that leave out kv_mount get the less strict %1. Let an environment "
                   "claim these locations, or add a rule without kv_mount."_s.arg(core::quoted(
                       softer->policy ? softer->policy->name : softer->workflow->name)),
                   softer->policy)
                .summary =
                u"Requests that leave out the mount get a less strict rule. Give these paths to an environment, or add a rule for any mount."_s;
    }

    /// Whether the rule only passes all requests on to the default workflow, as that of a new
    /// server.
    [[nodiscard]] static bool isDefault(const LiveRule &rule)
    {
        return rule.policy->selector.empty() && rule.workflow && rule.workflow->isDefault;
    }

    /// Returns `“shop/live”, “shop/prod”` for the wanted environments of active projects.
    template <typename Wanted> [[nodiscard]] QString listEnvironments(const Wanted &isWanted) const
    {
        constexpr qsizetype maxNames = 20;
        QStringList names;
        for (const api::Environment &environment : m_input.environments) {
            if (!isWanted(environment))
                continue;
            const auto project = std::find_if(
                m_input.projects.begin(), m_input.projects.end(),
                [&](const api::Project &one) { return one.id == environment.projectId; });
            if (project != m_input.projects.end() && project->isActive())
                names.append(core::quoted(QString(project->name + u'/' + environment.name)));
        }
        names.sort();
        QString listed = names.mid(0, maxNames).join(u", "_s);
        if (names.size() > maxNames)
            listed += u" and %1 more"_s.arg(names.size() - maxNames);
        return listed;
    }

    /// A rule for a type seems to cover all its environments. But a request belongs to one without
    /// targets only if it names it.
    void lookForMissingTargets(std::size_t at)
    {
        const LiveRule &rule = m_rules[at];
        if (!rule.policy->selector.contains(environmentTypeKey))
            return;
        const auto softer = softerWithout({projectKey, environmentKey, environmentTypeKey}, at);
        if (!softer)
            return;
        const QString listed = listEnvironments([&](const api::Environment &environment) {
            return environment.targets.empty() && mayBeFor(rule.policy->selector, environment);
        });
        if (listed.isEmpty())
            return;
        report(LintCode::LaxWhenLeftOut, rule,
               u"Requests for secrets of %1 get the less strict %2 if they leave out the "
               "environment. Let each environment claim its locations."_s.arg(
                   listed,
                   core::quoted(softer->policy ? softer->policy->name : softer->workflow->name)),
               softer->policy);
    }

    void lookForBareProduction()
    {
        const auto fallback = std::find_if(m_rules.cbegin(), m_rules.cend(), isDefault);
        const QString listed = listEnvironments([&](const api::Environment &environment) {
            return environment.type == api::EnvironmentType::Prod &&
                   std::none_of(m_rules.cbegin(), fallback, [&](const LiveRule &rule) {
                       return rule.workflow && mayBeFor(rule.policy->selector, environment);
                   });
        });
        if (listed.isEmpty())
            return;
        // Clients know a closed list of codes. This is the nearest one.
        LintFinding finding{
            .code = LintCode::LaxByEnvironment,
            .detail =
                u"No rule is for production in %1, so only the default workflow applies. Add a "
                "rule with environment_type=prod."_s.arg(listed),
            .summary =
                u"No rule is for production in %1. Add a rule for the environment type Production."_s
                    .arg(listed)};
        if (fallback != m_rules.cend()) {
            finding.policyId = fallback->policy->id;
            finding.policyName = fallback->policy->name;
        }
        m_findings.push_back(std::move(finding));
    }

    void lookForDeadTargets()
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
                         .detail = u"A target of %1 matches no secret. %2"_s.arg(name, dead)});
            }
        }
    }

    void lookForDeadGrants()
    {
        for (const GrantedPrefix &granted : m_input.grantedPrefixes) {
            if (const QString dead = api::validateNamePrefix(granted.prefix); !dead.isEmpty())
                m_findings.push_back(
                    {.code = LintCode::NeverMatches,
                     .detail = u"A grant of the role %1 covers no secret. %2"_s.arg(
                         core::quoted(granted.roleName), dead)});
        }
    }

    [[nodiscard]] static bool isLaxer(const Workflow &one, const Workflow &other)
    {
        return api::approvalsNeeded(one) < api::approvalsNeeded(other) || lacksGroup(one, other) ||
               (one.allowSelfApproval && !other.allowSelfApproval) ||
               (!one.approverRoleId && one.furtherGroups.empty() && other.approverRoleId) ||
               oldestLogin(one) > oldestLogin(other) ||
               // These two make no difference where nobody has to approve.
               (other.minApprovers > 0 &&
                (one.maxAccessSeconds > other.maxAccessSeconds ||
                 (one.emergencyRoleId && one.emergencyRoleId != other.emergencyRoleId))) ||
               (!needsJustification(one) && needsJustification(other)) ||
               (one.justificationPattern.isEmpty() && !other.justificationPattern.isEmpty());
    }

    const LintInput &m_input;
    std::vector<LiveRule> m_rules;
    std::vector<LintFinding> m_findings;
};

} // namespace

std::vector<LintFinding> lintPolicies(const LintInput &input)
{
    return Lint(input).run();
}

} // namespace sb::domain
