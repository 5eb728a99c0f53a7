// Administration of projects. Users whose grants are limited to some projects only see and edit
// those.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/project.h"

namespace sb::services {

class ProjectAdmin
{
public:
    explicit ProjectAdmin(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Returns InvalidValue for an invalid name or owner, and Conflict when the name is in use.
    /// Returns MissingPermission without a global `project.edit`.
    [[nodiscard]] core::Result<api::Project> create(const domain::CallContext &call,
                                                    const api::Project &draft) const;
    /// Lists projects, oldest first.
    [[nodiscard]] core::Result<domain::Page<api::Project>>
    list(const domain::CallContext &call, const domain::PageRequest &page) const;
    /// Returns NotFound if the project doesn't exist or the caller may not see it.
    [[nodiscard]] core::Result<api::Project> get(const domain::CallContext &call,
                                                 const QUuid &id) const;
    /// Archives or restores a project. Archived projects accept no new requests. Can fail with
    /// NotFound or MissingPermission.
    [[nodiscard]] core::Result<api::EffectResponse>
    setStatus(const domain::CallContext &call, const QUuid &id, api::ProjectStatus status) const;

private:
    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
