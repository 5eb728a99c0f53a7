#include "server/requests/values/database_user_repository.h"

#include "server/platform/database/id_array.h"
#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// The FROM and WHERE clauses that select the live removal job `j` of user `u`.
const QString fromLiveRemoval = uR"(
    FROM sync_jobs j WHERE j.discover_target = 'database_user:' || u.id AND j.status IN ('queued', 'claimed'))"_s;

const QString endOfUser = u"(u.ends_at - u.lead_seconds * interval '1 second')"_s;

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
    // Use an advisory lock rather than the access's row, because that row would have to be locked
    // before the request.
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
    // now() is the start of the transaction, which is after the agent measured the remaining time
    // and before the server checked it. So `ends_at` is neither earlier than the end of the lease
    // nor later than the end of the access.
    static const QString insertUser = uR"(
        INSERT INTO database_users (request_id, access_id, claim_id, store_id, username, lease_id, issuer, ends_at, lead_seconds)
        VALUES (?, ?, ?, ?, ?, ?, coalesce(?, ''), now() + ?::bigint * interval '1 second', ?::bigint)
        RETURNING ends_at)"_s;

    return tx
        .queryRow(insertUser,
                  {user.requestId, user.accessId, user.claimId, user.storeId, user.username,
                   user.leaseId, user.issuer, user.seconds, user.leadSeconds})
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
        UPDATE secret_wraps w SET expires_at = %1 FROM database_users u
        WHERE u.claim_id = ? AND w.request_id = u.request_id AND w.expires_at > %1)"_s.arg(
        endOfUser);

    tx.execute(limitExpiry, {claimId});
}

QSet<QUuid> database_users::withUnremovedUser(Transaction &tx, const QList<QUuid> &requestIds)
{
    static const QString listRequests = uR"(
        SELECT wanted.id FROM unnest((SELECT ?::uuid[])) AS wanted (id) CROSS JOIN LATERAL (
            SELECT FROM database_users u
            WHERE (u.request_id = wanted.id OR u.access_id = wanted.id) AND CASE WHEN u.removed_at IS NULL THEN sb_database_user_has_ended(u) END
            LIMIT 1) AS unremoved)"_s;

    QSet<QUuid> found;
    if (requestIds.isEmpty())
        return found;
    for (const auto rows = tx.query(listRequests, {arrayOf(requestIds)}); const Row &row : rows)
        found.insert(row.uuid("id"_L1));
    return found;
}

std::vector<domain::DatabaseUser> database_users::listByAccess(Transaction &tx,
                                                               const QUuid &accessId)
{
    // The note on a waiting job describes the problem with the store, so it takes precedence as the
    // removal error.
    static const QString listUsers = uR"(
        SELECT %1, u.id, sb_us(%3) AS works_until, u.ends_at <= now() AS is_past_end, u.is_expired_unconfirmed, u.awaits_revocation,
               CASE WHEN u.removed_at IS NULL THEN sb_database_user_has_ended(u) END AS has_ended,
               (SELECT s.is_forgotten FROM stores s WHERE s.id = u.store_id) AS is_store_forgotten,
               (SELECT c.email FROM users c WHERE c.id = u.confirmed_by) AS confirmed_by,
               (SELECT c.display_name FROM users c WHERE c.id = u.confirmed_by) AS confirmer_name,
               coalesce((SELECT j.note %2), u.removal_error) AS removal_error, u.failed_removals > 0 AS has_failed
        FROM database_users u WHERE u.access_id = ? ORDER BY u.created_at, u.id)"_s.arg(
        columnsOf<api::DatabaseUser>(u"u"_s), fromLiveRemoval, endOfUser);

    std::vector<domain::DatabaseUser> users;
    for (const auto rows = tx.query(listUsers, {accessId}); const Row &row : rows) {
        domain::DatabaseUser &user = users.emplace_back(objectFrom<domain::DatabaseUser>(row));
        user.hasEnded = row.flag("has_ended"_L1);
        user.isPastEnd = row.flag("is_past_end"_L1);
        user.id = row.uuid("id"_L1);
        user.worksUntil = row.time("works_until"_L1);
        user.isExpiredUnconfirmed = row.flag("is_expired_unconfirmed"_L1);
        user.awaitsRevocation = row.flag("awaits_revocation"_L1);
        user.isStoreForgotten = row.flag("is_store_forgotten"_L1);
        user.confirmedBy = row.text("confirmed_by"_L1);
        user.confirmerName = row.text("confirmer_name"_L1);
        user.removalError = row.text("removal_error"_L1);
        user.hasFailedRemoval = row.flag("has_failed"_L1);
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
            WHERE u.id IN (SELECT id FROM database_users_to_remove) AND (u.removed_at IS NULL OR u.awaits_revocation) AND NOT u.is_lease_lost
              AND (:access::uuid IS NULL OR u.access_id = :access) AND (u.retry_at IS NULL OR u.retry_at <= now())
              AND NOT EXISTS (SELECT %1)
            ORDER BY u.failed_removals, u.created_at
            LIMIT ?
            FOR NO KEY UPDATE OF u SKIP LOCKED))
        RETURNING started.id, started.access_id, started.store_id, started.lease_id, started.issuer, s.provider_type, s.name,
                  started.awaits_revocation, 'database_user:' || started.id AS job_target)"_s.arg(
        fromLiveRemoval);

    std::vector<UserToRemove> users;
    const auto rows = tx.query(startDue, {{"access", accessId}, limit});
    users.reserve(rows.size());
    for (const Row &row : rows)
        users.push_back({.id = row.uuid("id"_L1),
                         .accessId = row.uuid("access_id"_L1),
                         .storeId = row.uuid("store_id"_L1),
                         .providerType = row.text("provider_type"_L1),
                         .storeName = row.text("name"_L1),
                         .leaseId = row.text("lease_id"_L1),
                         .issuer = row.text("issuer"_L1),
                         .jobTarget = row.text("job_target"_L1),
                         .isConfirmed = row.flag("awaits_revocation"_L1)});
    return users;
}

