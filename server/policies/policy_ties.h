// Finds overlapping policies with the same priority, where only their age picks the workflow.
#pragma once

#include "server/policies/coverage/rule_set.h"
#include "shared/api/policy_tie.h"

#include <optional>
#include <vector>

namespace sb::domain {

/// Returns one note for each policy that loses a tie, in rank order.
[[nodiscard]] std::vector<api::LintFinding> findTieNotes(const RuleSet &rules);

/// Returns every tie, or nullopt if there are more than 2,000.
[[nodiscard]] std::optional<std::vector<api::PolicyTie>> findTies(const RuleSet &rules);

} // namespace sb::domain
