#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/projects/project_admin.h"

namespace sb::handlers {

class ProjectHandler
{
public:
    explicit ProjectHandler(const services::ProjectAdmin &projects) : m_projects(projects) {}

    [[nodiscard]] http::Response create(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response get(const http::Request &request) const;
    [[nodiscard]] http::Response setStatus(const http::Request &request) const;

private:
    const services::ProjectAdmin &m_projects;
};

} // namespace sb::handlers
