// Decides from the journal and the clock whether a signed order may run now. Errors are NotInLock.
#pragma once

#include "agent/lock/journal.h"

namespace sb::agent {

/// Checks that the order is newer than the journal and is currently valid. If it isn't valid yet,
/// returns placeTrouble() instead of NotInLock, so that its job waits.
[[nodiscard]] core::Result<void> checkInTime(const lock::Order &order,
                                             core::Timestamp journalCreatedAt, core::Timestamp now);

/// Fails if a later order may already have written one of these keys, so that the server can't hold
/// a patch back and replay it over a newer one. `entries` are the journal entries for the order's
/// secret.
[[nodiscard]] core::Result<void> checkNoLaterPatch(const lock::Order &order,
                                                   const QStringList &keys,
                                                   const std::vector<JournalEntry> &entries);

/// Allows a read to be repeated only for as long as a job needs to finish. A later repeat could
/// return values that nobody approved for reading.
[[nodiscard]] core::Result<void> checkMayReadAgain(const JournalEntry &entry, core::Timestamp now);

/// Checks that the order named by `undo` can be undone, and returns its outcome. `undone` is that
/// order's journal entry.
[[nodiscard]] core::Result<Ending> checkMayUndo(const lock::Order &undo,
                                                const std::optional<JournalEntry> &undone);

} // namespace sb::agent
