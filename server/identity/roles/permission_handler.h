#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class PermissionHandler
{
public:
    [[nodiscard]] http::Response list(const http::Request &request) const;
};

} // namespace sb::handlers
