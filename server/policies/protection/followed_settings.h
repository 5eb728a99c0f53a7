// A protected folder has its own copy of the workflow that it overrides. When that workflow
// changes, the copy follows, except for its approvers, its plain keys and the settings that were
// customized there.
#pragma once

#include "shared/api/access_request.h"
#include "shared/api/workflow.h"

namespace sb::domain {

/// The workflow that one type of request would get without the folder's own rule.
struct OverriddenWorkflow
{
    /// Null if no policy matches, so that the default workflow would apply.
    const api::Policy *policy = nullptr;
    const api::Workflow *workflow = nullptr;
    api::RequestType type = api::RequestType::Patch;
};

struct FollowedWorkflow
{
    api::Workflow workflow = {};
    /// The names of the changed settings that the folder didn't take over.
    QStringList keptSettings = {};
};

/// Applies the edit from `before` to `after` to the folder's workflow `own`. A setting follows if
/// it had the same value in both workflows. It doesn't if the result would be invalid, or would
/// lose a requirement of another workflow in `overridden`.
[[nodiscard]] FollowedWorkflow followEdit(const api::Workflow &own, const api::Workflow &before,
                                          const api::Workflow &after,
                                          const std::vector<OverriddenWorkflow> &overridden);

/// Returns `overridden` with the folder's approver role. Comparing `own` with the result ignores
/// the one difference that a protection is meant to have.
[[nodiscard]] api::Workflow withApproversOf(const api::Workflow &own, api::Workflow overridden);

/// Returns what the folder's workflow `own` lacks, as phrases like `does not require a ticket`.
[[nodiscard]] QStringList missingSettingsOf(const api::Workflow &own,
                                            const OverriddenWorkflow &overridden);

} // namespace sb::domain
