// An audit event as a sentence for people.
#pragma once

#include "server/audit/named_objects.h"

#include <QSet>

namespace sb::domain {

/// Returns the IDs whose names `addWords` can use.
[[nodiscard]] QSet<QUuid> idsIn(const api::AuditEvent &event);

/// Sets `text`, `names`, `note` and `facts`, from the event itself and `objects` alone.
void addWords(api::AuditEvent &event, const NamedObjects &objects);

} // namespace sb::domain
