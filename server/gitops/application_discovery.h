// Lists the applications that an ArgoCD server shows to the endpoint's token.
#pragma once

#include "server/gitops/argocd_client.h"
#include "server/gitops/argocd_endpoint_repository.h"
#include "server/platform/common/concurrency_limit.h"
#include "server/platform/crypto/kms.h"
#include "server/platform/transactions/unit_of_work.h"

#include <stop_token>
#include <vector>

namespace sb::services {

class ApplicationDiscovery
{
public:
    /// Limit for concurrent calls, so that a slow ArgoCD does not block the other request workers.
    static constexpr int maxAtOnce = 2;

    /// All arguments must outlive this object.
    ApplicationDiscovery(const UnitOfWork &unitOfWork, crypto::Kms &kms,
                         const gitops::ReadOnlyTransport &transport)
        : m_unitOfWork(unitOfWork), m_kms(kms), m_transport(transport),
          m_places(maxAtOnce, maxAtOnce)
    {}

    /// Returns the applications of one ArgoCD project, or all when `project` is empty. Returns
    /// NotFound for an unknown or deleted endpoint. Returns Unavailable with the reason when the
    /// endpoint is disabled, the call fails, or too many calls are running.
    ///
    /// The call is audited, and its result is stored as the health of the endpoint.
    [[nodiscard]] core::Result<std::vector<gitops::ArgocdApplication>>
    discover(const domain::CallContext &call, const QUuid &endpointId,
             const QString &project) const;

    /// Aborts running and later calls with Unavailable. Safe from any thread.
    void stop() { m_stop.request_stop(); }

private:
    struct Opened
    {
        api::ArgocdEndpoint endpoint = {};
        storage::SealedToken token = {};
    };

    [[nodiscard]] core::Result<Opened> open(const QUuid &endpointId) const;
    [[nodiscard]] core::Result<std::vector<gitops::ArgocdApplication>>
    ask(const Opened &opened, const QString &project) const;

    const UnitOfWork &m_unitOfWork;
    crypto::Kms &m_kms;
    const gitops::ReadOnlyTransport &m_transport;
    ConcurrencyLimit m_places;
    std::stop_source m_stop;
};

} // namespace sb::services
