#pragma once

namespace sb::services {
class EnvironmentAdmin;
class ProjectAdmin;
} // namespace sb::services

namespace sb::handlers {

class Routes;

void addProjectRoutes(Routes &routes, const services::ProjectAdmin &projects);
void addEnvironmentRoutes(Routes &routes, const services::EnvironmentAdmin &environments);

} // namespace sb::handlers
