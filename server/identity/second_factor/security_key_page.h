// The page where people use a security key. It is the only login page with a script.
#pragma once

#include "server/platform/http/response.h"

namespace sb::handlers {

/// `challenge` is the login challenge, in base64url.
[[nodiscard]] http::Response securityKeyPage(const QByteArray &challenge);

} // namespace sb::handlers
