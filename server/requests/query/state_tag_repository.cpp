#include "server/requests/query/state_tag_repository.h"

#include "server/platform/database/id_array.h"
#include "server/platform/database/json_text.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/values/secret_wrap_repository.h"

#include <ranges>

namespace sb::storage {

using namespace Qt::StringLiterals;
using contract::WaitTarget;

namespace {

/// SQL for the rows of `target`. Its parameters are the IDs of the requests and of the sets.
const QString targetRows = uR"(
    (SELECT unnest((SELECT ?::uuid[])), false UNION ALL SELECT unnest((SELECT ?::uuid[])), true) AS target (id, is_set))"_s;

/// SQL text: the state of member `m`. It's the same before and after a successful execution.
const QString memberState = uR"(
    ROW(m.id, CASE WHEN m.status = 'executed' THEN 'approved' ELSE m.status END, m.comment_count, m.asked_values,
        m.corrected_by_id, m.undone_by_id, m.status = 'pending' AND m.expires_at <= now(), m.not_before > now(),
        (SELECT count(*) FROM approvals a WHERE a.request_id = m.id),
        CASE WHEN m.type = 'read' AND m.status = 'executed'
             THEN NOT EXISTS (SELECT FROM secret_wraps w WHERE w.request_id = m.id AND %1 OFFSET 0) ELSE false END)::text)"_s
                                .arg(isRevealable);

/// SQL text: what is holding up the open member `m`, or null.
const QString obstacle = uR"(
    CASE WHEN m.is_open THEN nullif(concat(
        (SELECT s.agents FROM served s
         WHERE (s.store_id, s.provider, s.status) IS NOT DISTINCT FROM (m.store_id, m.provider, m.status)
           AND (s.agents -> 'live' IS NULL OR s.agents ->> 'trouble' IS NOT NULL)),
        (SELECT 'retry' FROM sync_jobs j WHERE j.id = m.job_id AND j.status = 'queued' AND j.note IS NOT NULL),
        (SELECT 'disabled' FROM users u WHERE u.id = m.requester_id AND NOT u.enabled)), '') END)"_s;

QString idsAmong(const std::vector<WaitTarget> &targets, bool areSets)
{
    return arrayOf(targets | std::views::filter([=](const WaitTarget &target) {
                       return target.isSet == areSets;
                   }) |
                   std::views::transform(&WaitTarget::id) | std::ranges::to<std::vector>());
}

WaitTarget targetFrom(const Row &row)
{
    return {.id = row.uuid("id"_L1), .isSet = row.flag("is_set"_L1)};
}

} // namespace

StateTags state_tags::find(Transaction &tx, const std::vector<WaitTarget> &targets)
{
    // A group is a set, or a request that isn't in one. Every group has a state, so the full join
    // adds no rows. It keeps the planner from choosing a nested loop, which would be quadratic.
    static const QString findTags = uR"(
        WITH wanted AS MATERIALIZED (
            SELECT target.*, coalesce(r.set_id, r.id) AS group_id,
                   CASE WHEN NOT target.is_set THEN concat(r.status, CASE WHEN r.status = 'approved' THEN (
                       SELECT concat(job ->> 'note', job -> 'untaken', job -> 'abandoned', job -> 'held_up' = 'true')
                       FROM sb_job_facts(r.job_id, sb_same_secrets(r.secret_id)) AS job) END) END AS own_state
            FROM %1 CROSS JOIN LATERAL (
                SELECT id, set_id, status, job_id, secret_id FROM access_requests WHERE id = target.id OFFSET 0) AS r),
        members AS MATERIALIZED (
            SELECT g.group_id, r.* FROM (SELECT DISTINCT group_id FROM wanted) AS g CROSS JOIN LATERAL (
                SELECT m.id, m.status, m.status IN ('pending', 'approved') AS is_open, m.store_id, m.target_provider_type AS provider,
                       m.job_id, m.requester_id, %2 AS state
                FROM access_requests m WHERE m.id = g.group_id OR m.set_id = g.group_id OFFSET 0) AS r),
        served AS MATERIALIZED (
            SELECT *, sb_agents_for(store_id, provider, status = 'approved') AS agents
            FROM (SELECT DISTINCT store_id, provider, status FROM members WHERE is_open) AS kinds),
        states AS MATERIALIZED (
            SELECT group_id, concat(bool_or(is_open), string_agg(state, '' ORDER BY id), string_agg(DISTINCT obstacle, '' ORDER BY obstacle)) AS state
            FROM (SELECT m.*, %3 AS obstacle FROM members m OFFSET 0) AS judged GROUP BY group_id)
        SELECT id, is_set, left(encode(sha256(convert_to(concat(own_state, state), 'UTF8')), 'hex'), 32) AS tag
        FROM wanted FULL JOIN states USING (group_id))"_s.arg(targetRows, memberState, obstacle);

    StateTags tags;
    for (const auto rows = tx.query(findTags, {idsAmong(targets, false), idsAmong(targets, true)});
         const Row &row : rows)
        tags.emplace(targetFrom(row), row.text("tag"_L1).toLatin1());
    return tags;
}

std::vector<WaitTarget> state_tags::visibleAmong(Transaction &tx,
                                                 const std::vector<WaitTarget> &targets,
                                                 const RequestViewer &viewer)
{
    static const QString listVisible = uR"(
        SELECT target.* FROM %1 WHERE EXISTS (
            SELECT FROM access_requests r
            WHERE r.id = ANY (CASE WHEN target.is_set THEN ARRAY(SELECT id FROM sb_set_members(target.id)) ELSE ARRAY[target.id] END)
              AND %2 OFFSET 0))"_s.arg(targetRows, maySeeWithEmergencyCondition);

    const auto rows =
        tx.query(listVisible, {idsAmong(targets, false), idsAmong(targets, true), viewer.readAll,
                               viewer.userId, jsonText(viewer.approveScopes),
                               viewer.canUseEmergency, viewer.userId, viewer.userId});
    return rows | std::views::transform(targetFrom) | std::ranges::to<std::vector>();
}

} // namespace sb::storage
