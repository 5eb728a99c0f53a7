// Expires requests and values.
#pragma once

#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

class RequestExpiry
{
public:
    explicit RequestExpiry(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Expires up to `limit` overdue requests, each in its own transaction. Requests whose job has
    /// an active lease are skipped. Request and job become `expired`, the values are shredded, and
    /// an audit event is written. Returns the number of expired requests.
    int expireOverdue(const domain::CallContext &system, int limit) const;

    /// Shreds up to `limit` expired values. Returns the number shredded.
    int shredExpiredWraps(const domain::CallContext &system, int limit) const;

    /// Reminds requesters about up to `limit` values that will expire soon. Returns the number of
    /// values.
    int remindOfValues(const domain::CallContext &system, int limit) const;

private:
    [[nodiscard]] core::Result<bool> expire(const domain::CallContext &system,
                                            const QUuid &requestId) const;

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
