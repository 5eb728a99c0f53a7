// Sets in the table access_requests. A set has no row of its own: its members share a `set_id`.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/sets/stored_set.h"

#include <QHash>
#include <QSet>

namespace sb::storage {

struct RequestViewer;

namespace sets {

/// Serializes all changes to the set, and locks the open members of a set of changes. Read the set
/// afterwards, because a statement that waits for a lock misses new members.
void lock(Transaction &tx, const QUuid &setId);
/// Locks the set of this request like `lock`. Returns false if the request doesn't exist or isn't
/// in a set.
[[nodiscard]] bool lockSetOf(Transaction &tx, const QUuid &memberId);
/// Keeps agents from fetching any member until the transaction ends. Lock the set first.
void lockJobsAndValues(Transaction &tx, const QUuid &setId);

/// Returns the sets by ID. With `onlyChecked`, only that member's voters are checked against their
/// current grants. The votes on other members are just counted, unless their rule has several
/// groups.
[[nodiscard]] QHash<QUuid, domain::StoredSet>
findMany(Transaction &tx, const QSet<QUuid> &setIds, const std::optional<QUuid> &onlyChecked = {});
/// Adds each set's rejection and open undo, if the viewer may see the request that has it.
void addVisibleFacts(Transaction &tx, QHash<QUuid, domain::StoredSet> &sets,
                     const RequestViewer &viewer);
/// The set must exist.
[[nodiscard]] domain::StoredSet get(Transaction &tx, const QUuid &setId);
/// Returns the current member for this secret, if there is one.
[[nodiscard]] std::optional<QUuid> findMemberFor(Transaction &tx, const QUuid &setId,
                                                 const QUuid &secretId);

/// Returns whether an open member will send its result to this notification channel.
[[nodiscard]] bool willReportTo(Transaction &tx, const QUuid &setId, const QString &channel);

/// Releases all members of a locked set of changes, or none (sb_is_set_approved). Returns their
/// IDs, oldest first. The caller must approve each of them in the same transaction.
///
/// After a release, waits for any other transaction that has released a set. Agents see jobs in the
/// order of their commits, so two sets that share secrets could otherwise leave a mix of both. Take
/// all other request and set locks first, because the next release waits until this one commits.
[[nodiscard]] std::vector<QUuid> release(Transaction &tx, const QUuid &setId);

} // namespace sets

} // namespace sb::storage
