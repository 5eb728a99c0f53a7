#include "server/notifications/watch_message_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {
/// The lists are limited because Teams only accepts messages of up to 28 KB.
constexpr int maxWatchedSecrets = 20;
constexpr int maxWatchGaps = 5;
} // namespace

int watch_messages::queueDueLists(Transaction &tx)
{
    // Urgency is 3 for an overdue secret or a gap, 2 if due within 7 days, and 1 if due within 30.
    // Gaps have no date. New items sort first, so that they survive truncation. Old and new items
    // are compared with GROUP BY instead of a join, because PostgreSQL can't estimate their row
    // counts and might pair every row with every other.
    static const QString queue = uR"(
        WITH watched AS (
            SELECT w.environment_id, w.notification_channels, w.told, w.told_at
            FROM environment_watches w JOIN environments e ON e.id = w.environment_id JOIN projects p ON p.id = e.project_id
            WHERE p.status = 'active' AND w.notification_channels <> '[]' AND w.told_at <= now() - interval '1 day'
            FOR NO KEY UPDATE OF w SKIP LOCKED),
        items (environment_id, item, due_at, urgency, told_urgency) AS (
            SELECT environment_id, secret_id::text, due_at, 1 + (due_at <= now() + interval '7 days')::integer + (due_at <= now())::integer, 0
            FROM due_secrets WHERE due_at <= now() + interval '30 days' AND environment_id = ANY (ARRAY(SELECT environment_id FROM watched))
            UNION ALL
            SELECT environment_id, jsonb_strip_nulls(to_jsonb(g) - 'environment_id')::text, NULL, 3, 0 FROM watch_gaps g
            UNION ALL
            SELECT environment_id, earlier.key, NULL, 0, earlier.value::integer FROM watched, jsonb_each_text(told) AS earlier),
        compared AS (
            SELECT environment_id, item, max(due_at) AS due_at, max(urgency) AS urgency, max(urgency) > max(told_urgency) AS is_news
            FROM items WHERE EXISTS (SELECT FROM watched) GROUP BY environment_id, item HAVING max(urgency) > 0),
        summed AS MATERIALIZED (
            SELECT environment_id, jsonb_object_agg(item, urgency) AS told, bool_or(is_news) AS has_update, max(urgency) AS urgency,
                   (array_agg(jsonb_build_object('secret_id', item, 'at', due_at,
                                                 'state', ('{within_30_days,within_7_days,overdue}'::text[])[urgency])
                              ORDER BY is_news DESC, due_at, item) FILTER (WHERE due_at IS NOT NULL))[1:(?::integer)] AS secrets,
                   jsonb_strip_nulls(jsonb_build_object(
                       'secret_count', count(due_at), 'overdue_count', count(due_at) FILTER (WHERE urgency = 3),
                       'soon_count', count(*) FILTER (WHERE urgency = 2), 'gap_count', count(*) - count(due_at),
                       'gaps', (array_agg(item::jsonb ORDER BY is_news DESC, item) FILTER (WHERE due_at IS NULL))[1:(?::integer)])) AS rest
            FROM compared GROUP BY environment_id),
        judged AS (
            SELECT w.environment_id, w.notification_channels, s.secrets, s.rest, coalesce(s.told, '{}') AS told,
                   (s.has_update OR s.urgency = 3 AND w.told_at <= now() - interval '7 days') IS TRUE AS is_to_tell
            FROM watched w LEFT JOIN summed s USING (environment_id)),
        noted AS (
            UPDATE environment_watches w SET told = j.told, told_at = CASE WHEN j.is_to_tell THEN now() ELSE w.told_at END
            FROM judged j WHERE w.environment_id = j.environment_id AND (j.is_to_tell OR w.told <> j.told)),
        queued AS (
            INSERT INTO notification_outbox (event, report, channel)
            SELECT 'secrets_due', sb_watch_details(environment_id, secrets) || rest, jsonb_array_elements_text(notification_channels)
            FROM judged WHERE is_to_tell)
        SELECT count(*) AS how_many FROM judged WHERE is_to_tell)"_s;

    return static_cast<int>(
        tx.queryRow(queue, {maxWatchedSecrets, maxWatchGaps}).value().integer("how_many"_L1));
}

bool watch_messages::queueOutsideChanges(Transaction &tx)
{
    // Only one server at a time. Otherwise, two servers could each take part of a job's changes.
    static const QString takeTurn =
        u"SELECT pg_try_advisory_xact_lock(hashtextextended('secret-broker: outside changes', 0)) AS has_turn"_s;
    // A discovery reports its results in parts, so the message waits until the job has ended. It
    // waits for at most an hour, in case the agent is gone.
    static const QString queue = uR"(
        WITH ended AS (
            SELECT c.job_id FROM outside_changes c WHERE NOT c.is_told GROUP BY c.job_id
            HAVING min(c.noticed_at) < now() - interval '1 hour'
                OR NOT EXISTS (SELECT FROM sync_jobs j WHERE j.id = c.job_id AND j.status IN ('queued', 'claimed'))
            ORDER BY min(c.noticed_at) LIMIT 1),
        taken AS (
            UPDATE outside_changes SET is_told = true WHERE NOT is_told AND job_id = (SELECT job_id FROM ended)
            RETURNING *),
        summed AS (
            SELECT environment_id, count(*) AS secret_count,
                   (array_agg(jsonb_build_object('secret_id', secret_id, 'state', kind, 'at', noticed_at)
                              ORDER BY kind = 'appeared', noticed_at, secret_id))[1:(?::integer)] AS secrets
            FROM (SELECT DISTINCT ON (secret_id) * FROM taken ORDER BY secret_id, noticed_at DESC) AS newest
            GROUP BY environment_id),
        queued AS (
            INSERT INTO notification_outbox (event, report, channel)
            SELECT 'changed_outside', sb_watch_details(environment_id, s.secrets) || jsonb_build_object('secret_count', s.secret_count),
                   jsonb_array_elements_text(w.notification_channels)
            FROM summed s JOIN environment_watches w USING (environment_id) WHERE w.outside_changes)
        SELECT FROM ended)"_s;

    return tx.queryRow(takeTurn).value().flag("has_turn"_L1) &&
           tx.queryRow(queue, {maxWatchedSecrets}).has_value();
}

} // namespace sb::storage
