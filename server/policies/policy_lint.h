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

/// A prefix in the scope of grants of a role.
struct GrantedPrefix
{
    QString roleName = {};
    api::NamePrefix prefix = {};
};

struct LintInput : RuleSet
{
    std::vector<PossibleVoter> voters = {};
    std::vector<GrantedPrefix> grantedPrefixes = {};
    /// If set, `lintPolicies` counts approvers, which is slow, only for these policies.
    std::optional<QSet<QUuid>> subjects = {};
};

/// Returns the findings for enabled policies, ordered by rank. Then follow production
/// environments that no policy is for, and targets and grants that match no secret.
std::vector<api::LintFinding> lintPolicies(const LintInput &input);

/// Returns a note for each rule that has enough approvers only in some of its environments.
std::vector<api::LintFinding> findLocalShortages(const LintInput &input);

/// Returns a note for each rule that decides in production without the ticket or the fresh login of
/// the default rule. Its other policy is the default rule.
std::vector<api::LintFinding> findLaxProduction(const LintInput &input);

} // namespace sb::domain
