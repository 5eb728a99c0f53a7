#pragma once

#include "console/tables/row_table_model.h"
#include "console/texts/scope_text.h"
#include "shared/api/audit_event.h"

namespace sb::console {

[[nodiscard]] std::vector<Column<api::AuditEvent>> auditEventColumns(const NameOf &nameOf = {});
/// Returns the id of the access request that the event is about, or an empty text.
[[nodiscard]] QString accessRequestOf(const api::AuditEvent &event);
/// Returns `Success`, `Failure` or `Denied`.
[[nodiscard]] QString auditStatusText(const api::AuditEvent &event);
/// Returns the name of a user or agent. Other actors have readable names, such as `System`.
[[nodiscard]] QString actorText(const QString &actor, const QString &displayName);

} // namespace sb::console
