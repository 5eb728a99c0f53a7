// Jobs for users. AgentJobHandler has the calls for agents.
#pragma once

#include "server/execution/job_admin.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class JobHandler
{
public:
    explicit JobHandler(const services::JobAdmin &jobs) : m_jobs(jobs) {}

    [[nodiscard]] http::Response enqueue(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response get(const http::Request &request) const;

private:
    const services::JobAdmin &m_jobs;
};

} // namespace sb::handlers
