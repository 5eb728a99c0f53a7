// Queues the messages about watched environments. A single statement both adds a message and
// records that it was queued, so that neither a crash nor a second server can lose or repeat it.
#pragma once

#include "server/platform/database/transaction.h"

namespace sb::storage {

namespace watch_messages {

/// Queues a list of due secrets and monitoring gaps for each environment in which such an item is
/// new or has become more urgent, at most once a day. Repeats the list weekly while a secret is
/// overdue or a gap remains. Returns the number of environments that got a list.
[[nodiscard]] int queueDueLists(Transaction &tx);
/// Takes one job that detected outside changes, and queues one message about them per environment.
/// There can be many thousands of changes. Returns false if no such job is left.
[[nodiscard]] bool queueOutsideChanges(Transaction &tx);

} // namespace watch_messages

} // namespace sb::storage
