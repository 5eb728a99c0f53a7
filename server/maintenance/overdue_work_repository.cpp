#include "server/maintenance/overdue_work_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

OverdueWork overdue_work::count(Transaction &tx, std::chrono::seconds tolerance)
{
    // Skip requests with a running job, which don't expire, and the wraps of open requests, which
    // are shredded when the request ends.
    static const QString count = uR"(
        WITH line AS (SELECT now() - ?::bigint * interval '1 second' AS at)
        SELECT (SELECT count(*) FROM access_requests r, line
                WHERE r.status IN ('pending', 'approved') AND r.expires_at < line.at
                  AND NOT EXISTS (SELECT FROM sync_jobs j
                                  WHERE j.request_id = r.id AND j.status = 'claimed'
                                    AND j.claim_expires_at > line.at)) AS requests,
               (SELECT count(*) FROM secret_wraps w JOIN access_requests r ON r.id = w.request_id, line
                WHERE w.shredded_at IS NULL AND w.expires_at < line.at
                  AND r.status NOT IN ('pending', 'approved')) AS wraps,
               (SELECT count(*) FROM notification_outbox n, line
                WHERE n.finished_at IS NULL AND n.due_at < line.at) AS notifications)"_s;
    const Row row = tx.queryRow(count, {qint64(tolerance.count())}).value();
    return {.requests = row.integer("requests"_L1),
            .wraps = row.integer("wraps"_L1),
            .notifications = row.integer("notifications"_L1)};
}

std::vector<FailedMessages> overdue_work::failedMessages(Transaction &tx)
{
    // Prefer the error of a message that was actually attempted. A message that was abandoned along
    // with its channel has no error of its own.
    static const QString list = uR"(
        SELECT receiver, finished_at IS NOT NULL AS are_given_up, count(*) AS count,
               (array_agg(fault ORDER BY attempts = 0, created_at DESC))[1] AS fault
        FROM notification_outbox
        WHERE fault IS NOT NULL AND (finished_at IS NULL OR finished_at > now() - interval '1 day')
        GROUP BY receiver, are_given_up ORDER BY receiver, are_given_up)"_s;
    std::vector<FailedMessages> failed;
    for (const Row &row : tx.query(list))
        failed.push_back({.receiver = row.text("receiver"_L1),
                          .areGivenUp = row.flag("are_given_up"_L1),
                          .count = row.integer("count"_L1),
                          .fault = row.text("fault"_L1)});
    return failed;
}

} // namespace sb::storage
