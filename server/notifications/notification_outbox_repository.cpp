#include "server/notifications/notification_outbox_repository.h"

#include "server/platform/database/json_text.h"
#include "server/platform/database/object_rows.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// SQL condition for a row `o`: it hasn't been attempted yet, and can be merged into one message
/// with other rows from the same requester.
const QString joinsBursts = uR"(
    (o.attempts = 0 AND NOT starts_with(o.channel, 'webhook:')
     AND (o.event IN ('submitted', 'approved', 'rejected', 'executed', 'failed', 'expired', 'cancelled', 'expiring', 'reminded',
                      'undo_requested')
          OR o.event = 'emergency' AND o.set_id IS NOT NULL)))"_s;

domain::Notification notificationFrom(const Row &row)
{
    domain::Notification notification{
        .id = row.uuid("id"_L1),
        .event = domain::notificationEventFromName(row.text("event"_L1)).value(),
        .channel = row.text("channel"_L1),
        .receiver = row.text("receiver"_L1),
        .attempts = static_cast<int>(row.integer("attempts"_L1)),
        .at = row.time("at"_L1),
        .age = std::chrono::seconds(row.integer("age"_L1)),
        .actorName = row.text("actor_name"_L1),
        .actorEmail = row.text("actor_email"_L1),
        .actorId = row.optionalUuid("actor_id"_L1)};
    for (const QString &id : row.textList("request_ids"_L1))
        notification.requestIds.append(QUuid(id));
    readColumn(row, "report"_L1, notification.report);
    return notification;
}

} // namespace

std::vector<domain::Notification> deliveries::claimDue(Transaction &tx, const QUuid &claimId,
                                                       const DeliveryRoom &room,
                                                       const DeliveryLease &lease)
{
    // Finds each receiver with waiting messages in a single index step, and reads no more rows per
    // receiver than may be delivered. `turn_at` makes requesters take turns (sb_take_turn). A
    // message queued by a newer server version is left for a server that knows its event.
    //
    // The first message of a burst waits until its requester pauses, but for at most a minute. The
    // statement that claims it also merges the other messages into it, so a crash can't lose or
    // repeat any. A burst covers either a single set or only requests outside sets. A set's writes
    // and failures share one message.
    static const QString claim = uR"(
        WITH RECURSIVE waiting (receiver) AS (
            (SELECT receiver FROM notification_outbox WHERE finished_at IS NULL ORDER BY receiver LIMIT 1)
            UNION ALL
            SELECT (SELECT o.receiver FROM notification_outbox o WHERE o.finished_at IS NULL AND o.receiver > w.receiver
                    ORDER BY o.receiver LIMIT 1)
            FROM waiting w WHERE w.receiver IS NOT NULL),
        due AS (
            SELECT d.id FROM (SELECT DISTINCT ON (l.channel) l.* FROM waiting w CROSS JOIN LATERAL (
                SELECT o.id, o.channel, o.attempts, o.turn_at FROM notification_outbox o
                WHERE o.receiver = w.receiver AND o.finished_at IS NULL AND o.due_at <= now()
                  AND jsonb_exists(?::jsonb, o.event)
                  AND NOT jsonb_exists(?::jsonb, o.channel)
                  AND (split_part(o.channel, ':', 1) <> ALL (?::text[]) OR o.created_at < now() - interval '5 minutes')
                  AND (NOT %1 OR o.created_at < now() - interval '1 minute' OR now() - ?::bigint * interval '1 ms' >= (
                      SELECT n.created_at FROM notification_outbox n
                      WHERE n.requester_id = o.requester_id AND n.channel = o.channel AND n.finished_at IS NULL
                      ORDER BY n.turn_at DESC LIMIT 1) IS NOT FALSE)
                ORDER BY o.attempts, o.turn_at
                LIMIT greatest(?::int - coalesce((?::jsonb ->> w.receiver)::int, 0), 0)) l
                ORDER BY l.channel, l.attempts, l.turn_at) d
            ORDER BY d.attempts, d.turn_at LIMIT ?),
        free AS (
            SELECT o.id, o.requester_id, o.channel, o.event, o.set_id, o.actor_id, %1 AS leads FROM notification_outbox o
            WHERE o.id IN (SELECT id FROM due) AND o.finished_at IS NULL AND o.due_at <= now()
            FOR UPDATE SKIP LOCKED),
        followers AS (
            SELECT free.id AS first_id, other.* FROM free CROSS JOIN LATERAL (
                SELECT o.id, o.request_id, o.turn_at FROM notification_outbox o
                WHERE free.leads AND o.requester_id = free.requester_id AND o.channel = free.channel
                  AND o.set_id IS NOT DISTINCT FROM free.set_id AND o.actor_id IS NOT DISTINCT FROM free.actor_id
                  AND (o.event = free.event
                       OR o.set_id IS NOT NULL AND ARRAY[o.event, free.event] <@ '{executed,failed}'
                          AND (SELECT r.type = 'patch' FROM access_requests r WHERE r.id = o.request_id))
                  AND o.id <> free.id AND o.finished_at IS NULL AND o.attempts = 0
                ORDER BY o.turn_at LIMIT %2
                FOR UPDATE SKIP LOCKED) AS other),
        taken_in AS (
            UPDATE notification_outbox SET finished_at = now() WHERE id = ANY (ARRAY(SELECT id FROM followers))),
        claimed AS (
            UPDATE notification_outbox m
            SET delivery_attempt_id = ?, attempts = attempts + 1,
                burst = burst || ARRAY(SELECT f.request_id FROM followers f WHERE f.first_id = m.id ORDER BY f.turn_at),
                due_at = now() + CASE WHEN starts_with(channel, 'email:') THEN ?::bigint ELSE ?::bigint END * interval '1 second'
            WHERE id IN (SELECT id FROM free)
            RETURNING id, request_id, event, channel, receiver, attempts, created_at, actor_id, report, burst)
        SELECT c.id, c.request_id, c.event, c.channel, c.receiver, c.attempts, sb_us(c.created_at) AS at, c.report,
               floor(extract(epoch FROM now() - c.created_at))::bigint AS age,
               to_jsonb(array_remove(c.request_id || c.burst, NULL)) AS request_ids,
               c.actor_id, actor.display_name AS actor_name, actor.email AS actor_email
        FROM claimed c LEFT JOIN users actor ON actor.id = c.actor_id
        ORDER BY c.created_at)"_s.arg(joinsBursts,
                                      QString::number(domain::maxRequestsPerMessage - 1));

    QJsonObject running;
    for (auto at = room.running.begin(); at != room.running.end(); ++at)
        running.insert(at.key(), at.value());
    const QString runningText =
        QString::fromUtf8(QJsonDocument(running).toJson(QJsonDocument::Compact));
    std::vector<domain::Notification> notifications;
    const auto rows = tx.query(
        claim, {jsonText(domain::notificationEventNames()), jsonText(room.busyChannels),
                u'{' + room.lackingKinds.join(u',') + u'}', room.burstPause.count(), room.each,
                runningText, room.overall, claimId, lease.mail.count(), lease.call.count()});
    notifications.reserve(rows.size());
    for (const Row &row : rows)
        notifications.push_back(notificationFrom(row));
    return notifications;
}

