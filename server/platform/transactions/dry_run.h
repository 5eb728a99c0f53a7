// Applies changes to see what they would do, then rolls them back.
#pragma once

#include "server/platform/common/concurrency_limit.h"
#include "server/platform/transactions/unit_of_work.h"

#include <functional>

namespace sb::services {

class DryRun
{
public:
    /// Both parameters must outlive this object.
    DryRun(const storage::Database &database, const AuditLog &auditLog)
        : m_database(database), m_auditLog(auditLog)
    {}

    /// Runs `work` in one transaction and rolls it back, including its audit events. Rejected
    /// changes are not audited either. `work` must have no effects outside the database. It is
    /// retried after a deadlock, with at most three attempts in total.
    ///
    /// A dry run blocks other people's edits, so only a few may run at once, and only one per
    /// caller. Returns Unavailable beyond those limits.
    [[nodiscard]] core::Result<void> perform(const domain::CallContext &call,
                                             const std::function<void()> &work) const;

private:
    const storage::Database &m_database;
    const AuditLog &m_auditLog;
    ConcurrencyLimit m_places{2, 1};
};

} // namespace sb::services
