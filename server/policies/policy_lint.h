// Finds policies that probably do not work as intended. Findings are warnings: they are returned
// when a policy is saved and on request, and block nothing.
#pragma once

#include "server/policies/policy_voters.h"
#include "shared/api/name_prefix.h"
#include "shared/api/project.h"
#include "shared/api/workflow.h"

#include <vector>

#include <QSet>

namespace sb::domain {

/// A prefix that appears in the scope of a role's grants.
struct GrantedPrefix
{
    QString roleName = {};
    api::NamePrefix prefix = {};
};

struct LintInput : RuleSet
{
    std::vector<PossibleVoter> voters = {};
    std::vector<GrantedPrefix> grantedPrefixes = {};
    /// If set, `lintPolicies` only counts approvers for these policies, because counting is slow.
    std::optional<QSet<QUuid>> subjects = {};
};

/// Returns the findings for enabled policies, ordered by rank. They are followed by findings for
/// production environments that no policy covers, and for targets and grants that match no secret.
std::vector<api::LintFinding> lintPolicies(const LintInput &input);

/// Returns a note for each rule that has enough approvers only in some of its environments.
std::vector<api::LintFinding> findLocalShortages(const LintInput &input);

/// Returns a note for each approval that only one person can give.
std::vector<api::LintFinding> findSingleApprovers(const LintInput &input);

/// Returns a note for each rule that wins in production but doesn't require the ticket or fresh
/// login that the default rule does. The note's `otherPolicyId` refers to the default rule.
std::vector<api::LintFinding> findLaxProduction(const LintInput &input);

} // namespace sb::domain
