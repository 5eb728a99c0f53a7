#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/projects/environment_admin.h"

namespace sb::handlers {

class EnvironmentHandler
{
public:
    explicit EnvironmentHandler(const services::EnvironmentAdmin &environments)
        : m_environments(environments)
    {}

    [[nodiscard]] http::Response create(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response listOfProject(const http::Request &request) const;
    [[nodiscard]] http::Response get(const http::Request &request) const;
    [[nodiscard]] http::Response remove(const http::Request &request) const;
    [[nodiscard]] http::Response setTargets(const http::Request &request) const;
    [[nodiscard]] http::Response setType(const http::Request &request) const;

private:
    [[nodiscard]] http::Response listOf(const http::Request &request,
                                        const std::optional<QUuid> &projectId) const;

    const services::EnvironmentAdmin &m_environments;
};

} // namespace sb::handlers
