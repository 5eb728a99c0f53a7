// Calls with which an agent claims, renews, releases and completes jobs (docs/agent-protocol.md).
#pragma once

#include "server/execution/idle_agents.h"
#include "server/execution/job_queue.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class AgentJobHandler
{
public:
    explicit AgentJobHandler(const services::JobQueue &jobs) : m_jobs(jobs) {}

    [[nodiscard]] http::Response claim(const http::Request &request) const;
    [[nodiscard]] http::Response renew(const http::Request &request) const;
    [[nodiscard]] http::Response write(const http::Request &request) const;
    [[nodiscard]] http::Response release(const http::Request &request) const;
    [[nodiscard]] http::Response complete(const http::Request &request) const;

private:
    const services::JobQueue &m_jobs;
    mutable services::IdleAgents m_idle;
};

} // namespace sb::handlers
