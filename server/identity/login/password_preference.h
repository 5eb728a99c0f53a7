#pragma once

#include "server/identity/login/password_rules.h"
#include "server/platform/rest/prefer_header.h"

namespace sb::handlers {

/// Returns the password strength that the client asked for. It is sent in the Prefer header,
/// because older servers would reject an unknown field in the body.
[[nodiscard]] inline domain::PasswordStrength requestedStrength(const http::Request &request)
{
    return preferenceOf(request, "strong-password") ? domain::PasswordStrength::Strong
                                                    : domain::PasswordStrength::Any;
}

} // namespace sb::handlers
