#pragma once

#include "server/identity/login/password_service.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/platform/http/session_cookie.h"

namespace sb::handlers {

class AuthHandler
{
public:
    AuthHandler(const services::PasswordService &passwords,
                const services::SessionService &sessions, http::SessionCookie cookie)
        : m_passwords(passwords), m_sessions(sessions), m_cookie(std::move(cookie))
    {}

    [[nodiscard]] http::Response login(const http::Request &request) const;
    [[nodiscard]] http::Response browserLogin(const http::Request &request) const;
    [[nodiscard]] http::Response prove(const http::Request &request) const;
    [[nodiscard]] http::Response logout(const http::Request &request) const;
    [[nodiscard]] http::Response changePassword(const http::Request &request) const;

private:
    [[nodiscard]] services::OpenedSession open(const http::Request &request) const;

    const services::PasswordService &m_passwords;
    const services::SessionService &m_sessions;
    http::SessionCookie m_cookie;
};

} // namespace sb::handlers
