// Rate limit per identity (SB_RATE_LIMIT). Counts only authenticated calls, so that calls with
// wrong credentials use up no identity's quota.
#pragma once

#include "server/middleware/call_rates.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

#include <optional>

namespace sb::middleware {

class RateLimit
{
public:
    /// `perMinute` limits the calls of each identity over all servers. 0 disables the limit.
    /// `unitOfWork` must outlive this object.
    RateLimit(const services::UnitOfWork &unitOfWork, int perMinute);

    /// Counts a call once, no matter how often it reruns while waiting. Returns nullopt if the call
    /// may continue. Otherwise, returns RateLimited with Retry-After, or a 204 on routes that hide
    /// the limit from agents. Adds a user's remaining quota to `request.responseHeaders` (RateLimit
    /// and RateLimit-Policy from draft-ietf-httpapi-ratelimit-headers). Callable from any thread.
    [[nodiscard]] core::Result<std::optional<http::Response>> count(http::Request &request);

private:
    std::optional<services::CallRates> m_calls;
};

} // namespace sb::middleware
