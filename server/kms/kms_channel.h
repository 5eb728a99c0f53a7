// Calls to a remote KMS with retries, a deadline and a circuit breaker. After repeated failures,
// calls fail immediately for a short time, so that an unreachable KMS doesn't block all workers.
#pragma once

#include "shared/core/result.h"
#include "shared/outbound/https_client.h"

#include <atomic>
#include <chrono>
#include <functional>

#include <QByteArray>
#include <QString>

namespace sb::kms {

struct CallTimes
{
    std::chrono::milliseconds oneTry{3'000};
    /// Limit for all attempts and the delays between them.
    std::chrono::milliseconds deadline{5'000};
    std::chrono::milliseconds firstPause{100};
    /// After `failuresBeforeRest` consecutive failures, calls fail immediately for this long.
    std::chrono::milliseconds rest{2'000};
    int failuresBeforeRest = 3;
};

class KmsChannel
{
public:
    using Clock = std::chrono::steady_clock;
    using Attempt = std::function<core::Result<outbound::HttpsResponse>(std::chrono::milliseconds)>;
    /// Returns the cause of an error response for the operator, without quoting its body.
    using Explain = QString (*)(const outbound::HttpsResponse &);

    KmsChannel(CallTimes times, Explain explain) : m_times(times), m_explain(explain) {}

    /// Repeats `attempt` until it returns a status below 500 other than 429. Fails with Unavailable
    /// if that doesn't happen before the deadline. The reason is logged, but isn't part of the
    /// error message. Thread-safe.
    [[nodiscard]] core::Result<outbound::HttpsResponse> call(const Attempt &attempt);

private:
    void failed();

    CallTimes m_times;
    Explain m_explain;
    std::atomic<int> m_failures = 0;
    std::atomic<Clock::rep> m_restUntil = 0;
};

/// Returns an error without internal details. The reason is logged under `sb.kms`.
[[nodiscard]] core::Failure unavailable(const QString &reason);
/// The error for bytes that this KMS did not wrap with the given key id.
[[nodiscard]] core::Failure notOurs();

} // namespace sb::kms
