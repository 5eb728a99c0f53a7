#include "server/requests/confirm/remark_repository.h"

#include "server/platform/database/id_array.h"
#include "server/platform/database/json_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// SQL condition: the requests `%1` and `wanted` have a key in common. No keys means all of them.
const QString sharesKey =
    uR"((%1.target_keys = '[]' OR wanted.keys = '{}' OR jsonb_exists_any(%1.target_keys, wanted.keys)))"_s;

/// SQL query for the requests that `wanted` repeats. Once a later request for those keys has been
/// executed, its approvers have settled the matter.
const QString endedRequests = uR"(
    SELECT e.id, e.set_id, e.type, e.status FROM access_requests e
    WHERE e.secret_id = wanted.secret_id AND e.requester_id = wanted.requester_id AND e.status IN ('rejected', 'cancelled')
      AND e.finished_at > wanted.created_at - interval '7 days'
      AND CASE WHEN e.id <> wanted.id AND e.type = wanted.type
                    AND (e.status = 'rejected' OR e.comment_count > 0) AND %1
          THEN NOT EXISTS (
            SELECT FROM access_requests x
            WHERE x.secret_id = e.secret_id AND x.created_at > e.finished_at AND x.created_at < wanted.created_at
              AND (x.status = 'executed' AND x.requester_id = e.requester_id AND x.type = e.type AND %2) IS TRUE) END)"_s
                                  .arg(sharesKey.arg(u"e"_s), sharesKey.arg(u"x"_s));

} // namespace

std::vector<domain::Remark> remarks::list(Transaction &tx, const RequestViewer &viewer,
                                          const QList<QUuid> &requestIds)
{
    // The subquery hides the number of IDs, as in comments::newestByColleagues. `source` is a
    // Remark::Source. A rejected set of changes has its vote and reason on just one member.
    static const QString listRemarks = uR"(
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
            SELECT wanted_id, source, remark.* FROM sources CROSS JOIN LATERAL (
                SELECT c.id, false AS is_rejection, c.author_id, c.text, c.created_at AS at
                FROM request_comments c WHERE c.request_id = sources.id
                UNION ALL
                SELECT r.id, true, (SELECT a.approver_id FROM approvals a WHERE a.request_id = r.id AND a.decision = 'reject' LIMIT 1),
                       coalesce(r.reject_reason, ''), r.finished_at
                FROM access_requests r WHERE r.id = sources.id AND (source = 2 AND r.status = 'rejected') IS TRUE) AS remark),
        ranked AS (
            SELECT said.*, said.author_id IS NOT DISTINCT FROM wanted.requester_id AS is_requester,
                   row_number() OVER (PARTITION BY wanted_id, author_id ORDER BY at DESC, said.id) AS age
            FROM said JOIN wanted ON wanted.id = wanted_id)
        SELECT wanted_id, source, ranked.id, is_rejection, author_id, at, author.*,
               CASE WHEN row_number() OVER (ORDER BY is_requester, age, at DESC, ranked.id) <= 200 THEN text END AS text
        FROM ranked LEFT JOIN LATERAL (
            SELECT coalesce(nullif(u.display_name, ''), u.email) AS author_name, u.email AS author_email
            FROM users u WHERE u.id = author_id OFFSET 0) AS author ON true
        ORDER BY at, ranked.id, wanted_id)"_s.arg(endedRequests, maySeeCondition);

    std::vector<domain::Remark> found;
    if (requestIds.isEmpty())
        return found;
    const auto rows = tx.query(listRemarks, {arrayOf(requestIds), viewer.readAll, viewer.userId,
                                             jsonText(viewer.approveScopes)});
    found.reserve(rows.size());
    for (const Row &row : rows)
        found.push_back({.id = row.uuid("id"_L1),
                         .requestId = row.uuid("wanted_id"_L1),
                         .source = static_cast<domain::Remark::Source>(row.integer("source"_L1)),
                         .isRejection = row.flag("is_rejection"_L1),
                         .authorId = row.optionalUuid("author_id"_L1).value_or(QUuid()),
                         .authorName = row.text("author_name"_L1),
                         .authorEmail = row.text("author_email"_L1),
                         .text = row.optionalText("text"_L1),
                         .at = row.time("at"_L1)});
    return found;
}

} // namespace sb::storage
