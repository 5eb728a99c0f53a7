#pragma once

#include "server/identity/login/session_service.h"
#include "server/platform/http/response.h"
#include "server/platform/http/session_cookie.h"

namespace sb::handlers {

/// The answer of every route that opens a session for a program.
[[nodiscard]] http::Response loginResponse(const services::OpenedSession &session);

/// Refuses a login for a cookie that no page of this server has asked for. Otherwise another site
/// could log a person in to an account of its own.
void requireOwnPage(const http::SessionCookie &cookie, const http::Request &request);
/// The answer of every route that opens a session for the pages. No script gets the token.
[[nodiscard]] http::Response cookieResponse(const http::SessionCookie &cookie,
                                            const http::Request &request,
                                            const services::OpenedSession &session);

} // namespace sb::handlers
