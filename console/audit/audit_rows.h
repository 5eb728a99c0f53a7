// The rows of the page Audit. Events that belong together share a row.
#pragma once

#include "shared/client/audit_event_api.h"

namespace sb::console {

struct AuditRow
{
    /// That of the oldest event, so that it stays when a newer event joins the row.
    QUuid id = {};
    /// Newest first.
    std::vector<api::AuditEvent> events = {};
    /// The only event as the server sent it, or all of them as `events`.
    QJsonObject source = {};

    bool operator==(const AuditRow &) const = default;

    /// Returns the event that says best what the call was for.
    [[nodiscard]] const api::AuditEvent &lead() const;
    /// True if all events are successful sign-ins.
    [[nodiscard]] bool hasOnlySignIns() const;
};

/// True for what the server does for a call, beside the purpose of that call.
[[nodiscard]] bool isRoutineStep(const api::AuditEvent &event);
/// True for an event that must not hide among others: a refusal, a failure, an emergency, or rules
/// that got weaker.
[[nodiscard]] bool standsAlone(const api::AuditEvent &event);

/// Neighbours with the same call and actor become one row, and so do the sign-ins of a day that
/// follow each other. `events` is sorted, newest first.
[[nodiscard]] std::vector<AuditRow> foldEvents(const std::vector<api::AuditEvent> &events);

/// Returns the filter for the events from which the rows at a cursor of `pageOfRows` are made.
[[nodiscard]] client::AuditFilter filterFrom(client::AuditFilter filter, const QString &cursor);

/// Returns the wanted rows, each of them whole, or nothing if that needs more events. `events` is
/// the start of the list for `filterFrom`, and `hasMore` says whether that list goes on.
[[nodiscard]] std::optional<client::Page<AuditRow>>
pageOfRows(std::vector<api::AuditEvent> events, bool hasMore, const client::PageRequest &wanted);

} // namespace sb::console
