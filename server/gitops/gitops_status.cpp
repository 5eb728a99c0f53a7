#include "server/gitops/gitops_status.h"

#include "server/gitops/gitops_observation_repository.h"
#include "server/platform/common/not_found.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_visibility.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using api::GitopsObservation;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

Result<std::vector<GitopsObservation>> GitopsStatus::list(const domain::CallContext &call,
                                                          const QUuid &requestId) const
{
    return m_unitOfWork.read(call, [&](Transaction &tx) -> Result<std::vector<GitopsObservation>> {
        const auto request = ifVisible(storage::requests::find(tx, requestId), call.actor);
        if (!request)
            return failure(request);
        if (domain::maySeeRollout(call.actor, request->requesterId))
            return storage::observations::listByRequest(tx, requestId);
        if (request->requesterId != call.actor.id)
            return auditedRefusal({.code = ErrorCode::Forbidden,
                                   .message = u"Only the requester can see a request's rollout."_s},
                                  u"request.gitops"_s, requestResource(requestId), requestId);
        return failure(domain::checkActsAsRequester(call.actor));
    });
}

} // namespace sb::services
