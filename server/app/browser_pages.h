// Connects the pages for browsers to the server.
#pragma once

#include "server/config/server_config.h"
#include "server/platform/http/route.h"
#include "server/platform/http/session_cookie.h"

namespace sb::app {

[[nodiscard]] http::SessionCookie sessionCookieFrom(const config::ServerConfig &config);
/// Adds the pages and their files. They are not part of the API's description.
void addPages(http::RouteTable &table);
/// Returns nothing for calls of programs.
[[nodiscard]] std::optional<http::Response> pageForUnknownPath(const http::Request &request);

} // namespace sb::app
