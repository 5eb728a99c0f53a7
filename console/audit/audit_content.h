// How an audit trail row is shown in the list and the detail pane. The sentences come from the
// server.
#pragma once

#include "console/audit/audit_rows.h"
#include "console/parts/detail_content.h"
#include "console/parts/row.h"
#include "console/tables/table_model.h"

namespace sb::console {

/// Returns the callback for a click on a name, or an empty callback if the name isn't a link.
using AuditLink = std::function<Callback(const api::AuditName &name, const QString &text)>;
/// Returns the links to show on a folded event's line. `isInRun` is true if the event is part of a
/// run of sign-ins.
using AuditEventLinks =
    std::function<std::vector<Action>(const api::AuditEvent &event, bool isInRun)>;

[[nodiscard]] ListRow auditListRow(const AuditRow &row);
/// Returns the detail pane's content for a row. Folded events show all their facts if `hasAllFacts`
/// is set, and otherwise only what changed. `toggle` switches between the two views.
[[nodiscard]] DetailContent auditContent(const AuditRow &row, const AuditLink &link,
                                         bool hasAllFacts, const Callback &toggle,
                                         const AuditEventLinks &linksOf = {});
/// Returns the columns used for the text search and for Ctrl+C. They cover all events in a row.
[[nodiscard]] std::vector<Column<AuditRow>> auditRowColumns();

/// Returns the id of the access request that the event is about, or an empty string.
[[nodiscard]] QString accessRequestOf(const api::AuditEvent &event);
/// Returns the name of a user or agent. Other actors get a readable name, such as `The server`.
[[nodiscard]] QString actorText(const QString &actor, const QString &displayName);

} // namespace sb::console
