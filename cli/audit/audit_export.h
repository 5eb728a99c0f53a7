// Reads the server's export of the audit trail as it arrives.
#pragma once

#include "cli/core/session.h"

#include <functional>

namespace sb::cli {

/// Passes the export to `take`, one or more complete lines at a time, until `take` returns false.
/// Returns an error if the export was refused or interrupted. Requires a login.
[[nodiscard]] client::ApiResult<void>
readAuditExport(Session &session, const client::Query &filters,
                const std::function<bool(const QByteArray &lines)> &take);

} // namespace sb::cli
