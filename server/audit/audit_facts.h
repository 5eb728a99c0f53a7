// Formats an audit event's metadata for people, with names instead of IDs and labels instead of
// member names.
#pragma once

#include "server/audit/named_objects.h"

namespace sb::domain {

/// Sets `note` and `facts`. `usedMembers` lists the metadata members that the event's sentence
/// already covers.
void addFacts(api::AuditEvent &event, const NamedObjects &objects, QStringList usedMembers);

} // namespace sb::domain
