// Recognizes the objects that `protect` creates by their content. Configuration files have no IDs
// or revisions, so that's the only way to identify objects that `sbctl apply` created.
#pragma once

#include "server/policies/protection/protection_plan.h"
#include "shared/api/role.h"

namespace sb::domain {

[[nodiscard]] api::Role approverRoleFor(const ProtectedFolder &folder);

/// Whether the policy, its workflow and the approver role are named after the policy's folder.
/// Ignores the store and mount in those names, which depend on the stores that existed at the time.
[[nodiscard]] bool looksLikeProtection(const api::Policy &policy, const api::Workflow &workflow);

/// Strips every condition except the store, mount and path.
[[nodiscard]] api::Selector folderSelectorOf(api::Selector selector);

// The next four functions check whether `protect` would create the same object. They ignore
// descriptions.

/// Accepts any priority, because it depends on the rules that existed at the time.
[[nodiscard]] bool matchesGeneratedPolicy(const api::Policy &policy);
[[nodiscard]] bool matchesGeneratedRole(const api::Role &role);
/// `policy` is the protection's policy, which uses `workflow`.
[[nodiscard]] bool matchesGeneratedWorkflow(const api::Workflow &workflow,
                                            const api::Policy &policy, RuleSet rules);
/// Checks the names, type and targets. A RuleSet doesn't include monitoring settings, so the caller
/// must check those.
[[nodiscard]] bool matchesGeneratedEnvironment(const api::Environment &environment,
                                               const RuleSet &rules);

/// Returns the folder that has exactly this selector, under any name of its store. The result has
/// no name, label or path check.
[[nodiscard]] std::optional<ProtectedFolder> folderWithSelector(const api::Selector &selector,
                                                                const RuleSet &rules);

} // namespace sb::domain
