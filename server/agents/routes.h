#pragma once

namespace sb::services {
class AgentEnrollment;
class AgentLifecycle;
} // namespace sb::services

namespace sb::handlers {

class Routes;

void addAgentEnrollmentRoutes(Routes &routes, const services::AgentEnrollment &enrollment);
void addAgentSecretRoutes(Routes &routes, const services::AgentEnrollment &enrollment);
void addAgentRoutes(Routes &routes, const services::AgentLifecycle &lifecycle);

} // namespace sb::handlers