void database_users::markLeaseFound(Transaction &tx, const QUuid &id, const QUuid &claimId)
{
    static const QString mark = u"UPDATE database_users SET found_by_claim = ? WHERE id = ?"_s;

    tx.execute(mark, {claimId, id});
}

std::optional<RemovalState> database_users::lockForRemoval(Transaction &tx, const QUuid &id,
                                                           const std::optional<QUuid> &claimId,
                                                           core::Timestamp attemptStart)
{
    // `ends_at` is rounded up, so the lease can expire a few seconds before it. The 3-second margin
    // allows for that.
    static const QString lockUser = uR"(
        SELECT access_id, username, failed_removals, removal_error, awaits_revocation, found_by_claim = ?::uuid AS is_found,
               found_by_claim IS NOT NULL AS was_found, sb_ts(?) >= ends_at - interval '3 seconds' AND NOT is_lease_lost AS may_have_expired
        FROM database_users WHERE id = ? AND (removed_at IS NULL OR awaits_revocation) FOR NO KEY UPDATE)"_s;

    const auto row = tx.queryRow(lockUser, {claimId, attemptStart, id});
    if (!row)
        return std::nullopt;
    return RemovalState{.accessId = row->uuid("access_id"_L1),
                        .username = row->text("username"_L1),
                        .failures = static_cast<int>(row->integer("failed_removals"_L1)),
                        .error = row->text("removal_error"_L1),
                        .isConfirmed = row->flag("awaits_revocation"_L1),
                        .evidence = {.isLeaseFound = row->flag("is_found"_L1),
                                     .wasLeaseEverFound = row->flag("was_found"_L1),
                                     .mayHaveExpired = row->flag("may_have_expired"_L1)}};
}

void database_users::markRemoved(Transaction &tx, const QUuid &id)
{
    static const QString mark = uR"(
        UPDATE database_users SET removed_at = coalesce(removed_at, now()), awaits_revocation = false, removal_error = NULL, retry_at = NULL
        WHERE id = ?)"_s;

    tx.execute(mark, {id});
}

void database_users::markExpired(Transaction &tx, const QUuid &id)
{
    static const QString mark =
        u"UPDATE database_users SET is_expired_unconfirmed = true, removal_error = NULL, retry_at = NULL WHERE id = ?"_s;

    tx.execute(mark, {id});
}

void database_users::markLeaseLost(Transaction &tx, const QUuid &id, const QString &error)
{
    // Set `retry_at` to infinity because during an upgrade, servers on version 0.9 would otherwise
    // try again, and could count the user as removed.
    static const QString mark = uR"(
        UPDATE database_users SET is_lease_lost = true, failed_removals = failed_removals + 1, removal_error = ?, retry_at = 'infinity'
        WHERE id = ?)"_s;

    tx.execute(mark, {error, id});
}

void database_users::markRemovalFailed(Transaction &tx, const QUuid &id,
                                       const RemovalFailure &failure)
{
    static const QString mark = uR"(
        UPDATE database_users SET failed_removals = failed_removals + 1, removal_error = ?, retry_at = now() + ? * interval '1 second'
        WHERE id = ?)"_s;

    tx.execute(mark, {failure.error, failure.retrySeconds, id});
}

void database_users::lockUnremoved(Transaction &tx, const QUuid &accessId)
{
    static const QString lockUsers =
        u"SELECT FROM database_users WHERE access_id = ? AND removed_at IS NULL ORDER BY id FOR NO KEY UPDATE"_s;

    tx.query(lockUsers, {accessId});
}

void database_users::confirmRemoval(Transaction &tx, const QUuid &id, const QUuid &confirmerId)
{
    static const QString confirm = uR"(
        UPDATE database_users
        SET removed_at = now(), confirmed_by = ?, awaits_revocation = NOT is_lease_lost AND NOT is_expired_unconfirmed, is_expired_unconfirmed = false
        WHERE id = ?)"_s;

    tx.execute(confirm, {confirmerId, id});
}

} // namespace sb::storage
