#pragma once

namespace sb::services {
class ApplicationDiscovery;
class ArgocdEndpointAdmin;
class GitopsMappingAdmin;
class GitopsStatus;
} // namespace sb::services

namespace sb::handlers {

class Routes;

void addArgocdEndpointRoutes(Routes &routes, const services::ArgocdEndpointAdmin &endpoints,
                             const services::ApplicationDiscovery &discovery);
void addGitopsRoutes(Routes &routes, const services::GitopsMappingAdmin &mappings,
                     const services::GitopsStatus &status);

} // namespace sb::handlers
