// The page on which people use a security key. It is the only one with a script.
#pragma once

#include "server/platform/http/response.h"

namespace sb::handlers {

/// `challenge` is for a login, in base64url.
[[nodiscard]] http::Response securityKeyPage(const QByteArray &challenge);

} // namespace sb::handlers
