// Creates and connects all services and handlers of a server.
#pragma once

#include "server/app/gitops_services.h"
#include "server/app/oidc_services.h"
#include "server/app/route_table.h"
#include "server/app/scim_services.h"
#include "server/config/server_config.h"
#include "server/events/event_feed.h"
#include "server/execution/job_queue.h"
#include "server/execution/wrap_exchange.h"
#include "server/identity/login/authentication.h"
#include "server/identity/login/password_service.h"
#include "server/identity/login/session_uses.h"
#include "server/identity/login/token_admin.h"
#include "server/identity/roles/grant_admin.h"
#include "server/identity/roles/role_admin.h"
#include "server/identity/second_factor/second_factor_admin.h"
#include "server/identity/second_factor/security_keys.h"
#include "server/identity/users/user_admin.h"
#include "server/identity/users/user_details_admin.h"
#include "server/maintenance/kms_rewrap.h"
#include "server/maintenance/readiness.h"
#include "server/middleware/pipeline.h"
#include "server/platform/crypto/jwt.h"
#include "server/platform/crypto/kms.h"
#include "server/policies/workflow_admin.h"
#include "server/requests/query/overview_query.h"
#include "server/requests/request_expiry.h"
#include "server/requests/values/wrap_reveal.h"
#include "shared/core/clock.h"
#include "shared/crypto/random_source.h"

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

/// Members are constructed in this order, and later ones use earlier ones. Do not reorder them.
struct ServiceSet
{
    ServiceSet(const Foundation &base, services::FingerprintKey fingerprintKey);
    ServiceSet(const ServiceSet &) = delete;
    ServiceSet &operator=(const ServiceSet &) = delete;

    [[nodiscard]] Handlers handlers() const;

    services::FingerprintKey fingerprints;
    core::SystemClock clock;
    crypto::Jwt jwt;
    services::FailedAttempts failedAttempts;
    services::Authentication authentication;
    services::LoginThrottle throttle;
    services::LoginGuard loginGuard;
    services::SecondFactorCheck secondFactorCheck;
    services::PasswordService passwords;
    services::SecondFactorAdmin secondFactors;
    services::SecurityKeys securityKeys;
    services::SessionService sessions;
    OidcServices providerLogin;
    ScimServices scim;
    services::UserAdmin userAdmin;
    services::UserDetailsAdmin userDetailsAdmin;
    services::TokenAdmin tokenAdmin;
    services::SessionAdmin sessionAdmin;
    services::SessionUses sessionUses;
    services::RoleAdmin roleAdmin;
    services::GrantAdmin grantAdmin;
    services::AuditQuery auditQuery;
    services::EventFeed eventFeed;
    services::RequestQuery requestQuery;
    services::OverviewQuery overviewQuery;
    services::RequestSubmission submission;
    services::RequestUndo undo;
    services::RequestDecision decision;
    services::RequestEmergency emergency;
    services::RequestExplainer explainer;
    services::RequestTimeline timeline;
    services::RequestComments comments;
    services::TimedAccess requestAccess;
    services::RequestExpiry expiry;
    services::WrapReveal reveal;
    services::ValueSupply valueSupply;
    services::WorkflowAdmin workflowAdmin;
    services::PolicyAdmin policyAdmin;
    services::PolicySimulation policySimulation;
    services::ProjectAdmin projectAdmin;
    services::EnvironmentAdmin environmentAdmin;
    services::JobAdmin jobAdmin;
    GitopsServices gitops;
    services::JobQueue jobQueue;
    services::WrapExchange wrapExchange;
    services::KmsRewrap kmsRewrap;
    services::AgentEnrollment enrollment;
    services::AgentLifecycle agents;
    services::SecretInventory secretInventory;
    services::Readiness readiness;
    services::IdempotentCalls idempotentCalls;
    services::DryRun dryRun;

    middleware::Admission admission;
    middleware::RateLimit rateLimit;
    middleware::Pipeline pipeline;

    handlers::HealthHandler healthHandler;
    handlers::AuthHandler authHandler;
    handlers::SecondFactorHandler secondFactorHandler;
    handlers::SecurityKeyHandler securityKeyHandler;
    handlers::UserHandler userHandler;
    handlers::UserTokenHandler userTokenHandler;
    handlers::UserSessionHandler userSessionHandler;
    handlers::RoleHandler roleHandler;
    handlers::UserRoleHandler userRoleHandler;
    handlers::PermissionHandler permissionHandler;
    handlers::AuditEventHandler auditEventHandler;
    handlers::EventHandler eventHandler;
    handlers::EmergencyHandler emergencyHandler;
    handlers::RequestHandler requestHandler;
    handlers::RequestCommentHandler requestCommentHandler{comments};
    handlers::TimedAccessHandler requestAccessHandler;
    handlers::RequestUndoHandler requestUndoHandler;
    handlers::RequestWrapHandler requestWrapHandler;
    handlers::ValueSupplyHandler valueSupplyHandler{valueSupply};
    handlers::OverviewHandler overviewHandler;
    handlers::WorkflowHandler workflowHandler;
    handlers::PolicyHandler policyHandler;
    handlers::SimulationHandler simulationHandler{policySimulation};
    handlers::ProjectHandler projectHandler;
    handlers::EnvironmentHandler environmentHandler;
    handlers::JobHandler jobHandler;
    handlers::AgentHandler agentHandler;
    handlers::KmsHandler kmsHandler;
    handlers::AgentJobHandler agentJobHandler;
    handlers::AgentWrapHandler agentWrapHandler;
    handlers::AgentSecretHandler agentSecretHandler;
    handlers::SecretHandler secretHandler;
    handlers::DryRunHandler dryRunHandler;
    handlers::OpenApiHandler openApiHandler;
};

} // namespace sb::app
