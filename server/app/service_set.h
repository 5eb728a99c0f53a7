// Creates and connects all services of a server.
#pragma once

#include "server/agents/agent_enrollment.h"
#include "server/agents/agent_lifecycle.h"
#include "server/audit/audit_query.h"
#include "server/audit/report_export.h"
#include "server/config/server_config.h"
#include "server/events/event_feed.h"
#include "server/events/event_listener.h"
#include "server/execution/idle_agents.h"
#include "server/execution/job_admin.h"
#include "server/execution/job_queue.h"
#include "server/execution/queue_watch.h"
#include "server/execution/wrap_exchange.h"
#include "server/gitops/application_discovery.h"
#include "server/gitops/argocd_endpoint_admin.h"
#include "server/gitops/gitops_fan_out.h"
#include "server/gitops/gitops_mapping_admin.h"
#include "server/gitops/gitops_polling.h"
#include "server/gitops/gitops_status.h"
#include "server/gitops/read_only_transport.h"
#include "server/identity/invitations/invitation_admin.h"
#include "server/identity/invitations/invitation_links.h"
#include "server/identity/login/authentication.h"
#include "server/identity/login/failed_attempts.h"
#include "server/identity/login/login_guard.h"
#include "server/identity/login/login_throttle.h"
#include "server/identity/login/password_service.h"
#include "server/identity/login/session_admin.h"
#include "server/identity/login/session_service.h"
#include "server/identity/login/session_uses.h"
#include "server/identity/login/token_admin.h"
#include "server/identity/oidc/group_role_admin.h"
#include "server/identity/oidc/identity_admin.h"
#include "server/identity/oidc/oidc_login.h"
#include "server/identity/oidc/oidc_logout.h"
#include "server/identity/oidc/oidc_renewal.h"
#include "server/identity/roles/grant_admin.h"
#include "server/identity/roles/removal_advice.h"
#include "server/identity/roles/role_admin.h"
#include "server/identity/routes.h"
#include "server/identity/scim/scim_groups.h"
#include "server/identity/scim/scim_tokens.h"
#include "server/identity/scim/scim_users.h"
#include "server/identity/second_factor/second_factor_admin.h"
#include "server/identity/second_factor/second_factor_check.h"
#include "server/identity/second_factor/security_keys.h"
#include "server/identity/trusts/trust_admin.h"
#include "server/identity/trusts/trust_login.h"
#include "server/identity/users/user_admin.h"
#include "server/identity/users/user_details_admin.h"
#include "server/inventory/plain_settings.h"
#include "server/inventory/secret_inventory.h"
#include "server/inventory/secret_pages.h"
#include "server/inventory/store_admin.h"
#include "server/maintenance/kms_rewrap.h"
#include "server/maintenance/readiness.h"
#include "server/middleware/admission.h"
#include "server/middleware/pipeline.h"
#include "server/middleware/rate_limit.h"
#include "server/platform/common/concurrency_limit.h"
#include "server/platform/crypto/jwt.h"
#include "server/platform/crypto/kms.h"
#include "server/platform/database/migrator.h"
#include "server/platform/transactions/dry_run.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/platform/transactions/idempotent_calls.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/policies/coverage/coverage_query.h"
#include "server/policies/policy_admin.h"
#include "server/policies/policy_findings.h"
#include "server/policies/protection/protection_admin.h"
#include "server/policies/workflow_admin.h"
#include "server/projects/environment_admin.h"
#include "server/projects/project_admin.h"
#include "server/requests/compare/comparisons.h"
#include "server/requests/confirm/decision_service.h"
#include "server/requests/decide/request_comments.h"
#include "server/requests/decide/request_decision.h"
#include "server/requests/decide/request_emergency.h"
#include "server/requests/query/overview_query.h"
#include "server/requests/query/policy_simulation.h"
#include "server/requests/query/request_explanation.h"
#include "server/requests/query/request_query.h"
#include "server/requests/query/request_timeline.h"
#include "server/requests/query/request_watch.h"
#include "server/requests/request_expiry.h"
#include "server/requests/submit/merged_requests.h"
#include "server/requests/submit/request_submission.h"
#include "server/requests/submit/request_undo.h"
#include "server/requests/submit/set_submission.h"
#include "server/requests/submit/signed_submission.h"
#include "server/requests/values/timed_access.h"
#include "server/requests/values/value_supply.h"
#include "server/requests/values/wrap_reveal.h"
#include "shared/core/clock.h"
#include "shared/crypto/random_source.h"
#include "shared/outbound/https_client.h"
#include "shared/outbound/network_rules.h"
#include "shared/outbound/oidc/provider.h"

