#include "server/audit/audit_stream_repository.h"

#include <algorithm>
#include <limits>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString selectEvents = u"SELECT e.xid::text AS xid, e.seq, "_s + auditEventColumns();

QString matchesAuditFilter()
{
    return uR"((:actor::text IS NULL OR actor = :actor) AND (:action::text IS NULL OR action = :action)
        AND (:resource::text IS NULL OR resource = :resource) AND (:correlation_id::uuid IS NULL OR correlation_id = :correlation_id)
        AND )"_s +
           isOfSecret + u" AND "_s + isNoJobStep + uR"(
        AND (:since::bigint IS NULL OR occurred_at >= sb_ts(:since))
        AND (:until::bigint IS NULL OR occurred_at < sb_ts(:until)))"_s;
}

domain::EventPosition positionFrom(const Row &row)
{
    return {.xid = row.text("xid"_L1).toULongLong(), .seq = row.integer("seq"_L1)};
}

QString xidText(domain::EventPosition position)
{
    return QString::number(position.xid);
}

domain::ChangeEvent eventFrom(const Row &row)
{
    return {.position = positionFrom(row), .audit = auditEventFrom(row), .size = row.size()};
}

} // namespace

domain::EventPosition audit_stream::horizon(Transaction &tx)
{
    static const QString readHorizon = uR"(
        SELECT sb_position(pg_snapshot_xmin(pg_current_snapshot()))::text AS xid, 0 AS seq)"_s;

    return positionFrom(tx.queryRow(readHorizon).value());
}

domain::EventPosition audit_stream::afterCommitted(Transaction &tx)
{
    static const QString readEnd = uR"(
        SELECT sb_position(pg_snapshot_xmax(pg_current_snapshot()))::text AS xid, 0 AS seq)"_s;

    return positionFrom(tx.queryRow(readEnd).value());
}

std::optional<domain::ChangeEvent> audit_stream::firstHeldBack(Transaction &tx,
                                                               const AuditFilter &filter)
{
    const auto held = listMatching(tx, filter, horizon(tx), std::numeric_limits<int>::max(), 1);
    return held.empty() ? std::nullopt : std::optional(held.front());
}

bool audit_stream::hasVisibleMatches(Transaction &tx, const AuditFilter &filter, qint64 count)
{
    static const QString findLastWanted = uR"(
        SELECT 1 FROM audit_events WHERE xid < ?::xid8 AND )"_s +
                                          matchesAuditFilter() + u" OFFSET ?::bigint LIMIT 1"_s;

    const QString end = xidText(horizon(tx));
    tx.planForTheseValues();
    const auto row = tx.queryRow(findLastWanted, {end,
                                                  {"actor", filter.actor},
                                                  {"action", filter.action},
                                                  {"resource", filter.resource},
                                                  {"secret", filter.secretId},
                                                  {"without_steps", filter.withoutJobSteps},
                                                  {"correlation_id", filter.correlationId},
                                                  {"since", filter.since},
                                                  {"until", filter.until},
                                                  count - 1});
    return row.has_value();
}

domain::EventPosition audit_stream::origin(Transaction &tx)
{
    static const QString readOrigin = u"SELECT sb_position('0')::text AS xid, 0 AS seq"_s;

    return positionFrom(tx.queryRow(readOrigin).value());
}

bool audit_stream::hasRowAt(Transaction &tx, domain::EventPosition position)
{
    static const QString findRow =
        u"SELECT 1 FROM audit_events WHERE xid = ?::xid8 AND seq = ?::bigint"_s;

    return tx.queryRow(findRow, {xidText(position), position.seq}).has_value();
}

