// Routes under /api/v1/roles.
#pragma once

#include "server/identity/roles/role_admin.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class RoleHandler
{
public:
    explicit RoleHandler(const services::RoleAdmin &roles) : m_roles(roles) {}

    [[nodiscard]] http::Response create(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response get(const http::Request &request) const;
    [[nodiscard]] http::Response setPermissions(const http::Request &request) const;
    [[nodiscard]] http::Response remove(const http::Request &request) const;

private:
    const services::RoleAdmin &m_roles;
};

} // namespace sb::handlers
