#include "server/projects/environment_handler.h"

#include "server/platform/rest/object_response.h"
#include "shared/api/word_list.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using http::orRefuse;
using http::Request;
using http::Response;

namespace {

const std::vector<domain::KeyKind> environmentSortKeys{domain::KeyKind::Uuid,
                                                       domain::KeyKind::Text};

core::Result<void> checkType(const api::Word<api::EnvironmentType> &type)
{
    if (!type.isKnown())
        return core::failure(core::ErrorCode::InvalidValue,
                             api::unknownWord<api::EnvironmentType>(u"type", type.text()),
                             u"/type"_s);
    return {};
}

} // namespace

Response EnvironmentHandler::create(const Request &request) const
{
    auto environment = newObjectFrom<api::Environment>(request);
    // An empty string counts as absent.
    if (environment.type.text().isEmpty())
        environment.type = api::EnvironmentType::Other;
    orRefuse(checkType(environment.type));
    return respondWith(orRefuse(m_environments.create(request.call, environment)), 201);
}

Response EnvironmentHandler::listOf(const Request &request,
                                    const std::optional<QUuid> &projectId) const
{
    const auto page = orRefuse(keyPageRequestOf(request, environmentSortKeys));
    return respondWithPage(request, orRefuse(m_environments.list(request.call, projectId, page)));
}

Response EnvironmentHandler::list(const Request &request) const
{
    return listOf(request, std::nullopt);
}

Response EnvironmentHandler::listOfProject(const Request &request) const
{
    return listOf(request, idOf(request));
}

Response EnvironmentHandler::get(const Request &request) const
{
    return respondWith(orRefuse(m_environments.get(request.call, idOf(request))));
}

Response EnvironmentHandler::remove(const Request &request) const
{
    return removeFrom(m_environments, request);
}

Response EnvironmentHandler::setTargets(const Request &request) const
{
    const QUuid id = idOf(request);
    const auto match = orRefuse(ifMatchOf(request));
    const auto targets = changeFrom<api::Environment>(request).targets;
    return respondReplaced(request,
                           orRefuse(m_environments.setTargets(request.call, id, targets, match)));
}

Response EnvironmentHandler::setType(const Request &request) const
{
    const QUuid id = idOf(request);
    const auto match = orRefuse(ifMatchOf(request));
    const auto type = changeFrom<api::EnvironmentTypeEdit>(request).type;
    orRefuse(checkType(type));
    return respondReplaced(request,
                           orRefuse(m_environments.setType(request.call, id, type, match)));
}

} // namespace sb::handlers
