// Reports where a policy has too few approvers.
#pragma once

#include "server/policies/policy_voters.h"

namespace sb::domain {

/// Returns a sentence for each approver shortage that affects all of the policy's requests.
[[nodiscard]] QStringList lintApprovers(const PolicyVoters &voters);
/// Returns a sentence for each shortage that lintApprovers() doesn't report because it only affects
/// some environments.
[[nodiscard]] QStringList localShortagesOf(const RuleSet &rules, PolicyVoters voters);
/// Returns a sentence for each approver group that depends on one person, unless the policy has too
/// few approvers anyway.
[[nodiscard]] QStringList singleApproversOf(const PolicyVoters &voters);

[[nodiscard]] QString noEmergencyRoleText(const api::Workflow &workflow);

} // namespace sb::domain
