// Every path and query parameter of the API, defined once for the server, sb-agent, sbctl and the
// tests.
#pragma once

#include <initializer_list>

#include <QString>
#include <QUuid>

namespace sb::contract {

/// Path templates. `pathOf` replaces the names in braces in order of appearance.
namespace routes {

inline constexpr char healthz[] = "/healthz";
inline constexpr char readyz[] = "/readyz";
inline constexpr char routez[] = "/routez";
inline constexpr char metrics[] = "/metrics";

inline constexpr char login[] = "/api/v1/auth/login";
inline constexpr char logout[] = "/api/v1/auth/logout";
inline constexpr char password[] = "/api/v1/auth/password";
inline constexpr char freshLogin[] = "/api/v1/auth/fresh-login";
inline constexpr char trustLogin[] = "/api/v1/auth/trust-login";
inline constexpr char secondFactor[] = "/api/v1/auth/second-factor";
inline constexpr char secondFactorConfirm[] = "/api/v1/auth/second-factor/confirm";
inline constexpr char secondFactorDisable[] = "/api/v1/auth/second-factor/disable";
inline constexpr char authMethods[] = "/api/v1/auth/methods";
inline constexpr char oidcStart[] = "/api/v1/auth/oidc/start";
inline constexpr char oidcCallback[] = "/api/v1/auth/oidc/callback";
inline constexpr char oidcResult[] = "/api/v1/auth/oidc/result";
inline constexpr char oidcToken[] = "/api/v1/auth/oidc/token";
inline constexpr char oidcFreshLogin[] = "/api/v1/auth/oidc/fresh-login";
inline constexpr char oidcLogout[] = "/api/v1/auth/oidc/logout";
inline constexpr char oidcEndSession[] = "/api/v1/auth/oidc/end-session";
inline constexpr char me[] = "/api/v1/users/me";

inline constexpr char users[] = "/api/v1/users";
inline constexpr char user[] = "/api/v1/users/{id}";
inline constexpr char userEnabled[] = "/api/v1/users/{id}/enabled";
inline constexpr char userPassword[] = "/api/v1/users/{id}/password";
inline constexpr char userUnlock[] = "/api/v1/users/{id}/unlock";
inline constexpr char userEraseName[] = "/api/v1/users/{id}/erase-name";
inline constexpr char userSecondFactor[] = "/api/v1/users/{id}/second-factor";
inline constexpr char userTokens[] = "/api/v1/users/{id}/tokens";
inline constexpr char userToken[] = "/api/v1/users/{id}/tokens/{token_id}";
inline constexpr char userTrusts[] = "/api/v1/users/{id}/trusts";
inline constexpr char userTrust[] = "/api/v1/users/{id}/trusts/{trust_id}";
inline constexpr char userIdentity[] = "/api/v1/users/{id}/identity";
inline constexpr char userSessions[] = "/api/v1/users/{id}/sessions";
inline constexpr char userSession[] = "/api/v1/users/{id}/sessions/{session_id}";
inline constexpr char userRolesOf[] = "/api/v1/users/{id}/roles";

inline constexpr char invitations[] = "/api/v1/invitations";
inline constexpr char invitation[] = "/api/v1/invitations/{id}";
inline constexpr char invitationOpen[] = "/api/v1/invitations/open";
inline constexpr char invitationAccept[] = "/api/v1/invitations/accept";

inline constexpr char roles[] = "/api/v1/roles";
inline constexpr char role[] = "/api/v1/roles/{id}";
inline constexpr char rolePermissions[] = "/api/v1/roles/{id}/permissions";
inline constexpr char userRoles[] = "/api/v1/user-roles";
inline constexpr char userRole[] = "/api/v1/user-roles/{id}";
inline constexpr char groupRoles[] = "/api/v1/group-roles";
inline constexpr char groupRole[] = "/api/v1/group-roles/{id}";

inline constexpr char scimTokens[] = "/api/v1/scim-tokens";
inline constexpr char scimToken[] = "/api/v1/scim-tokens/{id}";
inline constexpr char scimConfig[] = "/api/v1/scim/v2/ServiceProviderConfig";
inline constexpr char scimResourceTypes[] = "/api/v1/scim/v2/ResourceTypes";
inline constexpr char scimResourceType[] = "/api/v1/scim/v2/ResourceTypes/{name}";
inline constexpr char scimSchemas[] = "/api/v1/scim/v2/Schemas";
inline constexpr char scimSchema[] = "/api/v1/scim/v2/Schemas/{name}";
inline constexpr char scimUsers[] = "/api/v1/scim/v2/Users";
inline constexpr char scimUser[] = "/api/v1/scim/v2/Users/{id}";
inline constexpr char scimGroups[] = "/api/v1/scim/v2/Groups";
inline constexpr char scimGroup[] = "/api/v1/scim/v2/Groups/{id}";

inline constexpr char agents[] = "/api/v1/agents";
inline constexpr char agent[] = "/api/v1/agents/{id}";
inline constexpr char agentEnrollments[] = "/api/v1/agents/enrollments";
inline constexpr char agentEnroll[] = "/api/v1/agents/enroll";
inline constexpr char agentRevoke[] = "/api/v1/agents/{id}/revoke";
inline constexpr char agentRotate[] = "/api/v1/agents/{id}/rotate";
inline constexpr char agentPublicKey[] = "/api/v1/agents/{id}/public-key";
inline constexpr char agentLock[] = "/api/v1/agents/{id}/lock";
inline constexpr char agentSecret[] = "/api/v1/agents/{id}/secret";
inline constexpr char agentHeartbeat[] = "/api/v1/agents/{id}/heartbeat";
inline constexpr char agentClaim[] = "/api/v1/agents/{id}/jobs/claim";
inline constexpr char agentJobComplete[] = "/api/v1/agents/{id}/jobs/{job_id}/complete";
inline constexpr char agentJobRenew[] = "/api/v1/agents/{id}/jobs/{job_id}/renew";
inline constexpr char agentJobRelease[] = "/api/v1/agents/{id}/jobs/{job_id}/release";
inline constexpr char agentJobWrite[] = "/api/v1/agents/{id}/jobs/{job_id}/write";
inline constexpr char agentJobValues[] = "/api/v1/agents/{id}/jobs/{job_id}/values";
inline constexpr char agentJobDatabaseUser[] = "/api/v1/agents/{id}/jobs/{job_id}/database-user";
inline constexpr char agentDek[] = "/api/v1/agents/{id}/dek";
inline constexpr char agentSecretsBulk[] = "/api/v1/agents/{id}/secrets/bulk";
inline constexpr char agentWraps[] = "/api/v1/agents/{id}/wraps";
inline constexpr char agentWrap[] = "/api/v1/agents/{id}/wraps/{wrap_id}";

inline constexpr char kms[] = "/api/v1/kms";
inline constexpr char kmsRewrap[] = "/api/v1/kms/rewrap";

inline constexpr char requests[] = "/api/v1/requests";
inline constexpr char requestsRead[] = "/api/v1/requests/read";
inline constexpr char requestsSigned[] = "/api/v1/requests/signed";
inline constexpr char requestsCheck[] = "/api/v1/requests/check";
inline constexpr char requestsPreview[] = "/api/v1/requests/preview";
inline constexpr char requestSets[] = "/api/v1/request-sets";
inline constexpr char requestSetsCheck[] = "/api/v1/request-sets/check";
inline constexpr char changes[] = "/api/v1/changes";
inline constexpr char decisions[] = "/api/v1/decisions";
inline constexpr char decisionsPreview[] = "/api/v1/decisions/preview";
inline constexpr char request[] = "/api/v1/requests/{id}";
inline constexpr char requestApprove[] = "/api/v1/requests/{id}/approve";
inline constexpr char requestReject[] = "/api/v1/requests/{id}/reject";
inline constexpr char requestCancel[] = "/api/v1/requests/{id}/cancel";
inline constexpr char requestUndo[] = "/api/v1/requests/{id}/undo";
inline constexpr char requestComments[] = "/api/v1/requests/{id}/comments";
inline constexpr char requestRedact[] = "/api/v1/requests/{id}/redact";
inline constexpr char requestDecline[] = "/api/v1/requests/{id}/decline";
inline constexpr char requestRevealAgain[] = "/api/v1/requests/{id}/reveal-again";
inline constexpr char requestEndAccess[] = "/api/v1/requests/{id}/end-access";
inline constexpr char requestConfirmRemoval[] = "/api/v1/requests/{id}/confirm-removal";
inline constexpr char requestEmergency[] = "/api/v1/requests/{id}/emergency";
inline constexpr char requestRemind[] = "/api/v1/requests/{id}/remind";
inline constexpr char requestCallEmergency[] = "/api/v1/requests/{id}/call-emergency";
inline constexpr char requestReview[] = "/api/v1/requests/{id}/review";
inline constexpr char requestValues[] = "/api/v1/requests/{id}/values";
inline constexpr char requestLinks[] = "/api/v1/requests/{id}/links";
inline constexpr char wantedValues[] = "/api/v1/wanted-values";
inline constexpr char linkOpen[] = "/api/v1/links/open";
inline constexpr char linkEnter[] = "/api/v1/links/enter";
inline constexpr char requestExplain[] = "/api/v1/requests/{id}/explain";
inline constexpr char requestTimeline[] = "/api/v1/requests/{id}/timeline";
inline constexpr char requestWraps[] = "/api/v1/requests/{id}/wraps";
inline constexpr char requestWrap[] = "/api/v1/requests/{id}/wraps/{wrap_id}";
inline constexpr char requestWrapConsume[] = "/api/v1/requests/{id}/wraps/{wrap_id}/consume";
inline constexpr char reveals[] = "/api/v1/reveals";

inline constexpr char overview[] = "/api/v1/overview";
inline constexpr char requestGitops[] = "/api/v1/requests/{id}/gitops";

inline constexpr char argocdEndpoints[] = "/api/v1/argocd-endpoints";
inline constexpr char argocdEndpoint[] = "/api/v1/argocd-endpoints/{id}";
inline constexpr char argocdEndpointEnabled[] = "/api/v1/argocd-endpoints/{id}/enabled";
inline constexpr char argocdEndpointApps[] = "/api/v1/argocd-endpoints/{id}/discovered-apps";
inline constexpr char gitopsAppMappings[] = "/api/v1/gitops-app-mappings";
inline constexpr char gitopsAppMapping[] = "/api/v1/gitops-app-mappings/{id}";

inline constexpr char jobs[] = "/api/v1/jobs";
inline constexpr char job[] = "/api/v1/jobs/{id}";
inline constexpr char workflows[] = "/api/v1/workflows";
inline constexpr char workflow[] = "/api/v1/workflows/{id}";
inline constexpr char policies[] = "/api/v1/policies";
inline constexpr char policy[] = "/api/v1/policies/{id}";
inline constexpr char policyApprovers[] = "/api/v1/policies/{id}/approvers";
inline constexpr char policiesLint[] = "/api/v1/policies/lint";
inline constexpr char policiesSimulate[] = "/api/v1/policies/simulate";
inline constexpr char coverage[] = "/api/v1/coverage";
inline constexpr char coverageFolders[] = "/api/v1/coverage/folders";
inline constexpr char protections[] = "/api/v1/protections";
inline constexpr char protectionsRemove[] = "/api/v1/protections/remove";
inline constexpr char projects[] = "/api/v1/projects";
inline constexpr char project[] = "/api/v1/projects/{id}";
inline constexpr char projectStatus[] = "/api/v1/projects/{id}/status";
inline constexpr char projectEnvironments[] = "/api/v1/projects/{id}/environments";
inline constexpr char environments[] = "/api/v1/environments";
inline constexpr char environment[] = "/api/v1/environments/{id}";
inline constexpr char environmentTargets[] = "/api/v1/environments/{id}/targets";
inline constexpr char environmentType[] = "/api/v1/environments/{id}/type";
inline constexpr char environmentWatch[] = "/api/v1/environments/{id}/watch";
inline constexpr char stores[] = "/api/v1/stores";
inline constexpr char store[] = "/api/v1/stores/{id}";
inline constexpr char storeDiscovery[] = "/api/v1/stores/{id}/discovery";
inline constexpr char storeDefaultMount[] = "/api/v1/stores/{id}/default-mount";
inline constexpr char storeName[] = "/api/v1/stores/{id}/name";
inline constexpr char storeDropAlias[] = "/api/v1/stores/{id}/drop-alias";
inline constexpr char comparisons[] = "/api/v1/comparisons";
inline constexpr char secretNames[] = "/api/v1/secret-names";
inline constexpr char secrets[] = "/api/v1/secrets";
inline constexpr char secretsSummary[] = "/api/v1/secrets-summary";
inline constexpr char secret[] = "/api/v1/secrets/{id}";
inline constexpr char secretDetails[] = "/api/v1/secrets/{id}/details";
inline constexpr char secretHistory[] = "/api/v1/secrets/{id}/history";
inline constexpr char secretRefresh[] = "/api/v1/secrets/{id}/refresh";
inline constexpr char secretDue[] = "/api/v1/secrets/{id}/due";
inline constexpr char secretWatch[] = "/api/v1/secrets/{id}/watch";
inline constexpr char secretAcknowledge[] = "/api/v1/secrets/{id}/acknowledge";
inline constexpr char permissions[] = "/api/v1/permissions";
inline constexpr char auditEvents[] = "/api/v1/audit-events";
inline constexpr char auditActors[] = "/api/v1/audit-events/actors";
inline constexpr char accessReport[] = "/api/v1/reports/access";
inline constexpr char requestsReport[] = "/api/v1/reports/requests";
inline constexpr char knownValuesReport[] = "/api/v1/reports/known-values";
inline constexpr char events[] = "/api/v1/events";
inline constexpr char dryRun[] = "/api/v1/dry-run";
inline constexpr char apply[] = "/api/v1/apply";
inline constexpr char openApi[] = "/api/v1/openapi.json";

} // namespace routes

/// Names of the path arguments in the templates.
namespace path_names {

inline constexpr char16_t id[] = u"id";
inline constexpr char16_t jobId[] = u"job_id";
inline constexpr char16_t name[] = u"name";
inline constexpr char16_t sessionId[] = u"session_id";
inline constexpr char16_t trustId[] = u"trust_id";
inline constexpr char16_t wrapId[] = u"wrap_id";

} // namespace path_names

namespace query_names {

inline const QString action = QStringLiteral("action");
inline const QString actor = QStringLiteral("actor");
inline const QString agentId = QStringLiteral("agent_id");
inline const QString challenge = QStringLiteral("challenge");
inline const QString changedOutside = QStringLiteral("changed_outside");
inline const QString clusterName = QStringLiteral("cluster_name");
inline const QString correlationId = QStringLiteral("correlation_id");
inline const QString cursor = QStringLiteral("cursor");
inline const QString days = QStringLiteral("days");
inline const QString awaitsMe = QStringLiteral("awaits_me");
inline const QString decidedByMe = QStringLiteral("decided_by_me");
inline const QString dueBefore = QStringLiteral("due_before");
inline const QString email = QStringLiteral("email");
inline const QString environment = QStringLiteral("environment");
inline const QString environmentType = QStringLiteral("environment_type");
inline const QString host = QStringLiteral("host");
inline const QString foldSets = QStringLiteral("fold_sets");
inline const QString idPrefix = QStringLiteral("id_prefix");
inline const QString jobType = QStringLiteral("job_type");
inline const QString key = QStringLiteral("key");
inline const QString label = QStringLiteral("label");
inline const QString left = QStringLiteral("left");
inline const QString limit = QStringLiteral("limit");
inline const QString maxAge = QStringLiteral("max_age");
inline const QString mayDecide = QStringLiteral("may_decide");
inline const QString mayUseEmergency = QStringLiteral("may_use_emergency");
inline const QString runningAccess = QStringLiteral("running_access");
inline const QString withSummary = QStringLiteral("with_summary");
inline const QString withReviews = QStringLiteral("with_reviews");
inline const QString toReview = QStringLiteral("to_review");
inline const QString open = QStringLiteral("open");
inline const QString outcome = QStringLiteral("outcome");
inline const QString port = QStringLiteral("port");
inline const QString program = QStringLiteral("program");
inline const QString project = QStringLiteral("project");
inline const QString offset = QStringLiteral("offset");
inline const QString projectId = QStringLiteral("project_id");
inline const QString provider = QStringLiteral("provider");
inline const QString reference = QStringLiteral("reference");
inline const QString refPrefix = QStringLiteral("ref_prefix");
inline const QString requesterId = QStringLiteral("requester_id");
inline const QString requestId = QStringLiteral("request_id");
inline const QString resource = QStringLiteral("resource");
inline const QString right = QStringLiteral("right");
inline const QString roleId = QStringLiteral("role_id");
inline const QString search = QStringLiteral("search");
inline const QString secretId = QStringLiteral("secret_id");
inline const QString setId = QStringLiteral("set_id");
inline const QString secretName = QStringLiteral("secret_name");
inline const QString since = QStringLiteral("since");
inline const QString sort = QStringLiteral("sort");
inline const QString state = QStringLiteral("state");
inline const QString status = QStringLiteral("status");
inline const QString timeZone = QStringLiteral("time_zone");
inline const QString type = QStringLiteral("type");
inline const QString until = QStringLiteral("until");
inline const QString sealed = QStringLiteral("sealed");
inline const QString userId = QStringLiteral("user_id");
inline const QString withForgotten = QStringLiteral("with_forgotten");
inline const QString withKeys = QStringLiteral("with_keys");
inline const QString withoutJobSteps = QStringLiteral("without_job_steps");

} // namespace query_names

/// The pointer of the error detail that says whether to upgrade the server or the calling program.
inline constexpr QLatin1StringView upgradeAdvicePointer{"User-Agent"};

/// Fills the braces of the template in order. Every argument is percent-encoded. The number of
/// arguments must match the number of braces.
QString pathOf(const char *pathTemplate, std::initializer_list<QString> arguments);
QString pathOf(const char *pathTemplate);
QString pathOf(const char *pathTemplate, const QUuid &id);
QString pathOf(const char *pathTemplate, const QUuid &first, const QUuid &second);

} // namespace sb::contract
