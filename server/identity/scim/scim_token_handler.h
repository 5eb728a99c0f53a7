#pragma once

#include "server/identity/scim/scim_tokens.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class ScimTokenHandler
{
public:
    explicit ScimTokenHandler(const services::ScimTokens &tokens) : m_tokens(tokens) {}

    [[nodiscard]] http::Response create(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response revoke(const http::Request &request) const;

private:
    const services::ScimTokens &m_tokens;
};

} // namespace sb::handlers
