#pragma once

#include "server/identity/oidc/group_role_admin.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class GroupRoleHandler
{
public:
    explicit GroupRoleHandler(const services::GroupRoleAdmin &roles) : m_roles(roles) {}

    [[nodiscard]] http::Response create(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response remove(const http::Request &request) const;

private:
    const services::GroupRoleAdmin &m_roles;
};

} // namespace sb::handlers
