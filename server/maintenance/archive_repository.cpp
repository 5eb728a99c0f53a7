#include "server/maintenance/archive_repository.h"

#include "server/platform/database/id_array.h"
#include "server/platform/transactions/audit_event_repository.h"

#include <algorithm>

namespace sb::storage {

using namespace Qt::StringLiterals;
using domain::ArchiveKind;

namespace {

/// The trigger on the audit table reads the same setting.
const QString archiveDate = u"current_setting('sb.archive_before')::timestamptz"_s;

/// SQL fragments for one kind of record. They refer to its row as `x`.
struct ArchiveSql
{
    QString table = {};
    /// The time column that the table is indexed by.
    QString time = {};
    QString isOld = {};
    QString record = {};
    QString names = {};
    /// An additional condition for deleting the row, besides `isOld`. It may refer to the file's
    /// `lines`.
    QString isFree = u"true"_s;
    /// The set that the row's request belongs to. The row is only old if the whole set is.
    QString setId = u"NULL::uuid"_s;
};

/// SQL condition that is true if the database user `d` may still be usable, or has a lease that an
/// agent must still revoke.
/// An expired user whose password was never revealed doesn't count, because no one can use it.
const QString blocksArchiving = uR"(
    CASE WHEN d.removed_at IS NOT NULL THEN d.awaits_revocation AND NOT (SELECT s.is_forgotten FROM stores s WHERE s.id = d.store_id)
         WHEN d.is_expired_unconfirmed THEN (
             SELECT true FROM secret_wraps p JOIN sync_jobs c ON c.request_id = p.request_id AND c.claim_id = d.claim_id
             WHERE p.request_id = d.request_id AND p.key_name = 'password' AND p.consumed_by_user IS NOT NULL LIMIT 1)
         ELSE true END)"_s;

/// Avoid EXISTS here and below, because PostgreSQL may evaluate it by scanning a whole table for
/// every page.
QString isOldByItself(const QString &row)
{
    return uR"(%1.status NOT IN ('pending', 'approved') AND %1.created_at < %2 AND coalesce(%1.finished_at, %1.updated_at) < %2
        AND %1.id <> ALL (ARRAY(SELECT undo.undoes_id FROM access_requests undo WHERE undo.status IN ('pending', 'approved') AND undo.undoes_id IS NOT NULL))
        AND coalesce(
            (SELECT false FROM secret_wraps w WHERE w.request_id = %1.id AND w.shredded_at IS NULL LIMIT 1),
            (SELECT false FROM request_accesses a WHERE a.request_id = %1.id AND a.ends_at >= least(%2, now())),
            (SELECT false FROM sync_jobs j WHERE j.request_id = %1.id AND j.status IN ('queued', 'claimed') LIMIT 1),
            (SELECT false FROM database_users d WHERE (d.request_id = %1.id OR d.access_id = %1.id) AND (%3) LIMIT 1),
            (SELECT false FROM gitops_observations o WHERE o.request_id = %1.id AND o.terminal_at IS NULL LIMIT 1),
            (SELECT false FROM notification_outbox n WHERE n.request_id = %1.id HAVING bool_or(n.finished_at IS NULL)),
            (SELECT false FROM emergencies m WHERE m.request_id = %1.id AND m.reviewed_at IS NULL),
            (SELECT false FROM audit_events later WHERE later.correlation_id = %1.id AND later.occurred_at >= %2 LIMIT 1),
            true))"_s.arg(row, archiveDate, blocksArchiving);
}

/// Selects the IDs of the old sets from the relation `wanted (id)`. A set is archived as a whole,
/// because its result is computed from its members.
QString selectOldSets(const QString &wanted)
{
    return uR"(SELECT wanted.id FROM %1 AS wanted (id)
               WHERE (SELECT bool_and(%2) FROM access_requests member WHERE member.set_id = wanted.id))"_s
        .arg(wanted, isOldByItself(u"member"_s));
}

/// Returns SQL for a job as JSON. Omits `write_mark`, because an agent chooses that text itself,
/// and it could reveal something about the written value. So could a value's type, such as `null`.
QString jobRecord(const QString &row)
{
    return uR"((to_jsonb(%1) - 'write_mark' || CASE WHEN NOT jsonb_path_exists(%1.payload, '$.wraps[*]."type"') THEN '{}'
        ELSE jsonb_build_object('payload', %1.payload || jsonb_build_object(
            'wraps', ARRAY(SELECT wrap - 'type' FROM jsonb_array_elements(%1.payload -> 'wraps') wrap))) END))"_s
        .arg(row);
}

