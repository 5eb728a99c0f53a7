// Retries for calls to the server and to providers.
#pragma once

#include "agent/providers/provider.h"
#include "shared/client/await.h"
#include "shared/client/backoff.h"
#include "shared/core/result.h"
#include "shared/process/json_log.h"

#include <algorithm>
#include <chrono>
#include <functional>

namespace sb::agent {

/// The retry policy for one call to the server.
class ServerRetry
{
public:
    ServerRetry(crypto::RandomSource &random, client::BackoffLimits limits)
        : m_backoff(random, limits)
    {}

    /// Waits and returns true after a transient error, unless `stop` is requested.
    [[nodiscard]] bool allowsRetryAfter(const client::ApiError &error, const std::stop_token &stop)
    {
        // Limit retries after gateway errors. A firewall may block just this call while lease
        // renewals keep succeeding, and the job would otherwise never end.
        constexpr std::chrono::seconds maxGatewayRetry{15};
        if (error.isFromGateway()) {
            const auto now = std::chrono::steady_clock::now();
            m_firstGatewayError = std::min(m_firstGatewayError, now);
            if (now - m_firstGatewayError > maxGatewayRetry)
                return false;
        }
        return error.isTransient() && pauseAfter(error, stop);
    }

    [[nodiscard]] bool pauseAfter(const client::ApiError &error, const std::stop_token &stop)
    {
        return client::pauseFor(m_backoff.next(error.error.retryAfterSeconds), stop);
    }

private:
    client::Backoff m_backoff;
    std::chrono::steady_clock::time_point m_firstGatewayError =
        std::chrono::steady_clock::time_point::max();
};

/// Awaits `start(context, callback)`, with the retries of ServerRetry. Only for idempotent calls.
template <typename T, typename Start>
client::ApiResult<T> callWithRetry(crypto::RandomSource &random, const std::stop_token &stop,
                                   Start start)
{
    ServerRetry retry(random,
                      {.first = std::chrono::milliseconds(200), .max = std::chrono::seconds(10)});
    for (;;) {
        auto response = client::await<T>(start, stop);
        if (response || !retry.allowsRetryAfter(response.error(), stop))
            return response;
    }
}

/// How long a provider call is retried. After that the job is released, to free its slot for other
/// jobs.
constexpr std::chrono::seconds maxRetry{5};
/// How long one page of a listing is retried. This is longer, because giving up restarts the whole
/// listing. Stores limit calls per minute, so this outlasts two minutes of exhausted quota.
constexpr std::chrono::seconds maxPageRetry{130};
/// Longest `Retry-After` from a store that the agent honors.
constexpr std::chrono::seconds maxRetryAfterPause{30};

/// Calls a provider and retries on Unavailable until `stop` is requested. After `longest`, the
/// error becomes placeTrouble(), so that an approved job is released instead of failing. T may be
/// void.
template <typename T>
core::Result<T> retryProvider(crypto::RandomSource &random, const std::stop_token &stop,
                              const std::function<core::Result<T>()> &ask,
                              std::chrono::seconds longest = maxRetry)
{
    client::Backoff backoff(
        random, {.first = std::chrono::milliseconds(250), .max = std::chrono::seconds(8)});
    const auto end = std::chrono::steady_clock::now() + longest;
    for (bool isFirst = true;; isFirst = false) {
        auto result = ask();
        if (result || result.error().code != core::ErrorCode::Unavailable || stop.stop_requested())
            return result;
        const auto left =
            std::chrono::ceil<std::chrono::milliseconds>(end - std::chrono::steady_clock::now());
        if (left.count() <= 0)
            return placeTrouble(result.error().message);
        if (isFirst)
            process::logLine(process::LogLevel::Warning, u"sb.agent.job",
                             u"The secret store is not responding. Retrying.",
                             [&](auto &json) { json.field(u"error", result.error().message); });
        // A released job may be claimed again immediately, so wait out the store's Retry-After even
        // if that passes the deadline.
        const std::chrono::milliseconds retryAfter =
            std::min(std::chrono::seconds(result.error().retryAfterSeconds), maxRetryAfterPause);
        const auto pause = backoff.next(result.error().retryAfterSeconds);
        if (!client::pauseFor(std::min(pause, std::max(left, retryAfter)), stop))
            return result;
    }
}

} // namespace sb::agent
