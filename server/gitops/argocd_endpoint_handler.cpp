#include "server/gitops/argocd_endpoint_handler.h"

#include "server/gitops/gitops_app_mapping.h"
#include "server/platform/rest/object_response.h"
#include "server/platform/rest/replacement_body.h"
#include "shared/contract/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using http::orRefuse;
using http::Request;
using http::Response;

Response ArgocdEndpointHandler::create(const Request &request) const
{
    const auto body = orRefuse(request.jsonObject());
    codec::ObjectReader reader(body.root());
    const auto wanted = api::newFieldsFrom<api::ArgocdEndpoint>(reader);
    const auto token = reader.base64(u"token_b64");
    reader.require(u"token_b64");
    orRefuse(reader.finish());
    return respondWith(orRefuse(m_endpoints.create(request.call, wanted, *token)), 201);
}

Response ArgocdEndpointHandler::list(const Request &request) const
{
    return respondWithPage(request, orRefuse(m_endpoints.list(orRefuse(pageRequestOf(request)))));
}

Response ArgocdEndpointHandler::get(const Request &request) const
{
    return respondWith(orRefuse(m_endpoints.get(idOf(request))));
}

Response ArgocdEndpointHandler::setEnabled(const Request &request) const
{
    const QUuid id = idOf(request);
    const auto match = orRefuse(ifMatchOf(request));
    const auto body = orRefuse(request.jsonObject());
    codec::ObjectReader reader = partReader(body);
    const bool enabled = reader.requiredBoolean(u"enabled");
    orRefuse(reader.finish());
    return changedTo(orRefuse(m_endpoints.setEnabled(request.call, id, enabled, match)).revision);
}

Response ArgocdEndpointHandler::remove(const Request &request) const
{
    return removeFrom(m_endpoints, request);
}

Response ArgocdEndpointHandler::discover(const Request &request) const
{
    namespace names = contract::query_names;
    const QUuid id = idOf(request);
    const QString project = request.queryText(names::project).value_or(QString());
    if (!project.isEmpty() && !domain::isKubernetesName(project))
        http::refuse(
            core::ErrorCode::InvalidQuery,
            u"must be the name of an ArgoCD project: the characters a-z, 0-9, “-” and “.”"_s,
            names::project);
    return respondWith(orRefuse(m_discovery.discover(request.call, id, project)));
}

} // namespace sb::handlers
