// `Authorization: Bearer …` (RFC 6750).
#pragma once

#include "server/platform/http/request.h"

namespace sb::http {

/// Returns the request's bearer token, if any. The scheme name is case-insensitive and is followed
/// by one or more spaces (RFC 9110, sections 11.1 and 11.4).
[[nodiscard]] std::optional<QByteArray> bearerTokenOf(const Request &request);

} // namespace sb::http
