#include "server/platform/rest/routes.h"
#include "server/projects/project_admin.h"
#include "server/projects/routes.h"
#include "shared/api/unknown_name.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

core::Result<void> checkStatus(const api::Project &project)
{
    if (!project.status.isKnown())
        return core::failure(core::ErrorCode::InvalidValue,
                             api::unknownName<api::ProjectStatus>(u"status", project.status.text()),
                             u"/status"_s);
    return {};
}

} // namespace

void addProjectRoutes(Routes &routes, const services::ProjectAdmin &projects)
{
    // The service also checks that the permission is held globally.
    routes.post(paths::projects,
                {.permission = permissions::projectEdit, .idempotency = Idempotency::Replay},
                [&](const Request &request) {
                    const auto project = newObjectFrom<api::Project>(request);
                    orRefuse(checkStatus(project));
                    return respondWith(orRefuse(projects.create(request.call, project)), 201);
                });

    routes.get(paths::projects, paged, [&](const Request &request) {
        return respondWithPage(
            request, [&](const auto &page) { return orRefuse(projects.list(request.call, page)); });
    });

    routes.get(paths::project, [&](const Request &request) {
        return respondWith(orRefuse(projects.get(request.call, idOf(request))));
    });

    // This needs a fresh login, because restoring a project lets people request its secrets again.
    routes.put(paths::projectStatus,
               {.permission = permissions::projectEdit, .needsFreshLogin = true},
               [&](const Request &request) {
                   const QUuid id = idOf(request);
                   const auto change = changeFrom<api::Project>(request);
                   orRefuse(checkStatus(change));
                   orRefuse(projects.setStatus(request.call, id, change.status));
                   return http::Response::noContent();
               });
}

} // namespace sb::handlers
