#include "server/notifications/notification_outbox_repository.h"

#include "server/platform/database/json_text.h"
#include "server/platform/database/object_rows.h"
#include "server/requests/quorum_column.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/core/person_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

api::AskedValues askedValuesFrom(const Row &row)
{
    api::AskedValues values;
    readColumn(row, "asked_values"_L1, values);
    return values;
}

domain::Notification notificationFrom(const Row &row)
{
    std::optional<domain::WatchReport> report;
    readColumn(row, "report"_L1, report);
    return {.id = row.uuid("id"_L1),
            .event = domain::notificationEventFromWord(row.text("event"_L1)).value(),
            .channel = row.text("channel"_L1),
            .receiver = row.text("receiver"_L1),
            .attempts = static_cast<int>(row.integer("attempts"_L1)),
            .at = row.time("at"_L1),
            .age = std::chrono::seconds(row.integer("age"_L1)),
            .requestId = row.optionalUuid("request_id"_L1).value_or(QUuid()),
            .isPending = row.flag("is_pending"_L1),
            .type = report ? domain::RequestType::Patch
                           : api::fromWord<domain::RequestType>(row.text("type"_L1)).value(),
            .requesterName = row.text("requester_name"_L1),
            .requesterEmail = row.text("requester_email"_L1),
            .providerType = row.text("target_provider_type"_L1),
            .secretRef = row.text("effective_ref"_L1),
            .keys = row.textList("target_keys"_L1),
            .removedKeys = row.textList("removed_keys"_L1),
            .isWholeValue = row.flag("is_whole_value"_L1),
            .undoesId = row.optionalUuid("undoes_id"_L1),
            .isChangedSince = row.flag("changed_since"_L1),
            .clusterName = row.text("cluster_name"_L1),
            .kvMount = row.text("kv_mount"_L1),
            .projectName = row.text("project_name"_L1),
            .environment = row.text("environment"_L1),
            .environmentType = api::fromWord<api::EnvironmentType>(row.text("environment_type"_L1)),
            .workflowName = row.text("workflow_name"_L1),
            .quorum = quorumFrom(row, row.text("status"_L1) == "pending"_L1),
            .note = row.text("note"_L1),
            .valuesExpireAt = row.optionalTime("values_expire_at"_L1),
            .notBefore = row.optionalTime("not_before"_L1),
            .correctsId = row.optionalUuid("corrects_id"_L1),
            .accessSeconds = row.isNull("access_seconds"_L1)
                                 ? std::nullopt
                                 : std::optional<std::int64_t>(row.integer("access_seconds"_L1)),
            .accessRequestId = row.optionalUuid("access_request_id"_L1),
            .askedValues = askedValuesFrom(row),
            .actor = core::personText(row.text("actor_name"_L1), row.text("actor_email"_L1)),
            .actorId = row.optionalUuid("actor_id"_L1),
            .emergencyBy =
                core::personText(row.text("emergency_name"_L1), row.text("emergency_email"_L1)),
            .isReviewed = row.flag("is_reviewed"_L1),
            .report = report};
}

} // namespace

