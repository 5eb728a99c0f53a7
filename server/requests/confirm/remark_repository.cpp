#include "server/requests/confirm/remark_repository.h"

#include "server/platform/database/id_array.h"
#include "server/platform/database/json_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// SQL condition: the requests `%1` and `wanted` have a key in common. No keys means all of them.
const QString sharesKey =
    uR"((%1.target_keys = '[]' OR wanted.keys = '{}' OR jsonb_exists_any(%1.target_keys, wanted.keys)))"_s;

/// SQL query for the requests that `wanted` repeats. Once a correction or a later request for those
/// keys has been executed, its approvers have settled the matter.
const QString endedRequests = uR"(
    SELECT e.id, e.set_id, e.type, e.status FROM access_requests e
    WHERE e.secret_id = wanted.secret_id AND e.requester_id = wanted.requester_id AND e.status IN ('rejected', 'cancelled')
      AND e.finished_at > wanted.created_at - interval '7 days'
      AND CASE WHEN e.id <> wanted.id AND e.type = wanted.type
                    AND (e.status = 'rejected' OR e.comment_count > 0) AND %1
          THEN NOT EXISTS (
            SELECT FROM access_requests x
            WHERE x.secret_id = e.secret_id AND x.created_at > e.created_at AND x.created_at < wanted.created_at
              AND ((x.created_at > e.finished_at OR x.corrects_id = e.id)
                   AND x.status = 'executed' AND x.requester_id = e.requester_id AND x.type = e.type AND %2) IS TRUE) END)"_s
                                  .arg(sharesKey.arg(u"e"_s), sharesKey.arg(u"x"_s));

/// The subquery hides the number of IDs, as in comments::newestByColleagues. `source` is a
/// Remark::Source. A rejected set of changes has its vote and reason on just one member, so
/// `kept` drops the generic reasons of the others. The rows with `hidden` are the tallies.
const QString listRemarks = uR"(
    WITH RECURSIVE wanted AS (
        SELECT r.* FROM unnest((SELECT ?::uuid[])) AS given (id) CROSS JOIN LATERAL (
            SELECT id, requester_id, type, secret_id, corrects_id, created_at,
                   ARRAY(SELECT jsonb_array_elements_text(target_keys)) AS keys
            FROM access_requests WHERE id = given.id OFFSET 0) AS r),
    corrected (wanted_id, id) AS (
        SELECT id, corrects_id FROM wanted
        UNION ALL
        SELECT wanted_id, (SELECT r.corrects_id FROM access_requests r WHERE r.id = corrected.id)
        FROM corrected WHERE id IS NOT NULL),
    ended AS (SELECT wanted.id AS wanted_id, e.* FROM wanted CROSS JOIN LATERAL (%1 OFFSET 0) AS e),
    earlier (wanted_id, id, source) AS (
        SELECT wanted_id, id, 1 FROM corrected WHERE id IS NOT NULL
        UNION ALL SELECT wanted_id, id, 2 FROM ended
        UNION ALL SELECT wanted_id, m.id, 2 FROM ended CROSS JOIN LATERAL (
            SELECT m.id FROM access_requests m WHERE m.set_id = ended.set_id AND (
                SELECT bool_or(a.decision = 'reject') FROM approvals a WHERE a.request_id = m.id) OFFSET 0) AS m
        WHERE ended.type = 'patch' AND ended.status = 'rejected'),
    sources (wanted_id, id, source) AS (
        SELECT id, id, 0 FROM wanted
        UNION ALL
        SELECT wanted_id, id, min(source) FROM earlier
        WHERE (SELECT %2 FROM access_requests r WHERE r.id = earlier.id) GROUP BY wanted_id, id),
    said AS (
        SELECT wanted_id, source, remark.*,
               bool_or(is_rejection AND author_id IS NOT NULL) OVER (PARTITION BY wanted_id, at) AS has_vote,
               row_number() OVER (PARTITION BY wanted_id, author_id ORDER BY at DESC, remark.id) AS age
        FROM sources CROSS JOIN LATERAL (
            SELECT c.id, false AS is_rejection, c.author_id, c.created_at AS at
            FROM request_comments c WHERE c.request_id = sources.id
            UNION ALL
            SELECT r.id, true, (SELECT a.approver_id FROM approvals a WHERE a.request_id = r.id AND a.decision = 'reject' LIMIT 1),
                   r.finished_at
            FROM access_requests r WHERE r.id = sources.id AND (source = 2 AND r.status = 'rejected') IS TRUE) AS remark),
    kept AS (SELECT * FROM said WHERE author_id IS NOT NULL OR NOT has_vote),
    shown AS (
        SELECT id, is_rejection, author_id, at, min(source) AS source, string_agg(wanted_id::text, ' ') AS request_ids
        FROM kept GROUP BY id, is_rejection, author_id, at
        ORDER BY author_id IS NOT DISTINCT FROM (SELECT requester_id FROM wanted LIMIT 1), min(age), at DESC, id LIMIT 200)
    SELECT shown.*, author.*, NULL::bigint AS hidden,
           CASE WHEN is_rejection THEN (SELECT r.reject_reason FROM access_requests r WHERE r.id = shown.id)
                ELSE (SELECT c.text FROM request_comments c WHERE c.id = shown.id) END AS text
    FROM shown LEFT JOIN LATERAL (
        SELECT coalesce(nullif(u.display_name, ''), u.email) AS author_name, u.email AS author_email
        FROM users u WHERE u.id = author_id OFFSET 0) AS author ON true
    UNION ALL
    SELECT wanted_id, NULL, NULL, NULL, NULL, NULL, NULL, NULL, count(*) FILTER (WHERE id NOT IN (SELECT id FROM shown)),
           md5(string_agg(id::text, '' ORDER BY id))
    FROM kept WHERE is_rejection OR author_id <> ?::uuid GROUP BY wanted_id
    ORDER BY at, id)"_s.arg(endedRequests, maySeeCondition);

} // namespace

domain::Remarks remarks::list(Transaction &tx, const RequestViewer &viewer, const QUuid &viewerId,
                              const QList<QUuid> &requestIds)
{
    domain::Remarks found;
    if (requestIds.isEmpty())
        return found;
    for (const auto rows =
             tx.query(listRemarks, {arrayOf(requestIds), viewer.readAll, viewer.userId,
                                    jsonText(viewer.approveScopes), viewerId});
         const Row &row : rows) {
        const QUuid id = row.uuid("id"_L1);
        if (!row.isNull("hidden"_L1)) {
            found.tallies.push_back({.requestId = id,
                                     .digest = row.text("text"_L1),
                                     .hasHidden = row.integer("hidden"_L1) > 0});
            continue;
        }
        domain::Remark &remark = found.shown.emplace_back(
            domain::Remark{.id = id,
                           .source = static_cast<domain::Remark::Source>(row.integer("source"_L1)),
                           .isRejection = row.flag("is_rejection"_L1),
                           .authorId = row.optionalUuid("author_id"_L1).value_or(QUuid()),
                           .authorName = row.text("author_name"_L1),
                           .authorEmail = row.text("author_email"_L1),
                           .text = row.text("text"_L1),
                           .at = row.time("at"_L1)});
        for (const QString &requestId : row.text("request_ids"_L1).split(u' '))
            remark.requestIds.append(QUuid(requestId));
    }
    return found;
}

} // namespace sb::storage
