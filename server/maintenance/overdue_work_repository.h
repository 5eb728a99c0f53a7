// Work that the sweepers should already have done. Lets monitoring detect that no sweeper is
// running.
#pragma once

#include "server/platform/database/transaction.h"

#include <chrono>
#include <vector>

namespace sb::storage {

struct OverdueWork
{
    /// Requests past their expiry that are still pending or approved.
    qint64 requests = 0;
    /// Expired values whose ciphertext still exists.
    qint64 wraps = 0;
    /// Messages whose delivery is due.
    qint64 notifications = 0;

    [[nodiscard]] qint64 total() const { return requests + wraps + notifications; }
};

/// Messages for one receiver whose last delivery attempt failed.
struct FailedMessages
{
    /// `email`, or the host of a URL.
    QString receiver = {};
    /// True if delivery was abandoned. Otherwise, the messages are waiting for a retry.
    bool areGivenUp = false;
    qint64 count = 0;
    /// Why the newest message failed.
    QString fault = {};
};

namespace overdue_work {

/// Counts work that is overdue by more than `tolerance`.
[[nodiscard]] OverdueWork count(Transaction &tx, std::chrono::seconds tolerance);

/// Returns the messages that are waiting for a retry, and those abandoned in the last day.
[[nodiscard]] std::vector<FailedMessages> failedMessages(Transaction &tx);

} // namespace overdue_work

} // namespace sb::storage
