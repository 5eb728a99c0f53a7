#pragma once

namespace sb::services {
class PolicyAdmin;
class WorkflowAdmin;
} // namespace sb::services

namespace sb::handlers {

class Routes;

void addWorkflowRoutes(Routes &routes, const services::WorkflowAdmin &workflows);
void addPolicyRoutes(Routes &routes, const services::PolicyAdmin &policies);

} // namespace sb::handlers
