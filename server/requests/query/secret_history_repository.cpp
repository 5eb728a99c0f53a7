#include "server/requests/query/secret_history_repository.h"

#include "server/platform/database/json_text.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/api/provider_types.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

HistoryItem historyItemFrom(const Row &row)
{
    return {.id = row.uuid("id"_L1),
            .at = row.time("at"_L1),
            .outsideKind = row.text("outside_kind"_L1),
            .acknowledgedBy = row.text("acknowledged_by"_L1),
            .acknowledgedAt = row.optionalTime("acknowledged_at"_L1),
            .values = {.revealed = row.textList("revealed"_L1),
                       .firstRevealAt = row.optionalTime("first_reveal_at"_L1),
                       .waiting = row.textList("waiting"_L1),
                       .waitingUntil = row.optionalTime("waiting_until"_L1),
                       .deleted = row.textList("deleted"_L1)},
            .sharesReason = row.flag("shares_reason"_L1)};
}

} // namespace

domain::Page<HistoryItem> listSecretHistory(Transaction &tx, const RequestViewer &viewer,
                                            bool isOnTeam, const HistoryFilter &filter,
                                            const domain::PageRequest &page)
{
    // Reads up to one page, in index order, for each row of the secrets table that may represent
    // the secret. For a provisional secret, the viewer may not be allowed to list the other
    // candidate rows, so their outside changes are left out, and the viewer isn't treated as
    // their teammate.
    //
    // Each member of a set had its reason checked against its own values only. So a reason is only
    // shared if all members have the same one, and share it.
    static const QString listItems = uR"(
        WITH wanted AS (SELECT coalesce(sb_ts(:since), '-infinity') AS since, coalesce(sb_ts(:after_time), 'infinity') AS after_time, :after_id::uuid AS after_id),
        page AS (
            SELECT item.* FROM wanted w, unnest(sb_same_secrets(:secret)) AS same (id) CROSS JOIN LATERAL (
                (SELECT r.id, r.finished_at AS at, r.type AS request_type, NULL AS outside_kind, NULL::uuid AS acknowledged_by, NULL::timestamptz AS acknowledged_at
                 FROM access_requests r
                 WHERE r.secret_id = same.id AND (r.status = 'executed' OR r.outcome = 'unknown') AND r.type = coalesce(:type, r.type)
                   AND r.finished_at <= w.after_time AND (r.finished_at < w.after_time OR r.id < w.after_id)
                   AND (r.finished_at >= w.since OR r.type = 'read' AND EXISTS (
                       SELECT FROM secret_wraps v WHERE v.request_id = r.id AND v.consumed_by_user IS NOT NULL AND v.consumed_at >= w.since))
                   AND (:key::text IS NULL OR jsonb_exists(r.target_keys, :key::text) OR r.target_keys = '[]'
                        OR r.target_provider_config -> 'wholeValue' = 'true'
                        OR r.target_keys = '["value"]' AND jsonb_exists(:with_value_key::jsonb, r.target_provider_type))
                   AND (:team::boolean AND r.type = 'patch' AND (SELECT sb_secret_id(same.id) = sb_secret_id(:secret))
                        OR (?::boolean OR r.requester_id = ?::uuid) AND )"_s +
                                     maySeeCondition + uR"()
                 ORDER BY r.finished_at DESC FETCH FIRST (:rows::bigint) ROWS WITH TIES)
                UNION ALL
                (SELECT c.id, c.noticed_at, NULL, c.kind, c.acknowledged_by, c.acknowledged_at FROM outside_changes c
                 WHERE c.secret_id = same.id AND sb_secret_id(same.id) = sb_secret_id(:secret) AND coalesce(:type, 'patch') = 'patch'
                   AND c.noticed_at BETWEEN w.since AND w.after_time AND (c.noticed_at < w.after_time OR c.id < w.after_id)
                 ORDER BY c.noticed_at DESC, c.id DESC LIMIT :rows)) AS item
            ORDER BY item.at DESC, item.id DESC LIMIT :rows)
        SELECT page.id, page.at, page.outside_kind, page.acknowledged_at, fates.*,
               (SELECT coalesce(nullif(u.display_name, ''), u.email) FROM users u WHERE u.id = page.acknowledged_by) AS acknowledged_by,
               :team::boolean AND coalesce((
                   SELECT r.shares_reason AND NOT EXISTS (
                       SELECT FROM sb_set_members(r.set_id) AS m WHERE NOT m.shares_reason OR m.justification <> r.justification)
                   FROM access_requests r WHERE r.id = page.id), false) AS shares_reason
        FROM page CROSS JOIN LATERAL (
            SELECT jsonb_agg(key_name ORDER BY key_name) FILTER (WHERE is_revealed) AS revealed,
                   min(consumed_at) FILTER (WHERE is_revealed) AS first_reveal_at,
                   jsonb_agg(key_name ORDER BY key_name) FILTER (WHERE is_waiting) AS waiting,
                   min(expires_at) FILTER (WHERE is_waiting) AS waiting_until,
                   jsonb_agg(key_name ORDER BY key_name) FILTER (WHERE NOT (is_revealed OR is_waiting)) AS deleted
            FROM (SELECT w.key_name, w.consumed_at, w.expires_at, w.consumed_by_user IS NOT NULL AS is_revealed, ()"_s +
                                     isRevealable + uR"() AS is_waiting
                  FROM secret_wraps w WHERE page.request_type = 'read' AND w.request_id = page.id AND w.superseded_at IS NULL) AS kept) AS fates
        ORDER BY page.at DESC, page.id DESC)"_s;

    static const auto withValueKey =
        jsonText(api::providerTypesWith(&api::ProviderType::hasValueKey));

    // Most requesters can only see their own requests. This flag lets the query skip the costly
    // scope check for them, which would otherwise run on every request of a busy secret.
    const bool seesOthers = viewer.readAll || !viewer.approveScopes.isEmpty();
    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    domain::Page<HistoryItem> found;
    for (const auto result = tx.query(listItems, {{"since", filter.since},
                                                  {"after_time", afterTime},
                                                  {"after_id", afterId},
                                                  {"secret", filter.secretId},
                                                  {"type", filter.type},
                                                  {"key", filter.key},
                                                  {"with_value_key", withValueKey},
                                                  {"team", isOnTeam},
                                                  seesOthers,
                                                  viewer.userId,
                                                  viewer.readAll,
                                                  viewer.userId,
                                                  jsonText(viewer.approveScopes),
                                                  {"rows", page.limit + 1}});
         const Row &row : result) {
        if (found.items.size() == static_cast<std::size_t>(page.limit)) {
            found.next = {found.items.back().at, found.items.back().id};
            break;
        }
        found.items.push_back(historyItemFrom(row));
    }
    return found;
}

QList<QUuid> listFinishedChanges(Transaction &tx, const ChangeFilter &filter)
{
    static const QString pattern = uR"(
        SELECT r.id FROM access_requests r
        WHERE %1 AND r.type = 'patch' AND (r.status = 'executed' OR r.outcome = 'unknown')
        ORDER BY r.created_at, r.id)"_s;
    static const QString listByIds =
        pattern.arg(u"(r.id BETWEEN :first AND :last OR r.set_id BETWEEN :first AND :last)"_s);
    static const QString listBySet = pattern.arg(u"r.set_id = ?"_s);

    const auto rows =
        filter.ids ? tx.query(listByIds, {{"first", filter.ids->first}, {"last", filter.ids->last}})
                   : tx.query(listBySet, {filter.setId});
    QList<QUuid> ids;
    for (const Row &row : rows)
        ids.append(row.uuid("id"_L1));
    return ids;
}

} // namespace sb::storage
