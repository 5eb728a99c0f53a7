// Ends all that is open in a database, and deletes what a lost key has encrypted.
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/core/timestamp.h"

#include <optional>
#include <vector>

#include <QUuid>

namespace sb::storage {

/// What scripts/restore leaves in the table unfinished_restore, together with the backup.
struct RestoreMark
{
    bool keepsOpen = false;
    std::optional<core::Timestamp> lastEventAt = {};
};

struct EndedRequest
{
    QUuid id = {};
    QString statusBefore = {};
};

struct DeletedValue
{
    QUuid id = {};
    QUuid requestId = {};
    QString keyName = {};
};

struct EndedWork
{
    std::vector<EndedRequest> requests = {};
    /// Without the copies of values that were revealed.
    std::vector<DeletedValue> values = {};
    /// The first request of each timed access.
    std::vector<QUuid> accesses = {};
    int logins = 0;
    int invitations = 0;
    int enrollments = 0;
};

/// A user with a second factor, or an ArgoCD server.
struct KeyUser
{
    QUuid id = {};
    QString name = {};
};

namespace recovery {

/// Works with the schema of every release, and needs no right to a table.
[[nodiscard]] bool hasMark(Transaction &tx);
/// Lets the transaction take its time. No other program migrates or recovers until it ends.
void begin(Transaction &tx);
/// Removes the mark, and returns it. Only the owner of the tables may do that. `connection` is that
/// of `tx`.
[[nodiscard]] std::optional<RestoreMark> takeMark(Transaction &tx, Connection &connection);

[[nodiscard]] std::optional<core::Timestamp> lastEventTime(Transaction &tx);
[[nodiscard]] bool isServerConnected(Transaction &tx);

/// Each open request expires with `reason`. If `hasLostWrites`, the outcome of each change is
/// unknown. Otherwise it is unknown only if an agent has taken the values.
[[nodiscard]] EndedWork endOpenWork(Transaction &tx, const QString &reason, bool hasLostWrites);

[[nodiscard]] std::vector<KeyUser> listSecondFactors(Transaction &tx);
[[nodiscard]] std::vector<KeyUser> listArgocdServers(Transaction &tx);
/// Deletes the fingerprint key, and the short-lived rows that depend on the key service.
void deleteKey(Transaction &tx);

} // namespace recovery

} // namespace sb::storage