#include <algorithm>
#include <functional>

namespace sb::app {

/// Dependencies of the services. All must outlive the services.
struct Foundation
{
    const config::ServerConfig &config;
    const storage::Database &database;
    const storage::Migrator &migrator;
    crypto::Kms &kms;
    crypto::RandomSource &random;
    const services::UnitOfWork &unitOfWork;
    const services::AuditLog &auditLog;
    services::CommitObserver &observer;
    /// Returns the response body of GET /metrics.
    std::function<QByteArray()> metricsText;
};

/// Returns the URL that the identity provider redirects browsers back to.
[[nodiscard]] QString callbackUrlFrom(const config::ServerConfig &config);

/// Members are constructed in declaration order, and later ones depend on earlier ones. Those with
/// more elaborate settings are initialized in the constructor.
struct ServiceSet
{
    ServiceSet(const Foundation &base, services::FingerprintKey fingerprintKey);
    ServiceSet(const ServiceSet &) = delete;
    ServiceSet &operator=(const ServiceSet &) = delete;

    const config::ServerConfig &config;
    const services::UnitOfWork &unitOfWork;
    crypto::Kms &kms;
    crypto::RandomSource &random;
    std::function<QByteArray()> metricsText;
    services::FingerprintKey fingerprints;
    core::SystemClock clock;

    crypto::Jwt jwt;
    handlers::LoginOffer loginOffer;
    services::FailedAttempts failedAttempts{unitOfWork, fingerprints};
    domain::PasswordLogins passwordLogins{.isOn = config.hasPasswordLogin,
                                          .hasProvider =
                                              !config.providerLogin.client.issuer.isEmpty(),
                                          .emergencyUsers = config.emergencyUsers};
    services::Authentication authentication{unitOfWork,
                                            jwt,
                                            clock,
                                            failedAttempts,
                                            {.requiresSecondFactor = config.requiresSecondFactor,
                                             .hasProvider = passwordLogins.hasProvider}};
    services::LoginThrottle throttle{unitOfWork, config.loginsPerMinute};
    services::LoginGuard loginGuard{fingerprints, config.loginFailureLimit};
    services::SecondFactorCheck secondFactorCheck;
    services::PasswordService passwords{{.unitOfWork = unitOfWork,
                                         .fingerprints = fingerprints,
                                         .failedAttempts = failedAttempts,
                                         .throttle = throttle,
                                         .guard = loginGuard,
                                         .secondFactors = secondFactorCheck,
                                         .logins = passwordLogins}};
    services::SecondFactorAdmin secondFactors;
    services::SecurityKeys securityKeys;
    services::SessionService sessions{unitOfWork, jwt, clock, config.tokenLifetime};

    oidc::Provider provider{config.providerLogin.client.clone()};
    services::OidcLogin oidcLogin;
    services::OidcLogout oidcLogout{unitOfWork, provider, clock};
    services::OidcRenewal oidcRenewal{unitOfWork, fingerprints, provider,
                                      config.providerLogin.sessionCheck};
    services::SessionService oidcSessions{
        unitOfWork, jwt, clock, std::min(config.tokenLifetime, config.providerLogin.maxSessionAge)};
    services::IdentityAdmin identities{unitOfWork, provider.settings().issuer,
                                       config.emergencyUsers};
    services::GroupRoleAdmin groupRoles{unitOfWork};
    services::ScimTokens scimTokens{unitOfWork, random, failedAttempts};
    services::ScimUsers scimUsers;
    services::ScimGroups scimGroups{unitOfWork};

    services::UserAdmin userAdmin;
    services::UserDetailsAdmin userDetailsAdmin;
    services::InvitationAdmin invitationAdmin;
    services::InvitationLinks invitationLinks{unitOfWork, fingerprints};
    services::TokenAdmin tokenAdmin{unitOfWork, random, passwordLogins.hasProvider};
    services::TrustAdmin trustAdmin{unitOfWork, !config.publicUrl.isEmpty()};
    services::TrustLogin trustLogin{{.unitOfWork = unitOfWork,
                                     .failedAttempts = failedAttempts,
                                     .throttle = throttle,
                                     .random = random,
                                     .clock = clock,
                                     .audience = config.publicUrl,
                                     .networks = {.allowed = config.outboundAllow}}};
    services::SessionAdmin sessionAdmin{unitOfWork};
    services::SessionUses sessionUses{unitOfWork};
    services::RoleAdmin roleAdmin{unitOfWork};
    services::GrantAdmin grantAdmin{unitOfWork};
    services::RemovalAdvice removalAdvice{unitOfWork, services::PolicyFindings::shortages};

