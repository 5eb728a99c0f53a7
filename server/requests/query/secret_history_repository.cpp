#include "server/requests/query/secret_history_repository.h"

#include "server/platform/database/json_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

domain::Page<HistoryItem> listSecretHistory(Transaction &tx, const RequestViewer &viewer,
                                            const HistoryFilter &filter,
                                            const domain::PageRequest &page)
{
    // Reads each row of the secret in the order of an index, and no more than a page of each. The
    // viewer may not list the other rows that a provisional secret may be, so their changes outside
    // stay out.
    static const QString listItems = uR"(
        WITH wanted AS (SELECT coalesce(sb_ts(?), '-infinity') AS since, coalesce(sb_ts(?), 'infinity') AS after_time, ?::uuid AS after_id)
        SELECT item.* FROM wanted w, unnest(sb_same_secrets(:secret)) AS same (id) CROSS JOIN LATERAL (
            (SELECT r.id, r.finished_at AS at, NULL AS outside_kind FROM access_requests r
             WHERE r.secret_id = same.id AND (r.status = 'executed' OR r.outcome = 'unknown') AND r.type = coalesce(:type, r.type)
               AND r.finished_at BETWEEN w.since AND w.after_time AND (r.finished_at < w.after_time OR r.id < w.after_id)
               AND (?::boolean OR r.requester_id = ?::uuid) AND )"_s +
                                     maySeeCondition + uR"(
             ORDER BY r.finished_at DESC FETCH FIRST (:rows::bigint) ROWS WITH TIES)
            UNION ALL
            (SELECT c.id, c.noticed_at, c.kind FROM outside_changes c
             WHERE c.secret_id = same.id AND sb_secret_id(same.id) = sb_secret_id(:secret) AND coalesce(:type, 'patch') = 'patch'
               AND c.noticed_at BETWEEN w.since AND w.after_time AND (c.noticed_at < w.after_time OR c.id < w.after_id)
             ORDER BY c.noticed_at DESC, c.id DESC LIMIT :rows)) AS item
        ORDER BY item.at DESC, item.id DESC LIMIT :rows)"_s;

    // Spares most requesters the costly check of scopes for each request of a busy secret.
    const bool seesOthers = viewer.readAll || !viewer.approveScopes.isEmpty();
    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    domain::Page<HistoryItem> found;
    for (const Row &row : tx.query(listItems, {filter.since,
                                               afterTime,
                                               afterId,
                                               {"secret", filter.secretId},
                                               {"type", filter.type},
                                               seesOthers,
                                               viewer.userId,
                                               viewer.readAll,
                                               viewer.userId,
                                               jsonText(viewer.approveScopes),
                                               {"rows", page.limit + 1}})) {
        if (found.items.size() == static_cast<std::size_t>(page.limit)) {
            found.next = {found.items.back().at, found.items.back().id};
            break;
        }
        found.items.push_back({.id = row.uuid("id"_L1),
                               .at = row.time("at"_L1),
                               .outsideKind = row.text("outside_kind"_L1)});
    }
    return found;
}

} // namespace sb::storage
