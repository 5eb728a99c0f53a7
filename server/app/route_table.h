// Route table of the server: method, path, authentication, permission and handler of every route.
#pragma once

#include "server/handlers/agent_handler.h"
#include "server/handlers/agent_job_handler.h"
#include "server/handlers/agent_secret_handler.h"
#include "server/handlers/agent_wrap_handler.h"
#include "server/handlers/argocd_endpoint_handler.h"
#include "server/handlers/audit_event_handler.h"
#include "server/handlers/auth_handler.h"
#include "server/handlers/dry_run_handler.h"
#include "server/handlers/emergency_handler.h"
#include "server/handlers/environment_handler.h"
#include "server/handlers/event_handler.h"
#include "server/handlers/gitops_app_mapping_handler.h"
#include "server/handlers/group_role_handler.h"
#include "server/handlers/health_handler.h"
#include "server/handlers/job_handler.h"
#include "server/handlers/kms_handler.h"
#include "server/handlers/openapi_handler.h"
#include "server/handlers/overview_handler.h"
#include "server/handlers/permission_handler.h"
#include "server/handlers/policy_handler.h"
#include "server/handlers/project_handler.h"
#include "server/handlers/provider_login_handler.h"
#include "server/handlers/request_access_handler.h"
#include "server/handlers/request_comment_handler.h"
#include "server/handlers/request_gitops_handler.h"
#include "server/handlers/request_handler.h"
#include "server/handlers/request_undo_handler.h"
#include "server/handlers/request_wrap_handler.h"
#include "server/handlers/role_handler.h"
#include "server/handlers/scim_handler.h"
#include "server/handlers/scim_token_handler.h"
#include "server/handlers/second_factor_handler.h"
#include "server/handlers/secret_handler.h"
#include "server/handlers/security_key_handler.h"
#include "server/handlers/simulation_handler.h"
#include "server/handlers/user_handler.h"
#include "server/handlers/user_identity_handler.h"
#include "server/handlers/user_role_handler.h"
#include "server/handlers/user_session_handler.h"
#include "server/handlers/user_token_handler.h"
#include "server/handlers/value_supply_handler.h"
#include "server/handlers/workflow_handler.h"
#include "server/http/route.h"

namespace sb::app {

/// All handlers must outlive the route table.
struct Handlers
{
    const handlers::HealthHandler &health;
    const handlers::AuthHandler &auth;
    const handlers::ProviderLoginHandler &providerLogin;
    const handlers::SecondFactorHandler &secondFactors;
    const handlers::SecurityKeyHandler &securityKeys;
    const handlers::UserHandler &users;
    const handlers::UserIdentityHandler &userIdentities;
    const handlers::UserTokenHandler &userTokens;
    const handlers::UserSessionHandler &userSessions;
    const handlers::RoleHandler &roles;
    const handlers::UserRoleHandler &userRoles;
    const handlers::GroupRoleHandler &groupRoles;
    const handlers::ScimHandler &scim;
    const handlers::ScimTokenHandler &scimTokens;
    const handlers::PermissionHandler &permissions;
    const handlers::AuditEventHandler &auditEvents;
    const handlers::EventHandler &events;
    const handlers::EmergencyHandler &emergencies;
    const handlers::RequestHandler &requests;
    const handlers::RequestCommentHandler &requestComments;
    const handlers::RequestAccessHandler &requestAccess;
    const handlers::RequestUndoHandler &requestUndo;
    const handlers::RequestWrapHandler &requestWraps;
    const handlers::ValueSupplyHandler &valueSupply;
    const handlers::OverviewHandler &overview;
    const handlers::WorkflowHandler &workflows;
    const handlers::PolicyHandler &policies;
    const handlers::SimulationHandler &simulation;
    const handlers::ProjectHandler &projects;
    const handlers::EnvironmentHandler &environments;
    const handlers::JobHandler &jobs;
    const handlers::AgentHandler &agents;
    const handlers::KmsHandler &kms;
    const handlers::AgentJobHandler &agentJobs;
    const handlers::AgentWrapHandler &agentWraps;
    const handlers::ArgocdEndpointHandler &argocdEndpoints;
    const handlers::GitopsAppMappingHandler &gitopsAppMappings;
    const handlers::RequestGitopsHandler &requestGitops;
    const handlers::AgentSecretHandler &agentSecrets;
    const handlers::SecretHandler &secrets;
    const handlers::DryRunHandler &dryRun;
    const handlers::OpenApiHandler &openApi;
};

/// Port that serves /metrics.
enum class MetricsPlace { MainPort, OwnPort };

/// When off, the GitOps routes do not exist and return 404.
enum class Gitops { Off, On };

[[nodiscard]] http::RouteTable routeTable(const Handlers &handlers, MetricsPlace metrics,
                                          Gitops gitops);
/// Adds the paths that routes had in earlier versions. They are not part of the API's description.
[[nodiscard]] http::RouteTable withFormerPaths(http::RouteTable table);
/// Returns the route table of the separate metrics listener (SB_METRICS_ADDR).
[[nodiscard]] http::RouteTable metricsRouteTable(const handlers::HealthHandler &health);

} // namespace sb::app
