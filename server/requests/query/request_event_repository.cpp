#include "server/requests/query/request_event_repository.h"

#include "server/platform/transactions/audit_event_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

domain::KeyPage<api::AuditEvent> request_events::pageOfRequest(Transaction &tx,
                                                               const QUuid &requestId,
                                                               const domain::KeyPageRequest &page)
{
    // Reads one row more than requested, to detect a next page.
    static const QString listEvents = u"SELECT "_s + auditEventColumns() + uR"(, e.seq,
               coalesce(nullif(u.display_name, ''), u.email, a.name, s.name, '') AS actor_display
        FROM (SELECT *, api_call_id AS request_id FROM audit_events) e)"_s +
                                      joinActors + uR"(
        WHERE e.correlation_id = :request_id AND e.status <> 'denied'
          AND (e.resource = 'request:' || :request_id::text
               OR e.resource IN (SELECT 'wrap:' || w.id FROM secret_wraps w WHERE w.request_id = :request_id)
               OR e.resource IN (SELECT 'job:' || j.id FROM sync_jobs j WHERE j.request_id = :request_id))
          AND (:after::bigint IS NULL OR (e.occurred_at, e.seq) > (sb_ts(:after), ?::bigint))
        ORDER BY e.occurred_at, e.seq
        LIMIT ?)"_s;

    const auto keyAt = [&](qsizetype at) {
        return page.after ? std::optional(page.after->at(at)) : std::nullopt;
    };
    domain::KeyPage<api::AuditEvent> events;
    QStringList last;
    for (const auto rows =
             tx.query(listEvents,
                      {{"request_id", requestId}, {"after", keyAt(0)}, keyAt(1), page.limit + 1});
         const Row &row : rows) {
        if (events.items.size() == static_cast<std::size_t>(page.limit)) {
            events.next = last;
            break;
        }
        last = {QString::number(row.time("occurred_at"_L1).micros),
                QString::number(row.integer("seq"_L1))};
        events.items.push_back(auditEventFrom(row));
    }
    return events;
}

std::optional<QStringList> request_events::keptKeys(Transaction &tx, const QUuid &correctedId)
{
    static const QString findKeptKeys = uR"(
        SELECT e.metadata -> 'kept_keys' AS kept_keys
        FROM (SELECT * FROM audit_events WHERE correlation_id = :request_id OFFSET 0) AS e
        WHERE e.resource = 'request:' || :request_id::text
          AND e.action = 'request.cancel' AND e.status = 'success' AND jsonb_exists(e.metadata, 'kept_keys'))"_s;

    const auto row = tx.queryRow(findKeptKeys, {{"request_id", correctedId}});
    return row ? std::optional(row->textList("kept_keys"_L1)) : std::nullopt;
}

} // namespace sb::storage
