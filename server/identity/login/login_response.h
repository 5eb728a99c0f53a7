#pragma once

#include "server/identity/login/session_service.h"
#include "server/platform/http/response.h"
#include "server/platform/http/session_cookie.h"

namespace sb::handlers {

/// Builds the response for any route that opens a session for a program.
[[nodiscard]] http::Response loginResponse(const services::OpenedSession &session);

/// Refuses a cookie login unless it was requested by one of this server's own pages. Otherwise,
/// another site could log a person in to an account that it controls.
void requireOwnPage(const http::SessionCookie &cookie, const http::Request &request);
/// Builds the response for any route that opens a session for the web interface. The token is sent
/// in a cookie that scripts can't read.
[[nodiscard]] http::Response cookieResponse(const http::SessionCookie &cookie,
                                            const http::Request &request,
                                            const services::OpenedSession &session);

} // namespace sb::handlers
