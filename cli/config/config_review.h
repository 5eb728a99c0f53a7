// Checks a plan on the server: errors, missing rights, and the findings of the policy lint.
#pragma once

#include "cli/config/config_plan.h"
#include "cli/config/config_source.h"
#include "cli/config/config_state.h"
#include "shared/api/access_loss.h"
#include "shared/api/effect.h"

#include <map>
#include <optional>

namespace sb::cli {

/// A step that the caller may not carry out.
struct Denial
{
    QString reason = {};
    /// The other steps can be applied without this one, because it only grants something.
    bool isSeparable = false;
};

struct Review
{
    /// Errors in the files, sorted by position. The plan cannot be applied.
    std::vector<ConfigFinding> errors = {};
    std::vector<ConfigFinding> warnings = {};
    /// By index of the step.
    std::map<std::size_t, Denial> denied = {};
    /// Number of steps that the server has checked. An older server checks none.
    std::size_t checkedSteps = 0;
    /// Absent unless the server has tried all steps that can change rules, without an error.
    std::optional<api::Effect> effect = {};
    /// Absent without `effect`, and if no step removes anything.
    std::optional<std::vector<api::AccessLoss>> losses = {};

    /// Returns whether a denied step prevents all others.
    [[nodiscard]] bool isForbidden() const;
};

/// Checks the plan without changing anything. Returns an error only if the server does not answer.
[[nodiscard]] Review reviewOf(Session &session, const ConfigState &state,
                              const ConfigSource &source, const ConfigPlan &plan);

} // namespace sb::cli
