// Routes for security keys, in addition to those in routes.h.
#pragma once

namespace sb::contract::routes {

/// A page that users open in a browser.
inline constexpr char securityKeyPage[] = "/security-key";
inline constexpr char securityKeys[] = "/api/v1/auth/second-factor/security-keys";
inline constexpr char securityKeyConfirm[] = "/api/v1/auth/second-factor/security-keys/confirm";
inline constexpr char securityKeyCode[] = "/api/v1/auth/second-factor/security-keys/code";

} // namespace sb::contract::routes
