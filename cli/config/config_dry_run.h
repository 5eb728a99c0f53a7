// Sends a plan's steps to the server for a dry run.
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
    /// Number of steps that were tried. The server stops partway through very long plans.
    std::size_t steps = 0;
    /// What the policy lint would report afterwards. Absent if the caller may not run it.
    std::optional<std::vector<api::LintFinding>> findings = {};
    /// The combined effect of all steps that were tried and allowed. Absent if the server ran out
    /// of time.
    std::optional<api::Effect> effect = {};
    /// Absent in the same cases as `effect`, or if no step removes anything.
    std::optional<std::vector<api::AccessLoss>> losses = {};
    /// Absent if not requested, or if the server couldn't list them.
    std::optional<std::vector<api::PolicyTie>> policyTies = {};
};

/// Tries the steps without changing anything.
[[nodiscard]] DryRunResult trySteps(Session &session, const ConfigState &state,
                                    const std::vector<ConfigStep> &steps, bool wantsTies);

} // namespace sb::cli
