// Route table of the server: method, path, authentication, permission and handler of every route.
#pragma once

#include "server/agents/agent_handler.h"
#include "server/app/dry_run_handler.h"
#include "server/app/openapi_handler.h"
#include "server/audit/audit_event_handler.h"
#include "server/events/event_handler.h"
#include "server/execution/agent_job_handler.h"
#include "server/execution/agent_wrap_handler.h"
#include "server/execution/job_handler.h"
#include "server/gitops/argocd_endpoint_handler.h"
#include "server/gitops/gitops_app_mapping_handler.h"
#include "server/gitops/request_gitops_handler.h"
#include "server/identity/login/auth_handler.h"
#include "server/identity/login/user_session_handler.h"
#include "server/identity/login/user_token_handler.h"
#include "server/identity/oidc/group_role_handler.h"
#include "server/identity/oidc/oidc_handler.h"
#include "server/identity/oidc/user_identity_handler.h"
#include "server/identity/roles/permission_handler.h"
#include "server/identity/roles/role_handler.h"
#include "server/identity/roles/user_role_handler.h"
#include "server/identity/scim/scim_handler.h"
#include "server/identity/scim/scim_token_handler.h"
#include "server/identity/second_factor/second_factor_handler.h"
#include "server/identity/second_factor/security_key_handler.h"
#include "server/identity/users/user_handler.h"
#include "server/inventory/agent_secret_handler.h"
#include "server/inventory/secret_handler.h"
#include "server/maintenance/health_handler.h"
#include "server/maintenance/kms_handler.h"
#include "server/platform/http/route.h"
#include "server/policies/policy_handler.h"
#include "server/policies/workflow_handler.h"
#include "server/projects/environment_handler.h"
#include "server/projects/project_handler.h"
#include "server/requests/decide/emergency_handler.h"
#include "server/requests/decide/request_comment_handler.h"
#include "server/requests/query/overview_handler.h"
#include "server/requests/query/simulation_handler.h"
#include "server/requests/request_handler.h"
#include "server/requests/submit/request_undo_handler.h"
#include "server/requests/values/request_wrap_handler.h"
#include "server/requests/values/timed_access_handler.h"
#include "server/requests/values/value_supply_handler.h"

namespace sb::app {

/// All handlers must outlive the route table.
struct Handlers
{
    const handlers::HealthHandler &health;
    const handlers::AuthHandler &auth;
    const handlers::OidcHandler &providerLogin;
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
    const handlers::TimedAccessHandler &requestAccess;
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
