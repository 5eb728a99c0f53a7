// Table failed_attempts: keeps wrong credentials from flooding the audit trail.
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
    /// Same as in the audit row.
    QString action = {};
    QString resource = {};
};

/// Minutes that no further attempts followed.
struct FinishedAttempts
{
    int minutes = 0;

    /// Attempts of one subject from one address that no audit row has reported.
    struct Unreported
    {
        FailedAttempt like = {};
        int count = 0;
    };

    std::vector<Unreported> unreported = {};
};

namespace failed_attempts {

/// Counts an attempt in the current minute. Returns nullopt if this minute already has an audit
/// row. Otherwise returns the number of attempts in earlier minutes that no row has reported.
/// The caller's row must report them.
[[nodiscard]] std::optional<int> count(Transaction &tx, const FailedAttempt &attempt);
/// Deletes at most `limit` minutes that no further attempts followed. The caller must report
/// their remaining attempts.
[[nodiscard]] FinishedAttempts takeFinished(Transaction &tx, int limit);

} // namespace failed_attempts

} // namespace sb::storage
