#pragma once

#include "server/platform/transactions/audit_log.h"
#include "server/requests/access_request.h"

namespace sb::services {

/// Returns the `request.submit` event of a new request.
[[nodiscard]] AuditEvent submitEvent(const domain::AccessRequest &request);

} // namespace sb::services
