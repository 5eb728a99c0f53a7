// `Prefer` (RFC 7240).
#pragma once

#include "server/platform/http/request.h"

#include <chrono>
#include <optional>

#include <QByteArray>

namespace sb::handlers {

/// Returns the value of the first preference with this name (lower case). The value may be empty.
/// Returns nullopt if the request does not state the preference.
[[nodiscard]] std::optional<QByteArray> preferenceOf(const http::Request &request,
                                                     QByteArrayView name);
/// Returns whether the caller prefers `return=representation`, a response with the resulting
/// object.
[[nodiscard]] bool wantsRepresentation(const http::Request &request);
/// Returns how long the client is willing to wait: 0 to 30 s. An unreadable preference is ignored
/// (RFC 7240, section 2).
[[nodiscard]] std::chrono::seconds waitPreferenceOf(const http::Request &request);

} // namespace sb::handlers