bool deliveries::markDelivered(Transaction &tx, const QUuid &id, const QUuid &claimId)
{
    static const QString finish = uR"(
        UPDATE notification_outbox SET finished_at = now(), fault = NULL
        WHERE id = ? AND delivery_attempt_id = ? AND finished_at IS NULL)"_s;

    return tx.execute(finish, {id, claimId}) == 1;
}

bool deliveries::postpone(Transaction &tx, const QUuid &id, const QUuid &claimId,
                          std::chrono::seconds pause, const QString &fault)
{
    static const QString waitMore = uR"(
        UPDATE notification_outbox SET due_at = now() + ?::bigint * interval '1 second', fault = ?
        WHERE id = ? AND delivery_attempt_id = ? AND finished_at IS NULL)"_s;

    return tx.execute(waitMore, {pause.count(), fault, id, claimId}) == 1;
}

bool deliveries::giveUp(Transaction &tx, const QUuid &id, const QUuid &claimId,
                        const QString &fault)
{
    static const QString finish = uR"(
        UPDATE notification_outbox SET finished_at = now(), fault = ?
        WHERE id = ? AND delivery_attempt_id = ? AND finished_at IS NULL)"_s;

    return tx.execute(finish, {fault, id, claimId}) == 1;
}

void deliveries::leaveOut(Transaction &tx, const QString &channel)
{
    static const QString remember =
        u"INSERT INTO gone_channels (channel) VALUES (?) ON CONFLICT (channel) DO NOTHING"_s;
    static const QString finishAll = uR"(
        UPDATE notification_outbox SET finished_at = now(), fault = 'its receiver wants no message any more'
        WHERE channel = ? AND finished_at IS NULL)"_s;

    tx.execute(remember, {channel});
    tx.execute(finishAll, {channel});
}

} // namespace sb::storage
