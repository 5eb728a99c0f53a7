// Sentences that describe the effect of a policy, a workflow, a grant or an environment's targets,
// before the user saves it.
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
    /// Info by default, and Warning for a problem such as requests that need no approval.
    Tone tone = Tone::Info;
    /// Text of a button that removes the cause of the warning.
    QString action = {};

    bool operator==(const RuleEffect &) const = default;
};

/// Returns e.g. `All other requests need 2 approvers. No one can approve their own request.`
[[nodiscard]] RuleEffect policyEffect(const api::Policy &policy, const api::Workflow &workflow,
                                      const NameOf &nameOf);
/// Returns only what is unusual about a rule, which is usually nothing.
[[nodiscard]] RuleEffect ruleNote(const api::Policy &policy, const api::Workflow &workflow);
/// Adds a warning that the role has fewer holders than the number of required approvals.
[[nodiscard]] RuleEffect withHolders(const RuleEffect &effect, const QString &roleName,
                                     int holders);
/// Returns what `who` can do with a role in this scope, and where. `role` is absent until one is
/// chosen.
[[nodiscard]] RuleEffect grantEffect(const QString &who, const std::optional<api::Role> &role,
                                     const api::Scope &scope, const NameOf &nameOf);
/// Describes the effect of an environment's targets, and warns about a path that matches more than
/// its folder.
[[nodiscard]] RuleEffect targetsEffect(const api::Environment &environment);

} // namespace sb::console
