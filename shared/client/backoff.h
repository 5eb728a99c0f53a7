// Computes the delay before the next retry, using exponential backoff with full jitter, so that
// clients that lost the same server don't all reconnect at once.
#pragma once

#include "shared/crypto/random_source.h"

#include <chrono>

namespace sb::client {

struct BackoffLimits
{
    /// The first pause is random between 0 and this. Each further pause doubles the range.
    std::chrono::milliseconds first = std::chrono::milliseconds(500);
    std::chrono::milliseconds max = std::chrono::seconds(60);
};

/// Not thread-safe.
class Backoff
{
public:
    /// `random` must outlive this object.
    Backoff(crypto::RandomSource &random, BackoffLimits limits);

    /// Returns the pause before the next attempt. `retryAfterSeconds` is the server's Retry-After
    /// and is added to the random pause.
    [[nodiscard]] std::chrono::milliseconds next(int retryAfterSeconds = 0);

    /// Call after a success. The next pause is drawn from the first range again.
    void reset() { m_range = m_limits.first; }

private:
    crypto::RandomSource &m_random;
    BackoffLimits m_limits;
    std::chrono::milliseconds m_range;
};

} // namespace sb::client
