#include "server/requests/values/timed_access_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

std::vector<QUuid> timed_access::listRunning(Transaction &tx, const QUuid &requesterId,
                                             const std::optional<QUuid> &secretId)
{
    // Start from the running accesses, because there are few of them, whereas a user can have any
    // number of requests.
    static const QString listAccesses = uR"(
        SELECT a.request_id FROM running_accesses a
        WHERE (SELECT r.requester_id = ?::uuid AND (:secret::uuid IS NULL OR sb_secret_id(r.secret_id) = :secret)
               FROM access_requests r WHERE r.id = a.request_id)
        ORDER BY a.ends_at DESC)"_s;

    std::vector<QUuid> ids;
    const auto rows = tx.query(listAccesses, {requesterId, {"secret", secretId}});
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.push_back(row.uuid("request_id"_L1));
    return ids;
}

bool timed_access::hasLostSecret(Transaction &tx, const QUuid &id)
{
    static const QString findDelete = uR"(
        SELECT EXISTS (SELECT FROM access_requests n
                       WHERE n.secret_id = ANY (sb_same_secrets(r.secret_id)) AND n.deletes_secret AND (n.status = 'executed' OR n.outcome = 'unknown')
                         AND n.finished_at > r.created_at AND n.undone_by_id IS NULL) AS is_lost
        FROM access_requests r WHERE r.id = ?)"_s;

    return tx.queryRow(findDelete, {id}).value().flag("is_lost"_L1);
}

bool timed_access::stop(Transaction &tx, const QUuid &id)
{
    static const QString stopAccess = uR"(
        UPDATE running_accesses SET is_stopped = true, ends_at = clock_timestamp() WHERE request_id = ?)"_s;

    return tx.execute(stopAccess, {id}) == 1;
}

std::vector<QUuid> timed_access::lockOpenRepeatReveals(Transaction &tx, const QUuid &id)
{
    // Selects the rows before waiting for their locks, so that a repeat reveal is still included if
    // an agent finishes it in the meantime.
    static const QString lockRepeatReveals = uR"(
        SELECT r.id FROM access_requests r
        WHERE r.id = ANY (ARRAY(
            SELECT l.id FROM access_requests l
            WHERE l.id = ANY (ARRAY(SELECT sb_looks(?::uuid)))
              AND (l.status = 'approved'
                   OR (SELECT true FROM secret_wraps w WHERE w.request_id = l.id AND w.shredded_at IS NULL LIMIT 1))))
        ORDER BY r.id
        FOR NO KEY UPDATE)"_s;

    std::vector<QUuid> ids;
    const auto rows = tx.query(lockRepeatReveals, {id});
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.push_back(row.uuid("id"_L1));
    return ids;
}

} // namespace sb::storage
