#include "server/app/service_set.h"

#include "server/app/browser_pages.h"
#include "server/app/exception_response.h"
#include "server/requests/request_stop.h"
#include "shared/contract/security_key_routes.h"

namespace sb::app {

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

/// Browsers bind security keys to the host of this address. Without a host there are none.
QString securityKeyPageOf(const config::ServerConfig &config)
{
    return config.publicUrl.isEmpty()
               ? QString()
               : config.publicUrl + QString::fromLatin1(contract::routes::securityKeyPage);
}

/// People can have entries for several servers in one authenticator app.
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

/// Event streams may use at most 3/4 of the connections. The rest stays free for other requests.
services::ConcurrencyLimit listenerPlaces(const config::ServerConfig &config)
{
    return {std::max(1, config.maxConnections * 3 / 4), config.listenersPerUser};
}

} // namespace

ServiceSet::ServiceSet(const Foundation &base, services::FingerprintKey fingerprintKey)
    : fingerprints(std::move(fingerprintKey)), jwt(jwtFrom(base.config)),
      failedAttempts(base.unitOfWork, fingerprints),
      authentication(base.unitOfWork, jwt, clock, failedAttempts, base.config.requiresSecondFactor),
      throttle(base.unitOfWork, base.config.loginsPerMinute),
      loginGuard(fingerprints, base.config.loginFailureLimit),
      secondFactorCheck(base.unitOfWork, base.kms, fingerprints, clock,
                        securityKeyPageOf(base.config)),
      passwords({.unitOfWork = base.unitOfWork,
                 .fingerprints = fingerprints,
                 .failedAttempts = failedAttempts,
                 .throttle = throttle,
                 .guard = loginGuard,
                 .secondFactors = secondFactorCheck,
                 .onlyFor = base.config.passwordLoginOnlyFor}),
      secondFactors({.unitOfWork = base.unitOfWork,
                     .kms = base.kms,
                     .fingerprints = fingerprints,
                     .guard = loginGuard,
                     .passwords = passwords,
                     .codes = secondFactorCheck,
                     .random = base.random},
                    secondFactorRulesFrom(base.config)),
      securityKeys({.unitOfWork = base.unitOfWork,
                    .fingerprints = fingerprints,
                    .failedAttempts = failedAttempts,
                    .throttle = throttle,
                    .passwords = passwords,
                    .random = base.random,
                    .clock = clock},
                   securityKeyPageOf(base.config)),
      sessions(base.unitOfWork, jwt, clock, base.config.tokenLifetime),
      providerLogin({.config = base.config,
                     .unitOfWork = base.unitOfWork,
                     .fingerprints = fingerprints,
                     .throttle = throttle,
                     .passwords = passwords,
                     .jwt = jwt,
                     .random = base.random,
                     .clock = clock}),
      scim(base.config, base.unitOfWork, base.random, failedAttempts),
      userAdmin(base.unitOfWork, base.random, fingerprints, services::endRequestsOfDisabled),
      userDetailsAdmin(base.unitOfWork, base.config.providerLogin.client.issuer,
                       accountRulesFrom(base.config)),
      tokenAdmin(base.unitOfWork, base.random), sessionAdmin(base.unitOfWork),
      sessionUses(base.unitOfWork), roleAdmin(base.unitOfWork), grantAdmin(base.unitOfWork),
      auditQuery(base.unitOfWork), eventFeed(base.unitOfWork), requestQuery(base.unitOfWork),
      overviewQuery(base.unitOfWork, clock),
      submission(base.unitOfWork, base.kms, requestQuery, askCapabilitiesFrom(base.config)),
      undo(base.unitOfWork, submission), decision(base.unitOfWork, requestQuery),
      emergency(base.unitOfWork, requestQuery), explainer(base.unitOfWork, requestQuery),
      timeline(base.unitOfWork),
      comments(base.unitOfWork, askCapabilitiesFrom(base.config).hasMailServer),
      requestAccess(base.unitOfWork, submission, requestQuery), expiry(base.unitOfWork),
      reveal(base.unitOfWork, base.kms),
      valueSupply(base.unitOfWork, base.kms, base.random, askCapabilitiesFrom(base.config)),
      workflowAdmin(base.unitOfWork, channelCapabilitiesFrom(base.config.notifications)),
      policyAdmin(base.unitOfWork), policySimulation(base.unitOfWork, submission),
      projectAdmin(base.unitOfWork), environmentAdmin(base.unitOfWork), jobAdmin(base.unitOfWork),
      gitops(base.config, base.unitOfWork, base.kms),
      jobQueue(base.unitOfWork, jobLimitsFrom(base.config), gitops.fanOutIfEnabled()),
      wrapExchange(base.unitOfWork, base.kms, fingerprints), kmsRewrap(base.unitOfWork, base.kms),
      enrollment(base.unitOfWork, base.random, &failedAttempts), agents(base.unitOfWork),
      secretInventory(base.unitOfWork),
      readiness(base.database, base.migrator, base.kms, base.config.kms.checkInterval),
      idempotentCalls(base.database, fingerprints, base.auditLog, &base.observer),
      dryRun(base.database, base.auditLog),
      admission(authentication, scim.tokens,
                {.proxies = trustedProxiesFrom(base.config),
                 .allowUserId = base.config.allowUserIdParameter,
                 .agentCertificates = agentCertificatesFrom(base.config),
                 .freshLoginSeconds = base.config.adminFreshLogin.count(),
                 .cookie = sessionCookieFrom(base.config)}),
      rateLimit(base.unitOfWork, base.config.requestsPerMinute),
      pipeline({.admission = admission,
                .rateLimit = rateLimit,
                .sessionUses = sessionUses,
                .idempotentCalls = idempotentCalls,
                .unitOfWork = base.unitOfWork,
                .errorOf = faultAnswer}),
      healthHandler(readiness, base.metricsText),
      authHandler(passwords, sessions, sessionCookieFrom(base.config)),
      secondFactorHandler(secondFactors), securityKeyHandler(securityKeys),
      userHandler(userAdmin, userDetailsAdmin), userTokenHandler(tokenAdmin),
      userSessionHandler(sessionAdmin), roleHandler(roleAdmin), userRoleHandler(grantAdmin),
      auditEventHandler(auditQuery, base.unitOfWork, authentication),
      eventHandler(
          {.unitOfWork = base.unitOfWork, .authentication = authentication, .feed = eventFeed},
          listenerPlaces(base.config)),
      emergencyHandler(emergency, base.config.pagesUrl), requestHandler({.submission = submission,
                                                                         .query = requestQuery,
                                                                         .decision = decision,
                                                                         .explainer = explainer,
                                                                         .timeline = timeline},
                                                                        base.config.pagesUrl),
      requestAccessHandler(requestAccess, base.config.pagesUrl),
      requestUndoHandler(undo, base.config.pagesUrl), requestWrapHandler(reveal),
      overviewHandler(overviewQuery), workflowHandler(workflowAdmin), policyHandler(policyAdmin),
      projectHandler(projectAdmin), environmentHandler(environmentAdmin), jobHandler(jobAdmin),
      agentHandler(enrollment, agents), kmsHandler(kmsRewrap), agentJobHandler(jobQueue),
      agentWrapHandler(wrapExchange), agentSecretHandler(secretInventory),
      secretHandler(secretInventory), dryRunHandler(dryRun, policyAdmin)
{}

