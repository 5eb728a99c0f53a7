#include "shared/client/project_api.h"

#include "shared/client/typed_method.h"

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {
/// The environments of a project are shown together. This is the largest page that the server
/// returns.
constexpr int maxEnvironments = 1000;

/// Also sends empty members, because the server keeps those that are left out.
ApiCall watchCall(const QUuid &id, const api::WatchRule &rule, const EntityTag &tag)
{
    codec::JsonWriter json;
    api::writeObject(json, rule);
    return change(contract::pathOf(routes::environmentWatch, id), json.take(), tag);
}

} // namespace

ProjectApi::ProjectApi(const PeopleApi &people)
    : list(people, PagesAt{routes::projects}), create(people, creationAt(routes::projects)),
      setActive(people,
                [](const QUuid &id, bool isActive) {
                    const api::Project project{.status = isActive ? api::ProjectStatus::Active
                                                                  : api::ProjectStatus::Archived};
                    return change(contract::pathOf(routes::projectStatus, id),
                                  api::changeBody(project));
                }),
      environments(people,
                   [](const QUuid &projectId) {
                       return pageOf(contract::pathOf(routes::projectEnvironments, projectId),
                                     {.limit = maxEnvironments});
                   }),
      allEnvironments(people, PagesAt{routes::environments}),
      environment(people, callAt(routes::environment)),
      createEnvironment(people, creationAt(routes::environments)),
      setTargets(people,
                 [](const QUuid &id, const std::vector<api::EnvironmentTarget> &targets,
                    const EntityTag &tag) {
                     return change(contract::pathOf(routes::environmentTargets, id),
                                   api::changeBody(api::Environment{.targets = targets}), tag);
                 }),
      setEnvironmentType(
          people,
          [](const QUuid &id, const api::Word<api::EnvironmentType> &type, const EntityTag &tag) {
              return change(contract::pathOf(routes::environmentType, id),
                            api::changeBody(api::EnvironmentTypeEdit{type}), tag);
          }),
      setWatch(people, watchCall), removeEnvironment(people, deletionAt(routes::environment))
{}

} // namespace sb::client
