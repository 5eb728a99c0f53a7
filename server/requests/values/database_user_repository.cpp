#include "server/requests/values/database_user_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// The end of a SELECT for the live removal job `j` of the user `u`.
const QString fromLiveRemoval = uR"(
    FROM sync_jobs j WHERE j.discover_target = 'database_user:' || u.id AND j.status IN ('queued', 'claimed'))"_s;

} // namespace

ClaimedAccess database_users::accessOfJob(Transaction &tx, const QUuid &jobId)
{
    static const QString findAccess = uR"(
        SELECT coalesce(r.access_request_id, r.id) AS id, u.email,
               floor(extract(epoch FROM coalesce(sb_access_end(r.access_request_id), j.claimed_at + r.access_seconds * interval '1 second')
                                        - clock_timestamp()))::bigint AS seconds_left
        FROM sync_jobs j JOIN access_requests r ON r.id = j.request_id JOIN users u ON u.id = r.requester_id
        WHERE j.id = ?)"_s;

    const Row row = tx.queryRow(findAccess, {jobId}).value();
    return {.id = row.uuid("id"_L1),
            .requesterEmail = row.text("email"_L1),
            .secondsLeft = row.integer("seconds_left"_L1)};
}

void database_users::lockAccess(Transaction &tx, const QUuid &accessId)
{
    // Not the row of the access, because that must be locked before the request.
    static const QString takeTurn =
        u"SELECT FROM pg_advisory_xact_lock(hashtextextended('sb-database-users ' || ?::text, 0))"_s;

    tx.query(takeTurn, {accessId});
}

int database_users::countUnremoved(Transaction &tx, const QUuid &accessId)
{
    static const QString countUsers =
        u"SELECT count(*) AS users FROM database_users WHERE access_id = ? AND removed_at IS NULL"_s;

    return static_cast<int>(tx.queryRow(countUsers, {accessId}).value().integer("users"_L1));
}

int database_users::countUpcoming(Transaction &tx, const QUuid &accessId)
{
    static const QString countReads = uR"(
        SELECT count(*) AS reads FROM access_requests r
        WHERE r.status = 'approved' AND r.access_request_id = ?
          AND NOT EXISTS (SELECT FROM database_users u WHERE u.request_id = r.id AND u.removed_at IS NULL))"_s;

    return static_cast<int>(tx.queryRow(countReads, {accessId}).value().integer("reads"_L1));
}

core::Timestamp database_users::insert(Transaction &tx, const NewDatabaseUser &user)
{
    // The transaction began after the agent measured the remaining time, and before the server
    // checked it. So this end is neither before that of the lease nor after that of the access.
    static const QString insertUser = uR"(
        INSERT INTO database_users (request_id, access_id, claim_id, store_id, username, lease_id, issuer, ends_at)
        VALUES (?, ?, ?, ?, ?, ?, coalesce(?, ''), now() + ?::bigint * interval '1 second')
        RETURNING ends_at)"_s;

    return tx
        .queryRow(insertUser, {user.requestId, user.accessId, user.claimId, user.storeId,
                               user.username, user.leaseId, user.issuer, user.seconds})
        .value()
        .time("ends_at"_L1);
}

std::optional<QString> database_users::leaseOfClaim(Transaction &tx, const QUuid &requestId,
                                                    const QUuid &claimId)
{
    static const QString findLease =
        u"SELECT lease_id FROM database_users WHERE request_id = ? AND claim_id = ?"_s;

    const auto row = tx.queryRow(findLease, {requestId, claimId});
    return row ? std::optional(row->text("lease_id"_L1)) : std::nullopt;
}

void database_users::limitValues(Transaction &tx, const QUuid &claimId)
{
    static const QString limitExpiry = uR"(
        UPDATE secret_wraps w SET expires_at = u.ends_at FROM database_users u
        WHERE u.claim_id = ? AND w.request_id = u.request_id AND w.expires_at > u.ends_at)"_s;

    tx.execute(limitExpiry, {claimId});
}

std::vector<domain::DatabaseUser> database_users::listByAccess(Transaction &tx,
                                                               const QUuid &accessId)
{
    // The note of a waiting job says what is wrong with the store.
    static const QString listUsers = uR"(
        SELECT %1, u.ends_at <= now() AS is_past_end,
               CASE WHEN u.removed_at IS NULL THEN sb_database_user_has_ended(u) END AS has_ended,
               u.removed_at IS NULL AND NOT EXISTS (SELECT FROM database_users_to_remove t WHERE t.id = u.id) AS is_abandoned,
               coalesce((SELECT j.note %2), u.removal_error) AS removal_error
        FROM database_users u WHERE u.access_id = ? ORDER BY u.created_at, u.id)"_s.arg(
        columnsOf<api::DatabaseUser>(u"u"_s), fromLiveRemoval);

    std::vector<domain::DatabaseUser> users;
    for (const Row &row : tx.query(listUsers, {accessId})) {
        domain::DatabaseUser &user = users.emplace_back(objectFrom<domain::DatabaseUser>(row));
        user.hasEnded = row.flag("has_ended"_L1);
        user.isPastEnd = row.flag("is_past_end"_L1);
        user.isAbandoned = user.hasEnded && row.flag("is_abandoned"_L1);
        user.removalError = row.text("removal_error"_L1);
    }
    return users;
}

