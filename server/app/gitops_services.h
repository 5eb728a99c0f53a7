// Services and handlers of GitOps. They always exist, but are unused when SB_GITOPS_ENABLED is off.
#pragma once

#include "server/config/server_config.h"
#include "server/gitops/argocd_endpoint_handler.h"
#include "server/gitops/gitops_app_mapping_handler.h"
#include "server/gitops/gitops_fan_out.h"
#include "server/gitops/gitops_polling.h"
#include "server/gitops/request_gitops_handler.h"

namespace sb::app {

/// Members are constructed in this order, and later ones use earlier ones.
struct GitopsServices
{
    /// All arguments must outlive this object.
    GitopsServices(const config::ServerConfig &config, const services::UnitOfWork &unitOfWork,
                   crypto::Kms &kms);
    GitopsServices(const GitopsServices &) = delete;
    GitopsServices &operator=(const GitopsServices &) = delete;

    /// Returns the service that observes rollouts after executed patches, or nullptr when GitOps is
    /// off.
    [[nodiscard]] const services::GitopsFanOut *fanOutIfEnabled() const;

    bool isEnabled;
    services::GitopsFanOut fanOut;
    outbound::HttpsClient https;
    gitops::ReadOnlyTransport transport;
    services::ArgocdEndpointAdmin endpoints;
    services::GitopsMappingAdmin mappings;
    services::ApplicationDiscovery discovery;
    services::GitopsStatus status;
    services::GitopsPolling polling;

    handlers::ArgocdEndpointHandler endpointHandler;
    handlers::GitopsAppMappingHandler mappingHandler;
    handlers::RequestGitopsHandler requestHandler;
};

} // namespace sb::app
