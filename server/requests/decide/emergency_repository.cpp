#include "server/requests/decide/emergency_repository.h"

#include "shared/api/object_json.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

std::optional<api::Emergency> emergencyFrom(const Row &row)
{
    if (row.isNull("emergency"_L1))
        return std::nullopt;
    const QByteArray text = row.text("emergency"_L1).toUtf8();
    const auto stored = codec::JsonDocument::parse(text, text.size()).value();
    return api::objectFrom<api::Emergency>(stored.root()).value();
}

bool emergencies::insert(Transaction &tx, const QUuid &requestId, const QUuid &userId,
                         const QString &reason)
{
    static const QString insertEmergency = uR"(
        WITH marked AS (
            UPDATE access_requests r SET is_emergency = true
            WHERE r.id = ? AND r.status = 'pending' AND sb_may_use_emergency(r, :user::uuid)
            RETURNING r.id)
        INSERT INTO emergencies (request_id, user_id, reason) SELECT id, :user, ?::text FROM marked)"_s;

    return tx.execute(insertEmergency, {requestId, {"user", userId}, reason}) == 1;
}

void emergencies::notify(Transaction &tx, const QUuid &requestId)
{
    // Webhooks are skipped, because the programs that receive them expect a fixed list of events.
    // Their `request.approved` event mentions the emergency instead.
    static const QString addMessages = uR"(
        WITH added AS (
            INSERT INTO notification_outbox (request_id, event, actor_id, channel)
            SELECT r.id, 'emergency', e.user_id, told.channel
            FROM access_requests r JOIN emergencies e ON e.request_id = r.id CROSS JOIN LATERAL (
                SELECT 'email:' || u.email FROM users u WHERE u.id IN (SELECT sb_all_voters(r)) AND u.id <> e.user_id
                UNION SELECT jsonb_array_elements_text(r.notification_channels)) AS told (channel)
            WHERE r.id = ? AND told.channel NOT IN ('email:requester', 'email:approvers') AND NOT starts_with(told.channel, 'webhook:')
            RETURNING request_id, channel)
        DELETE FROM notification_outbox o USING added
        WHERE o.request_id = added.request_id AND o.event = 'approved' AND o.channel = added.channel)"_s;

    tx.execute(addMessages, {requestId});
}

bool emergencies::isConcernedWithUndo(Transaction &tx, const QUuid &requestId, const QUuid &userId)
{
    static const QString findUndo = uR"(
        SELECT FROM access_requests undo
        WHERE undo.secret_id = ANY ((SELECT sb_same_secrets(secret_id) FROM access_requests WHERE id = :request)::uuid[])
          AND undo.undoes_id = :request AND sb_may_use_emergency(undo, :user::uuid)
          AND (undo.status = 'pending' OR EXISTS (SELECT FROM emergencies e WHERE e.request_id = undo.id AND e.user_id = :user))
        LIMIT 1)"_s;

    return tx.queryRow(findUndo, {{"request", requestId}, {"user", userId}}).has_value();
}

bool emergencies::closeReview(Transaction &tx, const QUuid &requestId, const QUuid &userId,
                              const QString &comment)
{
    static const QString close = uR"(
        UPDATE emergencies e SET reviewer_id = :user, review_comment = ?, reviewed_at = now()
        FROM access_requests r
        WHERE e.request_id = ? AND e.reviewed_at IS NULL AND r.id = e.request_id AND sb_may_review(r, :user::uuid))"_s;

    return tx.execute(close, {{"user", userId}, comment, requestId}) == 1;
}

} // namespace sb::storage
