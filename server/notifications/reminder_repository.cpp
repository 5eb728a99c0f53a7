#include "server/notifications/reminder_repository.h"

#include "shared/core/person_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {
/// Whoever changes several rows holds this lock.
const QString remindersLock = u"(hashtextextended('secret-broker: reminders', 0))"_s;
} // namespace

int reminders::queueDue(Transaction &tx, int limit)
{
    // Two servers with different requests would each write to the same person.
    static const QString takeTurn =
        u"SELECT pg_try_advisory_xact_lock"_s + remindersLock + u" AS has_turn"_s;
    // A message gets its list when it is delivered. So one that has not left yet covers every
    // request.
    static const QString queue = uR"(
        WITH due AS (
            SELECT r.id, r.status = 'pending' AS is_pending,
                   CASE WHEN r.status = 'pending' AND NOT sb_lacks_values(r) THEN ARRAY(
                       SELECT h.user_id FROM sb_groups(r) g, sb_role_holders(r, g.role_id) AS h
                       WHERE h.user_id <> ALL (taken.reminded) AND sb_waits_for(r, h.user_id)) END AS people
            FROM (SELECT request_id, reminded FROM request_reminders WHERE due_at <= now() ORDER BY due_at LIMIT ?) AS taken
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

domain::Reminder reminders::takeList(Transaction &tx, const QUuid &userId)
{
    static const QString awaitTurn = u"SELECT 1 FROM pg_advisory_xact_lock"_s + remindersLock;
    static const QString listWaiting = uR"(
        WITH waiting AS (
            SELECT r.id FROM access_requests r WHERE r.status = 'pending' AND NOT sb_lacks_values(r) AND sb_waits_for(r, :user_id::uuid)),
        noted AS (
            UPDATE request_reminders SET reminded = reminded || :user_id
            WHERE request_id IN (SELECT id FROM waiting) AND :user_id <> ALL (reminded))
        SELECT r.id, r.type, r.effective_ref, r.environment_type, r.expires_at, u.display_name, u.email, count(*) OVER () AS how_many,
               coalesce(r.access_seconds, 0) AS access_seconds, r.target_provider_config @> '{"wholeValue": true}' AS is_whole_value,
               r.removed_keys <> '[]' AS removes_keys, r.undoes_id IS NOT NULL AS is_undo, r.not_before,
               r.undoes_id IS NOT NULL
                   AND sb_changed_since(r, r.undone ->> 'version_after', (r.undone ->> 'executed_at')::timestamptz) AS changed_since,
               r.target_provider_type, r.cluster_name, r.kv_mount, p.name AS project_name, r.environment
        FROM waiting JOIN access_requests r USING (id) JOIN users u ON u.id = r.requester_id LEFT JOIN projects p ON p.id = r.project_id
        ORDER BY r.expires_at, r.id
        LIMIT 50)"_s;

    tx.query(awaitTurn);
    domain::Reminder reminder;
    for (const Row &row : tx.query(listWaiting, {{"user_id", userId}})) {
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
             .isWholeValue = row.flag("is_whole_value"_L1),
             .isUndo = row.flag("is_undo"_L1),
             .isChangedSince = row.flag("changed_since"_L1),
             .notBefore = row.optionalTime("not_before"_L1),
             .providerType = row.text("target_provider_type"_L1),
             .clusterName = row.text("cluster_name"_L1),
             .kvMount = row.text("kv_mount"_L1),
             .projectName = row.text("project_name"_L1),
             .environment = row.text("environment"_L1)});
    }
    return reminder;
}

} // namespace sb::storage