std::vector<domain::ChangeEvent> audit_stream::listChanges(Transaction &tx,
                                                           domain::EventPosition after, int limit)
{
    // This query runs after every commit. It uses subqueries instead of joins, and hides its
    // parameter values from the planner, so that PostgreSQL can use one plan for all calls.
    static const QString idOfResource = uR"(
        CASE WHEN e.resource ~ '^[a-z]+:[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' THEN split_part(e.resource, ':', 2)::uuid END)"_s;
    static const QString listEvents = selectEvents + uR"(,
               coalesce((SELECT coalesce(nullif(display_name, ''), email) FROM users WHERE id = %2),
                        (SELECT name FROM agents WHERE id = %3), (SELECT name FROM scim_tokens WHERE id = %4), '') AS actor_display,
               CASE split_part(e.resource, ':', 1)
                   WHEN 'request' THEN (SELECT id FROM access_requests WHERE id = e.resource_id)
                   WHEN 'wrap' THEN (SELECT request_id FROM secret_wraps WHERE id = e.resource_id)
                   WHEN 'job' THEN (SELECT request_id FROM sync_jobs WHERE id = e.resource_id)
               END AS access_request,
               CASE WHEN starts_with(e.resource, 'job:') THEN (SELECT secret_id FROM sync_jobs WHERE id = e.resource_id) END AS job_secret
        FROM (SELECT *, api_call_id AS request_id, %1 AS resource_id FROM audit_events e
              WHERE (xid, seq) > ((SELECT ?::xid8), (SELECT ?::bigint)) AND status <> 'denied'
                AND xid < sb_position(pg_snapshot_xmin(pg_current_snapshot()))
              ORDER BY xid, seq
              LIMIT (SELECT ?::bigint)) e
        ORDER BY e.xid, e.seq)"_s.arg(idOfResource, idOfActor(u"user"_s), idOfActor(u"agent"_s),
                                                     idOfActor(u"scim_token"_s));

    std::vector<domain::ChangeEvent> events;
    for (const auto rows = tx.query(listEvents, {xidText(after), after.seq, limit});
         const Row &row : rows) {
        events.push_back(eventFrom(row));
        events.back().accessRequest = row.optionalUuid("access_request"_L1);
        events.back().secretId = row.optionalUuid("job_secret"_L1);
    }
    return events;
}

int audit_stream::countBehind(Transaction &tx, domain::EventPosition after, int most)
{
    static const QString countEvents = uR"(
        SELECT count(*) AS behind FROM (
            SELECT FROM audit_events WHERE (xid, seq) > (?::xid8, ?::bigint) ORDER BY xid, seq LIMIT ?) e)"_s;

    const auto row = tx.queryRow(countEvents, {xidText(after), after.seq, most});
    return static_cast<int>(row.value().integer("behind"_L1));
}

std::optional<RowsAhead> audit_stream::scanAhead(Transaction &tx, domain::EventPosition after,
                                                 domain::EventPosition end, int maxRows)
{
    static const QString findLast = uR"(
        WITH ahead AS MATERIALIZED (
            SELECT xid, seq FROM audit_events
            WHERE (xid, seq) > (?::xid8, ?::bigint) AND (xid, seq) < (?::xid8, ?::bigint)
            ORDER BY xid, seq LIMIT ?)
        SELECT e.xid::text AS xid, e.seq, (SELECT count(*) FROM ahead) AS how_many
        FROM ahead e ORDER BY e.xid DESC, e.seq DESC LIMIT 1)"_s;

    const auto row =
        tx.queryRow(findLast, {xidText(after), after.seq, xidText(end), end.seq, maxRows});
    if (!row)
        return std::nullopt;
    return RowsAhead{.count = static_cast<int>(row->integer("how_many"_L1)),
                     .last = positionFrom(*row)};
}

