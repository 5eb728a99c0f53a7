// How a row of the audit trail looks in the list and in the detail. The server writes the
// sentences.
#pragma once

#include "console/audit/audit_rows.h"
#include "console/parts/detail_content.h"
#include "console/parts/row.h"
#include "console/tables/table_model.h"

namespace sb::console {

/// Returns what a click on a name does, or nothing.
using AuditLink = std::function<Callback(const api::AuditName &name, const QString &text)>;
/// Returns the links on the line of a folded event. `isInRun` is set in a run of sign-ins.
using AuditEventLinks =
    std::function<std::vector<Action>(const api::AuditEvent &event, bool isInRun)>;

[[nodiscard]] ListRow auditListRow(const AuditRow &row);
/// A folded event shows only its changes, unless `hasAllFacts` is set. `toggle` switches that.
[[nodiscard]] DetailContent auditContent(const AuditRow &row, const AuditLink &link,
                                         bool hasAllFacts, const Callback &toggle,
                                         const AuditEventLinks &linksOf = {});
/// For the search of words, and for Ctrl+C. They have all events of a row.
[[nodiscard]] std::vector<Column<AuditRow>> auditRowColumns();

/// Returns the id of the access request that the event is about, or an empty text.
[[nodiscard]] QString accessRequestOf(const api::AuditEvent &event);
/// Returns the name of a user or agent. Other actors have readable names, such as `The server`.
[[nodiscard]] QString actorText(const QString &actor, const QString &displayName);

} // namespace sb::console
