// Closes everything that is open in a database, and deletes what was encrypted with a lost key.
#pragma once

#include "server/platform/database/transaction.h"
#include "shared/core/timestamp.h"

#include <optional>
#include <vector>

#include <QUuid>

namespace sb::storage {

/// The mark that scripts/restore writes to the unfinished_restore table when it restores a backup.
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
    /// Excludes the copies of values that were already revealed.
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

/// Returns whether a restore is unfinished. Works with every release's schema, and needs no table
/// privileges.
[[nodiscard]] bool hasMark(Transaction &tx);
/// Disables the statement timeout and takes the migration lock, so that no other program can
/// migrate or recover until the transaction ends.
void begin(Transaction &tx);
/// Removes and returns the mark. Only the table owner may do this. `connection` must be the
/// connection of `tx`.
[[nodiscard]] std::optional<RestoreMark> takeMark(Transaction &tx, Connection &connection);

[[nodiscard]] bool isServerConnected(Transaction &tx);

/// Closes all open work, and expires each open request with `reason`. If `hasLostWrites` is true,
/// the outcome of every open change is recorded as unknown. Otherwise, a change's outcome is only
/// unknown if an agent has fetched its values.
[[nodiscard]] EndedWork endOpenWork(Transaction &tx, const QString &reason, bool hasLostWrites);
/// Like `endOpenWork` after lost writes, but only closes these approved changes and the approved
/// members of their sets.
[[nodiscard]] EndedWork endChanges(Transaction &tx, const QString &reason,
                                   const std::vector<QUuid> &ids);

[[nodiscard]] std::vector<KeyUser> listSecondFactors(Transaction &tx);
[[nodiscard]] std::vector<KeyUser> listArgocdServers(Transaction &tx);
/// Deletes the fingerprint key, and the short-lived rows that depend on the key service.
void deleteKey(Transaction &tx);

} // namespace recovery

} // namespace sb::storage
