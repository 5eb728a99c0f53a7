// Runs the policy lint inside a transaction, for the report and after edits of policies and
// workflows.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "server/policies/policy_lint.h"

#include <vector>

namespace sb::services {

class PolicyFindings
{
public:
    /// Includes the gaps of watched environments. Only a caller who may list all secrets learns
    /// what an agent may not list, and which paths begin with their mount.
    [[nodiscard]] std::vector<api::LintFinding> all(storage::Transaction &tx,
                                                    const domain::Caller &caller) const;
    /// Returns what need not be a mistake: the rules that have gained reach lately, workflows that
    /// tell nobody, and for that caller the paths that cover nothing. The holders of grants are
    /// named only to a caller who may edit grants.
    [[nodiscard]] std::vector<api::LintFinding> notes(storage::Transaction &tx,
                                                      const domain::Caller &caller) const;
    /// Returns the findings that concern the policy.
    [[nodiscard]] std::vector<api::LintFinding> ofPolicy(storage::Transaction &tx,
                                                         const QUuid &policyId) const;
    /// Returns the workflow with the findings and notes that concern its policies.
    [[nodiscard]] api::WrittenWorkflow ofWorkflow(storage::Transaction &tx,
                                                  const api::Workflow &workflow) const;
    /// Returns the findings and notes about too few approvers.
    [[nodiscard]] static std::vector<api::LintFinding> shortages(storage::Transaction &tx);

private:
    [[nodiscard]] domain::LintInput input(storage::Transaction &tx) const;
};

} // namespace sb::services
