#pragma once

#include "server/identity/users/user_admin.h"
#include "server/identity/users/user_details_admin.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class UserHandler
{
public:
    UserHandler(const services::UserAdmin &users, const services::UserDetailsAdmin &details)
        : m_users(users), m_details(details)
    {}

    [[nodiscard]] http::Response me(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response get(const http::Request &request) const;
    [[nodiscard]] http::Response create(const http::Request &request) const;
    [[nodiscard]] http::Response edit(const http::Request &request) const;
    [[nodiscard]] http::Response setEnabled(const http::Request &request) const;
    [[nodiscard]] http::Response setPassword(const http::Request &request) const;
    [[nodiscard]] http::Response unlock(const http::Request &request) const;

private:
    const services::UserAdmin &m_users;
    const services::UserDetailsAdmin &m_details;
};

} // namespace sb::handlers
