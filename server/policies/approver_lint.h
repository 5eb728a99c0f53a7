// Says where a policy has too few approvers.
#pragma once

#include "server/policies/policy_voters.h"

namespace sb::domain {

/// Returns a sentence for each shortage that concerns all requests of the policy.
[[nodiscard]] QStringList lintApprovers(const PolicyVoters &voters);
/// Returns a sentence for each further shortage, which concerns only some environments.
[[nodiscard]] QStringList localShortagesOf(const RuleSet &rules, PolicyVoters voters);

[[nodiscard]] QString noEmergencyRoleText(const api::Workflow &workflow);

} // namespace sb::domain
