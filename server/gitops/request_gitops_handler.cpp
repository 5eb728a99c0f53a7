#include "server/gitops/request_gitops_handler.h"

#include "server/platform/rest/claimed_identity.h"
#include "server/platform/rest/object_response.h"
#include "shared/contract/routes.h"

namespace sb::handlers {

using http::orRefuse;

http::Response RequestGitopsHandler::list(const http::Request &request) const
{
    namespace names = contract::query_names;
    const QUuid id = idOf(request);
    orRefuse(
        checkClaimedIdentity(request.call.actor, request.queryText(names::userId), names::userId));
    return respondWith(orRefuse(m_status.list(request.call, id)));
}

} // namespace sb::handlers
