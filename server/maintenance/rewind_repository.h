// Finds out whether the database has gone back to an earlier state, as it does after a failover to
// a lagging replica or a point-in-time recovery.
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/core/timestamp.h"

#include <optional>
#include <vector>

#include <QUuid>

namespace sb::storage {

/// Action of the audit event that a starting server writes if it can't rule out a rewind.
inline const QString possibleRewindAction = QStringLiteral("database.possible_rewind");

struct SeenEvent
{
    QUuid id = {};
    core::Timestamp at = {};
};

/// An approved change that an agent could take now.
struct DueChange
{
    QUuid id = {};
    QUuid secretId = {};
    /// Whether its store has agents, and all of them check a job's base versions.
    bool isCheckedByAgents = false;
};

/// How often the servers have raised each kind of alarm in the last 24 hours.
struct RecentRewinds
{
    std::int64_t certain = 0;
    /// Excludes those that were followed by a recovery.
    std::int64_t possible = 0;
};

namespace rewinds {

[[nodiscard]] std::optional<SeenEvent> findNewestEvent(Transaction &tx);
/// Returns whether `read` or `written` is missing from the audit trail, and neither a recovery nor
/// an archive since `read` accounts for that.
[[nodiscard]] bool hasLostEvent(Transaction &tx, const SeenEvent &read,
                                const std::optional<QUuid> &written);

/// See sql/migrations/0135_rewind_marker.sql.
[[nodiscard]] bool hasMarker(Transaction &tx);
void setMarker(Transaction &tx);

/// Returns the time of the last audit event that a rewind has kept. That's the newest event, unless
/// a server has suspected a rewind in the last week and carried on.
[[nodiscard]] std::optional<core::Timestamp> findLastKeptTime(Transaction &tx);

[[nodiscard]] std::vector<DueChange> listDueChanges(Transaction &tx);
[[nodiscard]] RecentRewinds countRecent(Transaction &tx);

} // namespace rewinds

} // namespace sb::storage
