// Queries for the `failed_attempts` table, which keeps failed authentication from flooding the
// audit trail.
#pragma once

#include "server/platform/database/transaction.h"

#include <optional>
#include <vector>

#include <QByteArray>
#include <QString>

namespace sb::storage {

struct FailedAttempt
{
    /// Keyed fingerprint of what was attempted.
    QByteArray subject = {};
    /// Address of the caller, or of the network that counts as one caller.
    QString address = {};
    /// The action and resource, as in the audit row.
    QString action = {};
    QString resource = {};
};

/// The result of `takeFinished`: how many per-minute counters it deleted, and which of their
/// attempts still need to be audited.
struct FinishedAttempts
{
    int minutes = 0;

    /// Attempts on one subject from one address that no audit row has reported yet.
    struct Unreported
    {
        FailedAttempt like = {};
        int count = 0;
    };

    std::vector<Unreported> unreported = {};
};

namespace failed_attempts {

/// Counts an attempt in the current minute. Returns nullopt if this minute already has an audit
/// row. Otherwise returns the number of unreported attempts from earlier minutes, which the caller
/// must include in its audit row.
[[nodiscard]] std::optional<int> count(Transaction &tx, const FailedAttempt &attempt);
/// Deletes up to `limit` per-minute counters that weren't followed by further attempts. The caller
/// must audit their unreported attempts.
[[nodiscard]] FinishedAttempts takeFinished(Transaction &tx, int limit);

} // namespace failed_attempts

} // namespace sb::storage
