#include "server/app/route_table.h"

#include "server/app/identity_routes.h"
#include "server/app/route_binding.h"
#include "server/app/scim_routes.h"
#include "shared/contract/former_routes.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::app {

using http::AuthClass;
using http::Idempotency;
using http::Method;
using http::OverRate;
using http::Route;
using http::WorkerPool;
namespace routes = contract::routes;
namespace names = contract::query_names;
namespace permissions = model::permissions;

namespace {

/// An agent reports its whole inventory in one call: about 50,000 secrets in 32 MiB.
constexpr qint64 bulkBodyLimit = 32 * 1024 * 1024;

Route metricsRoute(const handlers::HealthHandler &health)
{
    return {.method = Method::Get,
            .path = routes::metrics,
            .auth = AuthClass::Public,
            .handler = to(health, &handlers::HealthHandler::metrics),
            .lane = WorkerPool::Loop,
            .bodyLimit = 0,
            .anyQuery = true};
}

void addProbes(http::RouteTable &table, const Handlers &all)
{
    using Health = handlers::HealthHandler;
    table.push_back({.method = Method::Get,
                     .path = routes::healthz,
                     .auth = AuthClass::Public,
                     .handler = to(all.health, &Health::healthz),
                     .lane = WorkerPool::Loop,
                     .bodyLimit = 0,
                     .anyQuery = true});
    for (const auto &[path, probe] :
         {std::pair(routes::readyz, &Health::readyz), std::pair(routes::routez, &Health::routez)})
        table.push_back({.method = Method::Get,
                         .path = path,
                         .auth = AuthClass::Public,
                         .handler = to(all.health, probe),
                         // Readiness does not wait in the request queue, because a busy server is
                         // not down.
                         .lane = WorkerPool::Stream,
                         .bodyLimit = 0,
                         .anyQuery = true});
}

void addDescription(http::RouteTable &table, const Handlers &all)
{
    table.push_back({.method = Method::Get,
                     .path = routes::openApi,
                     .auth = AuthClass::Public,
                     .handler = to(all.openApi, &handlers::OpenApiHandler::get),
                     .lane = WorkerPool::Loop,
                     .bodyLimit = 0,
                     // Clients may cache the document but must revalidate it with its ETag.
                     .cacheControl = "no-cache"});
}

void addUndo(http::RouteTable &table, const Handlers &all)
{
    using Undo = handlers::RequestUndoHandler;
    table.push_back({.method = Method::Get,
                     .path = routes::requestUndo,
                     .permission = permissions::secretRequest,
                     .handler = to(all.requestUndo, &Undo::preview)});
    table.push_back({.method = Method::Post,
                     .path = routes::requestUndo,
                     .permission = permissions::secretRequest,
                     .handler = to(all.requestUndo, &Undo::submit),
                     .idempotency = Idempotency::Replay});
}

void addRequests(http::RouteTable &table, const Handlers &all)
{
    using Requests = handlers::RequestHandler;
    const auto post = [&](const char *path, auto method, const QString &permission) {
        table.push_back({.method = Method::Post,
                         .path = path,
                         .permission = permission,
                         .handler = to(all.requests, method),
                         .idempotency = Idempotency::Replay});
    };
    const auto get = [&](const char *path, auto method) {
        table.push_back({.method = Method::Get, .path = path, .handler = to(all.requests, method)});
    };
    post(routes::requests, &Requests::submitPatch, permissions::secretRequest);
    post(routes::requestsRead, &Requests::submitRead, permissions::secretRequest);
    table.push_back({.method = Method::Get,
                     .path = routes::requests,
                     .query = {names::idPrefix, names::requesterId, names::status, names::type,
                               names::projectId, names::environment, names::since, names::until,
                               names::mayDecide, names::runningAccess, names::withReviews,
                               names::toReview, names::limit, names::cursor},
                     .handler = to(all.requests, &Requests::list)});
    get(routes::request, &Requests::get);
    const auto decide = [&](const char *path, auto method) {
        // The right to vote depends on the request, so the service checks it.
        post(path, method, {});
        table.back().replayCheck = to(all.requests, &Requests::get);
    };
    decide(routes::requestApprove, &Requests::approve);
    decide(routes::requestReject, &Requests::reject);
    decide(routes::requestCancel, &Requests::cancel);
    using Access = handlers::TimedAccessHandler;
    const auto onAccess = [&](const char *path, auto method) {
        table.push_back({.method = Method::Post,
                         .path = path,
                         .handler = to(all.requestAccess, method),
                         .idempotency = Idempotency::Replay,
                         .replayCheck = to(all.requests, &Requests::get)});
    };
    onAccess(routes::requestRevealAgain, &Access::revealAgain);
    onAccess(routes::requestEndAccess, &Access::end);
    using Comments = handlers::RequestCommentHandler;
    table.push_back({.method = Method::Post,
                     .path = routes::requestComments,
                     .handler = to(all.requestComments, &Comments::add),
                     .idempotency = Idempotency::Replay,
                     .replayCheck = to(all.requestComments, &Comments::list)});
    table.push_back({.method = Method::Get,
                     .path = routes::requestComments,
                     .handler = to(all.requestComments, &Comments::list)});
    table.push_back({.method = Method::Post,
                     .path = routes::requestRedact,
                     .permission = permissions::userEdit,
                     .handler = to(all.requestComments, &Comments::redact),
                     .idempotency = Idempotency::Replay});
    get(routes::requestExplain, &Requests::explain);
    get(routes::requestTimeline, &Requests::timeline);
    table.back().query = {names::limit, names::cursor};
    table.push_back({.method = Method::Get,
                     .path = routes::overview,
                     .query = {names::days, names::timeZone},
                     .handler = to(all.overview, &handlers::OverviewHandler::get)});
}

void addEmergencies(http::RouteTable &table, const Handlers &all)
{
    // The right depends on the request, so the service checks it.
    const auto post = [&](const char *path, auto method) {
        table.push_back({.method = Method::Post,
                         .path = path,
                         .handler = to(all.emergencies, method),
                         .idempotency = Idempotency::Replay,
                         .replayCheck = to(all.requests, &handlers::RequestHandler::get)});
    };
    post(routes::requestEmergency, &handlers::EmergencyHandler::approve);
    post(routes::requestReview, &handlers::EmergencyHandler::closeReview);
}

void addAskedValues(http::RouteTable &table, const Handlers &all)
{
    using Supply = handlers::ValueSupplyHandler;
    // These need no permission: the request says who may enter a value.
    table.push_back({.method = Method::Get,
                     .path = routes::wantedValues,
                     .handler = to(all.valueSupply, &Supply::listWanted)});
    table.push_back({.method = Method::Post,
                     .path = routes::requestValues,
                     .handler = to(all.valueSupply, &Supply::enter),
                     .idempotency = Idempotency::Replay});
    table.push_back({.method = Method::Post,
                     .path = routes::requestDecline,
                     .handler = to(all.requests, &handlers::RequestHandler::decline),
                     .idempotency = Idempotency::Replay});
    table.push_back({.method = Method::Post,
                     .path = routes::requestLinks,
                     .permission = permissions::secretRequest,
                     .handler = to(all.valueSupply, &Supply::createLink),
                     .idempotency = Idempotency::Secret});
    // The secret of the link is in the body, which no log has.
    table.push_back({.method = Method::Post,
                     .path = routes::linkOpen,
                     .auth = AuthClass::Public,
                     .handler = to(all.valueSupply, &Supply::openLink),
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Post,
                     .path = routes::linkEnter,
                     .auth = AuthClass::Public,
                     .handler = to(all.valueSupply, &Supply::enterByLink),
                     .bodyLimit = 64 * 1024});
}

void addRequestWraps(http::RouteTable &table, const Handlers &all)
{
    using Wraps = handlers::RequestWrapHandler;
    table.push_back({.method = Method::Get,
                     .path = routes::requestWraps,
                     .query = {names::userId},
                     .handler = to(all.requestWraps, &Wraps::list),
                     .takesUserId = true});
    table.push_back({.method = Method::Get,
                     .path = routes::requestWrap,
                     .query = {names::userId},
                     .handler = to(all.requestWraps, &Wraps::get),
                     .takesUserId = true});
    table.push_back({.method = Method::Post,
                     .path = routes::requestWrapConsume,
                     .handler = to(all.requestWraps, &Wraps::consume),
                     .idempotency = Idempotency::Handler});
}

/// Adds the five routes of a resource that administrators edit. Every authenticated user may read
/// it. Changes need `permission`.
template <typename H>
void addEditable(http::RouteTable &table, const H &handler, const char *all, const char *one,
                 const QString &permission)
{
    table.push_back({.method = Method::Post,
                     .path = all,
                     .permission = permission,
                     .handler = to(handler, &H::create),
                     .idempotency = Idempotency::Replay});
    table.push_back({.method = Method::Get,
                     .path = all,
                     .query = {names::limit, names::cursor},
                     .handler = to(handler, &H::list)});
    table.push_back({.method = Method::Get, .path = one, .handler = to(handler, &H::get)});
    table.push_back({.method = Method::Put,
                     .path = one,
                     .permission = permission,
                     .handler = to(handler, &H::replace)});
    table.push_back({.method = Method::Delete,
                     .path = one,
                     .permission = permission,
                     .handler = to(handler, &H::remove)});
}

/// Each call of a dry run is checked like a call of its own, so the route needs no permission.
void addDryRun(http::RouteTable &table, const Handlers &all)
{
    table.push_back({.method = Method::Post,
                     .path = routes::dryRun,
                     .handler = to(all.dryRun, &handlers::DryRunHandler::perform)});
}

void addRules(http::RouteTable &table, const Handlers &all)
{
    using Policies = handlers::PolicyHandler;
    addEditable(table, all.workflows, routes::workflows, routes::workflow,
                permissions::workflowEdit);
    addEditable(table, all.policies, routes::policies, routes::policy, permissions::policyEdit);
    table.push_back({.method = Method::Get,
                     .path = routes::policiesLint,
                     .permission = permissions::policyEdit,
                     .handler = to(all.policies, &Policies::lint)});
    table.push_back({.method = Method::Get,
                     .path = routes::policyApprovers,
                     .permission = permissions::policyEdit,
                     .handler = to(all.policies, &Policies::approvers)});
    table.push_back({.method = Method::Post,
                     .path = routes::policiesSimulate,
                     .permission = permissions::policyEdit,
                     .handler = to(all.simulation, &handlers::SimulationHandler::simulate)});
}

void addTenancy(http::RouteTable &table, const Handlers &all)
{
    using Projects = handlers::ProjectHandler;
    using Environments = handlers::EnvironmentHandler;
    const auto add = [&](Method method, const char *path, http::Handler handler) {
        const bool isEdit = method != Method::Get;
        table.push_back(
            {.method = method,
             .path = path,
             // The service also checks that the permission covers the project or environment.
             .permission = isEdit ? permissions::projectEdit : QString(),
             .handler = std::move(handler),
             .idempotency = method == Method::Post ? Idempotency::Replay : Idempotency::None});
    };
    const auto addList = [&](const char *path, http::Handler handler) {
        add(Method::Get, path, std::move(handler));
        table.back().query = {names::limit, names::cursor};
    };
    add(Method::Post, routes::projects, to(all.projects, &Projects::create));
    addList(routes::projects, to(all.projects, &Projects::list));
    add(Method::Get, routes::project, to(all.projects, &Projects::get));
    add(Method::Put, routes::projectStatus, to(all.projects, &Projects::setStatus));
    addList(routes::projectEnvironments, to(all.environments, &Environments::listOfProject));
    add(Method::Post, routes::environments, to(all.environments, &Environments::create));
    addList(routes::environments, to(all.environments, &Environments::list));
    add(Method::Get, routes::environment, to(all.environments, &Environments::get));
    add(Method::Delete, routes::environment, to(all.environments, &Environments::remove));
    add(Method::Put, routes::environmentTargets, to(all.environments, &Environments::setTargets));
    add(Method::Put, routes::environmentType, to(all.environments, &Environments::setType));
}

void addJobsAndAgents(http::RouteTable &table, const Handlers &all)
{
    using Agents = handlers::AgentHandler;
    using Jobs = handlers::JobHandler;
    table.push_back({.method = Method::Post,
                     .path = routes::jobs,
                     .permission = permissions::jobCreate,
                     .handler = to(all.jobs, &Jobs::enqueue),
                     .idempotency = Idempotency::Replay});
    table.push_back({.method = Method::Get,
                     .path = routes::jobs,
                     .permission = permissions::agentList,
                     .query = {names::idPrefix, names::status, names::jobType, names::agentId,
                               names::requestId, names::limit, names::cursor},
                     .handler = to(all.jobs, &Jobs::list)});
    table.push_back({.method = Method::Get,
                     .path = routes::job,
                     .permission = permissions::agentList,
                     .handler = to(all.jobs, &Jobs::get)});
    table.push_back({.method = Method::Post,
                     .path = routes::agents,
                     .permission = permissions::agentMint,
                     .handler = to(all.agents, &Agents::mint),
                     .idempotency = Idempotency::Secret});
    table.push_back({.method = Method::Post,
                     .path = routes::agentEnrollments,
                     .permission = permissions::agentMint,
                     .handler = to(all.agents, &Agents::invite),
                     .idempotency = Idempotency::Secret});
    // The token in the body is the proof.
    table.push_back({.method = Method::Post,
                     .path = routes::agentEnroll,
                     .auth = AuthClass::Public,
                     .handler = to(all.agents, &Agents::enroll),
                     .bodyLimit = 64 * 1024});
    table.push_back({.method = Method::Get,
                     .path = routes::agents,
                     .permission = permissions::agentList,
                     .query = {names::limit, names::cursor},
                     .handler = to(all.agents, &Agents::list)});
    table.push_back({.method = Method::Get,
                     .path = routes::agent,
                     .permission = permissions::agentList,
                     .handler = to(all.agents, &Agents::get)});
    table.push_back({.method = Method::Post,
                     .path = routes::agentRevoke,
                     .permission = permissions::agentRevoke,
                     .handler = to(all.agents, &Agents::revoke)});
    table.push_back({.method = Method::Post,
                     .path = routes::agentRotate,
                     .permission = permissions::agentMint,
                     .handler = to(all.agents, &Agents::rotate),
                     .idempotency = Idempotency::Secret});
}

void addKms(http::RouteTable &table, const Handlers &all)
{
    using Kms = handlers::KmsHandler;
    // The key service is an integration, so these routes need the same permission as the others.
    table.push_back({.method = Method::Get,
                     .path = routes::kms,
                     .permission = permissions::integrationEdit,
                     .handler = to(all.kms, &Kms::status)});
    table.push_back({.method = Method::Post,
                     .path = routes::kmsRewrap,
                     .permission = permissions::integrationEdit,
                     .handler = to(all.kms, &Kms::rewrap)});
}

void addSecrets(http::RouteTable &table, const Handlers &all)
{
    using Secrets = handlers::SecretHandler;
    table.push_back({.method = Method::Get,
                     .path = routes::secrets,
                     .permission = permissions::secretList,
                     .query = {names::search, names::idPrefix, names::clusterName, names::provider,
                               names::refPrefix, names::status, names::label, names::limit,
                               names::offset, names::cursor},
                     .handler = to(all.secrets, &Secrets::list)});
    table.push_back({.method = Method::Get,
                     .path = routes::secret,
                     .permission = permissions::secretList,
                     .handler = to(all.secrets, &Secrets::get)});
}

void addAgentSide(http::RouteTable &table, const Handlers &all)
{
    const auto add = [&](Method method, const char *path, WorkerPool lane, http::Handler handler) {
        table.push_back({.method = method,
                         .path = path,
                         .auth = AuthClass::Agent,
                         .handler = std::move(handler),
                         .lane = lane,
                         .overRate = OverRate::Serve});
    };
    // Above its rate limit an agent gets 204, which it treats as no work. Calls for running jobs
    // are never rate limited.
    const auto addQuiet = [&](const char *path, http::Handler handler) {
        table.push_back({.method = Method::Post,
                         .path = path,
                         .auth = AuthClass::Agent,
                         .handler = std::move(handler),
                         .lane = WorkerPool::Asking,
                         .overRate = OverRate::NoContent});
    };
    using Agents = handlers::AgentHandler;
    using AgentJobs = handlers::AgentJobHandler;
    using Wraps = handlers::AgentWrapHandler;
    // Some agents exit when they cannot register their key, so this call has a reserved share of
    // the queue.
    add(Method::Put, routes::agentPublicKey, WorkerPool::Reserved,
        to(all.agents, &Agents::setPublicKey));
    add(Method::Put, routes::agentSecret, WorkerPool::Reserved,
        to(all.agents, &Agents::renewSecret));
    addQuiet(routes::agentHeartbeat, to(all.agents, &Agents::heartbeat));
    addQuiet(routes::agentClaim, to(all.agentJobs, &AgentJobs::claim));
    // These calls belong to running jobs, so they have a reserved share of the queue.
    add(Method::Post, routes::agentJobRenew, WorkerPool::Reserved,
        to(all.agentJobs, &AgentJobs::renew));
    add(Method::Post, routes::agentJobWrite, WorkerPool::Reserved,
        to(all.agentJobs, &AgentJobs::write));
    add(Method::Post, routes::agentJobRelease, WorkerPool::Reserved,
        to(all.agentJobs, &AgentJobs::release));
    add(Method::Post, routes::agentJobComplete, WorkerPool::Reserved,
        to(all.agentJobs, &AgentJobs::complete));
    add(Method::Post, routes::agentDek, WorkerPool::Reserved, to(all.agentWraps, &Wraps::issueDek));
    add(Method::Post, routes::agentWraps, WorkerPool::Reserved, to(all.agentWraps, &Wraps::post));
    add(Method::Get, routes::agentWrap, WorkerPool::Reserved, to(all.agentWraps, &Wraps::fetch));
    add(Method::Post, routes::agentSecretsBulk, WorkerPool::Reserved,
        to(all.agentSecrets, &handlers::AgentSecretHandler::report));
    table.back().bodyLimit = bulkBodyLimit;
}

void addArgocdEndpoints(http::RouteTable &table, const Handlers &all)
{
    using Endpoints = handlers::ArgocdEndpointHandler;
    table.push_back({.method = Method::Post,
                     .path = routes::argocdEndpoints,
                     .permission = permissions::integrationEdit,
                     .handler = to(all.argocdEndpoints, &Endpoints::create),
                     .idempotency = Idempotency::Replay});
    table.push_back({.method = Method::Get,
                     .path = routes::argocdEndpoints,
                     .query = {names::limit, names::cursor},
                     .handler = to(all.argocdEndpoints, &Endpoints::list)});
    table.push_back({.method = Method::Get,
                     .path = routes::argocdEndpoint,
                     .handler = to(all.argocdEndpoints, &Endpoints::get)});
    table.push_back({.method = Method::Put,
                     .path = routes::argocdEndpointEnabled,
                     .permission = permissions::integrationEdit,
                     .handler = to(all.argocdEndpoints, &Endpoints::setEnabled)});
    table.push_back({.method = Method::Delete,
                     .path = routes::argocdEndpoint,
                     .permission = permissions::integrationEdit,
                     .handler = to(all.argocdEndpoints, &Endpoints::remove)});
    // This read uses the credentials of the endpoint, so it needs the permission too.
    table.push_back({.method = Method::Get,
                     .path = routes::argocdEndpointApps,
                     .permission = permissions::integrationEdit,
                     .query = {names::project},
                     .handler = to(all.argocdEndpoints, &Endpoints::discover)});
}

void addGitops(http::RouteTable &table, const Handlers &all)
{
    using Mappings = handlers::GitopsAppMappingHandler;
    addArgocdEndpoints(table, all);
    table.push_back({.method = Method::Post,
                     .path = routes::gitopsAppMappings,
                     .permission = permissions::integrationEdit,
                     .handler = to(all.gitopsAppMappings, &Mappings::create),
                     .idempotency = Idempotency::Replay});
    table.push_back({.method = Method::Get,
                     .path = routes::gitopsAppMappings,
                     .query = {names::limit, names::cursor},
                     .handler = to(all.gitopsAppMappings, &Mappings::list)});
    table.push_back({.method = Method::Delete,
                     .path = routes::gitopsAppMapping,
                     .permission = permissions::integrationEdit,
                     .handler = to(all.gitopsAppMappings, &Mappings::remove)});
    table.push_back({.method = Method::Get,
                     .path = routes::requestGitops,
                     .query = {names::userId},
                     .handler = to(all.requestGitops, &handlers::RequestGitopsHandler::list),
                     .takesUserId = true});
}

/// Marks the routes that decide who may do what.
void markAdministration(http::RouteTable &table)
{
    static const QStringList powers{permissions::userEdit,     permissions::userRoleEdit,
                                    permissions::roleEdit,     permissions::policyEdit,
                                    permissions::workflowEdit, permissions::agentMint};
    // The type and the locations of an environment decide which policy a request gets.
    static const QByteArrayList paths{routes::userTokens, routes::environments, routes::environment,
                                      routes::environmentTargets, routes::environmentType};
    for (Route &route : table) {
        const bool revokesTokens =
            route.path == routes::userTokens && route.method == Method::Delete;
        const bool isEdit =
            route.method != Method::Get && !revokesTokens && route.path != routes::policiesSimulate;
        route.needsFreshLogin =
            isEdit && (powers.contains(route.permission) || paths.contains(route.path));
    }
}

} // namespace