std::vector<domain::Notification> deliveries::claimDue(Transaction &tx, const QUuid &claimId,
                                                       const DeliveryRoom &room,
                                                       const DeliveryLease &lease)
{
    // Finds each receiver with waiting messages by one step in the index. Reads no more rows per
    // receiver than may be delivered. `turn_at` puts the requesters in turns (sb_take_turn). A
    // message of a later version waits for a server that knows it.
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
                ORDER BY o.attempts, o.turn_at
                LIMIT greatest(?::int - coalesce((?::jsonb ->> w.receiver)::int, 0), 0)) l
                ORDER BY l.channel, l.attempts, l.turn_at) d
            ORDER BY d.attempts, d.turn_at LIMIT ?),
        free AS (
            SELECT o.id FROM notification_outbox o
            WHERE o.id IN (SELECT id FROM due) AND o.finished_at IS NULL AND o.due_at <= now()
            FOR UPDATE SKIP LOCKED),
        claimed AS (
            UPDATE notification_outbox
            SET claim_id = ?, attempts = attempts + 1,
                due_at = now() + CASE WHEN starts_with(channel, 'email:') THEN ?::bigint ELSE ?::bigint END * interval '1 second'
            WHERE id IN (SELECT id FROM free)
            RETURNING id, request_id, event, channel, receiver, attempts, created_at, actor_id, report)
        SELECT c.id, c.request_id, c.event, c.channel, c.receiver, c.attempts, sb_us(c.created_at) AS at, c.report,
               floor(extract(epoch FROM now() - c.created_at))::bigint AS age, r.type,
               coalesce(nullif(u.display_name, ''), u.email) AS requester_name, u.email AS requester_email, r.target_provider_type,
               r.removed_keys, r.undoes_id, r.target_provider_config @> '{"wholeValue": true}' AS is_whole_value,
               r.effective_ref, r.target_keys, r.cluster_name, r.environment, r.environment_type, r.workflow_name,
               r.access_seconds, r.access_request_id, r.asked_values,
               r.not_before, r.corrects_id, actor.display_name AS actor_name, actor.email AS actor_email, c.actor_id,
               urgent.display_name AS emergency_name, urgent.email AS emergency_email, e.reviewed_at IS NOT NULL AS is_reviewed,
               r.status = 'pending' AND r.expires_at > now() AS is_pending, r.kv_mount,
               (SELECT p.name FROM projects p WHERE p.id = r.project_id) AS project_name,
               r.status = 'pending' AND r.undoes_id IS NOT NULL
                   AND sb_changed_since(r, r.undone ->> 'version_after', (r.undone ->> 'executed_at')::timestamptz) AS changed_since,
               CASE WHEN c.event = 'executed' AND r.type = 'patch' THEN j.note END AS note,
               CASE WHEN c.event IN ('executed', 'expiring') THEN )"_s +
                                 valuesExpireAt + uR"( END AS values_expire_at,
               (SELECT )"_s + quorumColumn +
                                 uR"( WHERE c.event = 'submitted') AS quorum, r.status
        FROM claimed c LEFT JOIN access_requests r ON r.id = c.request_id LEFT JOIN users u ON u.id = r.requester_id
        LEFT JOIN sync_jobs j ON j.id = r.job_id LEFT JOIN users actor ON actor.id = c.actor_id
        LEFT JOIN emergencies e ON e.request_id = r.id AND c.event <> 'submitted' LEFT JOIN users urgent ON urgent.id = e.user_id
        ORDER BY c.created_at)"_s;

    QJsonObject running;
    for (auto at = room.running.begin(); at != room.running.end(); ++at)
        running.insert(at.key(), at.value());
    const QString runningText =
        QString::fromUtf8(QJsonDocument(running).toJson(QJsonDocument::Compact));
    std::vector<domain::Notification> notifications;
    for (const Row &row :
         tx.query(claim, {jsonText(domain::notificationEventWords()), jsonText(room.busyChannels),
                          u'{' + room.lackingKinds.join(u',') + u'}', room.each, runningText,
                          room.overall, claimId, lease.mail.count(), lease.call.count()}))
        notifications.push_back(notificationFrom(row));
    return notifications;
}

bool deliveries::markDelivered(Transaction &tx, const QUuid &id, const QUuid &claimId)
{
    static const QString finish = uR"(
        UPDATE notification_outbox SET finished_at = now(), fault = NULL
        WHERE id = ? AND claim_id = ? AND finished_at IS NULL)"_s;

    return tx.execute(finish, {id, claimId}) == 1;
}

bool deliveries::postpone(Transaction &tx, const QUuid &id, const QUuid &claimId,
                          std::chrono::seconds pause, const QString &fault)
{
    static const QString waitMore = uR"(
        UPDATE notification_outbox SET due_at = now() + ?::bigint * interval '1 second', fault = ?
        WHERE id = ? AND claim_id = ? AND finished_at IS NULL)"_s;

    return tx.execute(waitMore, {pause.count(), fault, id, claimId}) == 1;
}

bool deliveries::giveUp(Transaction &tx, const QUuid &id, const QUuid &claimId,
                        const QString &fault)
{
    static const QString finish = uR"(
        UPDATE notification_outbox SET finished_at = now(), fault = ?
        WHERE id = ? AND claim_id = ? AND finished_at IS NULL)"_s;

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
