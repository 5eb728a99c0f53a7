// Administration of ArgoCD endpoints.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/common/revision_match.h"
#include "server/platform/crypto/kms.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/argocd.h"

namespace sb::services {

class ArgocdEndpointAdmin
{
public:
    ArgocdEndpointAdmin(const UnitOfWork &unitOfWork, crypto::Kms &kms)
        : m_unitOfWork(unitOfWork), m_kms(kms)
    {}

    /// Creates an endpoint from the client-settable fields of `wanted`. Returns InvalidValue for
    /// invalid fields (see argocd_endpoint_rules.h) or an unknown environment, Conflict if the name
    /// is taken, and Unavailable if the KMS is unavailable.
    [[nodiscard]] core::Result<api::ArgocdEndpoint> create(const domain::CallContext &call,
                                                           const api::ArgocdEndpoint &wanted,
                                                           const core::SecretBytes &token) const;
    /// Lists the endpoints by name, without deleted ones.
    [[nodiscard]] core::Result<domain::Page<api::ArgocdEndpoint>>
    list(const domain::PageRequest &page) const;
    /// Returns the endpoint, even if it was deleted. Returns NotFound for an unknown ID.
    [[nodiscard]] core::Result<api::ArgocdEndpoint> get(const QUuid &id) const;
    /// Returns the updated endpoint. Returns NotFound for a deleted endpoint, and
    /// PreconditionFailed when `match` names another revision.
    [[nodiscard]] core::Result<api::ArgocdEndpoint>
    setEnabled(const domain::CallContext &call, const QUuid &id, bool enabled,
               const domain::RevisionMatch &match) const;
    /// Deletes the endpoint and its mappings, and shreds its token. Can fail with NotFound or
    /// PreconditionFailed.
    [[nodiscard]] core::Result<void> remove(const domain::CallContext &call, const QUuid &id,
                                            const domain::RevisionMatch &match) const;

private:
    [[nodiscard]] core::Result<api::ArgocdEndpoint>
    liveForUpdate(storage::Transaction &tx, const QUuid &id,
                  const domain::RevisionMatch &match) const;

    const UnitOfWork &m_unitOfWork;
    crypto::Kms &m_kms;
};

} // namespace sb::services
