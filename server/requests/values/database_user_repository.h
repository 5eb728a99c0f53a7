// Table database_users. Transactions lock a job before its database user. A removal job's
// `discover_target` is `database_user:<id>`, which is unique among live jobs.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/values/database_user_rules.h"

#include <optional>
#include <vector>

#include <QSet>

namespace sb::storage {

/// The timed access of a claimed read.
struct ClaimedAccess
{
    /// The ID of the access's first request.
    QUuid id = {};
    QString requesterEmail = {};
    /// The time left until the database user must expire. If the access hasn't started yet, this
    /// counts from the claim, since the access can only start later than that.
    qint64 secondsLeft = 0;
};

struct NewDatabaseUser
{
    QUuid requestId = {};
    QUuid accessId = {};
    QUuid claimId = {};
    QUuid storeId = {};
    QString username = {};
    QString leaseId = {};
    QString issuer = {};
    qint64 seconds = 0;
    qint64 leadSeconds = 0;
};

/// A user that needs a removal job.
struct UserToRemove
{
    QUuid id = {};
    QUuid accessId = {};
    QUuid storeId = {};
    QString providerType = {};
    QString storeName = {};
    QString leaseId = {};
    QString issuer = {};
    /// For Schedule::target.
    QString jobTarget = {};
    /// A person has confirmed the removal.
    bool isConfirmed = false;
};

/// A user whose removal job is ending.
struct RemovalState
{
    QUuid accessId = {};
    QString username = {};
    int failures = 0;
    QString error = {};
    bool isConfirmed = false;
    domain::RemovalEvidence evidence = {};
};

struct RemovalFailure
{
    QString error = {};
    int retrySeconds = 0;
};

namespace database_users {

[[nodiscard]] ClaimedAccess accessOfJob(Transaction &tx, const QUuid &jobId);

/// Makes other transactions that add a user to this access wait, so that they count correctly.
void lockAccess(Transaction &tx, const QUuid &accessId);
[[nodiscard]] int countUnremoved(Transaction &tx, const QUuid &accessId);
/// Counts the repeat reveals of the access that are still going to create a user.
[[nodiscard]] int countUpcoming(Transaction &tx, const QUuid &accessId);
/// Stores the user, and returns when its lease ends.
core::Timestamp insert(Transaction &tx, const NewDatabaseUser &user);
/// Returns the lease ID of the user that this claim of the request's job has recorded.
[[nodiscard]] std::optional<QString> leaseOfClaim(Transaction &tx, const QUuid &requestId,
                                                  const QUuid &claimId);
/// Makes the request's values expire no later than the database user that this claim created.
void limitValues(Transaction &tx, const QUuid &claimId);

/// Oldest first.
[[nodiscard]] std::vector<domain::DatabaseUser> listByAccess(Transaction &tx,
                                                             const QUuid &accessId);

/// Returns those of the requests that have a user that has ended but hasn't been removed. The first
/// request of an access also has the users of its repeat reveals.
[[nodiscard]] QSet<QUuid> withUnremovedUser(Transaction &tx, const QList<QUuid> &requestIds);

/// Returns the database users that have ended, are due for a removal attempt and have no live job,
/// and marks their removal as started. Skips users that another transaction is handling.
[[nodiscard]] std::vector<UserToRemove>
startRemovals(Transaction &tx, const std::optional<QUuid> &accessId, int limit);
void markLeaseFound(Transaction &tx, const QUuid &id, const QUuid &claimId);
/// Locks the user and returns its removal state. Returns nullopt if the user no longer needs a
/// revocation, or has been archived. `attemptStart` must not be later than the time when the claim
/// looked up the lease.
[[nodiscard]] std::optional<RemovalState> lockForRemoval(Transaction &tx, const QUuid &id,
                                                         const std::optional<QUuid> &claimId,
                                                         core::Timestamp attemptStart);
/// Marks the user as removed, which ends the attempts to revoke its lease. If a person had
/// confirmed the removal, that record is kept.
void markRemoved(Transaction &tx, const QUuid &id);
void markExpired(Transaction &tx, const QUuid &id);
void markLeaseLost(Transaction &tx, const QUuid &id, const QString &error);
void markRemovalFailed(Transaction &tx, const QUuid &id, const RemovalFailure &failure);

/// Locks the access's users that haven't been removed yet.
void lockUnremoved(Transaction &tx, const QUuid &accessId);
void confirmRemoval(Transaction &tx, const QUuid &id, const QUuid &confirmerId);

} // namespace database_users

} // namespace sb::storage
