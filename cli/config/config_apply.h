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
    /// Prints the warnings in the answers of the server. A plan that was reviewed has shown them.
    bool showsWarnings = false;
    /// The sentences about the effect that the review has shown.
    QStringList shownEffect = {};
    /// Only for applyTogether.
    bool failIfWeaker = false;
};

/// Saves all steps or none, and prints why none. Returns the exit code.
[[nodiscard]] int applyTogether(Session &session, const ConfigState &state,
                                const std::vector<ConfigStep> &steps, const ApplyRules &rules);

/// For an older server, and for a plan that is too large for one call. Stops at the first step that
/// fails, and prints why. A second run continues with the remaining steps. Returns the exit code.
[[nodiscard]] int applySteps(Session &session, ConfigState &state,
                             const std::vector<ConfigStep> &steps, const ApplyRules &rules);

} // namespace sb::cli
