#include "server/app/oidc_services.h"

#include "server/app/browser_pages.h"
#include "server/requests/request_stop.h"
#include "shared/contract/routes.h"

namespace sb::app {

QString callbackUrlFrom(const config::ServerConfig &config)
{
    return config.publicUrl + QString::fromLatin1(contract::routes::oidcCallback);
}

services::AccountRules accountRulesFrom(const config::ServerConfig &config)
{
    return {.createsUsers = config.providerLogin.createsUsers,
            .linksVerifiedEmail = config.providerLogin.linksVerifiedEmail,
            .emergencyUsers = config.passwordLoginOnlyFor.value_or(QStringList()),
            .endRequests = services::endRequestsOfDisabled};
}

namespace {

services::OidcLoginRules rulesFrom(const config::ServerConfig &config)
{
    const config::ProviderLoginSettings &settings = config.providerLogin;
    return {.callbackUrl = callbackUrlFrom(config),
            .scopes = settings.scopes,
            .groupsClaim = settings.groupsClaim,
            .externalIdClaim = settings.externalIdClaim,
            .accounts = accountRulesFrom(config)};
}

} // namespace

OidcServices::OidcServices(const OidcBase &base)
    : provider(base.config.providerLogin.client.clone()), logins({.unitOfWork = base.unitOfWork,
                                                                  .fingerprints = base.fingerprints,
                                                                  .throttle = base.throttle,
                                                                  .passwords = base.passwords,
                                                                  .provider = provider,
                                                                  .random = base.random,
                                                                  .clock = base.clock},
                                                                 rulesFrom(base.config)),
      logouts(base.unitOfWork, provider, base.clock),
      renewal(base.unitOfWork, base.fingerprints, provider, base.config.providerLogin.sessionCheck),
      sessions(base.unitOfWork, base.jwt, base.clock,
               std::min(base.config.tokenLifetime, base.config.providerLogin.maxSessionAge)),
      identities(base.unitOfWork, provider.settings().issuer), groupRoles(base.unitOfWork),
      handler(logins, logouts, sessions,
              {.providerName = base.config.providerLogin.name,
               .publicUrl = base.config.publicUrl,
               .hasPasswords = !base.config.passwordLoginOnlyFor,
               .cookie = sessionCookieFrom(base.config)}),
      identityHandler(identities), groupRoleHandler(groupRoles)
{}

} // namespace sb::app
