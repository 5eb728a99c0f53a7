#pragma once

#include "server/identity/login/password_rules.h"
#include "server/platform/rest/prefer_header.h"

namespace sb::handlers {

/// A preference rather than a body field, which older servers would reject.
[[nodiscard]] inline domain::PasswordStrength requestedStrength(const http::Request &request)
{
    return preferenceOf(request, "strong-password") ? domain::PasswordStrength::Strong
                                                    : domain::PasswordStrength::Any;
}

} // namespace sb::handlers
