// Timeline of one request, read from the table audit_events.
#pragma once

#include "server/platform/common/key_page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/audit_event.h"

#include <QUuid>

namespace sb::storage {

namespace request_events {

/// Lists the changes of the request, its wraps and its jobs, oldest first. Leaves out refused
/// attempts. The request's id as correlation id is not enough, because callers choose their
/// X-Request-Id. Sort keys: microseconds of the time, then a sequence number.
[[nodiscard]] domain::KeyPage<api::AuditEvent>
pageOfRequest(Transaction &tx, const QUuid &requestId, const domain::KeyPageRequest &page);

} // namespace request_events

} // namespace sb::storage
