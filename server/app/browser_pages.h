// The pages for browsers: the files of resources/web. They hold no data, so everybody gets them.
#pragma once

#include "server/config/server_config.h"
#include "server/platform/http/session_cookie.h"
#include "server/platform/rest/routes.h"

namespace sb::app {

[[nodiscard]] http::SessionCookie sessionCookieFrom(const config::ServerConfig &config);
/// Adds the pages and their files. They are not part of the API's description.
void addPages(handlers::Routes &routes);
/// Returns nothing for calls of programs.
[[nodiscard]] std::optional<http::Response> pageForUnknownPath(const http::Request &request);

} // namespace sb::app
