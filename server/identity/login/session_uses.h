// Records when sessions were last used, for the lists that people see. Most calls write nothing.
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

    /// Records the use of the caller's session, unless this server has done so in the last 5
    /// minutes. Has no effect for callers without a session. A database that accepts no writes is
    /// no error here. Callable from any thread.
    void note(const domain::CallContext &call);

private:
    using Clock = std::chrono::steady_clock;

    [[nodiscard]] bool isDue(const QUuid &sessionId);

    const UnitOfWork &m_unitOfWork;
    std::mutex m_mutex;
    QHash<QUuid, Clock::time_point> m_noted;
};

} // namespace sb::services
