// Sentences that tell what a policy, a workflow, a grant or the secrets of an environment cause,
// before the user saves them.
#pragma once

#include "console/style/colours.h"
#include "console/texts/scope_text.h"
#include "shared/api/project.h"
#include "shared/api/role.h"
#include "shared/api/workflow.h"

#include <optional>

namespace sb::console {

struct RuleEffect
{
    QString text = {};
    /// Info, or a warning where requests need no approval.
    Tone tone = Tone::Info;
    /// Text of a button that removes the cause of the warning.
    QString action = {};

    bool operator==(const RuleEffect &) const = default;
};

/// Returns e.g. `All other requests need 2 approvers. No one can approve their own request.`
[[nodiscard]] RuleEffect policyEffect(const api::Policy &policy, const api::Workflow &workflow,
                                      const NameOf &nameOf);
/// Returns only what is unusual about a rule. Mostly that is nothing.
[[nodiscard]] RuleEffect ruleNote(const api::Policy &policy, const api::Workflow &workflow);
/// Adds the warning that fewer people have a role than must approve.
[[nodiscard]] RuleEffect withHolders(const RuleEffect &effect, const QString &roleName,
                                     int holders);
/// Returns what `who` can do with a role in this scope, and where. `role` is absent until one is
/// chosen.
[[nodiscard]] RuleEffect grantEffect(const QString &who, const std::optional<api::Role> &role,
                                     const api::Scope &scope, const NameOf &nameOf);
/// Also warns of a path that matches more secrets than its folder.
[[nodiscard]] RuleEffect targetsEffect(const api::Environment &environment);

} // namespace sb::console
