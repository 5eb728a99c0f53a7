// Timeline of one request, read from the table audit_events.
#pragma once

#include "server/platform/common/key_page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/audit_event.h"

#include <QUuid>

namespace sb::storage {

namespace request_events {

/// Lists changes to the request, its wraps and its jobs, oldest first. Excludes refused attempts.
/// Events must match by resource as well as by correlation ID, because callers choose their own
/// X-Request-Id. Sorted by timestamp in microseconds, then by sequence number.
[[nodiscard]] domain::KeyPage<api::AuditEvent>
pageOfRequest(Transaction &tx, const QUuid &requestId, const domain::KeyPageRequest &page);

/// Returns the keys whose values were carried over when the request was corrected, or nullopt if
/// the audit trail no longer has that event.
[[nodiscard]] std::optional<QStringList> keptKeys(Transaction &tx, const QUuid &correctedId);

} // namespace request_events

} // namespace sb::storage
