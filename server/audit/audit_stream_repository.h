// Reads audit_events oldest first, in an order that guarantees that a reader misses no rows. The
// order is (xid, seq), and a row only becomes visible once every earlier transaction has ended.
// `xid` is not the transaction ID itself, but the result of applying sb_position() to it
// (sql/migrations/0075_audit_positions.sql).
#pragma once

#include "server/audit/change_event.h"
#include "server/platform/database/transaction.h"
#include "server/platform/transactions/audit_event_repository.h"

#include <vector>

namespace sb::storage {

/// The range of positions that covers a batch of rows taken in time order. Time order and position
/// order are not the same.
struct TimeSlice
{
    /// All rows are after `begin` and before `end`.
    domain::EventPosition begin = {};
    domain::EventPosition end = {};
    /// The batch's last row in time order. Absent if no more rows follow.
    std::optional<domain::PageCursor> next = {};
};

struct RowsAhead
{
    int count = 0;
    domain::EventPosition last = {};
};

namespace audit_stream {

/// Explains to an operator why rows are held back beyond the horizon.
inline const QString whyHeldBack =
    QStringLiteral("This is caused by an open PostgreSQL transaction, possibly in another "
                   "database. To find it, an administrator can look for the oldest backend_xid in "
                   "pg_stat_activity, or check pg_prepared_xacts.");

/// Returns the horizon: the position after which no rows are visible yet. Call this before listing.
[[nodiscard]] domain::EventPosition horizon(Transaction &tx);
/// Returns a position that follows all rows committed so far.
[[nodiscard]] domain::EventPosition afterCommitted(Transaction &tx);
/// Returns the first matching row that is committed but still beyond the horizon.
[[nodiscard]] std::optional<domain::ChangeEvent> firstHeldBack(Transaction &tx,
                                                               const AuditFilter &filter);
/// Returns whether there are at least `count` matching rows before the horizon. `count` must be
/// positive.
[[nodiscard]] bool hasVisibleMatches(Transaction &tx, const AuditFilter &filter, qint64 count);
/// Returns the position at which the trail resumed after the database was last moved.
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
/// Returns the range of positions that covers the next `rows` rows after `after`, in time order and
/// between the filter's `since` and `until`. Returns nullopt if there are no such rows.
[[nodiscard]] std::optional<TimeSlice> sliceOfTime(Transaction &tx, const AuditFilter &filter,
                                                   const std::optional<domain::PageCursor> &after,
                                                   int rows);
/// Scans the next `rows` rows after `after`, and returns up to `limit` that match the filter.
/// Includes refused attempts and the actors' display names.
[[nodiscard]] std::vector<domain::ChangeEvent> listMatching(Transaction &tx,
                                                            const AuditFilter &filter,
                                                            domain::EventPosition after, int rows,
                                                            int limit);
/// Returns whether any audit events after `position` may have been archived.
[[nodiscard]] bool hasGapAfter(Transaction &tx, domain::EventPosition position);

} // namespace audit_stream

} // namespace sb::storage