Handlers ServiceSet::handlers() const
{
    return {.health = healthHandler,
            .auth = authHandler,
            .providerLogin = providerLogin.handler,
            .secondFactors = secondFactorHandler,
            .securityKeys = securityKeyHandler,
            .users = userHandler,
            .userIdentities = providerLogin.identityHandler,
            .userTokens = userTokenHandler,
            .userSessions = userSessionHandler,
            .roles = roleHandler,
            .userRoles = userRoleHandler,
            .groupRoles = providerLogin.groupRoleHandler,
            .scim = scim.handler,
            .scimTokens = scim.tokenHandler,
            .permissions = permissionHandler,
            .auditEvents = auditEventHandler,
            .events = eventHandler,
            .emergencies = emergencyHandler,
            .requests = requestHandler,
            .requestComments = requestCommentHandler,
            .requestAccess = requestAccessHandler,
            .requestUndo = requestUndoHandler,
            .requestWraps = requestWrapHandler,
            .valueSupply = valueSupplyHandler,
            .overview = overviewHandler,
            .workflows = workflowHandler,
            .policies = policyHandler,
            .simulation = simulationHandler,
            .projects = projectHandler,
            .environments = environmentHandler,
            .jobs = jobHandler,
            .agents = agentHandler,
            .kms = kmsHandler,
            .agentJobs = agentJobHandler,
            .agentWraps = agentWrapHandler,
            .argocdEndpoints = gitops.endpointHandler,
            .gitopsAppMappings = gitops.mappingHandler,
            .requestGitops = gitops.requestHandler,
            .agentSecrets = agentSecretHandler,
            .secrets = secretHandler,
            .dryRun = dryRunHandler,
            .openApi = openApiHandler};
}

} // namespace sb::app
