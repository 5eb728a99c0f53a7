// The metadata of an audit event for people: names instead of IDs, and words instead of the names
// of members.
#pragma once

#include "server/audit/named_objects.h"

namespace sb::domain {

/// Sets `note` and `facts`. `usedMembers` lists the metadata members that the event's sentence
/// already covers.
void addFacts(api::AuditEvent &event, const NamedObjects &objects, QStringList usedMembers);

} // namespace sb::domain
