// Routes for ArgoCD endpoints, mappings from secrets to applications, and the status of the
// applications that a patch affects (docs/gitops.md). Responses never include an endpoint's token
// or certificate.
#include "server/gitops/application_discovery.h"
#include "server/gitops/argocd_endpoint_admin.h"
#include "server/gitops/gitops_app_mapping.h"
#include "server/gitops/gitops_mapping_admin.h"
#include "server/gitops/gitops_status.h"
#include "server/gitops/routes.h"
#include "server/platform/rest/claimed_identity.h"
#include "server/platform/rest/replacement_body.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

void addArgocdEndpointRoutes(Routes &routes, const services::ArgocdEndpointAdmin &endpoints,
                             const services::ApplicationDiscovery &discovery)
{
    const Route integrationEdit{.permission = permissions::integrationEdit};

    routes.post(paths::argocdEndpoints,
                {.permission = permissions::integrationEdit, .idempotency = Idempotency::Replay},
                [&](const Request &request) {
                    const auto body = orRefuse(request.jsonObject());
                    codec::ObjectReader reader(body.root());
                    const auto wanted = api::newFieldsFrom<api::ArgocdEndpoint>(reader);
                    const auto token = reader.base64(u"token_b64");
                    reader.require(u"token_b64");
                    orRefuse(reader.finish());
                    return respondWith(orRefuse(endpoints.create(request.call, wanted, *token)),
                                       201);
                });

    routes.get(paths::argocdEndpoints, paged, [&](const Request &request) {
        return respondWithPage(request,
                               [&](const auto &page) { return orRefuse(endpoints.list(page)); });
    });

    routes.get(paths::argocdEndpoint, [&](const Request &request) {
        return respondWith(orRefuse(endpoints.get(idOf(request))));
    });

    routes.put(paths::argocdEndpointEnabled, integrationEdit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const auto match = orRefuse(ifMatchOf(request));
        const auto body = orRefuse(request.jsonObject());
        codec::ObjectReader reader = partReader(body);
        const bool enabled = reader.requiredBoolean(u"enabled");
        orRefuse(reader.finish());
        return changedTo(orRefuse(endpoints.setEnabled(request.call, id, enabled, match)).revision);
    });

    routes.remove(paths::argocdEndpoint, integrationEdit,
                  [&](const Request &request) { return removeFrom(endpoints, request); });

    // This route only reads, but it uses the endpoint's credentials, so it also requires the edit
    // permission.
    routes.get(paths::argocdEndpointApps,
               {.permission = permissions::integrationEdit, .query = {names::project}},
               [&](const Request &request) {
                   const QUuid id = idOf(request);
                   const QString project = request.queryText(names::project).value_or(QString());
                   if (!project.isEmpty() && !domain::isKubernetesName(project))
                       http::refuse(
                           core::ErrorCode::InvalidQuery,
                           u"must be an Argo CD project name, using only a-z, 0-9, “-” and “.”"_s,
                           names::project);
                   return respondWith(orRefuse(discovery.discover(request.call, id, project)));
               });
}

void addGitopsRoutes(Routes &routes, const services::GitopsMappingAdmin &mappings,
                     const services::GitopsStatus &status)
{
    routes.post(paths::gitopsAppMappings,
                {.permission = permissions::integrationEdit, .idempotency = Idempotency::Replay},
                [&](const Request &request) {
                    const auto wanted = newObjectFrom<api::WrittenGitopsAppMapping>(request);
                    return respondWith(orRefuse(mappings.create(request.call, wanted)), 201);
                });

    routes.get(paths::gitopsAppMappings, paged, [&](const Request &request) {
        return respondWithPage(request,
                               [&](const auto &page) { return orRefuse(mappings.list(page)); });
    });

    routes.remove(paths::gitopsAppMapping, {.permission = permissions::integrationEdit},
                  [&](const Request &request) {
                      orRefuse(mappings.remove(request.call, idOf(request)));
                      return Response::noContent();
                  });

    routes.get(paths::requestGitops, {.query = {names::userId}, .takesUserId = true},
               [&](const Request &request) {
                   const QUuid id = idOf(request);
                   orRefuse(checkClaimedIdentity(request.call.actor,
                                                 request.queryText(names::userId), names::userId));
                   return respondWith(orRefuse(status.list(request.call, id)));
               });
}

} // namespace sb::handlers
