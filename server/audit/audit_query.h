// Reads the audit trail.
#pragma once

#include "server/platform/transactions/audit_event_repository.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

class AuditQuery
{
public:
    explicit AuditQuery(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Lists the events, newest first. Each is described in words, using only the names that the
    /// reader is allowed to see.
    [[nodiscard]] core::Result<domain::Page<api::AuditEvent>>
    list(const domain::Caller &reader, const storage::AuditFilter &filter,
         const domain::PageRequest &page) const;

    /// Lists the distinct actors in the trail, sorted by actor string.
    [[nodiscard]] core::Result<domain::KeyPage<api::AuditActor>>
    listActors(const domain::KeyPageRequest &page) const
    {
        using storage::Transaction;
        return m_unitOfWork.read(
            [&](Transaction &tx) -> core::Result<domain::KeyPage<api::AuditActor>> {
                return storage::audit_events::listActors(tx, page);
            });
    }

private:
    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
