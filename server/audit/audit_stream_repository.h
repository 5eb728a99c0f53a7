// Rows of audit_events, oldest first, in an order in which a reader misses none. The order is (xid,
// seq). Rows are visible only when every earlier transaction has ended. `xid` is not the ID of the
// transaction itself, but sb_position() of it (sql/migrations/0075_audit_positions.sql).
#pragma once

#include "server/audit/change_event.h"
#include "server/platform/database/transaction.h"
#include "server/platform/transactions/audit_event_repository.h"

#include <vector>

namespace sb::storage {

/// Range of positions that contains the next rows by time. Rows in order of time are not in order
/// of position.
struct TimeSlice
{
    /// All rows are after `begin` and before `end`.
    domain::EventPosition begin = {};
    domain::EventPosition end = {};
    /// Last of the rows by time. Absent if no more rows follow.
    std::optional<domain::PageCursor> next = {};
};

struct RowsAhead
{
    int count = 0;
    domain::EventPosition last = {};
};

namespace audit_stream {

/// Tells an operator why rows lie beyond the horizon.
inline const QString whyHeldBack =
    QStringLiteral("This is caused by an open PostgreSQL transaction, possibly in another "
                   "database. To find it, an administrator can look for the oldest backend_xid in "
                   "pg_stat_activity, or check pg_prepared_xacts.");

/// Returns the position after which no row is visible yet. Call this before listing.
[[nodiscard]] domain::EventPosition horizon(Transaction &tx);
/// Returns a position after all rows that are committed now.
[[nodiscard]] domain::EventPosition afterCommitted(Transaction &tx);
/// Returns the first matching row that is committed, but lies beyond the horizon.
[[nodiscard]] std::optional<domain::ChangeEvent> firstHeldBack(Transaction &tx,
                                                               const AuditFilter &filter);
/// Returns whether at least `count` matching rows lie before the horizon. `count` is positive.
[[nodiscard]] bool hasVisibleMatches(Transaction &tx, const AuditFilter &filter, qint64 count);
/// Returns the position at which the trail has continued after the database's last move.
[[nodiscard]] domain::EventPosition origin(Transaction &tx);
[[nodiscard]] bool hasRowAt(Transaction &tx, domain::EventPosition position);
/// Lists changes after `after`. Leaves out refused attempts.
[[nodiscard]] std::vector<domain::ChangeEvent> listChanges(Transaction &tx,
                                                           domain::EventPosition after, int limit);
/// Counts the rows after `after`, up to `most`.
[[nodiscard]] int countBehind(Transaction &tx, domain::EventPosition after, int most);
/// Counts the rows between `after` and `end`, up to `maxRows`. Returns nullopt if there is none.
[[nodiscard]] std::optional<RowsAhead> scanAhead(Transaction &tx, domain::EventPosition after,
                                                 domain::EventPosition end, int maxRows);
/// Returns the range of the next `rows` rows after `after`, by time, between the filter's
/// `since` and `until`. Returns nullopt if there is none.
[[nodiscard]] std::optional<TimeSlice> sliceOfTime(Transaction &tx, const AuditFilter &filter,
                                                   const std::optional<domain::PageCursor> &after,
                                                   int rows);
/// Lists the matches among the `rows` rows after `after`, with refused attempts and display names.
[[nodiscard]] std::vector<domain::ChangeEvent> listMatching(Transaction &tx,
                                                            const AuditFilter &filter,
                                                            domain::EventPosition after, int rows,
                                                            int limit);
/// Returns whether audit events after `position` may have gone into an archive.
[[nodiscard]] bool hasGapAfter(Transaction &tx, domain::EventPosition position);

} // namespace audit_stream

} // namespace sb::storage