    services::ProjectAdmin projectAdmin{unitOfWork};
    services::EnvironmentAdmin environmentAdmin;
    services::WorkflowAdmin workflowAdmin;
    services::PolicyAdmin policyAdmin{unitOfWork};
    services::CoverageQuery coverageQuery{unitOfWork};
    services::AgentEnrollment enrollment{unitOfWork, random, &failedAttempts};
    services::AgentLifecycle agents{unitOfWork};
    services::AuditQuery auditQuery{unitOfWork};
    services::StoreAdmin storeAdmin{unitOfWork, config.sweeps.discover,
                                    services::recheckMergedRequests};
    services::SecretInventory secretInventory{unitOfWork};
    services::PlainSettings plainSettings{fingerprints};
    services::SecretPages secretPages{unitOfWork, plainSettings};
    services::ReportExport reports{
        unitOfWork, passwordLogins,
        std::bind_front(&services::PlainSettings::shownKeys, &plainSettings)};

    services::ValueChecker valueChecker =
        config.checksValues ? services::ValueChecker(fingerprints) : services::ValueChecker();
    services::RequestQuery requestQuery{unitOfWork,
                                        services::PlainChanges(plainSettings, fingerprints),
                                        !config.notifications.mail.url.isEmpty(), valueChecker};
    services::Comparisons comparisons{unitOfWork, plainSettings};
    services::OverviewQuery overviewQuery{unitOfWork, clock};
    services::RequestSubmission submission;
    services::RequestUndo undo{unitOfWork, submission};
    services::SignedSubmission signedSubmission{unitOfWork, submission, undo};
    services::SetSubmission setSubmission{unitOfWork, submission, undo};
    services::PolicySimulation policySimulation{unitOfWork, submission};
    services::RequestDecision decision{unitOfWork, requestQuery};
    services::RequestEmergency emergency{unitOfWork, requestQuery};
    services::DecisionService decisions{unitOfWork, requestQuery, decision, emergency};
    services::RequestExplainer explainer{unitOfWork, requestQuery};
    services::RequestTimeline timeline{unitOfWork};
    services::RequestComments comments;
    services::TimedAccess timedAccess{unitOfWork, submission, requestQuery};
    services::RequestExpiry expiry{unitOfWork};
    services::WrapReveal reveal{unitOfWork, kms};
    services::ValueSupply valueSupply;

    // These exist, but are unused, when SB_GITOPS_ENABLED is off.
    outbound::HttpsClient https{outbound::NetworkRules{.allowed = config.outboundAllow}};
    gitops::ReadOnlyTransport argocd{https, config.gitops.httpTimeout};
    services::GitopsFanOut gitopsFanOut;
    services::ArgocdEndpointAdmin argocdEndpoints{unitOfWork, kms};
    services::GitopsMappingAdmin gitopsMappings{unitOfWork};
    services::ApplicationDiscovery applicationDiscovery{unitOfWork, kms, argocd};
    services::GitopsStatus gitopsStatus{unitOfWork};
    services::GitopsPolling gitopsPolling;

    services::JobAdmin jobAdmin{unitOfWork};
    services::JobQueue jobQueue;
    services::IdleAgents idleAgents;
    services::QueueWatch queueWatch{unitOfWork};
    services::WrapExchange wrapExchange{unitOfWork, kms, fingerprints};
    services::KmsRewrap kmsRewrap{unitOfWork, kms};
    services::Readiness readiness;
    std::shared_ptr<memory::Budget> memoryBudget = std::make_shared<memory::Budget>();
    services::EventFeed eventFeed{unitOfWork, *memoryBudget};
    services::ListenerParts listenerParts{
        .unitOfWork = unitOfWork, .authentication = authentication, .feed = eventFeed};
    services::ConcurrencyLimit listeners;
    services::RequestWatch requestWatch;

    services::IdempotentCalls idempotentCalls;
    services::DryRun dryRun;
    services::ProtectionAdmin protectionAdmin{{.unitOfWork = unitOfWork,
                                               .dryRun = dryRun,
                                               .projects = projectAdmin,
                                               .environments = environmentAdmin,
                                               .roles = roleAdmin,
                                               .grants = grantAdmin,
                                               .groupRoles = groupRoles,
                                               .workflows = workflowAdmin,
                                               .policies = policyAdmin}};
    middleware::Admission admission;
    middleware::RateLimit rateLimit{unitOfWork, config.requestsPerMinute};
    middleware::Pipeline pipeline;
};

} // namespace sb::app
