#pragma once

#include "server/identity/roles/grant_admin.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class UserRoleHandler
{
public:
    explicit UserRoleHandler(const services::GrantAdmin &grants) : m_grants(grants) {}

    [[nodiscard]] http::Response create(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response remove(const http::Request &request) const;
    [[nodiscard]] http::Response listOfUser(const http::Request &request) const;

private:
    [[nodiscard]] http::Response listOf(const http::Request &request,
                                        const std::optional<QUuid> &userId) const;

    const services::GrantAdmin &m_grants;
};

} // namespace sb::handlers
