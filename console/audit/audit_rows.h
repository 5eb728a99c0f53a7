// The rows on the Audit page. Events that belong together are folded into one row.
#pragma once

#include "shared/client/audit_event_api.h"

namespace sb::console {

struct AuditRow
{
    /// The ID of the row's oldest event. Using the oldest keeps the ID stable when a newer event
    /// joins the row.
    QUuid id = {};
    /// Newest first.
    std::vector<api::AuditEvent> events = {};
    /// The row's JSON. For a single event, it's the event as the server sent it. Several events are
    /// listed in the member `events`.
    QJsonObject source = {};

    bool operator==(const AuditRow &) const = default;

    /// Returns the event that best describes the purpose of the API call behind this row.
    [[nodiscard]] const api::AuditEvent &lead() const;
    /// True if all events are successful sign-ins.
    [[nodiscard]] bool hasOnlySignIns() const;
};

/// True for steps that the server takes while handling an API call, as opposed to the action that
/// the caller asked for.
[[nodiscard]] bool isRoutineStep(const api::AuditEvent &event);
/// True for an event that must not be folded in with others: a refusal, a failure, an emergency or
/// a weakened rule.
[[nodiscard]] bool standsAlone(const api::AuditEvent &event);

/// Folds events into rows. Adjacent events from the same API call and actor share a row, as do
/// consecutive sign-ins on the same day. `events` must be sorted newest first.
[[nodiscard]] std::vector<AuditRow> foldEvents(const std::vector<api::AuditEvent> &events);

/// Returns `filter` limited to the events needed for the rows from `cursor` onwards. The cursor
/// comes from `pageOfRows`.
[[nodiscard]] client::AuditFilter filterFrom(client::AuditFilter filter, const QString &cursor);

/// Returns the `wanted` page of complete rows, or std::nullopt if more events are needed. `events`
/// are the first events that match `filterFrom`, and `hasMore` says whether more follow.
[[nodiscard]] std::optional<client::Page<AuditRow>>
pageOfRows(std::vector<api::AuditEvent> events, bool hasMore, const client::PageRequest &wanted);

} // namespace sb::console
