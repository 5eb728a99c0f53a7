// Lets a change find out its effect on the rules. server/policies/coverage/rule_change.h computes
// the effect, but some of the services that need it are lower in the include order and can't use
// that header directly.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/platform/transactions/audit_log.h"
#include "shared/api/policy.h"

#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

namespace sb::services {

/// Which kinds of rule data a change may write. If it only writes policies and workflows, its
/// effect is much cheaper to compute.
enum class RuleWrites { Any, PoliciesAndWorkflows };

/// Call this after the change, with its audit events. Returns the effect as the caller may see it.
using EndRuleChange = std::function<api::Effect(std::vector<AuditEvent> &)>;
/// Call this before the change.
using BeginRuleChange = EndRuleChange (*)(storage::Transaction &, RuleWrites);

/// Stores the effect in the response, unless there is nothing to report. A path that mistakenly
/// starts with its mount is also added as a warning, because it can never match.
template <typename Body> void setEffect(Body &body, api::Effect effect)
{
    if constexpr (requires { body.warnings; }) {
        for (const api::PathCheck &path : effect.paths) {
            if (path.isDeadByMount())
                body.warnings.push_back({.code = api::LintCode::NeverMatches, .detail = path.text});
        }
    }
    if (!effect.lines.isEmpty() || !effect.paths.empty() ||
        std::ranges::any_of(effect.decisions, &api::RuleDecision::isOutranked))
        body.effect = std::move(effect);
}

} // namespace sb::services
