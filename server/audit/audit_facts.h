// The metadata of an audit event for people: names instead of IDs, and words instead of the names
// of members.
#pragma once

#include "server/audit/named_objects.h"

namespace sb::domain {

/// Sets `note` and `facts`. `told` has the members that the event's sentence tells.
void addFacts(api::AuditEvent &event, const NamedObjects &objects, QStringList told);

} // namespace sb::domain