std::vector<UserToRemove>
database_users::startRemovals(Transaction &tx, const std::optional<QUuid> &accessId, int limit)
{
    static const QString startDue = uR"(
        UPDATE database_users started SET removal_started_at = coalesce(removal_started_at, now())
        FROM stores s
        WHERE s.id = started.store_id AND started.id = ANY (ARRAY(
            SELECT u.id FROM database_users u
            WHERE u.id IN (SELECT id FROM database_users_to_remove) AND u.removed_at IS NULL
              AND (:access::uuid IS NULL OR u.access_id = :access) AND (u.retry_at IS NULL OR u.retry_at <= now())
              AND NOT EXISTS (SELECT %1)
            ORDER BY u.failed_removals, u.created_at
            LIMIT ?
            FOR NO KEY UPDATE OF u SKIP LOCKED))
        RETURNING started.id, started.access_id, started.store_id, started.lease_id, started.issuer, s.provider_type, s.name,
                  'database_user:' || started.id AS job_target)"_s.arg(fromLiveRemoval);

    std::vector<UserToRemove> users;
    for (const Row &row : tx.query(startDue, {{"access", accessId}, limit}))
        users.push_back({.id = row.uuid("id"_L1),
                         .accessId = row.uuid("access_id"_L1),
                         .storeId = row.uuid("store_id"_L1),
                         .providerType = row.text("provider_type"_L1),
                         .storeName = row.text("name"_L1),
                         .leaseId = row.text("lease_id"_L1),
                         .issuer = row.text("issuer"_L1),
                         .jobTarget = row.text("job_target"_L1)});
    return users;
}

void database_users::markLeaseFound(Transaction &tx, const QUuid &id, const QUuid &claimId)
{
    static const QString mark = u"UPDATE database_users SET found_by_claim = ? WHERE id = ?"_s;

    tx.execute(mark, {claimId, id});
}

void database_users::unmarkLeaseFound(Transaction &tx, const QUuid &id, const QUuid &claimId)
{
    static const QString unmark =
        u"UPDATE database_users SET found_by_claim = NULL WHERE id = ? AND found_by_claim = ?"_s;

    tx.execute(unmark, {id, claimId});
}

std::optional<RemovalState> database_users::lockUnremoved(Transaction &tx, const QUuid &id,
                                                          core::Timestamp attemptStart)
{
    // `ends_at` is rounded up, so the lease can expire a few seconds earlier. Vault adds 5 seconds
    // to the expiry in the database.
    static const QString lockUser = uR"(
        SELECT access_id, username, failed_removals, removal_error, found_by_claim IS NOT NULL AS was_found, is_lease_lost,
               now() >= ends_at - interval '5 seconds' AS may_have_expired, sb_ts(?) >= ends_at + interval '5 seconds' AS is_past_expiry
        FROM database_users WHERE id = ? AND removed_at IS NULL FOR NO KEY UPDATE)"_s;

    const auto row = tx.queryRow(lockUser, {attemptStart, id});
    if (!row)
        return std::nullopt;
    return RemovalState{.accessId = row->uuid("access_id"_L1),
                        .username = row->text("username"_L1),
                        .failures = static_cast<int>(row->integer("failed_removals"_L1)),
                        .error = row->text("removal_error"_L1),
                        .evidence = {.wasLeaseFound = row->flag("was_found"_L1),
                                     .isLeaseLost = row->flag("is_lease_lost"_L1),
                                     .mayHaveExpired = row->flag("may_have_expired"_L1),
                                     .isPastExpiry = row->flag("is_past_expiry"_L1)}};
}

void database_users::markRemoved(Transaction &tx, const QUuid &id)
{
    static const QString mark =
        u"UPDATE database_users SET removed_at = now(), removal_error = NULL, retry_at = NULL WHERE id = ?"_s;

    tx.execute(mark, {id});
}

void database_users::retryAfterExpiry(Transaction &tx, const QUuid &id)
{
    static const QString postpone =
        u"UPDATE database_users SET retry_at = ends_at + interval '5 seconds' WHERE id = ?"_s;

    tx.execute(postpone, {id});
}

void database_users::markRemovalFailed(Transaction &tx, const QUuid &id,
                                       const RemovalFailure &failure)
{
    static const QString mark = uR"(
        UPDATE database_users
        SET failed_removals = failed_removals + 1, removal_error = ?, is_lease_lost = is_lease_lost OR ?::boolean,
            retry_at = now() + ? * interval '1 second'
        WHERE id = ?)"_s;

    tx.execute(mark, {failure.error, failure.isLeaseLost, failure.retrySeconds, id});
}

} // namespace sb::storage
