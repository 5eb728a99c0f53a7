#include "server/maintenance/rewind_repository.h"

#include "server/platform/transactions/audit_event_repository.h"

#include <ranges>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// The time of the last recovery that closed the open work.
const QString lastRecovery = uR"(
    (SELECT coalesce(max(occurred_at), '-infinity') FROM audit_events WHERE action = '%1' AND metadata -> 'kept_open' = 'false'))"_s
                                 .arg(restoreAction);

} // namespace

std::optional<SeenEvent> rewinds::findNewestEvent(Transaction &tx)
{
    static const QString findNewest =
        u"SELECT id, occurred_at FROM audit_events ORDER BY occurred_at DESC, id DESC LIMIT 1"_s;

    return tx.queryRow(findNewest).transform([](const Row &row) {
        return SeenEvent{.id = row.uuid("id"_L1), .at = row.time("occurred_at"_L1)};
    });
}

bool rewinds::hasLostEvent(Transaction &tx, const SeenEvent &read,
                           const std::optional<QUuid> &written)
{
    static const QString findLost = uR"(
        SELECT FROM (VALUES (?::uuid), (?::uuid)) AS seen (id)
        WHERE seen.id IS NOT NULL AND NOT EXISTS (SELECT FROM audit_events e WHERE e.id = seen.id)
          AND NOT EXISTS (SELECT FROM audit_events WHERE action = ? AND occurred_at > sb_ts(:read_at))
          AND %1 <= sb_ts(:read_at))"_s.arg(lastRecovery);

    return tx.queryRow(findLost, {read.id, written, archiveAction, {"read_at", read.at}})
        .has_value();
}

bool rewinds::hasMarker(Transaction &tx)
{
    static const QString findMarker =
        u"SELECT FROM rewind_marker WHERE audit_events_oid = 'audit_events'::regclass AND xmin = written_by"_s;

    return tx.queryRow(findMarker).has_value();
}

void rewinds::setMarker(Transaction &tx)
{
    static const QString replaceMarker = uR"(
        WITH stale AS (DELETE FROM rewind_marker WHERE audit_events_oid <> 'audit_events'::regclass)
        INSERT INTO rewind_marker VALUES ('audit_events'::regclass)
        ON CONFLICT (audit_events_oid) DO UPDATE SET written_by = excluded.written_by)"_s;

    tx.execute(replaceMarker);
}

std::optional<core::Timestamp> rewinds::findLastKeptTime(Transaction &tx)
{
    static const QString findLast = uR"(
        SELECT coalesce((SELECT (metadata ->> 'last_event_at')::timestamptz FROM audit_events
                         WHERE action = ? AND occurred_at > greatest(now() - interval '7 days', %1) AND ?::boolean
                         ORDER BY occurred_at DESC LIMIT 1),
                        (SELECT max(occurred_at) FROM audit_events)) AS at)"_s.arg(lastRecovery);

    return tx.queryRow(findLast, {possibleRewindAction, hasMarker(tx)})
        .value()
        .optionalTime("at"_L1);
}

std::vector<DueChange> rewinds::listDueChanges(Transaction &tx)
{
    // A change that is scheduled for later can't have run yet, whatever the database has lost.
    static const QString listDue = uR"(
        SELECT r.id, r.secret_id,
               (SELECT bool_and(jsonb_exists(a.abilities, 'bases')) FROM sb_agents_of(r.store_id, r.target_provider_type) a)
               IS TRUE AS is_checked
        FROM access_requests r
        WHERE r.status = 'approved' AND r.type = 'patch' AND r.job_id IS NOT NULL AND (r.not_before > now()) IS NOT TRUE)"_s;

    return tx.query(listDue) | std::views::transform([](const Row &row) {
               return DueChange{.id = row.uuid("id"_L1),
                                .secretId = row.uuid("secret_id"_L1),
                                .isCheckedByAgents = row.flag("is_checked"_L1)};
           }) |
           std::ranges::to<std::vector>();
}

RecentRewinds rewinds::countRecent(Transaction &tx)
{
    static const QString count = uR"(
        SELECT (SELECT count(*) FROM audit_events
                WHERE action = ? AND occurred_at > now() - interval '1 day' AND metadata -> 'detected' = 'true') AS certain,
               (SELECT count(*) FROM audit_events
                WHERE action = ? AND occurred_at > greatest(now() - interval '1 day', %1)) AS possible)"_s
                                     .arg(lastRecovery);

    const Row row = tx.queryRow(count, {restoreAction, possibleRewindAction}).value();
    return {.certain = row.integer("certain"_L1), .possible = row.integer("possible"_L1)};
}

} // namespace sb::storage
