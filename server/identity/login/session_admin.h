// The sessions of a user, to look at and to end.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

/// People manage their own sessions while they are logged in. Holders of `user.edit`, who may also
/// disable users, manage those of everybody. All other callers get NotFound, and Forbidden for the
/// owner of their API token.
class SessionAdmin
{
public:
    explicit SessionAdmin(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Lists the live sessions, oldest first.
    [[nodiscard]] core::Result<domain::Page<api::UserSession>>
    list(const domain::CallContext &call, const QUuid &userId,
         const domain::PageRequest &page) const;
    /// Ends one session at once, on all servers. Returns NotFound unless it is live.
    [[nodiscard]] core::Result<void> end(const domain::CallContext &call, const QUuid &userId,
                                         const QUuid &sessionId) const;
    /// Ends all sessions but the one that makes this call, and returns their number.
    [[nodiscard]] core::Result<int> endOthers(const domain::CallContext &call,
                                              const QUuid &userId) const;

private:
    /// Returns an error unless the caller may end sessions of this user.
    [[nodiscard]] core::Result<void> lockSessions(storage::Transaction &tx,
                                                  const domain::CallContext &call,
                                                  const QUuid &userId) const;

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
