// Returns the rollout status of a patch to its requester.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/gitops.h"

#include <vector>

namespace sb::services {

class GitopsStatus
{
public:
    explicit GitopsStatus(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Returns NotFound for requests that the caller may not see. Returns Forbidden, which is
    /// audited, when the caller may see the request but did not submit it. Returns
    /// MissingPermission for a token without `secret.request`.
    [[nodiscard]] core::Result<std::vector<api::GitopsObservation>>
    list(const domain::CallContext &call, const QUuid &requestId) const;

private:
    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
