// Rules for temporary database users (docs/database-users.md).
#pragma once

#include "server/platform/common/caller.h"
#include "shared/api/access_text.h"
#include "shared/core/result.h"

namespace sb::domain {

/// The maximum number of unremoved users per access.
inline constexpr int maxDatabaseUsers = 100;

struct DatabaseUser : api::DatabaseUser
{
    QUuid id = {};
    /// See the SQL function sb_database_user_has_ended.
    bool hasEnded = false;
    bool isPastEnd = false;
    bool hasFailedRemoval = false;
    /// The store has been forgotten, so the server no longer tries to remove the user.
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

/// Checks that a read for a database user is unsigned, and names either no keys or exactly
/// `username` and `password`. Other requests always pass.
[[nodiscard]] core::Result<void> checkDatabaseUserRead(const api::AccessRequest &request);

/// Fails with WrongState if an access that has `count` users can't get another.
[[nodiscard]] core::Result<void> checkRoomForDatabaseUser(int count);

/// Returns the name that identifies the requester and the request in the database's log. It goes
/// into SQL statements, so it only has lowercase ASCII letters, digits and hyphens.
[[nodiscard]] QString databaseUserLabel(const QString &email, const QUuid &accessId);

/// Returns the longest possible lease for a new user, given the time that its access has left.
/// Returns 0 if there isn't enough time to use the database user and then remove it.
[[nodiscard]] qint64 leaseSecondsWithin(qint64 accessSecondsLeft);

/// True if `first` started a running access for database users, and the access ends too soon to
/// create another user.
[[nodiscard]] bool isTooLateForDatabaseUser(const api::AccessRequest &first, core::Timestamp now);

/// Returns how many seconds before the lease expires the removal of a new user should start. The
/// more users the access already has, the earlier it starts, so that agents can remove them all in
/// time.
[[nodiscard]] qint64 removalLeadSeconds(qint64 leaseSeconds, int otherUsers);

/// `Expired` and `LeaseLost` are final, and only a person can then confirm the removal. `Expired`
/// is the normal result if no agent is online when the user ends.
enum class RemovalVerdict { Removed, Expired, LeaseLost };

/// Decides whether a revocation really removed the user. Vault also accepts the revocation of an
/// unknown lease, so success alone proves nothing.
[[nodiscard]] RemovalVerdict verdictOnRemoval(const RemovalEvidence &evidence);

/// Returns the seconds until the next attempt, after `failures` failed ones. Attempts are less
/// frequent once a person has confirmed the removal.
[[nodiscard]] int removalRetrySeconds(int failures, bool isConfirmed);

/// Returns the users with these names or, if `usernames` is empty, all users whose removal can be
/// confirmed. Fails with InvalidValue for an unknown name, and with WrongState if no removal has
/// been attempted yet.
[[nodiscard]] core::Result<std::vector<DatabaseUser>>
selectUsersToConfirm(const std::vector<DatabaseUser> &users, const QStringList &usernames);

/// Sets `databaseUsers` and `foldedUsersText`. `users` are those of the access, oldest first.
void describeDatabaseUsers(api::AccessRequest &request, const std::vector<DatabaseUser> &users,
                           const Caller &reader);

/// Returns the text for AccessRequest::databaseAccessText. It is empty unless the request creates a
/// database user.
[[nodiscard]] QString databaseAccessText(const api::AccessRequest &request);

} // namespace sb::domain
