// Records when sessions were last used, for display in session lists. Most calls don't write
// anything.
#pragma once

#include "server/platform/transactions/unit_of_work.h"

#include <chrono>
#include <mutex>

#include <QHash>
#include <QUuid>

namespace sb::services {

class SessionUses
{
public:
    /// `unitOfWork` must outlive this object.
    explicit SessionUses(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Records that the caller's session was used, unless this server has already done so in the
    /// last 5 minutes. Does nothing for callers without a session, and doesn't fail if the database
    /// rejects writes. Callable from any thread.
    void note(const domain::CallContext &call);

private:
    using Clock = std::chrono::steady_clock;

    [[nodiscard]] bool isDue(const QUuid &sessionId);

    const UnitOfWork &m_unitOfWork;
    std::mutex m_mutex;
    QHash<QUuid, Clock::time_point> m_noted;
};

} // namespace sb::services
