// ArgoCD endpoints. Responses contain neither their tokens nor their certificates.
#pragma once

#include "server/gitops/application_discovery.h"
#include "server/gitops/argocd_endpoint_admin.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::handlers {

class ArgocdEndpointHandler
{
public:
    ArgocdEndpointHandler(const services::ArgocdEndpointAdmin &endpoints,
                          const services::ApplicationDiscovery &discovery)
        : m_endpoints(endpoints), m_discovery(discovery)
    {}

    [[nodiscard]] http::Response create(const http::Request &request) const;
    [[nodiscard]] http::Response list(const http::Request &request) const;
    [[nodiscard]] http::Response get(const http::Request &request) const;
    [[nodiscard]] http::Response setEnabled(const http::Request &request) const;
    [[nodiscard]] http::Response remove(const http::Request &request) const;
    [[nodiscard]] http::Response discover(const http::Request &request) const;

private:
    const services::ArgocdEndpointAdmin &m_endpoints;
    const services::ApplicationDiscovery &m_discovery;
};

} // namespace sb::handlers
