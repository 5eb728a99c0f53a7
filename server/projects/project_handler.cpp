#include "server/projects/project_handler.h"

#include "server/platform/rest/object_response.h"
#include "shared/api/word_list.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using http::orRefuse;
using http::Request;
using http::Response;

namespace {

core::Result<void> checkStatus(const api::Project &project)
{
    if (!project.status.isKnown())
        return core::failure(core::ErrorCode::InvalidValue,
                             api::unknownWord<api::ProjectStatus>(u"status", project.status.text()),
                             u"/status"_s);
    return {};
}

} // namespace

Response ProjectHandler::create(const Request &request) const
{
    const auto project = newObjectFrom<api::Project>(request);
    orRefuse(checkStatus(project));
    return respondWith(orRefuse(m_projects.create(request.call, project)), 201);
}

Response ProjectHandler::list(const Request &request) const
{
    const auto page = orRefuse(pageRequestOf(request));
    return respondWithPage(request, orRefuse(m_projects.list(request.call, page)));
}

Response ProjectHandler::get(const Request &request) const
{
    return respondWith(orRefuse(m_projects.get(request.call, idOf(request))));
}

Response ProjectHandler::setStatus(const Request &request) const
{
    const QUuid id = idOf(request);
    const auto change = changeFrom<api::Project>(request);
    orRefuse(checkStatus(change));
    orRefuse(m_projects.setStatus(request.call, id, change.status));
    return Response::noContent();
}

} // namespace sb::handlers