std::optional<TimeSlice> audit_stream::sliceOfTime(Transaction &tx, const AuditFilter &filter,
                                                   const std::optional<domain::PageCursor> &after,
                                                   int rows)
{
    static const QString measureSlice = uR"(
        WITH slice AS MATERIALIZED (
            SELECT xid, occurred_at, id FROM audit_events
            WHERE (:since::bigint IS NULL OR occurred_at >= sb_ts(:since)) AND (:until::bigint IS NULL OR occurred_at < sb_ts(:until))
              AND (:after_time::bigint IS NULL OR (occurred_at, id) > (sb_ts(:after_time), ?::uuid))
            ORDER BY occurred_at, id
            LIMIT ?)
        SELECT (SELECT count(*) FROM slice) AS how_many, (SELECT min(xid) FROM slice)::text AS first_xid,
               (SELECT max(xid) FROM slice)::text AS last_xid, sb_us(e.occurred_at) AS occurred_at, e.id
        FROM slice e ORDER BY e.occurred_at DESC, e.id DESC LIMIT 1)"_s;

    tx.planForTheseValues();
    const auto afterTime = after ? std::optional(after->time) : std::nullopt;
    const auto afterId = after ? std::optional(after->id) : std::nullopt;
    const auto row = tx.queryRow(measureSlice, {{"since", filter.since},
                                                {"until", filter.until},
                                                {"after_time", afterTime},
                                                afterId,
                                                rows});
    if (!row)
        return std::nullopt;
    // `seq` starts at 1, so 0 is before every row of a transaction.
    TimeSlice slice{.begin = {.xid = row->text("first_xid"_L1).toULongLong()},
                    .end = {.xid = row->text("last_xid"_L1).toULongLong() + 1}};
    if (row->integer("how_many"_L1) == rows)
        slice.next = {.time = row->time("occurred_at"_L1), .id = row->uuid("id"_L1)};
    return slice;
}

std::vector<domain::ChangeEvent> audit_stream::listMatching(Transaction &tx,
                                                            const AuditFilter &filter,
                                                            domain::EventPosition after, int rows,
                                                            int limit)
{
    // The inner LIMIT stops PostgreSQL from pushing the filter down to the table. Otherwise, until
    // the table has statistics, it would read all rows of an action or actor for every page.
    static const QString listEvents = selectEvents +
                                      uR"(, coalesce(u.email, a.name, s.name) AS actor_display
        FROM (SELECT *, api_call_id AS request_id
              FROM (SELECT * FROM audit_events WHERE (xid, seq) > (?::xid8, ?::bigint) ORDER BY xid, seq LIMIT ?) AS ahead
              WHERE )"_s + matchesAuditFilter() +
                                      uR"(
              ORDER BY xid, seq
              LIMIT ?) e)"_s + joinActors +
                                      uR"(
        ORDER BY e.xid, e.seq)"_s;

    std::vector<domain::ChangeEvent> events;
    const auto found = tx.query(listEvents, {xidText(after),
                                             after.seq,
                                             rows,
                                             {"actor", filter.actor},
                                             {"action", filter.action},
                                             {"resource", filter.resource},
                                             {"secret", filter.secretId},
                                             {"without_steps", filter.withoutJobSteps},
                                             {"correlation_id", filter.correlationId},
                                             {"since", filter.since},
                                             {"until", filter.until},
                                             limit});
    events.reserve(found.size());
    for (const Row &row : found)
        events.push_back(eventFrom(row));
    return events;
}

bool audit_stream::hasGapAfter(Transaction &tx, domain::EventPosition position)
{
    // Only consider archive events after `position`. Earlier archive events may refer to outdated
    // positions, because a restore renumbers all rows.
    static const QString listLater = uR"(
        SELECT metadata ->> 'last_position' AS last FROM audit_events WHERE action = '%1' AND (xid, seq) > (?::xid8, ?::bigint))"_s
                                         .arg(archiveAction);

    const auto rows = tx.query(listLater, {QString::number(position.xid), position.seq});
    return std::any_of(rows.begin(), rows.end(), [&](const Row &row) {
        return domain::eventPositionFromText(row.text("last"_L1)) > position;
    });
}

} // namespace sb::storage
