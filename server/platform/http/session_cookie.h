// The cookie in which a browser keeps its login token, where no script can read it.
#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

#include <string_view>

namespace sb::http {

struct SessionCookie
{
    /// Without the pages, the server neither sets nor reads the cookie.
    bool isOn = true;
    /// Browsers reach the server with HTTPS, whatever the header Host of a proxy says.
    bool isHttps = false;
    /// The origin of SB_PUBLIC_URL, or empty.
    QByteArray publicOrigin = {};

    /// Returns the token in the cookie. It counts only if `isFromOwnPage`.
    [[nodiscard]] std::optional<QByteArray> tokenIn(const Request &request) const;
    /// Browsers add cookies to calls that other sites make. These cannot add a header of their own,
    /// because the server allows nothing by CORS, and cannot forge where a call comes from.
    [[nodiscard]] bool isFromOwnPage(const Request &request) const;
    /// An empty token for 0 seconds removes the cookie.
    void set(Response &response, const Request &request, std::string_view token,
             std::int64_t seconds) const;
};

/// What a caller lacks whose call is not from a page of this server.
[[nodiscard]] QString ownPageRule();

} // namespace sb::http
