// The cookie that holds a browser's login token, out of reach of scripts.
#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

#include <string_view>

namespace sb::http {

struct SessionCookie
{
    /// False if the web pages are turned off. The server then neither sets nor reads the cookie.
    bool isOn = true;
    /// True if browsers reach the server over HTTPS, regardless of the Host header that a proxy
    /// sends.
    bool isHttps = false;
    /// The origin of SB_PUBLIC_URL, or empty.
    QByteArray publicOrigin = {};

    /// Returns the token in the cookie. Only accept it if `isFromOwnPage` is true.
    [[nodiscard]] std::optional<QByteArray> tokenIn(const Request &request) const;
    /// Returns whether the request comes from one of this server's pages. This guards against
    /// cross-site requests, which browsers also attach cookies to. Other sites can't add a custom
    /// header, because the server allows nothing through CORS, and they can't forge a request's
    /// origin.
    [[nodiscard]] bool isFromOwnPage(const Request &request) const;
    /// To remove the cookie, pass an empty token and 0 seconds.
    void set(Response &response, const Request &request, std::string_view token,
             std::int64_t seconds) const;
};

/// Returns the error message for a call that did not come from one of this server's pages.
[[nodiscard]] QString ownPageRule();

} // namespace sb::http