ArchiveSql sqlOfRequests()
{
    // The columns of wraps are listed explicitly, so that a future column with a secret can't end
    // up in the archive.
    // Columns added in version 0.6.0 are omitted if the request doesn't use them, so that it still
    // equals its line in a file written by 0.5.0. Newer columns are handled the same way.
    const QString record = uR"((to_jsonb(x) - 'notification_channels' - 'value_types' - CASE
            WHEN x.deletes_secret OR x.restores_secret OR x.has_weaker_rule
              OR x.target_version <> '' OR x.target_version_created_at IS NOT NULL THEN ARRAY[]::text[]
            ELSE ARRAY['deletes_secret', 'restores_secret', 'has_weaker_rule', 'target_version', 'target_version_created_at']
            END - CASE WHEN x.set_id IS NULL THEN ARRAY['set_id', 'set_size', 'is_released'] ELSE ARRAY[]::text[] END
            - ARRAY['kept_since', 'newer_values_shown_until', 'overtaken_by', 'shares_reason', 'plain_keys']) || jsonb_strip_nulls(jsonb_build_object(
        'kept_since', x.kept_since, 'newer_values_shown_until', x.newer_values_shown_until, 'overtaken_by', x.overtaken_by,
        'shares_reason', nullif(x.shares_reason, false), 'plain_keys', nullif(x.plain_keys, '[]'))) || jsonb_build_object(
        'approvals', ARRAY(SELECT to_jsonb(a) FROM approvals a WHERE a.request_id = x.id ORDER BY a.created_at, a.id),
        'comments', ARRAY(SELECT to_jsonb(c) FROM request_comments c WHERE c.request_id = x.id ORDER BY c.created_at, c.id),
        'access', (SELECT to_jsonb(a) FROM request_accesses a WHERE a.request_id = x.id),
        'emergency', (SELECT to_jsonb(m) FROM emergencies m WHERE m.request_id = x.id),
        'jobs', ARRAY(SELECT %1 FROM sync_jobs j WHERE j.request_id = x.id ORDER BY j.created_at, j.id),
        'rollouts', ARRAY(SELECT to_jsonb(o) - 'leased_until' || jsonb_build_object('claim_expires_at', o.leased_until)
                          FROM gitops_observations o WHERE o.request_id = x.id ORDER BY o.created_at, o.id),
        'wraps', ARRAY(SELECT to_jsonb(w) FROM (
            SELECT id, key_name, created_at, expires_at, consumed_at, consumed_by_agent, consumed_by_user, superseded_at, shredded_at
            FROM secret_wraps WHERE request_id = x.id) w ORDER BY w.created_at, w.id))
        || coalesce((SELECT jsonb_build_object('database_users', jsonb_agg(
                                to_jsonb(d) - ARRAY['lead_seconds', 'is_expired_unconfirmed', 'confirmed_by', 'awaits_revocation']
                                || jsonb_strip_nulls(jsonb_build_object('is_expired_unconfirmed', nullif(d.is_expired_unconfirmed, false),
                                                                        'confirmed_by', d.confirmed_by)) ORDER BY d.created_at, d.id))
                     FROM database_users d WHERE d.request_id = x.id HAVING count(*) > 0), '{}'))"_s;
    return {.table = u"access_requests"_s,
            .time = u"created_at"_s,
            .isOld = isOldByItself(u"x"_s),
            .record = record.arg(jobRecord(u"j"_s)),
            .names = uR"((SELECT jsonb_object_agg(u.id, u.email) FROM users u
                WHERE u.id = ANY (ARRAY(SELECT a.approver_id FROM approvals a WHERE a.request_id = x.id)
                                  || ARRAY(SELECT unnest(ARRAY[m.user_id, m.reviewer_id]) FROM emergencies m WHERE m.request_id = x.id)
                                  || ARRAY(SELECT d.confirmed_by FROM database_users d WHERE d.request_id = x.id)
                                  || ARRAY(SELECT c.author_id FROM request_comments c WHERE c.request_id = x.id) || x.requester_id)))"_s,
            .isFree = u"(x.set_id IS NULL OR x.set_id = ANY (ARRAY(%1)))"_s.arg(selectOldSets(
                u"(SELECT DISTINCT (line #>> '{record,set_id}')::uuid FROM lines OFFSET 0)"_s)),
            .setId = u"x.set_id"_s};
}

