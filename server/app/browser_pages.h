// Serves the web app from the files in resources/web. They contain no data, so they don't require a
// login.
#pragma once

#include "server/config/server_config.h"
#include "server/platform/http/session_cookie.h"
#include "server/platform/rest/routes.h"

namespace sb::app {

[[nodiscard]] http::SessionCookie sessionCookieFrom(const config::ServerConfig &config);
/// Adds the routes for the pages and their files. These aren't part of the API description.
void addPages(handlers::Routes &routes);
/// Returns a 404 page for browsers, or std::nullopt if the request comes from an API client.
[[nodiscard]] std::optional<http::Response> pageForUnknownPath(const http::Request &request);

} // namespace sb::app
