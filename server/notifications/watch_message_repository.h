// Queues the messages about watched environments. One statement adds a message and notes that it is
// told, so that neither a crash nor a second server loses or repeats it.
#pragma once

#include "server/platform/database/transaction.h"

namespace sb::storage {

namespace watch_messages {

/// Queues a list of due secrets and of gaps for each environment in which one of them is new or has
/// become more urgent, at most once a day. Repeats it weekly while a secret is overdue or a gap
/// remains. Returns the number of these environments.
[[nodiscard]] int queueDueLists(Transaction &tx);
/// Queues the changes outside that one job has noticed, in one message for each environment. They
/// can be many thousands. Returns false if no job is left.
[[nodiscard]] bool queueOutsideChanges(Transaction &tx);

} // namespace watch_messages

} // namespace sb::storage
