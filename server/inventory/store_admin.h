// Shows stores, and changes what administrators decide about them.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/store.h"

namespace sb::services {

class StoreAdmin
{
public:
    explicit StoreAdmin(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    [[nodiscard]] core::Result<domain::Page<api::Store>>
    list(const domain::PageRequest &page) const;
    [[nodiscard]] core::Result<api::Store> get(const QUuid &id) const;

    [[nodiscard]] core::Result<api::Store> setAutoDiscover(const domain::CallContext &call,
                                                           const QUuid &id, bool isOn) const;
    /// Returns Conflict unless `mount` is the reported one, or counts already.
    [[nodiscard]] core::Result<api::Store>
    confirmMount(const domain::CallContext &call, const QUuid &id, const QString &mount) const;
    /// Its secrets are listed no longer, but keep their requests. Returns Conflict while the store
    /// has agents.
    [[nodiscard]] core::Result<bool> forget(const domain::CallContext &call, const QUuid &id) const;

private:
    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
