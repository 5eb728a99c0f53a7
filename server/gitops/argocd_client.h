// Client for the three ArgoCD calls that the server uses.
#pragma once

#include "server/gitops/argocd_codec.h"
#include "server/gitops/gitops_app_mapping.h"
#include "server/gitops/read_only_transport.h"

#include <vector>

namespace sb::gitops {

/// Calls block and may come from any thread. Errors are those of ReadOnlyTransport, and InvalidJson
/// for a malformed response.
class ArgocdClient
{
public:
    /// Both references must outlive the client.
    ArgocdClient(const ReadOnlyTransport &transport, const ArgocdAccess &access)
        : m_transport(transport), m_access(access)
    {}

    [[nodiscard]] core::Result<ArgocdApplication>
    application(const domain::ApplicationRef &ref, const std::stop_token &stop = {}) const;
    [[nodiscard]] core::Result<std::vector<domain::RolloutResource>>
    resourceTree(const domain::ApplicationRef &ref, const std::stop_token &stop = {}) const;
    /// Returns the applications of an ArgoCD project. If `project` is empty, returns all that the
    /// token may see.
    [[nodiscard]] core::Result<std::vector<ArgocdApplication>>
    applications(const QString &project, const std::stop_token &stop = {}) const;

private:
    const ReadOnlyTransport &m_transport;
    const ArgocdAccess &m_access;
};

} // namespace sb::gitops
