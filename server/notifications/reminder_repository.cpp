#include "server/notifications/reminder_repository.h"

#include "server/platform/database/json_text.h"
#include "server/requests/query/request_search.h"
#include "shared/core/uuid_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {
/// The advisory lock to hold while changing several reminder rows.
const QString remindersLock = u"(hashtextextended('secret-broker: reminders', 0))"_s;
} // namespace

int reminders::queueDue(Transaction &tx, int limit)
{
    // Only one server at a time. Otherwise, two servers that took different requests would both
    // email the same person.
    static const QString takeTurn =
        u"SELECT pg_try_advisory_xact_lock"_s + remindersLock + u" AS has_turn"_s;
    // A reminder's list of requests is filled in at delivery. A reminder that is still queued
    // therefore covers every request, and the person doesn't need a second one.
    static const QString queue = uR"(
        WITH due AS (
            SELECT r.id, r.status = 'pending' AS is_pending,
                   CASE WHEN r.status = 'pending' AND NOT sb_lacks_values(r) THEN ARRAY(
                       SELECT h.user_id FROM sb_groups(r) g, sb_role_holders(r, g.role_id) AS h
                       WHERE h.user_id <> ALL (taken.notified_user_ids) AND sb_waits_for(r, h.user_id)) END AS people
            FROM (SELECT request_id, notified_user_ids FROM request_reminders WHERE due_at <= now() ORDER BY due_at LIMIT ?) AS taken
            JOIN access_requests r ON r.id = taken.request_id),
        postponed AS (
            UPDATE request_reminders m SET due_at = greatest(m.due_at, now() + interval '1 minute')
            FROM due WHERE m.request_id = due.id AND due.is_pending),
        done AS (
            DELETE FROM request_reminders m USING due WHERE m.request_id = due.id AND NOT due.is_pending),
        queued AS (
            INSERT INTO notification_outbox (request_id, event, actor_id, channel)
            SELECT DISTINCT ON (u.id) due.id, 'waiting', u.id, 'email:' || u.email
            FROM due JOIN users u ON u.id = ANY (due.people)
            WHERE NOT EXISTS (SELECT FROM notification_outbox o WHERE o.event = 'waiting' AND o.actor_id = u.id AND o.finished_at IS NULL))
        SELECT count(*) AS how_many FROM due)"_s;

    if (!tx.queryRow(takeTurn).value().flag("has_turn"_L1))
        return 0;
    return static_cast<int>(tx.queryRow(queue, {limit}).value().integer("how_many"_L1));
}

QList<QUuid> reminders::takeList(Transaction &tx, const RequestViewer &person)
{
    static const QString awaitTurn = u"SELECT 1 FROM pg_advisory_xact_lock"_s + remindersLock;
    static const QString listWaiting = uR"(
        WITH waiting AS (
            SELECT r.id, r.expires_at FROM access_requests r
            WHERE r.id = ANY (ARRAY(SELECT jsonb_array_elements_text(:inbox::jsonb)::uuid)) AND sb_waits_for(r, :user_id::uuid)),
        noted AS (
            UPDATE request_reminders SET notified_user_ids = notified_user_ids || :user_id
            WHERE request_id IN (SELECT id FROM waiting) AND :user_id <> ALL (notified_user_ids))
        SELECT id FROM waiting ORDER BY expires_at, id)"_s;

    tx.query(awaitTurn);
    // The inbox also contains requests for which this person's group already has enough approvals,
    // so `listWaiting` filters it further.
    constexpr int maxInbox = 1'000'000;
    const auto found = searchRequests(tx, person, {.mayDecide = true}, {.limit = maxInbox});
    QStringList inbox;
    for (const QUuid &id : found.items)
        inbox.append(core::toText(id));
    QList<QUuid> ids;
    for (const auto rows =
             tx.query(listWaiting, {{"user_id", person.userId}, {"inbox", jsonText(inbox)}});
         const Row &row : rows)
        ids.append(row.uuid("id"_L1));
    return ids;
}

} // namespace sb::storage
