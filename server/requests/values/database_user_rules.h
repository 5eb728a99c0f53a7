// Rules for temporary database users (docs/database-users.md).
#pragma once

#include "server/platform/common/caller.h"
#include "shared/api/access_text.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Limit for the users of one access that are not removed.
inline constexpr int maxDatabaseUsers = 100;

struct DatabaseUser : api::DatabaseUser
{
    QUuid id = {};
    /// See the SQL function sb_database_user_has_ended.
    bool hasEnded = false;
    bool isPastEnd = false;
    bool hasFailedRemoval = false;
    /// The server no longer tries to remove it.
    bool isStoreForgotten = false;
    /// A person has confirmed the removal, but Vault may still know the lease.
    bool awaitsRevocation = false;
    /// The display name of the person in `confirmedBy`.
    QString confirmerName = {};
    /// Why the last attempt to remove the user failed or is waiting.
    QString removalError = {};
};

/// What the server knows when an agent reports that Vault accepted a revocation.
struct RemovalEvidence
{
    /// This attempt found the lease before it revoked it.
    bool isLeaseFound = false;
    /// This or an earlier attempt found the lease.
    bool wasLeaseEverFound = false;
    /// The lease may have expired before this attempt began.
    bool mayHaveExpired = false;
};

using api::createsDatabaseUser;

/// Refuses a signed order, and keys other than both or none. Accepts reads of other stores.
[[nodiscard]] core::Result<void> checkDatabaseUserRead(const api::AccessRequest &request);

/// Fails with WrongState if an access that has `count` users can't get another.
[[nodiscard]] core::Result<void> checkRoomForDatabaseUser(int count);

/// Returns the name that identifies the requester and the request in the database's log. It goes
/// into SQL statements, so it only has lowercase ASCII letters, digits and hyphens.
[[nodiscard]] QString databaseUserLabel(const QString &email, const QUuid &accessId);

/// Returns the longest lease for a new user of an access with this much time left. Returns 0 if
/// that leaves no time to use the user and remove it.
[[nodiscard]] qint64 leaseSecondsWithin(qint64 accessSecondsLeft);

/// True if this running access is for database users, and ends too soon to create another.
[[nodiscard]] bool isTooLateForDatabaseUser(const api::AccessRequest &first, core::Timestamp now);

/// Returns how long before its lease expires the removal of a new user starts. The more users its
/// access already has, the earlier, so that agents can remove them all in time.
[[nodiscard]] qint64 removalLeadSeconds(qint64 leaseSeconds, int otherUsers);

/// The last two are final, and only a person can then confirm the removal. `Expired` is what
/// happens normally if no agent is online when the user ends.
enum class RemovalVerdict { Removed, Expired, LeaseLost };

/// Vault also accepts the revocation of a lease that it doesn't know, so that alone proves nothing.
[[nodiscard]] RemovalVerdict verdictOnRemoval(const RemovalEvidence &evidence);

/// Returns the seconds until the next attempt, after this many have failed. Attempts are rarer once
/// a person has confirmed the removal.
[[nodiscard]] int removalRetrySeconds(int failures, bool isConfirmed);

/// Returns the users with these names, or all that can be confirmed if `usernames` is empty. Fails
/// with InvalidValue for an unknown name, and with WrongState unless a removal has been tried.
[[nodiscard]] core::Result<std::vector<DatabaseUser>>
selectUsersToConfirm(const std::vector<DatabaseUser> &users, const QStringList &usernames);

/// Sets `databaseUsers` and `foldedUsersText`. `users` are those of the access, oldest first.
void describeDatabaseUsers(api::AccessRequest &request, const std::vector<DatabaseUser> &users,
                           const Caller &reader);

/// Returns AccessRequest::databaseAccessText, which is empty for other requests.
[[nodiscard]] QString databaseAccessText(const api::AccessRequest &request);

} // namespace sb::domain
