#include "server/maintenance/recovery_repository.h"

#include "server/platform/database/connection.h"
#include "server/platform/database/database.h"
#include "server/platform/database/id_array.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

std::vector<KeyUser> keyUsersFrom(const std::vector<Row> &rows)
{
    std::vector<KeyUser> found;
    found.reserve(rows.size());
    for (const Row &row : rows)
        found.push_back({.id = row.uuid("id"_L1), .name = row.text("name"_L1)});
    return found;
}

/// Ends all logins of users and pipelines, and returns their total number.
int endAllLogins(Transaction &tx)
{
    static const QString endSessions = uR"(
        WITH begun AS (DELETE FROM provider_logins), codes AS (DELETE FROM login_codes), renewals AS (DELETE FROM refresh_tokens),
             codes_of_keys AS (DELETE FROM recovery_codes WHERE expires_at IS NOT NULL)
        UPDATE sessions SET revoked_at = now() WHERE revoked_at IS NULL AND expires_at > now())"_s;
    static const QString endPipelineLogins = uR"(
        UPDATE api_tokens SET revoked_at = now() WHERE trust_id IS NOT NULL AND revoked_at IS NULL AND expires_at > now())"_s;

    const int sessions = tx.execute(endSessions);
    return sessions + tx.execute(endPipelineLogins);
}

/// Expires open requests, ends their jobs and deletes their values. Without `only`, an SQL array of
/// requests, this also covers the jobs and values that belong to no open request.
EndedWork endRequests(Transaction &tx, const QString &reason, bool hasLostWrites,
                      const std::optional<QString> &only)
{
    static const QString expireRequests = uR"(
        UPDATE access_requests r
        SET status = 'expired', finished_at = now(), expires_at = least(r.expires_at, now()), failure_reason = ?,
            (outcome, version_before) = (
                SELECT CASE WHEN r.type = 'patch' AND (?::boolean OR bool_or(j.handed_out)) THEN 'unknown' END,
                       max(nullif(j.write_version, '')) FILTER (WHERE NOT j.unrecorded)
                FROM sync_jobs j WHERE j.request_id = r.id)
        FROM (SELECT id, status FROM access_requests WHERE status IN ('pending', 'approved')) AS was
        WHERE r.id = was.id AND r.status IN ('pending', 'approved') AND (:only::uuid[] IS NULL OR r.id = ANY (:only))
        RETURNING r.id, was.status)"_s;
    static const QString expireJobs = uR"(
        UPDATE sync_jobs SET status = 'expired', finished_at = now(), claim_expires_at = NULL
        WHERE status IN ('queued', 'claimed') AND (:only::uuid[] IS NULL OR request_id = ANY (:only)))"_s;
    static const QString shredValues = uR"(
        WITH shredded AS (
            UPDATE secret_wraps SET encrypted_value = NULL, nonce = NULL, data_key_ciphertext = NULL, shredded_at = now()
            WHERE shredded_at IS NULL AND (:only::uuid[] IS NULL OR request_id = ANY (:only))
            RETURNING id, request_id, key_name, consumed_by_user)
        SELECT id, request_id, key_name FROM shredded WHERE consumed_by_user IS NULL)"_s;

    EndedWork ended;
    for (const auto rows = tx.query(expireRequests, {reason, hasLostWrites, {"only", only}});
         const Row &row : rows)
        ended.requests.push_back({.id = row.uuid("id"_L1), .statusBefore = row.text("status"_L1)});
    tx.execute(expireJobs, {{"only", only}});
    for (const auto rows = tx.query(shredValues, {{"only", only}}); const Row &row : rows)
        ended.values.push_back({.id = row.uuid("id"_L1),
                                .requestId = row.uuid("request_id"_L1),
                                .keyName = row.text("key_name"_L1)});
    return ended;
}

} // namespace

bool recovery::hasMark(Transaction &tx)
{
    static const QString findMark =
        u"SELECT to_regclass('unfinished_restore') IS NOT NULL AS is_marked"_s;

    return tx.queryRow(findMark).value().flag("is_marked"_L1);
}

