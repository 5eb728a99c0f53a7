// Notices when the database has gone back to an earlier state, so that completed work doesn't run
// again. A running server can be certain, because an audit event that it has seen is gone. A
// starting server can only suspect it, because a power failure looks the same.
#pragma once

#include "server/maintenance/recovery.h"

#include <functional>
#include <mutex>

namespace sb::services {

class RewindWatch final : public storage::ConnectionWatch
{
public:
    static constexpr std::chrono::seconds refreshInterval{2};

    RewindWatch(const storage::Database &database, std::function<domain::CallContext()> systemCall)
        : m_database(database), m_systemCall(std::move(systemCall))
    {}

    /// Call this once, before the server accepts calls. Waits a few seconds if it can't rule out a
    /// rewind, because a running server may be about to. Throws StorageError.
    void checkAtStart();
    /// Catches up with other servers' events, and sets the marker again if PostgreSQL has recovered
    /// without losing any. Returns whether it did that. Throws StorageError.
    bool refresh();

    /// Closes all open work if an event is gone.
    void opened() override;
    void committed(const QUuid &auditEventId) override;

private:
    void readNewestEvent();
    [[nodiscard]] bool hasMarker() const;

    const storage::Database &m_database;
    std::function<domain::CallContext()> m_systemCall;
    std::mutex m_mutex;
    std::optional<storage::SeenEvent> m_read;
    /// The last event that this server has written since it read `m_read`.
    std::optional<QUuid> m_written;
};

} // namespace sb::services
