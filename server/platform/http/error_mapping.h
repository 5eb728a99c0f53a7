// Errors as HTTP responses. docs/errors.md lists the codes.
#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "shared/core/error.h"

#include <QString>

namespace sb::http {

[[nodiscard]] int statusOf(core::ErrorCode code);
[[nodiscard]] QByteArray reasonPhrase(int status);

/// Returns an `application/problem+json` response (RFC 9457) with code, message, request id and
/// details. A 5xx reveals no internal details. A 401 has WWW-Authenticate, 429 and 503 have
/// Retry-After.
[[nodiscard]] Response problem(const core::Error &error, const QString &requestId);

/// Like the overload above, but for a request whose head has been read. Marks a rejected bearer
/// token as invalid (RFC 6750). Returns 415 if the body is in a format other than JSON.
[[nodiscard]] Response problem(const core::Error &error, const Request &request);

/// Returns the 503 for a call that didn't get a worker.
[[nodiscard]] Response busy(const QString &requestId);

} // namespace sb::http
