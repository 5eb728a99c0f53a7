#include "server/app/service_set.h"

#include "server/app/browser_pages.h"
#include "server/app/exception_response.h"
#include "server/requests/request_stop.h"
#include "shared/contract/security_key_routes.h"

namespace sb::app {

using namespace Qt::StringLiterals;

QString callbackUrlFrom(const config::ServerConfig &config)
{
    return config.publicUrl + QString::fromLatin1(contract::routes::oidcCallback);
}

namespace {

crypto::Jwt jwtFrom(const config::ServerConfig &config)
{
    if (config.jwtSecretPrevious.isEmpty())
        return crypto::Jwt(config.jwtSecret.clone());
    return crypto::Jwt(config.jwtSecret.clone(), config.jwtSecretPrevious.clone());
}

middleware::AgentCertificates agentCertificatesFrom(const config::ServerConfig &config)
{
    switch (config.tls ? config.tls->agents : config::AgentMtls::Off) {
    case config::AgentMtls::Optional:
        return middleware::AgentCertificates::Optional;
    case config::AgentMtls::Required:
        return middleware::AgentCertificates::Required;
    case config::AgentMtls::Off:
        break;
    }
    return middleware::AgentCertificates::Ignored;
}

middleware::TrustedProxies trustedProxiesFrom(const config::ServerConfig &config)
{
    const bool isForwarded = config.proxyHeader == config::ProxyHeader::Forwarded;
    return {.networks = config.trustedProxies,
            .header = isForwarded ? middleware::ProxyHeader::Forwarded
                                  : middleware::ProxyHeader::XForwardedFor};
}

services::JobLimits jobLimitsFrom(const config::ServerConfig &config)
{
    const auto lease = std::chrono::duration_cast<std::chrono::seconds>(config.jobLease);
    return {.leaseSeconds = static_cast<int>(lease.count()), .maxAttempts = config.jobMaxAttempts};
}

/// Returns the URL of the security key page. Browsers bind security keys to its host, so without a
/// public URL the result is empty and security keys are unavailable.
QString securityKeyPageOf(const config::ServerConfig &config)
{
    return config.publicUrl.isEmpty()
               ? QString()
               : config.publicUrl + QString::fromLatin1(contract::routes::securityKeyPage);
}

/// The issuer includes the host, because people can have entries for several servers in one
/// authenticator app.
services::SecondFactorRules secondFactorRulesFrom(const config::ServerConfig &config)
{
    const QString host = QUrl(config.publicUrl).host();
    const QString name = QStringLiteral("Secret Broker");
    return {.isRequired = config.requiresSecondFactor,
            .issuer = host.isEmpty() ? name : QStringLiteral("%1 (%2)").arg(name, host)};
}

domain::ChannelCapabilities channelCapabilitiesFrom(const config::NotificationSettings &settings)
{
    return {.hasWebhookSecret = !settings.webhookSecret.isEmpty(),
            .hasMailServer = !settings.mail.url.isEmpty()};
}

services::AskCapabilities askCapabilitiesFrom(const config::ServerConfig &config)
{
    return {.hasMailServer = channelCapabilitiesFrom(config.notifications).hasMailServer,
            .pagesUrl = config.pagesUrl};
}

services::InvitationSettings invitationSettingsFrom(const config::ServerConfig &config)
{
    const bool hasProvider = !config.providerLogin.client.issuer.isEmpty();
    return {.hasMailServer = channelCapabilitiesFrom(config.notifications).hasMailServer,
            .pagesUrl = config.pagesUrl,
            .providerLoginUrl = hasProvider ? u"%1/"_s.arg(config.publicUrl) : QString(),
            .providerCreatesUsers = config.providerLogin.createsUsers};
}

/// Event streams may use at most 3/4 of the connections. The rest stays free for other requests.
services::ConcurrencyLimit listenerLimit(const config::ServerConfig &config)
{
    return {std::max(1, config.maxConnections * 3 / 4), config.listenersPerUser};
}

/// Calls that wait for requests share the event streams' connections, but can't take all of them.
services::ConcurrencyLimit watcherLimit(const config::ServerConfig &config)
{
    constexpr int perUser = 50;
    return {config.maxConnections * 2 / 3, perUser};
}

services::AccountRules accountRulesFrom(const config::ServerConfig &config)
{
    return {.createsUsers = config.providerLogin.createsUsers,
            .linksVerifiedEmail = config.providerLogin.linksVerifiedEmail,
            .emergencyUsers = config.emergencyUsers,
            .endRequests = services::endRequestsOfDisabled};
}

services::OidcLoginRules oidcRulesFrom(const config::ServerConfig &config)
{
    const config::ProviderLoginSettings &settings = config.providerLogin;
    return {.callbackUrl = callbackUrlFrom(config),
            .scopes = settings.scopes,
            .groupsClaim = settings.groupsClaim,
            .externalIdClaim = settings.externalIdClaim,
            .accounts = accountRulesFrom(config)};
}

services::GitopsPollLimits pollLimitsFrom(const config::GitopsSettings &settings)
{
    return {.batch = settings.batchSize,
            .interval = settings.pollInterval,
            .httpTimeout = settings.httpTimeout,
            .soak = settings.soak};
}

} // namespace

ServiceSet::ServiceSet(const Foundation &base, services::FingerprintKey fingerprintKey)
    : config(base.config), unitOfWork(base.unitOfWork), kms(base.kms), random(base.random),
      metricsText(base.metricsText), fingerprints(std::move(fingerprintKey)),
      jwt(jwtFrom(config)), loginOffer{.providerName = config.providerLogin.name,
                                       .publicUrl = config.publicUrl,
                                       .hasPasswords = config.hasPasswordLogin,
                                       .cookie = sessionCookieFrom(config)},
      secondFactorCheck(unitOfWork, kms, fingerprints, clock, securityKeyPageOf(config)),
      secondFactors({.unitOfWork = unitOfWork,
                     .kms = kms,
                     .fingerprints = fingerprints,
                     .guard = loginGuard,
                     .passwords = passwords,
                     .codes = secondFactorCheck,
                     .random = random},
                    secondFactorRulesFrom(config)),
      securityKeys({.unitOfWork = unitOfWork,
                    .fingerprints = fingerprints,
                    .failedAttempts = failedAttempts,
                    .throttle = throttle,
                    .passwords = passwords,
                    .random = random,
                    .clock = clock},
                   securityKeyPageOf(config)),
      oidcLogin({.unitOfWork = unitOfWork,
                 .fingerprints = fingerprints,
                 .throttle = throttle,
                 .passwords = passwords,
                 .provider = provider,
                 .random = random,
                 .clock = clock},
                oidcRulesFrom(config)),
      scimUsers(unitOfWork, {.accounts = accountRulesFrom(config),
                             .issuer = config.providerLogin.client.issuer,
                             .isSubject = config.providerLogin.externalIdClaim == "sub"_L1}),
      userAdmin(unitOfWork, random, fingerprints, services::endRequestsOfDisabled),
      userDetailsAdmin(unitOfWork, config.providerLogin.client.issuer, accountRulesFrom(config)),
      invitationAdmin(unitOfWork, random, fingerprints, invitationSettingsFrom(config)),
      environmentAdmin(unitOfWork, channelCapabilitiesFrom(config.notifications)),
      workflowAdmin(unitOfWork, channelCapabilitiesFrom(config.notifications)),
      submission(unitOfWork, kms, requestQuery, askCapabilitiesFrom(config), valueChecker),
      comments(unitOfWork, askCapabilitiesFrom(config).hasMailServer),
      valueSupply(unitOfWork, kms, random, askCapabilitiesFrom(config), valueChecker),
      gitopsPolling(unitOfWork, kms, argocd, pollLimitsFrom(config.gitops)),
      jobQueue(unitOfWork, plainSettings, jobLimitsFrom(config),
               config.gitops.enabled ? &gitopsFanOut : nullptr),
      readiness(base.database, base.migrator, kms, config.kms.checkInterval),
      listeners(listenerLimit(config)), requestWatch(unitOfWork, watcherLimit(config), listeners),
      idempotentCalls(base.database, fingerprints, base.auditLog, &base.observer),
      dryRun(base.database, base.auditLog),
      admission(authentication, scimTokens,
                {.proxies = trustedProxiesFrom(config),
                 .allowUserId = config.allowUserIdParameter,
                 .agentCertificates = agentCertificatesFrom(config),
                 .freshLoginSeconds = config.adminFreshLogin.count(),
                 .cookie = loginOffer.cookie}),
      pipeline({.admission = admission,
                .rateLimit = rateLimit,
                .sessionUses = sessionUses,
                .idempotentCalls = idempotentCalls,
                .unitOfWork = unitOfWork,
                .errorOf = faultResponse})
{}

} // namespace sb::app
