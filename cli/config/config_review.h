// Checks a plan on the server for errors, missing permissions and policy lint findings.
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
    /// Whether the other steps can be applied without this one, because it only grants something.
    bool isSeparable = false;
};

struct Review
{
    /// Errors in the files, sorted by position. If there are any, the plan can't be applied.
    std::vector<ConfigFinding> errors = {};
    std::vector<ConfigFinding> warnings = {};
    /// Keyed by step index.
    std::map<std::size_t, Denial> denied = {};
    /// Number of steps that the server has checked.
    std::size_t checkedSteps = 0;
    /// Only set if the server tried every step that can change rules, and found no errors.
    std::optional<api::Effect> effect = {};
    /// Absent if `effect` is, or if no step removes anything.
    std::optional<std::vector<api::AccessLoss>> losses = {};

    /// Returns whether a denied step blocks the whole plan.
    [[nodiscard]] bool isForbidden() const;
};

/// Checks the plan without changing anything. Problems in the plan are part of the result, but a
/// failed call to the server ends the command.
[[nodiscard]] Review reviewOf(Session &session, const ConfigState &state,
                              const ConfigSource &source, const ConfigPlan &plan);

} // namespace sb::cli