http::RouteTable routeTable(const Handlers &handlers, MetricsPlace metrics, Gitops gitops)
{
    http::RouteTable table;
    addProbes(table, handlers);
    if (metrics == MetricsPlace::MainPort)
        table.push_back(metricsRoute(handlers.health));
    addDescription(table, handlers);
    addIdentityRoutes(table, handlers);
    addScimRoutes(table, handlers);
    addRequests(table, handlers);
    addUndo(table, handlers);
    addEmergencies(table, handlers);
    addRequestWraps(table, handlers);
    addAskedValues(table, handlers);
    addRules(table, handlers);
    addTenancy(table, handlers);
    addDryRun(table, handlers);
    addJobsAndAgents(table, handlers);
    addKms(table, handlers);
    addSecrets(table, handlers);
    addAgentSide(table, handlers);
    if (gitops == Gitops::On)
        addGitops(table, handlers);
    http::findItems(table);
    markAdministration(table);
    return table;
}

http::RouteTable withFormerPaths(http::RouteTable table)
{
    for (const auto &[path, formerPath] : routes::formerPaths) {
        const auto found =
            std::find_if(table.begin(), table.end(),
                         [name = path](const Route &route) { return route.path == name; });
        Route same = *found;
        same.path = formerPath;
        table.push_back(std::move(same));
    }
    return table;
}

http::RouteTable metricsRouteTable(const handlers::HealthHandler &health)
{
    return {metricsRoute(health)};
}

} // namespace sb::app
