#pragma once

#include "server/identity/oidc/oidc_login.h"
#include "server/identity/oidc/oidc_logout.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/platform/http/session_cookie.h"

namespace sb::handlers {

/// What the handler tells people about the ways to log in.
struct LoginOffer
{
    /// Name of the identity provider for people.
    QString providerName = {};
    /// The server's address for people. Empty if it is not configured.
    QString publicUrl = {};
    /// Whether everybody can use a password.
    bool hasPasswords = true;
    http::SessionCookie cookie = {};
};

class OidcHandler
{
public:
    /// The references must outlive this object.
    OidcHandler(const services::OidcLogin &logins, const services::OidcLogout &logouts,
                const services::SessionService &sessions, LoginOffer offer)
        : m_logins(logins), m_logouts(logouts), m_sessions(sessions), m_offer(std::move(offer))
    {}

    [[nodiscard]] http::Response methods(const http::Request &request) const;
    [[nodiscard]] http::Response start(const http::Request &request) const;
    [[nodiscard]] http::Response callback(const http::Request &request) const;
    [[nodiscard]] http::Response result(const http::Request &request) const;
    [[nodiscard]] http::Response token(const http::Request &request) const;
    [[nodiscard]] http::Response browserLogin(const http::Request &request) const;
    [[nodiscard]] http::Response prove(const http::Request &request) const;
    [[nodiscard]] http::Response logout(const http::Request &request) const;
    [[nodiscard]] http::Response endSession(const http::Request &request) const;

private:
    void requireProvider() const;
    [[nodiscard]] services::OpenedSession open(const http::Request &request) const;
    [[nodiscard]] http::Response redirect(const http::Request &request,
                                          const services::LoginStep &step) const;
    [[nodiscard]] http::Response redirectToResult(const http::Request &request,
                                                  const services::LoginStep &step) const;

    const services::OidcLogin &m_logins;
    const services::OidcLogout &m_logouts;
    const services::SessionService &m_sessions;
    LoginOffer m_offer;
};

} // namespace sb::handlers