void recovery::begin(Transaction &tx)
{
    static const QString allowTime = u"SELECT set_config('statement_timeout', '0', true)"_s;
    static const QString takeTurn =
        u"SELECT FROM pg_advisory_xact_lock(hashtextextended('sb-migrate', 0))"_s;

    tx.query(allowTime);
    tx.query(takeTurn);
}

std::optional<RestoreMark> recovery::takeMark(Transaction &tx, Connection &connection)
{
    // Aggregate, because there are two rows if the backup was taken from a database that already
    // had a mark.
    static const QString readMark = uR"(
        SELECT coalesce(bool_and(keeps_open), false) AS keeps_open, sb_us(min(last_event_at)) AS last_event_at FROM unfinished_restore)"_s;
    static const QString dropMark = u"DROP TABLE unfinished_restore"_s;

    if (!hasMark(tx))
        return std::nullopt;
    const Row row = tx.queryRow(readMark).value();
    connection.run(dropMark);
    return RestoreMark{.keepsOpen = row.flag("keeps_open"_L1),
                       .lastEventAt = row.optionalTime("last_event_at"_L1)};
}

bool recovery::isServerConnected(Transaction &tx)
{
    static const QString findServer =
        u"SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name = ?"_s;

    return tx.queryRow(findServer, {DatabaseOptions().applicationName}).has_value();
}

EndedWork recovery::endOpenWork(Transaction &tx, const QString &reason, bool hasLostWrites)
{
    static const QString stopAccesses = uR"(
        UPDATE running_accesses SET is_stopped = true, ends_at = clock_timestamp() RETURNING request_id)"_s;
    static const QString endInvitations = uR"(
        UPDATE invitations SET link_digest = NULL, sealed_link = NULL WHERE link_digest IS NOT NULL AND expires_at > now())"_s;
    static const QString endEnrollments = uR"(
        UPDATE agents SET enrollment_until = now() WHERE enrolled_at IS NULL AND enrollment_until > now())"_s;

    EndedWork ended = endRequests(tx, reason, hasLostWrites, std::nullopt);
    for (const Row &row : tx.query(stopAccesses))
        ended.accesses.push_back(row.uuid("request_id"_L1));
    ended.logins = endAllLogins(tx);
    ended.invitations = tx.execute(endInvitations);
    ended.enrollments = tx.execute(endEnrollments);
    return ended;
}

EndedWork recovery::endChanges(Transaction &tx, const QString &reason,
                               const std::vector<QUuid> &ids)
{
    static const QString addMembers = uR"(
        SELECT ARRAY(SELECT id FROM access_requests
                     WHERE status = 'approved'
                       AND (id = ANY (:ids::uuid[]) OR set_id IN (SELECT set_id FROM access_requests WHERE id = ANY (:ids))))::text AS ids)"_s;

    return endRequests(tx, reason, true,
                       tx.queryRow(addMembers, {{"ids", arrayOf(ids)}}).value().text("ids"_L1));
}

std::vector<KeyUser> recovery::listSecondFactors(Transaction &tx)
{
    static const QString listUsers =
        u"SELECT id, email AS name FROM users WHERE second_factor ORDER BY email"_s;

    return keyUsersFrom(tx.query(listUsers));
}

std::vector<KeyUser> recovery::listArgocdServers(Transaction &tx)
{
    static const QString listServers =
        u"SELECT id, name FROM argocd_endpoints WHERE deleted_at IS NULL ORDER BY name"_s;

    return keyUsersFrom(tx.query(listServers));
}

void recovery::deleteKey(Transaction &tx)
{
    static const QString deleteRows = uR"(
        WITH begun AS (DELETE FROM totp_secrets WHERE confirmed_at IS NULL), issued AS (DELETE FROM issued_deks),
             signing AS (DELETE FROM signing_secrets), proofs AS (DELETE FROM fingerprint_key_proofs)
        DELETE FROM fingerprint_keys)"_s;

    tx.execute(deleteRows);
}

} // namespace sb::storage
