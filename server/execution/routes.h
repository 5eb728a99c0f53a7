#pragma once

namespace sb::services {
class IdleAgents;
class JobAdmin;
class JobQueue;
class QueueWatch;
class WrapExchange;
} // namespace sb::services

namespace sb::handlers {

class Routes;

void addJobRoutes(Routes &routes, const services::JobAdmin &jobs);
void addClaimRoutes(Routes &routes, const services::JobQueue &jobs,
                    services::IdleAgents &idleAgents, services::QueueWatch &queueWatch,
                    const services::WrapExchange &exchange);
void addJobResultRoutes(Routes &routes, const services::JobQueue &jobs,
                        const services::WrapExchange &exchange);
void addAgentWrapRoutes(Routes &routes, const services::WrapExchange &exchange);

} // namespace sb::handlers
