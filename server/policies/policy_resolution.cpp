#include "server/policies/policy_resolution.h"

#include "server/platform/common/enum_names.h"
#include "server/platform/common/selector_keys.h"
#include "server/policies/ticket_rules.h"
#include "shared/api/provider_types.h"
#include "shared/api/unknown_name.h"
#include "shared/core/json_pointer.h"

#include <algorithm>
#include <tuple>

using namespace Qt::StringLiterals;

namespace sb::domain {

using api::Policy;
using api::Selector;
using api::Workflow;

namespace {

bool keyMatches(const QString &key, const QString &rule, const ScopeTarget &place,
                api::RequestType type)
{
    return key == typeKey ? toName(type) == rule : ruleMatches(place, key, rule);
}

std::vector<SelectorMismatch> mismatchesOf(const Selector &selector, const ScopeTarget &place,
                                           api::RequestType type)
{
    std::vector<SelectorMismatch> mismatches;
    for (const auto &[key, rule] : selector) {
        if (!keyMatches(key, rule, place, type))
            mismatches.push_back(
                {key, rule, key == typeKey ? std::optional(toName(type)) : placeValue(place, key)});
    }
    return mismatches;
}

const Workflow *enabledWorkflow(const std::vector<Workflow> &workflows, const QUuid &id)
{
    const auto found =
        std::find_if(workflows.begin(), workflows.end(), [&](const Workflow &workflow) {
            return workflow.id == id && workflow.enabled;
        });
    return found == workflows.end() ? nullptr : &*found;
}

const Workflow *defaultWorkflow(const std::vector<Workflow> &workflows)
{
    const auto found =
        std::find_if(workflows.begin(), workflows.end(), [](const Workflow &workflow) {
            return workflow.isDefault && workflow.enabled;
        });
    return found == workflows.end() ? nullptr : &*found;
}

/// Returns the error in one key and value of a selector, or an empty string if they're valid.
QString validateRule(const QString &key, const QString &rule)
{
    if (key == typeKey && !fromName<api::RequestType>(rule))
        return api::unknownName<api::RequestType>(u"type", rule);
    if (key == u"provider_type"_s && !api::providerTypeNames().contains(rule))
        return api::unknownProviderType(rule);
    return {};
}

} // namespace

const QStringList &selectorKeys()
{
    static const QStringList keys = scopeKeys() + QStringList{typeKey};
    return keys;
}

core::Result<Selector> checkSelector(const Selector &selector, const QString &pointer)
{
    Scope scope = selector;
    const auto type = scope.extract(typeKey);

    core::Error error{.code = core::ErrorCode::InvalidValue};
    Selector checked;
    if (core::Result<Scope> rules = checkScope(scope, pointer, selectorKeys()); rules)
        checked = std::move(*rules);
    else
        error.details = rules.error().details;
    if (type)
        checked.emplace(typeKey, type.mapped());
    for (const auto &[key, rule] : checked) {
        if (const QString fault = validateRule(key, rule); !fault.isEmpty())
            error.details.push_back({core::jsonPointer(pointer, key), fault});
    }
    if (!error.details.empty())
        return core::failure(std::move(error));
    return checked;
}

bool ranksBefore(const Policy &left, const Policy &right)
{
    return std::tuple(-qint64{left.priority}, left.createdAt, left.id.toRfc4122()) <
           std::tuple(-qint64{right.priority}, right.createdAt, right.id.toRfc4122());
}

bool selectorMatches(const Selector &selector, const ScopeTarget &place, api::RequestType type)
{
    return std::ranges::all_of(selector, [&](const auto &rule) {
        return keyMatches(rule.first, rule.second, place, type);
    });
}

PolicyChoice choosePolicy(const std::vector<const Policy *> &ranked,
                          const std::vector<Workflow> &workflows, const ScopeTarget &place,
                          api::RequestType type)
{
    for (const Policy *policy : ranked) {
        if (!policy->enabled || !selectorMatches(policy->selector, place, type))
            continue;
        if (const Workflow *workflow = enabledWorkflow(workflows, policy->workflowId))
            return {.policy = policy, .workflow = workflow};
    }
    return {.workflow = defaultWorkflow(workflows)};
}

Resolution resolvePolicy(std::vector<Policy> policies, const std::vector<Workflow> &workflows,
                         const ScopeTarget &place, api::RequestType type)
{
    std::sort(policies.begin(), policies.end(), ranksBefore);
    std::vector<const Policy *> ranked;
    ranked.reserve(policies.size());
    for (const Policy &policy : policies)
        ranked.push_back(&policy);
    const PolicyChoice choice = choosePolicy(ranked, workflows, place, type);

    Resolution resolution;
    if (choice.policy)
        resolution.policy = *choice.policy;
    if (choice.workflow)
        resolution.workflow = *choice.workflow;
    for (const Policy &policy : policies) {
        ConsideredPolicy considered{.policyId = policy.id,
                                    .name = policy.name,
                                    .priority = policy.priority,
                                    .mismatches = mismatchesOf(policy.selector, place, type)};
        if (&policy == choice.policy)
            considered.outcome = PolicyOutcome::Matched;
        else if (!policy.enabled)
            considered.outcome = PolicyOutcome::Disabled;
        else if (!considered.mismatches.empty())
            considered.outcome = PolicyOutcome::Mismatch;
        else if (!enabledWorkflow(workflows, policy.workflowId))
            considered.outcome = PolicyOutcome::WorkflowDisabled;
        else
            considered.outcome = PolicyOutcome::Lower;
        resolution.considered.push_back(std::move(considered));
    }
    return resolution;
}

core::Result<Snapshot> snapshotOf(const Resolution &resolution)
{
    if (!resolution.workflow)
        return core::failure(
            core::ErrorCode::NoWorkflow,
            u"No policy matches this request, and no default workflow is enabled. An administrator "
            "must add a policy."_s);
    const Workflow &workflow = *resolution.workflow;
    Snapshot snapshot{.workflowId = workflow.id,
                      .workflowName = workflow.name,
                      .minApprovers = workflow.minApprovers,
                      .approverRoleId = workflow.approverRoleId,
                      .approverRoleName = workflow.approverRoleName,
                      .furtherGroups = workflow.furtherGroups,
                      .remindAfterSeconds = workflow.remindAfterSeconds,
                      .emergencyRoleId = workflow.emergencyRoleId,
                      .emergencyRoleName = workflow.emergencyRoleName,
                      .allowSelfApproval = workflow.allowSelfApproval,
                      .requireJustification = needsJustification(workflow),
                      .justificationPattern = workflow.justificationPattern,
                      .justificationHint = workflow.justificationHint,
                      .freshLoginSeconds = workflow.freshLoginSeconds,
                      .maxAccessSeconds = workflow.maxAccessSeconds,
                      .wrapTtlCreatedSeconds = workflow.wrapTtlCreatedSeconds,
                      .wrapTtlApprovedSeconds = workflow.wrapTtlApprovedSeconds,
                      .wrapTtlClaimedSeconds = workflow.wrapTtlClaimedSeconds,
                      .revealTtlSeconds = api::revealTtlOf(workflow),
                      .requestTtlSeconds = workflow.requestTtlSeconds,
                      .notificationChannels = workflow.notificationChannels};
    if (resolution.policy) {
        snapshot.policyId = resolution.policy->id;
        snapshot.policyName = resolution.policy->name;
    }
    return snapshot;
}

QStringList plainKeysUnder(const Workflow *readWorkflow, const api::Location &secret)
{
    if (!readWorkflow || api::factsOf(secret.providerType).createsDatabaseUsers)
        return {};
    return readWorkflow->plainKeys;
}

QStringList plainKeysUnder(const std::vector<Policy> &policies,
                           const std::vector<Workflow> &workflows, const ScopeTarget &place)
{
    if (std::ranges::all_of(workflows, &QStringList::isEmpty, &Workflow::plainKeys))
        return {};
    const Resolution reads = resolvePolicy(policies, workflows, place, api::RequestType::Read);
    return plainKeysUnder(reads.workflow ? &*reads.workflow : nullptr, place.location);
}

} // namespace sb::domain
