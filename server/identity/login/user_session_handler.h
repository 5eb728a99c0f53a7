#pragma once

#include "server/identity/login/session_admin.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class UserSessionHandler
{
public:
    explicit UserSessionHandler(const services::SessionAdmin &sessions) : m_sessions(sessions) {}

    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response endOthers(const http::Request &request) const;
    [[nodiscard]] http::Response end(const http::Request &request) const;

private:
    const services::SessionAdmin &m_sessions;
};

} // namespace sb::handlers
