#include "server/policies/protection/overridden_rules.h"

#include "server/platform/common/first_few.h"
#include "server/platform/common/selector_keys.h"
#include "server/platform/common/sentence_text.h"
#include "server/policies/coverage/rule_index.h"
#include "server/policies/protection/followed_settings.h"
#include "server/policies/protection/protection_content.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QSet>

namespace sb::domain {

using namespace Qt::StringLiterals;
using api::Policy;
using api::Workflow;

namespace {

constexpr qsizetype maxNamedProtections = 10;

/// The pointers refer to the rules that the protection was found in.
struct OverridingProtection
{
    const Policy *policy = nullptr;
    const Workflow *workflow = nullptr;
    /// Omits a type of request if a higher-ranked rule decides it.
    std::vector<OverriddenWorkflow> overridden = {};
};

QHash<QUuid, const Workflow *> workflowsByIdIn(const RuleSet &rules)
{
    QHash<QUuid, const Workflow *> workflows;
    for (const Workflow &workflow : rules.workflows)
        workflows.insert(workflow.id, &workflow);
    return workflows;
}

/// Returns the enabled protections, without what they override.
std::vector<OverridingProtection> enabledProtectionsIn(const RuleSet &rules)
{
    const auto workflows = workflowsByIdIn(rules);
    std::vector<OverridingProtection> protections;
    for (const Policy &policy : rules.policies) {
        const Workflow *workflow = workflows.value(policy.workflowId);
        if (policy.enabled && workflow && isProtection(policy, *workflow))
            protections.push_back({&policy, workflow});
    }
    return protections;
}

/// Returns the protections with what they override, lowest rank first. A protection therefore comes
/// after any that it overrides.
std::vector<OverridingProtection> overridingProtectionsIn(const RuleSet &rules)
{
    std::vector<OverridingProtection> protections = enabledProtectionsIn(rules);
    if (protections.empty())
        return protections;
    std::ranges::sort(protections, [](const auto &left, const auto &right) {
        return ranksBefore(*right.policy, *left.policy);
    });
    const RuleIndex index(rules, Caller());
    for (OverridingProtection &protection : protections) {
        const auto folder =
            folderWithSelector(folderSelectorOf(protection.policy->selector), rules);
        if (!folder)
            continue;
        const ScopeTarget place = index.withOwner(widestPlaceOf(*folder));
        for (const api::RequestType type : ruledTypes) {
            if (index.choiceAt(place, type).policy != protection.policy)
                continue;
            const PolicyChoice next = index.choiceAt(place, type, protection.policy);
            if (next.workflow && next.workflow != protection.workflow)
                protection.overridden.push_back({next.policy, next.workflow, type});
        }
    }
    return protections;
}

bool isChangeOf(const WorkflowChange &change, const Policy *policy, const QUuid &workflowId)
{
    return change.policyId ? policy && policy->id == change.policyId
                           : workflowId == change.before.id;
}

/// Follows each changed workflow that the protection overrides. `edited` has the previous state of
/// the other protections' workflows that have already followed.
FollowedWorkflow followOverridden(const OverridingProtection &protection,
                                  const WorkflowChange &change,
                                  const QHash<QUuid, Workflow> &edited)
{
    FollowedWorkflow followed{.workflow = *protection.workflow};
    QSet<QUuid> done;
    for (const OverriddenWorkflow &source : protection.overridden) {
        const QUuid id = source.workflow->id;
        if (done.contains(id) || !(edited.contains(id) || isChangeOf(change, source.policy, id)))
            continue;
        done.insert(id);
        const FollowedWorkflow next = followEdit(followed.workflow, edited.value(id, change.before),
                                                 *source.workflow, protection.overridden);
        followed = {next.workflow, followed.keptSettings + next.keptSettings};
    }
    followed.keptSettings.removeDuplicates();
    return followed;
}

} // namespace

bool isProtection(const Policy &policy, const Workflow &workflow)
{
    return policy.isProtection || looksLikeProtection(policy, workflow);
}

bool mayBeOverridden(const WorkflowChange &change, const RuleSet &rules)
{
    QStringList prefixes;
    if (!change.policyId && change.before.isDefault)
        prefixes.append(QString());
    for (const Policy &policy : rules.policies) {
        if (isChangeOf(change, &policy, policy.workflowId))
            prefixes.append(scopeValue(policy.selector, refPrefixKey));
    }
    return std::ranges::any_of(enabledProtectionsIn(rules), [&](const auto &protection) {
        const QString folder = scopeValue(protection.policy->selector, refPrefixKey);
        return !isChangeOf(change, protection.policy, protection.workflow->id) &&
               std::ranges::any_of(prefixes, [&](const QString &prefix) {
                   return folder.startsWith(prefix, Qt::CaseInsensitive);
               });
    });
}

FollowingEdits editsFollowing(const WorkflowChange &change, RuleSet rules)
{
    QHash<QUuid, int> users;
    for (const Policy &policy : rules.policies)
        ++users[policy.workflowId];
    QHash<QUuid, Workflow> edited;
    FollowingEdits result;
    for (const OverridingProtection &protection : overridingProtectionsIn(rules)) {
        const Workflow &own = *protection.workflow;
        if (isChangeOf(change, protection.policy, own.id))
            continue;
        const FollowedWorkflow followed = followOverridden(protection, change, edited);
        const QString name = core::quoted(protection.policy->name);
        // Editing a shared workflow would also change rules that have nothing to do with the
        // folder.
        if (followed.workflow != own && (own.isDefault || users.value(own.id) > 1)) {
            result.notes.append(u"The protected folder %1 was not updated because other rules use "
                                u"its workflow too."_s.arg(name));
            continue;
        }
        if (!followed.keptSettings.isEmpty())
            result.notes.append(u"The protected folder %1 keeps its own settings for %2."_s.arg(
                name, core::enumeration(followed.keptSettings)));
        if (followed.workflow == own)
            continue;
        edited.insert(own.id, own);
        result.edits.emplace_back(own, followed.workflow);
        // Later protections point to this workflow, and need its new settings.
        *std::ranges::find(rules.workflows, followed.workflow.id, &Workflow::id) =
            followed.workflow;
    }
    if (const qsizetype more = result.notes.size() - maxNamedProtections; more > 0)
        result.notes = result.notes.first(maxNamedProtections)
                       << u"Some settings weren't carried over to %1."_s.arg(
                              countText(more, u"more protected folder"_s));
    return result;
}

std::vector<api::LintFinding> findLaggingProtections(const RuleSet &rules)
{
    std::vector<api::LintFinding> notes;
    for (const OverridingProtection &protection : overridingProtectionsIn(rules)) {
        for (const OverriddenWorkflow &source : protection.overridden) {
            // Reads come last and have every requirement that changes have, so one note about them
            // is enough if both override the same workflow.
            if (const OverriddenWorkflow &last = protection.overridden.back();
                &source != &last && source.workflow == last.workflow)
                continue;
            const QStringList missing = missingSettingsOf(*protection.workflow, source);
            if (missing.isEmpty())
                continue;
            notes.push_back(
                {.code = api::LintCode::LaxByEnvironment,
                 .policyId = protection.policy->id,
                 .policyName = protection.policy->name,
                 .otherPolicyId = source.policy ? std::optional(source.policy->id) : std::nullopt,
                 .detail =
                     u"The protected folder %1 overrides the workflow %2, but %3. If that "
                     u"isn't intended, update the workflow %4 to match."_s.arg(
                         core::quoted(protection.policy->name), core::quoted(source.workflow->name),
                         core::enumeration(missing), core::quoted(protection.workflow->name))});
        }
    }
    return notes;
}

QString followingFoldersSentence(const RuleSet &before, const RuleSet &after)
{
    const auto old = workflowsByIdIn(before);
    QSet<QUuid> changed;
    for (const Workflow &workflow : after.workflows) {
        if (const Workflow *was = old.value(workflow.id); was && *was != workflow)
            changed.insert(workflow.id);
    }
    QHash<QUuid, QUuid> oldChoices;
    for (const Policy &policy : before.policies)
        oldChoices.insert(policy.id, policy.workflowId);
    const auto switches = std::ranges::count_if(after.policies, [&](const Policy &policy) {
        return oldChoices.value(policy.id, policy.workflowId) != policy.workflowId;
    });
    if (changed.size() + switches < 2)
        return {};
    QStringList names;
    for (const OverridingProtection &protection : enabledProtectionsIn(after)) {
        if (changed.contains(protection.workflow->id))
            names.append(protection.policy->name);
    }
    if (names.isEmpty())
        return {};
    names.sort();
    for (QString &name : names)
        name = core::quoted(name);
    const QString noun = names.size() == 1 ? u"folder"_s : u"folders"_s;
    names = domain::firstFew(names, maxNamedProtections);
    return u"This updates the settings of the protected %1 %2."_s.arg(noun,
                                                                      core::enumeration(names));
}

} // namespace sb::domain
