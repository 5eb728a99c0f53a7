// Rules for temporary database users (docs/database-users.md).
#pragma once

#include "shared/api/access_request.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Limit for the users of one access that are not removed.
inline constexpr int maxDatabaseUsers = 10;
/// Agents are asked to end a user this many seconds early. That covers the time that calls take,
/// rounding, and the 5 seconds that Vault adds to the expiry in the database.
inline constexpr qint64 databaseUserMarginSeconds = 10;

struct DatabaseUser : api::DatabaseUser
{
    /// See the SQL function sb_database_user_has_ended.
    bool hasEnded = false;
    bool isPastEnd = false;
    /// The server no longer tries to remove it.
    bool isAbandoned = false;
    /// Why the last attempt to remove the user failed or is waiting.
    QString removalError = {};
};

/// What the server knows when an agent reports that Vault accepted a revocation.
struct RemovalEvidence
{
    /// This or an earlier attempt found the lease, and may have revoked it.
    bool wasLeaseFound = false;
    /// An earlier attempt missed the lease before its end, without an explanation.
    bool isLeaseLost = false;
    /// The lease may have expired by now.
    bool mayHaveExpired = false;
    /// Even the expiry in the database had passed when this attempt began.
    bool isPastExpiry = false;
};

[[nodiscard]] bool createsDatabaseUser(const api::AccessRequest &request);

/// Refuses a signed order, and keys other than both or none. Accepts reads of other stores.
[[nodiscard]] core::Result<void> checkDatabaseUserRead(const api::AccessRequest &request);

/// Fails with WrongState if an access that has `count` users can't get another.
[[nodiscard]] core::Result<void> checkRoomForDatabaseUser(int count);

/// Returns the name that identifies the requester and the request in the database's log. It goes
/// into SQL statements, so it only has lowercase ASCII letters, digits and hyphens.
[[nodiscard]] QString databaseUserLabel(const QString &email, const QUuid &accessId);

/// `TooEarly`: the lease may have expired or been lost, and the password may work for a few more
/// seconds.
enum class RemovalVerdict { Removed, TooEarly, LeaseLost };

/// Vault also accepts the revocation of a lease that it doesn't know, so that alone proves nothing.
[[nodiscard]] RemovalVerdict verdictOnRemoval(const RemovalEvidence &evidence);

/// Returns the seconds until the next attempt, after this many have failed.
[[nodiscard]] int removalRetrySeconds(int failures);

/// Returns the user with its state and text.
[[nodiscard]] api::DatabaseUser describeDatabaseUser(const DatabaseUser &user);

} // namespace sb::domain
