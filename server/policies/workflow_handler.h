#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/policies/workflow_admin.h"

namespace sb::handlers {

class WorkflowHandler
{
public:
    explicit WorkflowHandler(const services::WorkflowAdmin &workflows) : m_workflows(workflows) {}

    [[nodiscard]] http::Response create(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response get(const http::Request &request) const;
    /// Returns 204, or 200 with the workflow and its warnings if the caller prefers
    /// `return=representation`.
    [[nodiscard]] http::Response replace(const http::Request &request) const;
    [[nodiscard]] http::Response remove(const http::Request &request) const;

private:
    const services::WorkflowAdmin &m_workflows;
};

} // namespace sb::handlers
