#pragma once

#include "server/identity/login/token_admin.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class UserTokenHandler
{
public:
    explicit UserTokenHandler(const services::TokenAdmin &tokens) : m_tokens(tokens) {}

    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response create(const http::Request &request) const;
    [[nodiscard]] http::Response revoke(const http::Request &request) const;
    [[nodiscard]] http::Response revokeAll(const http::Request &request) const;

private:
    const services::TokenAdmin &m_tokens;
};

} // namespace sb::handlers
