// Services and handlers of the login with an identity provider. They always exist, but reject calls
// without SB_OIDC_ISSUER.
#pragma once

#include "server/config/server_config.h"
#include "server/identity/oidc/group_role_handler.h"
#include "server/identity/oidc/oidc_handler.h"
#include "server/identity/oidc/oidc_login.h"
#include "server/identity/oidc/oidc_renewal.h"
#include "server/identity/oidc/user_identity_handler.h"

namespace sb::app {

/// Returns the address to which the provider sends browsers back.
[[nodiscard]] QString callbackUrlFrom(const config::ServerConfig &config);
[[nodiscard]] services::AccountRules accountRulesFrom(const config::ServerConfig &config);

/// Dependencies. All must outlive the services.
struct OidcBase
{
    const config::ServerConfig &config;
    const services::UnitOfWork &unitOfWork;
    const services::FingerprintKey &fingerprints;
    const services::LoginThrottle &throttle;
    const services::PasswordService &passwords;
    const crypto::Jwt &jwt;
    crypto::RandomSource &random;
    const core::Clock &clock;
};

/// Members are constructed in this order, and later ones use earlier ones.
struct OidcServices
{
    explicit OidcServices(const OidcBase &base);
    OidcServices(const OidcServices &) = delete;
    OidcServices &operator=(const OidcServices &) = delete;

    oidc::Provider provider;
    services::OidcLogin logins;
    services::OidcLogout logouts;
    services::OidcRenewal renewal;
    /// Differs from that of other logins only in the lifetime.
    services::SessionService sessions;
    services::IdentityAdmin identities;
    services::GroupRoleAdmin groupRoles;

    handlers::OidcHandler handler;
    handlers::UserIdentityHandler identityHandler;
    handlers::GroupRoleHandler groupRoleHandler;
};

} // namespace sb::app
