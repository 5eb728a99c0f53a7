// Sends the steps of a plan to the server, which makes them in a dry run.
#pragma once

#include "cli/config/config_state.h"
#include "shared/api/access_loss.h"

namespace sb::cli {

struct StepResponse
{
    /// Index of the step.
    std::size_t step = 0;
    api::DryRunResponse response = {};
};

struct DryRunResult
{
    /// In step order. A step can have several responses.
    std::vector<StepResponse> responses = {};
    /// Number of steps that were tried. The server does not complete very long plans.
    std::size_t steps = 0;
    /// What the policy lint would report afterwards. Absent if the caller may not run it.
    std::optional<std::vector<api::LintFinding>> findings = {};
    /// Of all steps that were tried and allowed. Absent if the time was over, and from an older
    /// server.
    std::optional<api::Effect> effect = {};
    /// Absent in the same cases, and if no step removes anything.
    std::optional<std::vector<api::AccessLoss>> losses = {};
    /// Absent unless requested, and if the server could not list them.
    std::optional<std::vector<api::PolicyTie>> policyTies = {};
};

/// Nothing is changed. A server that is older than dry runs tries no steps.
[[nodiscard]] DryRunResult trySteps(Session &session, const ConfigState &state,
                                    const std::vector<ConfigStep> &steps, bool wantsTies);

} // namespace sb::cli
