// Finds overlapping policies with the same priority, where only their age determines the workflow.
#pragma once

#include "server/policies/coverage/rule_set.h"
#include "shared/api/policy_tie.h"

#include <optional>
#include <vector>

namespace sb::domain {

/// Limits the search. Every broad policy is checked in every target, which could otherwise take
/// minutes.
inline constexpr int tieSearchBudget = 100'000;

/// Returns one note for each policy that loses a tie, in rank order. If the search runs out of
/// budget, the last note says so.
[[nodiscard]] std::vector<api::LintFinding> findTieNotes(const RuleSet &rules,
                                                         int budget = tieSearchBudget);

/// Returns every tie, or nullopt if there are more than 2,000 or the search runs out of budget.
[[nodiscard]] std::optional<std::vector<api::PolicyTie>> findTies(const RuleSet &rules,
                                                                  int budget = tieSearchBudget);

} // namespace sb::domain
