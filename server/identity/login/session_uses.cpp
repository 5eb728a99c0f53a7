#include "server/identity/login/session_uses.h"

#include "server/identity/login/session_repository.h"

#include <QLoggingCategory>

namespace sb::services {

using namespace std::chrono_literals;
using core::Result;

namespace {

Q_LOGGING_CATEGORY(sessionUsesLog, "sb.login")

constexpr auto notePause = 5min;
constexpr qsizetype maxNoted = 10'000;

} // namespace

bool SessionUses::isDue(const QUuid &sessionId)
{
    const std::lock_guard lock(m_mutex);
    const auto now = Clock::now();
    const auto known = m_noted.constFind(sessionId);
    if (known != m_noted.constEnd() && now - *known < notePause)
        return false;
    if (m_noted.size() >= maxNoted)
        m_noted.removeIf([&](const auto &entry) { return now - entry.value() >= notePause; });
    if (m_noted.size() >= maxNoted)
        m_noted.clear();
    m_noted.insert(sessionId, now);
    return true;
}

void SessionUses::note(const domain::CallContext &call)
{
    if (!call.actor.sessionId || !isDue(*call.actor.sessionId))
        return;
    try {
        (void)m_unitOfWork.write(call, [&](storage::Transaction &tx) -> Result<Unaudited<bool>> {
            storage::sessions::rememberUse(tx, *call.actor.sessionId);
            return Unaudited<bool>{AuditExemption::LastSeen, true};
        });
    } catch (const storage::StorageError &error) {
        // Don't fail the call. It may only need to read, which still works on a read-only database.
        qCInfo(sessionUsesLog, "Could not record when a session was last used: %s", error.what());
    }
}

} // namespace sb::services
