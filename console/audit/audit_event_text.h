// Texts of audit events for people: names instead of IDs, and the words of the console instead of
// those of the API.
#pragma once

#include "console/texts/scope_text.h"
#include "shared/api/audit_event.h"

#include <utility>
#include <vector>

namespace sb::console {

/// Returns the name of the object of the event, e.g. `shop/database` for a request. Empty if it is
/// not known. `nameOf` may be empty.
[[nodiscard]] QString auditObjectName(const api::AuditEvent &event, const NameOf &nameOf);

/// Returns the object with its type, e.g. `request shop/database` or `role approver`. An object
/// without a known name has the first digits of its ID.
[[nodiscard]] QString auditObjectText(const api::AuditEvent &event, const NameOf &nameOf);

/// Returns the name that the event itself has for its object, or nothing.
[[nodiscard]] QString ownNameOf(const api::AuditEvent &event);

/// A detail of an event, e.g. `Approvals` and `1 of 2`.
using AuditFact = std::pair<QString, QString>;

/// Returns the metadata of the event.
[[nodiscard]] std::vector<AuditFact> auditFacts(const api::AuditEvent &event, const NameOf &nameOf);

} // namespace sb::console
