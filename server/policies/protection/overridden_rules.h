// Finds the rules that protected folders override, and keeps the folders' workflows in line with
// them.
#pragma once

#include "server/policies/coverage/rule_set.h"

namespace sb::domain {

/// Whether `protect` created the policy, either on this server or on one that exported it.
[[nodiscard]] bool isProtection(const api::Policy &policy, const api::Workflow &workflow);

/// A workflow was edited, or a policy was given a different workflow.
struct WorkflowChange
{
    /// The workflow before the edit, or the one that the policy used to have.
    api::Workflow before = {};
    /// Set if a policy was given a different workflow.
    std::optional<QUuid> policyId = {};
};

/// Returns false if the change can't concern any protection. This only needs the policies and
/// workflows, so it can save the caller from reading all other rules.
[[nodiscard]] bool mayBeOverridden(const WorkflowChange &change, const RuleSet &rules);

struct FollowingEdits
{
    /// Each workflow before and after its edit, with enclosing folders first.
    std::vector<std::pair<api::Workflow, api::Workflow>> edits = {};
    /// Sentences about the folders that didn't take over a changed setting.
    QStringList notes = {};
};

/// Returns the edits that carry the change over to the protections that override its workflow, and
/// from there to the protections inside those folders. `rules` must already contain the change.
[[nodiscard]] FollowingEdits editsFollowing(const WorkflowChange &change, RuleSet rules);

/// Returns a note for each protection that lacks a setting of a workflow that it overrides.
[[nodiscard]] std::vector<api::LintFinding> findLaggingProtections(const RuleSet &rules);

/// Returns a sentence that names the protected folders whose workflows differ between the two rule
/// sets. Empty if there is only one change, because the user then edited that workflow directly.
[[nodiscard]] QString followingFoldersSentence(const RuleSet &before, const RuleSet &after);

} // namespace sb::domain
