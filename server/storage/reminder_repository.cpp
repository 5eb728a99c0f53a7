#include "server/storage/reminder_repository.h"

#include "shared/core/person_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

int ReminderRepository::queueDue(Transaction &tx, int limit) const
{
    // Two servers with different requests would each write to the same person.
    static const QString takeTurn = uR"(
        SELECT pg_try_advisory_xact_lock(hashtextextended('secret-broker: reminders', 0)) AS has_turn)"_s;
    // A message gets its list when it is delivered. So one that has not left yet covers every
    // request.
    static const QString queue = uR"(
        WITH due AS (
            SELECT r.id, r.remind_after_seconds, r.status = 'pending' AS is_pending,
                   greatest(r.created_at, taken.due_at - r.remind_after_seconds * interval '1 second',
                            (SELECT max((asked ->> 'entered_at')::timestamptz)
                             FROM jsonb_array_elements(r.asked_values) AS asked)) AS waits_since,
                   CASE WHEN r.status = 'pending'
                        THEN ARRAY(SELECT voter FROM sb_all_voters(r) AS voter WHERE NOT sb_lacks_values(r) AND sb_waits_for(r, voter)) END AS people
            FROM (SELECT request_id, due_at FROM request_reminders WHERE due_at <= now() ORDER BY due_at LIMIT ?) AS taken
            JOIN access_requests r ON r.id = taken.request_id),
        postponed AS (
            UPDATE request_reminders m SET due_at = now() + due.remind_after_seconds * interval '1 second'
            FROM due WHERE m.request_id = due.id AND due.is_pending AND due.people = '{}'),
        done AS (
            DELETE FROM request_reminders m USING due WHERE m.request_id = due.id AND NOT (due.is_pending AND due.people = '{}')),
        queued AS (
            INSERT INTO notification_outbox (request_id, topic, actor_id, channel)
            SELECT DISTINCT ON (u.id) due.id, 'waiting', u.id, 'email:' || u.email
            FROM due JOIN users u ON u.id = ANY (due.people)
            WHERE NOT EXISTS (
                SELECT FROM notification_outbox o
                WHERE o.topic = 'waiting' AND o.actor_id = u.id
                  AND CASE WHEN o.finished_at IS NULL THEN o.attempts = 0 OR o.created_at > due.waits_since
                           ELSE o.fault IS NULL AND o.created_at > due.waits_since END))
        SELECT count(*) AS how_many FROM due)"_s;

    if (!tx.queryRow(takeTurn).value().flag("has_turn"_L1))
        return 0;
    return static_cast<int>(tx.queryRow(queue, {limit}).value().integer("how_many"_L1));
}

domain::Reminder ReminderRepository::waitingFor(Transaction &tx, const QUuid &userId) const
{
    static const QString listWaiting = uR"(
        SELECT r.id, r.type, r.effective_ref, r.environment_type, r.expires_at, u.display_name, u.email, count(*) OVER () AS how_many,
               coalesce(r.access_seconds, 0) AS access_seconds,
               r.removed_keys <> '[]' AS removes_keys, r.undoes_id IS NOT NULL AS is_undo
        FROM access_requests r JOIN users u ON u.id = r.requester_id
        WHERE r.status = 'pending' AND NOT sb_lacks_values(r) AND sb_waits_for(r, ?::uuid)
        ORDER BY r.expires_at, r.id
        LIMIT 50)"_s;

    domain::Reminder reminder;
    for (const Row &row : tx.query(listWaiting, {userId})) {
        reminder.count = static_cast<int>(row.integer("how_many"_L1));
        reminder.requests.push_back(
            {.id = row.uuid("id"_L1),
             .type = api::fromWord<domain::RequestType>(row.text("type"_L1)).value(),
             .secretRef = row.text("effective_ref"_L1),
             .requester = core::personText(row.text("display_name"_L1), row.text("email"_L1)),
             .isProduction = row.text("environment_type"_L1) == "prod"_L1,
             .expiresAt = row.time("expires_at"_L1),
             .accessSeconds = row.integer("access_seconds"_L1),
             .removesKeys = row.flag("removes_keys"_L1),
             .isUndo = row.flag("is_undo"_L1)});
    }
    return reminder;
}

} // namespace sb::storage
