// Limits the logins per minute from one client address across all servers (SB_LOGIN_RATE). It runs
// before the password check.
#pragma once

#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

class LoginThrottle
{
public:
    /// `unitOfWork` must outlive this object. `perMinute` must be at least 1.
    LoginThrottle(const UnitOfWork &unitOfWork, int perMinute)
        : m_unitOfWork(unitOfWork), m_perMinute(perMinute)
    {}

    /// Counts one attempt from the client's address. Returns RateLimited with a Retry-After time if
    /// the limit is exceeded.
    [[nodiscard]] core::Result<void> admit(const domain::CallContext &call) const;
    /// Refunds an attempt that succeeded or wasn't a guess, because many colleagues may share one
    /// address.
    void refund(storage::Transaction &tx, const QString &address) const;

private:
    const UnitOfWork &m_unitOfWork;
    int m_perMinute;
};

} // namespace sb::services
