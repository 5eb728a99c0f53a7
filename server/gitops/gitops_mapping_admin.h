// Administration of the mappings that assign ArgoCD applications to secrets.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/gitops.h"

namespace sb::services {

class GitopsMappingAdmin
{
public:
    explicit GitopsMappingAdmin(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Creates a mapping, ignoring the ID and timestamps in `wanted`. Returns InvalidValue for an
    /// invalid mapping (see domain::checkMapping), an unknown or deleted endpoint, or an unknown
    /// project. Returns Conflict if an identical mapping exists.
    [[nodiscard]] core::Result<api::WrittenGitopsAppMapping>
    create(const domain::CallContext &call, const api::GitopsAppMapping &wanted) const;
    /// Lists the mappings by application name, without deleted ones.
    [[nodiscard]] core::Result<domain::Page<api::GitopsAppMapping>>
    list(const domain::PageRequest &page) const;
    /// Returns NotFound for an unknown or deleted mapping.
    [[nodiscard]] core::Result<void> remove(const domain::CallContext &call, const QUuid &id) const;

private:
    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
