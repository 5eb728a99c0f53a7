// Applies the steps of a plan. Never overwrites a change that another user made after the plan.
#pragma once

#include "cli/config/config_state.h"

#include <functional>

#include <QStringList>

namespace sb::cli {

struct ApplyRules
{
    /// Returns whether to leave out the step with this index.
    std::function<bool(std::size_t)> skips = {};
    /// Called after each step with its index.
    std::function<void(std::size_t)> finished = {};
    /// Whether to print the warnings in the server's responses. Not needed if the plan's review
    /// already showed them.
    bool showsWarnings = false;
    /// The lines of the plan's effect that the user already saw in the review.
    QStringList shownEffect = {};
    /// Whether to save nothing if the steps would weaken a rule. Only used by applyTogether.
    bool failIfWeaker = false;
};

/// Saves all steps atomically. On failure, prints the reason. Returns the exit code.
[[nodiscard]] int applyTogether(Session &session, const ConfigState &state,
                                const std::vector<ConfigStep> &steps, const ApplyRules &rules);

/// Applies the steps one at a time, for plans that are too large for one call. Stops at the first
/// step that fails and prints why. A second run continues with the remaining steps. Returns the
/// exit code.
[[nodiscard]] int applySteps(Session &session, ConfigState &state,
                             const std::vector<ConfigStep> &steps, const ApplyRules &rules);

} // namespace sb::cli
