#include "server/app/route_table.h"

#include "server/agents/routes.h"
#include "server/app/apply_routes.h"
#include "server/app/dry_run_routes.h"
#include "server/audit/routes.h"
#include "server/events/routes.h"
#include "server/execution/routes.h"
#include "server/gitops/routes.h"
#include "server/identity/routes.h"
#include "server/inventory/routes.h"
#include "server/locks/routes.h"
#include "server/maintenance/routes.h"
#include "server/openapi/body_schemas.h"
#include "server/openapi/openapi_document.h"
#include "server/policies/routes.h"
#include "server/projects/routes.h"
#include "server/requests/routes.h"
#include "shared/crypto/sha256.h"

#include <future>

#include <QJsonDocument>

namespace sb::app {

namespace {

void addOpenApiRoute(handlers::Routes &routes)
{
    // The document is generated on first use, so that it doesn't delay startup.
    const std::shared_future<http::Response> document =
        std::async(std::launch::deferred, [&table = routes.table] {
            auto response = http::Response::json(
                QJsonDocument(openapi::openApiDocument(table, openapi::embeddedDescription()))
                    .toJson(QJsonDocument::Compact));
            // The ETag is a hash of the body, so it's the same on all servers of the same version.
            const QByteArray tag = crypto::sha256(response.body).toHex().first(32);
            response.headers.emplace_back("ETag", '"' + tag + '"');
            return response;
        });
    routes.get(contract::routes::openApi,
               {.auth = http::AuthClass::Public,
                .workerPool = http::WorkerPool::Loop,
                .bodyLimit = 0,
                // Clients may cache the document but must revalidate it with its ETag.
                .cacheControl = "no-cache"},
               [document](const http::Request &) { return document.get(); });
}

void addIdentityRoutes(handlers::Routes &routes, const ServiceSet &set)
{
    addLoginRoutes(routes, set.passwords, set.sessions, set.loginOffer.cookie);
    addSecondFactorRoutes(routes, set.secondFactors);
    addSecurityKeyRoutes(routes, set.securityKeys);
    addOidcLoginRoutes(routes, set.oidcLogin, set.oidcSessions, set.loginOffer);
    addOidcLogoutRoutes(routes, set.oidcLogin, set.oidcLogout, set.loginOffer);
    addUserRoutes(routes, set.userAdmin, set.userDetailsAdmin, set.identities, set.removalAdvice);
    addInvitationRoutes(routes, set.invitationAdmin, set.invitationLinks);
    addUserIdentityRoutes(routes, set.identities, set.removalAdvice);
    addTokenRoutes(routes, set.tokenAdmin);
    addTrustRoutes(routes, set.trustAdmin, set.trustLogin);
    addSessionRoutes(routes, set.sessionAdmin);
    addRoleRoutes(routes, set.roleAdmin, set.removalAdvice);
    addGrantRoutes(routes, set.grantAdmin, set.removalAdvice);
    addGroupRoleRoutes(routes, set.groupRoles, set.removalAdvice);
    addScimTokenRoutes(routes, set.scimTokens);
    addScimRoutes(routes, set.scimUsers, set.scimGroups, set.config.publicUrl);
}

void addRequestRoutes(handlers::Routes &routes, ServiceSet &set)
{
    const QString &pagesUrl = set.config.pagesUrl;
    addSubmitRoutes(routes, set.submission, set.undo, set.requestQuery, pagesUrl);
    addSignedSubmitRoutes(routes, set.signedSubmission, pagesUrl);
    addSetRoutes(routes, set.setSubmission, pagesUrl);
    addLockRoutes(routes, set.unitOfWork);
    addRequestQueryRoutes(routes, set.requestQuery, set.explainer, set.timeline, set.requestWatch,
                          pagesUrl);
    addDecisionRoutes(routes, set.decision, set.requestQuery, pagesUrl);
    addTimedAccessRoutes(routes, set.timedAccess, set.requestQuery, pagesUrl);
    addDatabaseUserRoutes(routes, set.unitOfWork, set.requestQuery, pagesUrl);
    addCommentRoutes(routes, set.comments);
    addOverviewRoutes(routes, set.overviewQuery);
    addConfirmationRoutes(routes, set.decisions, pagesUrl);
    addEmergencyRoutes(routes, set.emergency, set.requestQuery, pagesUrl);
    addReminderRoutes(routes, set.unitOfWork, set.requestQuery, pagesUrl);
    addRevealRoutes(routes, set.reveal);
    addValueSupplyRoutes(routes, set.valueSupply);
    addSimulationRoutes(routes, set.policySimulation);
}

/// Requires a fresh login for every edit whose permission controls who can do what. This is done
/// centrally so that a new route can't miss it.
void markAdministration(http::RouteTable &table)
{
    namespace permissions = model::permissions;
    static const QStringList powers{permissions::userEdit,     permissions::userRoleEdit,
                                    permissions::roleEdit,     permissions::policyEdit,
                                    permissions::workflowEdit, permissions::agentMint};
    for (http::Route &route : table) {
        const bool isEdit =
            route.method != http::Method::Get && route.path != contract::routes::policiesSimulate;
        if (isEdit && powers.contains(route.permission))
            route.needsFreshLogin = true;
    }
}

} // namespace

void addApiRoutes(handlers::Routes &routes, ServiceSet &set)
{
    addHealthRoutes(routes, set.readiness);
    if (!set.config.metricsListen)
        addMetricsRoute(routes, set.metricsText, true);
    addOpenApiRoute(routes);
    addAuditRoutes(routes, set.auditQuery, set.unitOfWork, set.authentication);
    addReportRoutes(routes, set.reports);
    addEventRoutes(routes, set.listenerParts, set.listeners);
    addIdentityRoutes(routes, set);
    addRequestRoutes(routes, set);
    addWorkflowRoutes(routes, set.workflowAdmin);
    addPolicyRoutes(routes, set.policyAdmin);
    addProtectionRoutes(routes, set.protectionAdmin);
    addCoverageRoutes(routes, set.coverageQuery);
    addProjectRoutes(routes, set.projectAdmin);
    addEnvironmentRoutes(routes, set.environmentAdmin);
    addDryRunRoute(routes, {.dryRun = set.dryRun,
                            .policies = set.policyAdmin,
                            .coverage = set.coverageQuery,
                            .refusal = &middleware::Pipeline::refuseInner,
                            .pipeline = [&set](http::Request &request) {
                                return set.pipeline.handleInner(request);
                            }});
    addApplyRoute(routes, {.unitOfWork = set.unitOfWork,
                           .check = &middleware::Admission::checkActor,
                           .perform = [&set](http::Request &request) {
                               return set.pipeline.performInner(request);
                           }});
    addJobRoutes(routes, set.jobAdmin);
    addAgentEnrollmentRoutes(routes, set.enrollment);
    addAgentRoutes(routes, set.agents);
    addAgentSecretRoutes(routes, set.enrollment);
    addKmsRoutes(routes, set.kmsRewrap);
    addStoreRoutes(routes, set.storeAdmin);
    addSecretRoutes(routes, set.secretInventory);
    addSecretPageRoutes(routes, set.secretPages, set.config.pagesUrl);
    addSecretHistoryRoutes(routes, set.unitOfWork);
    addPreviewRoutes(routes, set.unitOfWork);
    addComparisonRoutes(routes, set.comparisons, set.requestWatch);
    addClaimRoutes(routes, set.jobQueue, set.idleAgents, set.queueWatch, set.wrapExchange);
    addJobResultRoutes(routes, set.jobQueue, set.wrapExchange);
    addAgentWrapRoutes(routes, set.wrapExchange);
    addDiscoveryRoutes(routes, set.unitOfWork);
    if (set.config.gitops.enabled) {
        addArgocdEndpointRoutes(routes, set.argocdEndpoints, set.applicationDiscovery);
        addGitopsRoutes(routes, set.gitopsMappings, set.gitopsStatus);
    }
    http::findItems(routes.table);
    markAdministration(routes.table);
    openapi::holdBodiesToSchemas(routes.table);
}

} // namespace sb::app
