// Describes an audit event in a human-readable sentence.
#pragma once

#include "server/audit/named_objects.h"

#include <QSet>

namespace sb::domain {

/// Returns the IDs whose names `addWords` can use.
[[nodiscard]] QSet<QUuid> idsIn(const api::AuditEvent &event);

/// Sets `text`, `names`, `note` and `facts`, using only the event itself and `objects`.
void addWords(api::AuditEvent &event, const NamedObjects &objects);

} // namespace sb::domain
