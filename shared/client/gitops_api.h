// Typed client for ArgoCD endpoints, application mappings and observations (docs/gitops.md). If
// GitOps is turned off, the server responds to every call with 404.
#pragma once

#include "shared/api/argocd.h"
#include "shared/api/gitops.h"
#include "shared/client/typed_response.h"

namespace sb::client {

class GitopsApi
{
public:
    /// `broker` must outlive this object.
    explicit GitopsApi(const BrokerClient &broker);

    const Method<Page<api::ArgocdEndpoint>, PageRequest> endpoints;
    /// Creates an endpoint. The second argument is the ArgoCD server's token.
    const Method<api::ArgocdEndpoint, api::ArgocdEndpoint, core::SecretBytes, KeyText>
        createEndpoint;
    const Method<void, QUuid, bool> setEndpointEnabled;
    const Method<void, QUuid> removeEndpoint;
    /// Returns the applications of an endpoint. The server queries ArgoCD during this call.
    const Method<Page<api::ArgocdApplication>, QUuid> applications;

    const Method<Page<api::GitopsAppMapping>, PageRequest> mappings;
    /// Creates a mapping. The scope contains the conditions as the user typed them, and the server
    /// validates them.
    const Method<api::GitopsAppMapping, api::GitopsAppMapping, api::Scope, KeyText> createMapping;
    const Method<void, QUuid> removeMapping;
    /// Returns the observations of a request. They exist for executed requests only.
    const Method<Page<api::GitopsObservation>, QUuid> observations;
};

} // namespace sb::client
