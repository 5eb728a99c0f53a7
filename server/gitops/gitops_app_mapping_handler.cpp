#include "server/gitops/gitops_app_mapping_handler.h"

#include "server/platform/rest/object_response.h"

namespace sb::handlers {

using http::orRefuse;
using http::Request;
using http::Response;

Response GitopsAppMappingHandler::create(const Request &request) const
{
    const auto wanted = newObjectFrom<api::WrittenGitopsAppMapping>(request);
    return respondWith(orRefuse(m_mappings.create(request.call, wanted)), 201);
}

Response GitopsAppMappingHandler::list(const Request &request) const
{
    return respondWithPage(request, orRefuse(m_mappings.list(orRefuse(pageRequestOf(request)))));
}

Response GitopsAppMappingHandler::remove(const Request &request) const
{
    orRefuse(m_mappings.remove(request.call, idOf(request)));
    return Response::noContent();
}

} // namespace sb::handlers
