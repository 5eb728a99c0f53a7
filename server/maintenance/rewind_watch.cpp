#include "server/maintenance/rewind_watch.h"

#include "server/platform/common/sentence_text.h"

#include <thread>

#include <QLoggingCategory>

namespace sb::services {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using storage::Transaction;

namespace {

Q_LOGGING_CATEGORY(rewindLog, "sb.rewind")

/// Long enough for a running server to reconnect and refresh.
constexpr auto waitForRunningServer = 5s;

} // namespace

bool RewindWatch::hasMarker() const
{
    Transaction tx(m_database.connection(), storage::Access::OneSelect);
    return storage::rewinds::hasMarker(tx);
}

void RewindWatch::checkAtStart()
{
    const auto deadline = std::chrono::steady_clock::now() + waitForRunningServer;
    while (!hasMarker() && std::chrono::steady_clock::now() < deadline)
        std::this_thread::sleep_for(200ms);
    if (const auto ended =
            hasMarker() ? std::nullopt : Recovery(m_database).endUnprotectedChanges(m_systemCall()))
        qCWarning(rewindLog).noquote()
            << u"The database was recovered, promoted or copied while no server was running. "
               u"Closed %1 that could have overwritten a newer value. After a power failure, "
               u"nothing else is needed. If the database has gone back to an earlier state, stop "
               u"all servers and run: sb-server recover"_s.arg(
                   domain::countText(std::ssize(ended->requests), u"approved change"_s));
    readNewestEvent();
}

bool RewindWatch::refresh()
{
    readNewestEvent();
    if (hasMarker())
        return false;
    Transaction tx(m_database.connection());
    storage::rewinds::setMarker(tx);
    tx.commit();
    return true;
}

void RewindWatch::readNewestEvent()
{
    std::unique_lock lock(m_mutex);
    const std::optional<QUuid> written = m_written;
    lock.unlock();
    Transaction tx(m_database.connection(), storage::Access::OneSelect);
    const auto newest = storage::rewinds::findNewestEvent(tx);
    lock.lock();
    m_read = newest;
    // Forget our own event, because it may be archived one day.
    if (m_written == written)
        m_written.reset();
}

void RewindWatch::opened()
{
    std::unique_lock lock(m_mutex);
    const std::optional<storage::SeenEvent> read = m_read;
    const std::optional<QUuid> written = m_written;
    lock.unlock();
    if (!read)
        return;
    if (Transaction tx(m_database.connection(), storage::Access::OneSelect);
        !storage::rewinds::hasLostEvent(tx, *read, written))
        return;
    if (Recovery(m_database).recoverIfLost(m_systemCall(), *read, written))
        qCCritical(rewindLog).noquote()
            << u"The database has gone back to an earlier state, so all open requests and logins "
               u"were closed. Anything revoked in the lost period is active again. Follow “After "
               u"a restore” in docs/backup.md."_s;
    readNewestEvent();
}

void RewindWatch::committed(const QUuid &auditEventId)
{
    const std::lock_guard lock(m_mutex);
    m_written = auditEventId;
}

} // namespace sb::services
