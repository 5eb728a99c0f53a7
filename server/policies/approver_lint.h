// Reports where a policy has too few approvers.
#pragma once

#include "server/policies/policy_voters.h"
#include "shared/api/policy.h"

namespace sb::domain {

struct ApproverShortage
{
    api::LintCode code = api::LintCode::QuorumTooLarge;
    QString text = {};
};

/// Returns the approver shortages that affect all of the policy's requests.
[[nodiscard]] std::vector<ApproverShortage> lintApprovers(const PolicyVoters &voters);
/// Returns the shortages that lintApprovers() doesn't report because they only affect some
/// environments.
[[nodiscard]] std::vector<ApproverShortage> localShortagesOf(const RuleSet &rules,
                                                             PolicyVoters voters);
/// Returns a sentence for each approver group that depends on one person, unless the policy has too
/// few approvers anyway.
[[nodiscard]] QStringList singleApproversOf(const PolicyVoters &voters);

[[nodiscard]] QString noEmergencyRoleText(const api::Workflow &workflow);

} // namespace sb::domain