ArchiveSql sqlOfJobs()
{
    return {
        .table = u"sync_jobs"_s,
        .time = u"created_at"_s,
        .isOld =
            u"x.request_id IS NULL AND x.status NOT IN ('queued', 'claimed') AND x.created_at < %1 "
            "AND coalesce(x.finished_at, x.updated_at) < %1"_s.arg(archiveDate),
        .record = jobRecord(u"x"_s),
        .names =
            u"(SELECT jsonb_object_agg(a.id, a.name) FROM agents a WHERE a.id = x.claimed_by)"_s};
}

ArchiveSql sqlOfAuditEvents()
{
    return {
        .table = u"audit_events"_s,
        .time = u"occurred_at"_s,
        .isOld =
            u"x.occurred_at < %1 AND x.action <> '%2' "
            "AND coalesce((SELECT %3 FROM access_requests r WHERE r.id = x.correlation_id), true)"_s
                .arg(archiveDate, archiveAction, isOldByItself(u"r"_s)),
        // `xid` is omitted, because a restore changes it. `request_id` and `call_id` are the names
        // that the API uses. A null `call_id` is omitted, so that the event still equals its line
        // in a file written by version 0.5.0.
        .record = u"to_jsonb(x) - 'xid' - 'api_call_id' - 'call_uuid' "
                  "|| jsonb_build_object('request_id', x.api_call_id) "
                  "|| jsonb_strip_nulls(jsonb_build_object('call_id', x.call_uuid))"_s,
        .names =
            u"(SELECT jsonb_strip_nulls(jsonb_build_object(e.actor, coalesce(u.email, a.name, s.name))) FROM (SELECT x.actor) e"_s +
            joinActors + u')',
        .isFree = u"(SELECT 1 FROM access_requests r WHERE r.id = x.correlation_id) IS NULL"_s,
        .setId = u"(SELECT r.set_id FROM access_requests r WHERE r.id = x.correlation_id)"_s};
}

ArchiveSql archiveSqlOf(ArchiveKind kind)
{
    return kind == ArchiveKind::Request ? sqlOfRequests()
           : kind == ArchiveKind::Job   ? sqlOfJobs()
                                        : sqlOfAuditEvents();
}

const QString idsOfLines =
    u"ARRAY(SELECT (line #>> '{record,id}')::uuid FROM jsonb_array_elements(?::jsonb) line)"_s;

QString arrayOfLines(const QByteArrayList &lines)
{
    return u'[' + QString::fromUtf8(lines.join(',')) + u']';
}

/// Removes the rows whose set isn't old. Each set is only checked once.
void dropRowsOfOpenSets(Transaction &tx, std::vector<Row> &rows)
{
    static const QString listOldSets = selectOldSets(u"unnest((SELECT ?::uuid[]))"_s);

    QSet<QUuid> open;
    for (const Row &row : rows) {
        if (const auto setId = row.optionalUuid("set_id"_L1))
            open.insert(*setId);
    }
    if (open.isEmpty())
        return;
    for (const auto result = tx.query(listOldSets, {arrayOf(open)}); const Row &old : result)
        open.remove(old.uuid("id"_L1));
    std::erase_if(rows, [&](const Row &row) {
        return open.contains(row.optionalUuid("set_id"_L1).value_or(QUuid()));
    });
}

domain::PageCursor archivePositionOf(const Row &row)
{
    return {.time = row.time("at"_L1), .id = row.uuid("id"_L1)};
}

} // namespace

bool ArchiveRepository::mayDelete(Transaction &tx)
{
    static const QString isOwner =
        u"SELECT pg_has_role(relowner, 'USAGE') AS may FROM pg_class WHERE oid = to_regclass('audit_events')"_s;

    const auto row = tx.queryRow(isOwner);
    return row && row->flag("may"_L1);
}

void ArchiveRepository::setArchiveDate(Transaction &tx) const
{
    // Also set the time zone to UTC, because it determines how times are formatted in JSON, and
    // DATABASE_URL may set a different one.
    static const QString setDate =
        u"SELECT set_config('sb.archive_before', ?, true), set_config('timezone', 'UTC', true)"_s;

    (void)tx.query(setDate, {QString(m_before.toString(Qt::ISODate) + u"T00:00:00Z"_s)});
}

