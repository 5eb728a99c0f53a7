// Applies the steps of a plan. Never overwrites a change that another user made after the plan.
#pragma once

#include "cli/config/config_state.h"

#include <functional>
#include <optional>

#include <QStringList>

namespace sb::cli {

struct ApplyRules
{
    /// Returns whether to leave out the step with this index.
    std::function<bool(std::size_t)> skips = {};
    /// Called after each step with its index.
    std::function<void(std::size_t)> finished = {};
    /// For a plan that is too large to save at once, how many steps to try first.
    std::optional<std::size_t> batchSize = {};
    /// The lines of the plan's effect that the user already saw in the review.
    QStringList shownEffect = {};
    /// Whether to refuse a batch that would weaken a rule.
    bool failIfWeaker = false;
};

/// Saves the steps in order: all atomically, or in atomic batches if `rules` has a batch size. On
/// failure, prints the reason and what was saved. A second run continues with the remaining steps.
/// Returns the exit code.
[[nodiscard]] int applySteps(Session &session, ConfigState &state,
                             const std::vector<ConfigStep> &steps, const ApplyRules &rules);

} // namespace sb::cli
