// Queries for the `login_counters` table, which counts password attempts per account and origin,
// whether or not the account exists.
#pragma once

#include "server/platform/database/transaction.h"

#include <map>
#include <optional>
#include <vector>

#include <QByteArray>
#include <QString>

namespace sb::storage {

struct LockRule
{
    /// How many attempts trigger the lock. The last of them is still verified.
    int attempts = 5;
    int lockSeconds = 15 * 60;
    /// The count is reset once it is this old.
    int countSeconds = 24 * 3600;
};

/// Account and origin of a login attempt. Each origin has a separate count.
struct LoginAttemptKey
{
    /// Keyed fingerprint of the email address.
    QByteArray subject = {};
    /// The client's address, or some other key for callers that share a count.
    QString origin = {};
};

struct CountedLogin
{
    /// Seconds until an existing lock ends. If this is set, the attempt wasn't counted.
    std::optional<int> lockedSeconds = {};
    /// This attempt triggered the lock.
    bool isLocking = false;
};

namespace login_counters {

/// Counts an attempt before it is verified. The row lock serializes concurrent attempts.
[[nodiscard]] CountedLogin raise(Transaction &tx, const LoginAttemptKey &key, const LockRule &rule);
/// Uncounts an attempt that turned out not to be a failure, and lifts any lock that it triggered.
void takeBack(Transaction &tx, const LoginAttemptKey &key);
/// Returns the seconds until the lock ends, or nullopt without a lock.
[[nodiscard]] std::optional<int> lockOf(Transaction &tx, const LoginAttemptKey &key);
/// Returns whether the account has successfully logged in from this origin before.
[[nodiscard]] bool isKnown(Transaction &tx, const LoginAttemptKey &key);
/// Resets the count and the lock, and records a successful login from this origin.
void rememberLogin(Transaction &tx, const LoginAttemptKey &key);
void forget(Transaction &tx, const LoginAttemptKey &key);
/// Forgets that logins of the account have succeeded from other origins.
void forgetLoginsElsewhere(Transaction &tx, const LoginAttemptKey &key);

/// Returns the end of the longest lock of each subject. Leaves out subjects without a lock.
[[nodiscard]] std::map<QByteArray, core::Timestamp>
locksOf(Transaction &tx, const std::vector<QByteArray> &subjects);
/// Resets counts and locks for all origins. Returns whether there were any.
bool clear(Transaction &tx, const QByteArray &subject);

} // namespace login_counters

} // namespace sb::storage
