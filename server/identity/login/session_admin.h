// Lists and ends a user's sessions.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

/// Logged-in users manage their own sessions. Holders of `user.edit`, who can also disable users,
/// manage everyone's. Other callers get NotFound, or Forbidden if they use an API token to access
/// its owner's sessions.
class SessionAdmin
{
public:
    explicit SessionAdmin(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Lists the live sessions, oldest first.
    [[nodiscard]] core::Result<domain::Page<api::UserSession>>
    list(const domain::CallContext &call, const QUuid &userId,
         const domain::PageRequest &page) const;
    /// Ends one session immediately, on all servers. Returns NotFound unless the session is live.
    [[nodiscard]] core::Result<void> end(const domain::CallContext &call, const QUuid &userId,
                                         const QUuid &sessionId) const;
    /// Ends all of the user's sessions except the calling one, and returns how many were ended.
    [[nodiscard]] core::Result<int> endOthers(const domain::CallContext &call,
                                              const QUuid &userId) const;

private:
    /// Locks the user's row. Returns an error unless the caller may end this user's sessions.
    [[nodiscard]] core::Result<void> lockSessions(storage::Transaction &tx,
                                                  const domain::CallContext &call,
                                                  const QUuid &userId) const;

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
