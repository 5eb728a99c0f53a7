#include "server/requests/values/open_ask_repository.h"

#include "server/platform/database/object_rows.h"
#include "server/projects/secret_name_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// SQL condition: the open_asks row `a` belongs to request `r`, which still accepts values. The
/// requester must still be allowed to make the request, because if it needs no approvers, entering
/// the last value triggers the write.
const QString takesValues = uR"(
    r.id = a.request_id AND r.status = 'pending' AND r.expires_at > clock_timestamp()
    AND EXISTS (SELECT FROM users asker JOIN held_roles g ON g.user_id = asker.id JOIN roles o ON o.id = g.role_id
                WHERE asker.id = r.requester_id AND asker.enabled AND jsonb_exists(o.permissions, 'secret.request')
                  AND sb_scope_covers(g.scope, r)))"_s;

const QString selectWanted = uR"(
    SELECT a.request_id, a.key_name, coalesce(nullif(u.display_name, ''), u.email) AS requester_name, u.email AS requester_email,
           (SELECT asked ->> 'note' FROM jsonb_array_elements(r.asked_values) AS asked WHERE asked ->> 'key_name' = a.key_name) AS note,
           r.target_provider_type AS provider_type, sb_store_name_in_lock(r) AS cluster_name, r.kv_mount, r.effective_ref, r.store_id, r.environment,
           (SELECT p.name FROM projects p WHERE p.id = r.project_id) AS project_name,
           nullif(sb_requester_has_access(r, ARRAY[a.key_name]), false) AS requester_has_access,
           least(r.expires_at, a.link_deadline) AS expires_at, r.created_at
    FROM open_asks a, access_requests r JOIN users u ON u.id = r.requester_id
    WHERE )"_s + takesValues;

} // namespace

void open_asks::insert(Transaction &tx, const api::AccessRequest &request)
{
    static const QString insertAsks = uR"(
        INSERT INTO open_asks (request_id, key_name, user_id)
        SELECT r.id, asked ->> 'key_name', (asked ->> 'user_id')::uuid
        FROM access_requests r, jsonb_array_elements(r.asked_values) AS asked
        WHERE r.id = ? AND asked ->> 'entered_at' IS NULL)"_s;

    tx.execute(insertAsks, {request.id});
}

std::vector<api::WantedValue> open_asks::listFor(Transaction &tx, const QUuid &userId)
{
    static const QString listWanted =
        u"SELECT wanted.*, "_s + secret_names::column(u"wanted.store_id"_s) + u"FROM ("_s +
        selectWanted +
        uR"( AND a.user_id = ? ORDER BY r.created_at, r.id, a.key_name LIMIT 1000) AS wanted
        ORDER BY created_at, request_id, key_name)"_s;

    const auto rows = tx.query(listWanted, {userId});
    const api::SecretNames names = secret_names::from(rows);
    auto wanted = objectsFrom<api::WantedValue>(rows);
    for (std::size_t at = 0; at < rows.size(); ++at)
        wanted[at].secretName = secret_names::ofRequest(names, rows[at]);
    return wanted;
}

std::optional<api::WantedValue> open_asks::findByLink(Transaction &tx, const QByteArray &linkHash)
{
    static const QString findWanted =
        selectWanted + u" AND a.link_hash = ? AND a.link_deadline > clock_timestamp()"_s;

    return objectFrom<api::WantedValue>(tx.queryRow(findWanted, {linkHash}));
}

std::optional<core::Timestamp> open_asks::setLink(Transaction &tx, const QUuid &requestId,
                                                  const QString &keyName,
                                                  const QByteArray &linkHash, qint64 seconds)
{
    static const QString replaceLink = uR"(
        UPDATE open_asks a SET link_hash = ?, link_deadline = least(r.expires_at, now() + ?::bigint * interval '1 second')
        FROM access_requests r
        WHERE a.request_id = ? AND a.key_name = ? AND a.user_id IS NULL AND )"_s +
                                       takesValues + u" RETURNING a.link_deadline"_s;

    const auto row = tx.queryRow(replaceLink, {linkHash, seconds, requestId, keyName});
    return row ? std::optional(row->time("link_deadline"_L1)) : std::nullopt;
}

bool open_asks::take(Transaction &tx, const QUuid &requestId, const QString &keyName,
                     const QUuid &userId, const QByteArray &linkHash)
{
    static const QString deleteAsk = uR"(
        DELETE FROM open_asks a USING access_requests r
        WHERE a.request_id = ? AND a.key_name = ?
          AND (a.user_id = ? OR a.link_hash = ? AND a.link_deadline > clock_timestamp()) AND )"_s +
                                     takesValues;

    return tx.execute(deleteAsk, {requestId, keyName, userId, linkHash}) == 1;
}

int open_asks::endLinksOf(Transaction &tx, const QUuid &requesterId)
{
    static const QString endLinks = uR"(
        UPDATE open_asks a SET link_hash = NULL FROM access_requests r
        WHERE r.id = a.request_id AND r.requester_id = ? AND r.status = 'pending' AND a.link_hash IS NOT NULL AND a.link_deadline > now())"_s;

    return static_cast<int>(tx.execute(endLinks, {requesterId}));
}

void open_asks::noteEntered(Transaction &tx, const api::AccessRequest &request)
{
    static const QString setAsked =
        u"UPDATE access_requests SET asked_values = ?::jsonb WHERE id = ?"_s;

    tx.execute(setAsked, {jsonText(request.askedValues), request.id});
}

void open_asks::notifyApprovers(Transaction &tx, const QUuid &requestId)
{
    // Queues the same messages that sb_notify_of_request queues for other requests.
    static const QString addMessages = uR"(
        INSERT INTO notification_outbox (request_id, event, channel)
        SELECT r.id, 'submitted', told.channel
        FROM access_requests r CROSS JOIN LATERAL (
            SELECT jsonb_array_elements_text(r.notification_channels)
            UNION
            SELECT 'email:' || u.email FROM users u
            WHERE jsonb_exists(r.notification_channels, 'email:approvers') AND u.id IN (SELECT sb_some_approvers(r, 50))) AS told (channel)
        WHERE r.id = ? AND told.channel NOT IN ('email:requester', 'email:approvers'))"_s;
    static const QString restartReminder = uR"(
        UPDATE request_reminders m SET due_at = now() + r.remind_after_seconds * interval '1 second'
        FROM access_requests r WHERE r.id = ? AND m.request_id = r.id)"_s;

    tx.execute(addMessages, {requestId});
    tx.execute(restartReminder, {requestId});
}

} // namespace sb::storage
