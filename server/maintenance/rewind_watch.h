// Notices when the database has gone back to an earlier state, so that completed work doesn't run
// again. A running server can be certain, because an audit event that it has seen is gone. A
// starting server can only suspect it, because a power failure looks the same.
#pragma once

#include "server/maintenance/recovery.h"
#include "server/platform/sweepers/sweeper.h"

#include <mutex>

namespace sb::services {

class RewindWatch final : public storage::ConnectionWatch
{
public:
    explicit RewindWatch(const storage::Database &database) : m_database(database) {}

    /// Call this once, before the server accepts calls. Waits a few seconds if it can't rule out a
    /// rewind, because a running server may be about to. Throws StorageError.
    void checkAtStart();
    /// Adds the sweeper that follows other servers' events, and sets the marker again after
    /// PostgreSQL has recovered without losing any.
    void addSweeper(sweepers::Sweepers &sweepers);

    /// Closes all open work if an event is gone.
    void opened() override;
    void committed(const QUuid &auditEventId) override;

private:
    void readNewestEvent();
    [[nodiscard]] bool hasMarker() const;

    const storage::Database &m_database;
    std::mutex m_mutex;
    std::optional<storage::SeenEvent> m_read;
    /// The last event that this server has written since it read `m_read`.
    std::optional<QUuid> m_written;
};

} // namespace sb::services
