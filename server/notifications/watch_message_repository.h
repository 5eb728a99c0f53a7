// Queues the messages about watched environments. A single statement both adds a message and
// records that it was queued, so that neither a crash nor a second server can lose or repeat it.
#pragma once

#include "server/platform/database/transaction.h"

namespace sb::storage {

namespace watch_messages {

/// Queues a list of due secrets and of gaps for each environment in which one of them is new or has
/// become more urgent, at most once a day. Repeats it weekly while a secret is overdue or a gap
/// remains. Returns the number of these environments.
[[nodiscard]] int queueDueLists(Transaction &tx);
/// Queues one message per environment for the outside changes that one job detected. There can be
/// many thousands of changes. Returns false if no such job is left.
[[nodiscard]] bool queueOutsideChanges(Transaction &tx);

} // namespace watch_messages

} // namespace sb::storage
