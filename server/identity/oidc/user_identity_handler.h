#pragma once

#include "server/identity/oidc/identity_admin.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class UserIdentityHandler
{
public:
    explicit UserIdentityHandler(const services::IdentityAdmin &identities)
        : m_identities(identities)
    {}

    [[nodiscard]] http::Response get(const http::Request &request) const;
    [[nodiscard]] http::Response link(const http::Request &request) const;
    [[nodiscard]] http::Response unlink(const http::Request &request) const;

private:
    const services::IdentityAdmin &m_identities;
};

} // namespace sb::handlers
