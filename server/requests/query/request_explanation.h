// Explains which policies apply to a request, who can approve it and which agents can execute it.
#pragma once

#include "server/agents/agent_repository.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/policies/policy_resolution.h"
#include "server/requests/query/request_query.h"

#include <vector>

namespace sb::services {

/// Returns `quorum_unreachable` if there are too few eligible voters left to cast the missing
/// votes.
[[nodiscard]] QStringList quorumWarnings(int votesMissing,
                                         const std::vector<api::EligibleApprover> &eligible);

/// Describes the request and the rules that apply to it.
[[nodiscard]] api::Explanation explanationOf(const domain::AccessRequest &request,
                                             const storage::AgentMatches &agents);

/// Returns the rules for the place, and explains why each policy does or doesn't apply.
[[nodiscard]] domain::Resolution
explainRules(storage::Transaction &tx, const domain::ScopeTarget &place, api::RequestType type);

class RequestExplainer
{
public:
    RequestExplainer(const UnitOfWork &unitOfWork, const RequestQuery &query)
        : m_unitOfWork(unitOfWork), m_query(query)
    {}

    /// Explains the request, with two warnings on top of RequestQuery's. `rules_changed` means that
    /// different rules would apply if the request were submitted today. `quorum_unreachable` means
    /// that too few eligible users remain.
    ///
    /// Returns NotFound if the request doesn't exist or the caller may not see it.
    [[nodiscard]] core::Result<api::Explanation> explain(const domain::CallContext &call,
                                                         const QUuid &id) const;

private:
    const UnitOfWork &m_unitOfWork;
    const RequestQuery &m_query;
};

} // namespace sb::services
