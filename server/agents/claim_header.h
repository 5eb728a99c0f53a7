// The `X-Claim-Id` header of an agent's claim (docs/agent-protocol.md).
#pragma once

#include "server/platform/http/request.h"
#include "shared/core/result.h"

#include <optional>

namespace sb::handlers {

/// Returns the claim ID, or nullopt if the header is missing. Fails with 400 invalid_header if it
/// isn't a valid UUID.
[[nodiscard]] core::Result<std::optional<QUuid>> claimIdOf(const http::Request &request);
/// Like claimIdOf, but also fails with 400 invalid_header if the header is missing.
[[nodiscard]] core::Result<QUuid> requiredClaimIdOf(const http::Request &request);

} // namespace sb::handlers
