// The server's only version check. It never refuses a call, and only explains a refusal.
#pragma once

#include "server/platform/http/request.h"
#include "shared/core/error.h"

namespace sb::http {

/// If one of our programs used an unknown route, parameter or field, and its version differs from
/// the server's, adds both versions and what to upgrade. The error's code stays the same. An
/// unknown key or option only counts if the program is newer.
[[nodiscard]] core::Error withUpgradeAdvice(core::Error error, const Request &request);

} // namespace sb::http
