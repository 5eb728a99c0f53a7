// Decides from the journal and the clock whether a signed order may run now. Errors are NotInLock.
#pragma once

#include "agent/lock/journal.h"

namespace sb::agent {

/// An order that is early gets placeTrouble() instead, so that its job waits.
[[nodiscard]] core::Result<void> checkInTime(const lock::Order &order,
                                             core::Timestamp journalCreatedAt, core::Timestamp now);

/// The server must not hold a patch back until a newer one has run. `entries` are of its secret.
[[nodiscard]] core::Result<void> checkNoLaterPatch(const lock::Order &order,
                                                   const QStringList &keys,
                                                   const std::vector<JournalEntry> &entries);

/// A read is repeated only for as long as a job needs. Later it would return values that nobody has
/// approved to be seen.
[[nodiscard]] core::Result<void> checkMayReadAgain(const JournalEntry &entry, core::Timestamp now);

/// `undone` is the entry of the order that `undo` names. Returns its ending.
[[nodiscard]] core::Result<Ending> checkMayUndo(const lock::Order &undo,
                                                const std::optional<JournalEntry> &undone);

} // namespace sb::agent
