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
    /// Returns all findings, including gaps in the monitoring of environments. Only a caller who
    /// may list all secrets gets to see what an agent can't list, and which paths start with their
    /// mount.
    [[nodiscard]] std::vector<api::LintFinding> all(storage::Transaction &tx,
                                                    const domain::Caller &caller) const;
    /// Returns notes about things that aren't necessarily mistakes, such as rules whose reach has
    /// recently grown and workflows that notify no one. A caller who may list all secrets also gets
    /// the paths that cover nothing. Grant holders are only named if the caller may edit grants.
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
