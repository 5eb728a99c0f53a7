#include "server/policies/protection/protection_content.h"

#include "server/platform/common/selector_keys.h"
#include "server/policies/coverage/rule_index.h"
#include "shared/api/object_json.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// Returns the settings that a folder's workflow copies from another one, in a comparable form.
QByteArray inheritedSettingsOf(api::Workflow workflow)
{
    workflow.name.clear();
    workflow.description.clear();
    workflow.minApprovers = 1;
    workflow.approverRoleId.reset();
    workflow.isDefault = false;
    workflow.plainKeys.clear();
    workflow.revealTtlSeconds = api::revealTtlOf(workflow);
    workflow.notificationChannels.sort();
    return api::changeBody(workflow);
}

bool isNamedAfterTarget(const api::Environment &environment, const QString &project,
                        const api::EnvironmentTarget &target)
{
    const auto matches = [&](bool isProduction) {
        const FolderOwner owner = ownerNamedAfter(target, isProduction);
        // The project of a whole store is named after the store, which may have been renamed.
        return environment.name.compare(owner.environment.name, Qt::CaseInsensitive) == 0 &&
               (target.secretRefPrefix.isEmpty() ||
                project.compare(owner.project.name, Qt::CaseInsensitive) == 0);
    };
    // An environment keeps its name when it becomes production later.
    if (environment.type == api::EnvironmentType::Prod)
        return matches(true) || matches(false);
    return environment.type == api::EnvironmentType::Other && matches(false);
}

} // namespace

api::Role approverRoleFor(const ProtectedFolder &folder)
{
    return {.name = u"%1 approvers"_s.arg(folder.label),
            .description = u"Approves requests in the folder %1"_s.arg(folder.name),
            .permissions = {model::permissions::secretApprove, model::permissions::secretList}};
}

bool looksLikeProtection(const api::Policy &policy, const api::Workflow &workflow)
{
    if (!policy.selector.contains(providerKey) || workflow.name != policy.name ||
        workflow.approverRoleName != approverRoleFor({.label = policy.name}).name)
        return false;
    const QString path = scopeValue(policy.selector, refPrefixKey);
    const auto name = api::readSecretName(policy.name);
    return name && name->path == (path.endsWith(u'/') ? path.chopped(1) : path);
}

api::Selector folderSelectorOf(api::Selector selector)
{
    const QStringList keys{providerKey, clusterKey, mountKey, refPrefixKey};
    std::erase_if(selector, [&](const auto &condition) { return !keys.contains(condition.first); });
    return selector;
}

bool matchesGeneratedPolicy(const api::Policy &policy)
{
    return policy.enabled && policy.selector == folderSelectorOf(policy.selector);
}

bool matchesGeneratedRole(const api::Role &role)
{
    return std::ranges::is_permutation(role.permissions, approverRoleFor({}).permissions);
}

bool matchesGeneratedWorkflow(const api::Workflow &workflow, const api::Policy &policy,
                              RuleSet rules)
{
    const auto folder = folderWithSelector(folderSelectorOf(policy.selector), rules);
    if (!folder || workflow.isDefault || workflow.minApprovers == 0)
        return false;
    const auto isCopyOfRuleInForce = [&] {
        return inheritedSettingsOf(workflow) ==
               inheritedSettingsOf(workflowFor(
                   *folder, rules, rules, workflow.approverRoleId.value(), workflow.minApprovers));
    };
    std::erase_if(rules.policies,
                  [&](const api::Policy &other) { return other.workflowId == workflow.id; });
    if (isCopyOfRuleInForce())
        return true;
    // The protection may predate every rule except the default one, so compare with that too.
    std::erase_if(rules.policies, [](const api::Policy &other) { return !other.selector.empty(); });
    return isCopyOfRuleInForce();
}

bool matchesGeneratedEnvironment(const api::Environment &environment, const RuleSet &rules)
{
    const auto project =
        std::ranges::find(rules.projects, environment.projectId, &api::Project::id);
    return project != rules.projects.end() && !environment.targets.empty() &&
           std::ranges::all_of(environment.targets, [&](const api::EnvironmentTarget &target) {
               return isNamedAfterTarget(environment, project->name, target) &&
                      folderWithSelector(placeScopeOf(target), rules);
           });
}

std::optional<ProtectedFolder> folderWithSelector(const api::Selector &selector,
                                                  const RuleSet &rules)
{
    api::NameParts parts{.providerType = scopeValue(selector, providerKey),
                         .store = scopeValue(selector, clusterKey),
                         .path = scopeValue(selector, refPrefixKey)};
    if (selector.contains(mountKey))
        parts.mount = selector.at(mountKey);
    const auto named = rules.names.storesOf(parts);
    if (!named || named->size() != 1)
        return std::nullopt;
    const auto store = std::ranges::find(rules.stores, named->front().id, &RuleStore::id);
    if (store == rules.stores.end())
        return std::nullopt;
    ProtectedFolder folder = folderInStore(*store, named->front(), parts);
    return isSelectorOf(folder, selector) ? std::optional(std::move(folder)) : std::nullopt;
}

} // namespace sb::domain
