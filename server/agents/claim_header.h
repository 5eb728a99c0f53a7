// Headers of an agent's claim: `X-Claim-Id` (docs/agent-protocol.md) and `Prefer: wait=N` (RFC
// 7240).
#pragma once

#include "server/platform/http/request.h"
#include "shared/core/result.h"

#include <chrono>
#include <optional>

namespace sb::handlers {

/// Returns the claim ID, or nullopt if the header is missing. Fails with 400 invalid_header if it
/// isn't a valid UUID.
[[nodiscard]] core::Result<std::optional<QUuid>> claimIdOf(const http::Request &request);
/// Like claimIdOf, but also fails with 400 invalid_header if the header is missing.
[[nodiscard]] core::Result<QUuid> requiredClaimIdOf(const http::Request &request);

/// Returns how long the client is willing to wait: 0 to 30 s. An unreadable preference is ignored
/// (RFC 7240, section 2).
[[nodiscard]] std::chrono::seconds waitPreferenceOf(const http::Request &request);

} // namespace sb::handlers
