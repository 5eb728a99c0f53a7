#include "server/platform/transactions/audit_event_repository.h"

#include "server/platform/database/object_rows.h"
#include "server/platform/database/row_inserts.h"

#include <array>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString nameOfActor = u"coalesce(u.email, a.name, s.name) AS actor_display"_s;

const RowInserts insertEvents(
    u"INSERT INTO audit_events (id, actor, action, resource, status, correlation_id, metadata, api_call_id, call_uuid) VALUES "_s,
    u"(?, ?, ?, ?, ?, ?, ?::jsonb, ?, ?::uuid)"_s);

std::vector<SqlValue> valuesOf(Transaction &tx, std::span<const api::AuditEvent> events)
{
    std::vector<SqlValue> values;
    for (const api::AuditEvent &event : events) {
        const QUuid correlation =
            event.correlationId.isNull() ? QUuid::createUuid() : event.correlationId;
        const auto call = event.callId.isNull() ? std::nullopt : std::optional(event.callId);
        const QUuid id = QUuid::createUuid();
        tx.noteAuditEvent(id);
        values.insert(values.end(),
                      {id, event.actor, event.action, event.resource, event.status.text(),
                       correlation, jsonText(event.metadata), event.requestId, call});
    }
    return values;
}

} // namespace

QString auditEventColumns()
{
    return columnsOf<api::AuditEvent>(u"e"_s) + u", e.call_uuid"_s;
}

api::AuditEvent auditEventFrom(const Row &row)
{
    auto event = objectFrom<api::AuditEvent>(row);
    event.actorDisplay = row.text("actor_display"_L1);
    event.callId = row.optionalUuid("call_uuid"_L1).value_or(QUuid());
    return event;
}

void audit_events::insert(Transaction &tx, std::span<const api::AuditEvent> events)
{
    insertEvents.run(tx, valuesOf(tx, events));
}

std::optional<LoginRights>
audit_events::insertAndFindRights(Transaction &tx, std::span<const api::AuditEvent> events,
                                  const domain::Caller &caller)
{
    static const QString findRights = u"SELECT * FROM sb_rights_of_login(?, ?)"_s;

    const std::array<SqlValue, 2> login{caller.sessionId, caller.tokenId};
    return loginRightsFrom(insertEvents.runWith(tx, valuesOf(tx, events), findRights, login));
}

domain::Page<api::AuditEvent> audit_events::list(Transaction &tx, const AuditFilter &filter,
                                                 const domain::PageRequest &page)
{
    // The subquery selects only IDs, so that it can use an index-only scan if the filter has an
    // index. Full rows and display names are then joined by key.
    static const QString listEvents = u"SELECT "_s + auditEventColumns() + u", "_s + nameOfActor +
                                      uR"(
        FROM (SELECT id FROM audit_events
              WHERE (:actor::text IS NULL OR actor = :actor) AND (:action::text IS NULL OR action = :action)
                AND (:resource::text IS NULL OR resource = :resource)
                AND (:correlation::uuid IS NULL OR correlation_id = :correlation)
                AND )"_s + isOfSecret +
                                      u" AND "_s + isNoJobStep + uR"(
                AND (:since::bigint IS NULL OR occurred_at >= sb_ts(:since))
                AND (:until::bigint IS NULL OR occurred_at < sb_ts(:until))
                AND (:after::bigint IS NULL OR (occurred_at, id) < (sb_ts(:after), ?::uuid))
              ORDER BY occurred_at DESC, id DESC
              LIMIT ?) page
        JOIN (SELECT *, api_call_id AS request_id FROM audit_events) e ON e.id = page.id)"_s +
                                      joinActors + uR"(
        ORDER BY e.occurred_at DESC, e.id DESC)"_s;

    tx.planForTheseValues();
    const auto afterTime = page.after ? std::optional(page.after->time) : std::nullopt;
    const auto afterId = page.after ? std::optional(page.after->id) : std::nullopt;
    const auto rows = tx.query(listEvents, {{"actor", filter.actor},
                                            {"action", filter.action},
                                            {"resource", filter.resource},
                                            {"correlation", filter.correlationId},
                                            {"secret", filter.secretId},
                                            {"without_steps", filter.withoutJobSteps},
                                            {"since", filter.since},
                                            {"until", filter.until},
                                            {"after", afterTime},
                                            afterId,
                                            page.limit + 1});
    domain::Page<api::AuditEvent> events;
    for (const Row &row : rows) {
        if (events.items.size() == static_cast<std::size_t>(page.limit)) {
            events.next = {events.items.back().occurredAt, events.items.back().id};
            break;
        }
        events.items.push_back(auditEventFrom(row));
    }
    return events;
}

domain::KeyPage<api::AuditActor> audit_events::listActors(Transaction &tx,
                                                          const domain::KeyPageRequest &page)
{
    // Skips from one actor to the next in an index, because DISTINCT would read every event.
    static const QString listActors = uR"(
        WITH RECURSIVE known (actor, place) AS (
            (SELECT actor, 1 FROM audit_events WHERE :after::text IS NULL OR actor > :after
             ORDER BY actor LIMIT 1)
            UNION ALL
            SELECT (SELECT next.actor FROM audit_events next WHERE next.actor > known.actor
                    ORDER BY next.actor LIMIT 1), place + 1
            FROM known WHERE known.actor IS NOT NULL AND place <= ?)
        SELECT e.actor, )"_s + nameOfActor +
                                      u" FROM known e"_s + joinActors + uR"(
        WHERE e.actor IS NOT NULL
        ORDER BY e.actor)"_s;

    tx.planForTheseValues();
    const auto after = page.after ? std::optional(page.after->at(0)) : std::nullopt;
    return keyPageOf(
        objectsFrom<api::AuditActor>(tx.query(listActors, {{"after", after}, page.limit})),
        page.limit, [](const api::AuditActor &last) { return QStringList{last.actor}; });
}

} // namespace sb::storage
