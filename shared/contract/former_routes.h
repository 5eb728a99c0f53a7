// The paths that some routes had in earlier versions. Every server supports them, but the API
// description shows only the current ones. Our own programs still use the former paths, because
// people upgrade a client before they upgrade the server.
#pragma once

#include "shared/contract/fresh_login_routes.h"
#include "shared/contract/routes.h"
#include "shared/contract/security_key_routes.h"

#include <array>
#include <utility>

namespace sb::contract::routes {

/// Pairs of current and former path for each renamed route.
inline constexpr std::array<std::pair<const char *, const char *>, 4> formerPaths{
    {{freshLogin, proof},
     {oidcFreshLogin, oidcProof},
     {securityKeyConfirm, "/api/v1/auth/security-key"},
     {securityKeyCode, "/api/v1/auth/security-key/login"}}};

} // namespace sb::contract::routes