std::vector<OldRecord> ArchiveRepository::list(Transaction &tx, ArchiveKind kind,
                                               const std::optional<domain::PageCursor> &after,
                                               int limit) const
{
    static const QString listOld = uR"(
        SELECT x.id, sb_us(x.%2) AS at, (%4)::text AS record, coalesce(%5, '{}')::text AS names, %6 AS set_id
        FROM (SELECT * FROM %1 x
              WHERE (x.%2, x.id) > (coalesce(sb_ts(?::bigint), '-infinity'), ?::uuid) AND %3
              ORDER BY x.%2, x.id LIMIT ?) x
        ORDER BY x.%2, x.id)"_s;

    setArchiveDate(tx);
    const ArchiveSql sql = archiveSqlOf(kind);
    const QString listPage =
        listOld.arg(sql.table, sql.time, sql.isOld, sql.record, sql.names, sql.setId);
    std::vector<Row> rows;
    for (auto last = after; rows.empty(); dropRowsOfOpenSets(tx, rows)) {
        rows = tx.query(listPage, {last ? std::optional(last->time) : std::nullopt,
                                   last ? last->id : QUuid(), limit});
        if (rows.empty())
            break;
        last = archivePositionOf(rows.back());
    }
    std::vector<OldRecord> records;
    records.reserve(rows.size());
    for (const Row &row : rows)
        records.push_back({.position = archivePositionOf(row),
                           .record = row.text("record"_L1).toUtf8(),
                           .names = row.text("names"_L1).toUtf8()});
    return records;
}

QByteArrayList ArchiveRepository::takeSplitSets(Transaction &tx, QByteArrayList &lines)
{
    static const QString listSplit = uR"(
        WITH lines AS (
            SELECT place, (line #>> '{record,id}')::uuid AS id, (line #>> '{record,set_id}')::uuid AS set_id
            FROM jsonb_array_elements(?::jsonb) WITH ORDINALITY AS given (line, place))
        SELECT unnest(array_agg(place)) AS place FROM lines WHERE set_id IS NOT NULL GROUP BY set_id
        HAVING NOT array_agg(id) @> ARRAY(SELECT member.id FROM access_requests member WHERE member.set_id = lines.set_id)
        ORDER BY 1 DESC)"_s;

    QByteArrayList taken;
    for (const auto rows = tx.query(listSplit, {arrayOfLines(lines)}); const Row &row : rows)
        taken.prepend(lines.takeAt(row.integer("place"_L1) - 1));
    return taken;
}

int ArchiveRepository::remove(Transaction &tx, ArchiveKind kind, const QByteArrayList &lines) const
{
    // Lock the requests first. No related rows can be added to a locked request, and the next
    // statement sees all that were added before.
    static const QString lockRequests =
        u"SELECT 1 FROM access_requests WHERE id = ANY (%1) ORDER BY id FOR UPDATE"_s.arg(
            idsOfLines);
    static const QString deleteEqual = uR"(
        WITH lines (line) AS (SELECT jsonb_array_elements(?::jsonb))
        DELETE FROM %1 WHERE id = ANY (ARRAY(
            SELECT (SELECT x.id FROM %1 x WHERE x.id = (line #>> '{record,id}')::uuid AND (%2 AND %3 AND (%4) = line -> 'record') IS TRUE)
            FROM lines)))"_s;

    setArchiveDate(tx);
    const QString json = arrayOfLines(lines);
    if (kind == ArchiveKind::Request)
        (void)tx.query(lockRequests, {json});
    const ArchiveSql sql = archiveSqlOf(kind);
    return tx.execute(deleteEqual.arg(sql.table, sql.isOld, sql.isFree, sql.record), {json});
}

qint64 ArchiveRepository::countPresent(Transaction &tx, ArchiveKind kind,
                                       const QByteArrayList &lines)
{
    static const QString countRows = u"SELECT count(*) AS present FROM %1 WHERE id = ANY (%2)"_s;

    return tx.queryRow(countRows.arg(archiveSqlOf(kind).table, idsOfLines), {arrayOfLines(lines)})
        .value()
        .integer("present"_L1);
}

bool ArchiveRepository::isRecorded(Transaction &tx, const QString &resource)
{
    static const QString findEvent =
        u"SELECT 1 FROM audit_events WHERE resource = ? AND action = ? LIMIT 1"_s;

    return tx.queryRow(findEvent, {resource, archiveAction}).has_value();
}

domain::EventPosition ArchiveRepository::lastPosition(Transaction &tx) const
{
    static const QString findLast = uR"(
        SELECT e.xid::text AS xid, e.seq FROM audit_events e WHERE e.occurred_at < %1 ORDER BY e.xid DESC, e.seq DESC LIMIT 1)"_s
                                        .arg(archiveDate);

    setArchiveDate(tx);
    const auto row = tx.queryRow(findLast);
    return row ? domain::EventPosition{.xid = row->text("xid"_L1).toULongLong(),
                                       .seq = row->integer("seq"_L1)}
               : domain::EventPosition();
}

} // namespace sb::storage
