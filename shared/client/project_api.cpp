#include "shared/client/project_api.h"

#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {
/// A project's environments are shown all at once, so we ask for the largest page that the server
/// returns.
constexpr int maxEnvironments = 1000;

/// Builds the call with empty members included, because the server leaves omitted members
/// unchanged.
ApiCall watchCall(const QUuid &id, const api::WatchRule &rule, const EntityTag &tag)
{
    codec::JsonWriter json;
    api::writeObject(json, rule);
    return change(contract::pathOf(routes::environmentWatch, id), json.take(), tag);
}

} // namespace

ProjectApi::ProjectApi(const BrokerClient &broker)
    : list(broker, PagesAt{routes::projects}), create(broker, creationAt(routes::projects)),
      setActive(broker,
                [](const QUuid &id, bool isActive) {
                    const api::Project project{.status = isActive ? api::ProjectStatus::Active
                                                                  : api::ProjectStatus::Archived};
                    return change(contract::pathOf(routes::projectStatus, id),
                                  api::changeBody(project));
                }),
      environments(broker,
                   [](const QUuid &projectId) {
                       return pageOf(contract::pathOf(routes::projectEnvironments, projectId),
                                     {.limit = maxEnvironments});
                   }),
      allEnvironments(broker, PagesAt{routes::environments}),
      environment(broker, callAt(routes::environment)),
      createEnvironment(broker, creationAt(routes::environments)),
      setTargets(broker,
                 [](const QUuid &id, const std::vector<api::EnvironmentTarget> &targets,
                    const EntityTag &tag) {
                     return change(contract::pathOf(routes::environmentTargets, id),
                                   api::changeBody(api::Environment{.targets = targets}), tag);
                 }),
      setEnvironmentType(broker,
                         [](const QUuid &id, const api::OpenEnum<api::EnvironmentType> &type,
                            const EntityTag &tag) {
                             return change(contract::pathOf(routes::environmentType, id),
                                           api::changeBody(api::EnvironmentTypeEdit{type}), tag);
                         }),
      setWatch(broker, watchCall), removeEnvironment(broker, deletionAt(routes::environment))
{}

} // namespace sb::client
