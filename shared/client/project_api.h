// Typed client for projects and their environments.
#pragma once

#include "shared/api/project.h"
#include "shared/client/typed_response.h"

namespace sb::client {

class ProjectApi
{
public:
    /// `broker` must outlive this object.
    explicit ProjectApi(const BrokerClient &broker);

    const Method<Page<api::Project>, PageRequest> list;
    const Method<api::Project, api::Project, KeyText> create;
    const Method<void, QUuid, bool> setActive;

    /// Returns the environments of a project.
    const Method<Page<api::Environment>, QUuid> environments;
    /// Returns the environments of all projects.
    const Method<Page<api::Environment>, PageRequest> allEnvironments;
    const Method<Versioned<api::Environment>, QUuid> environment;
    /// Creates the environment, but not its targets.
    const Method<api::Environment, api::Environment, KeyText> createEnvironment;
    const Method<void, QUuid, std::vector<api::EnvironmentTarget>, EntityTag> setTargets;
    const Method<void, QUuid, api::OpenEnum<api::EnvironmentType>, EntityTag> setEnvironmentType;
    /// Replaces all of the environment's monitoring settings.
    const Method<void, QUuid, api::WatchRule, EntityTag> setWatch;
    const Method<void, QUuid> removeEnvironment;
};

} // namespace sb::client
