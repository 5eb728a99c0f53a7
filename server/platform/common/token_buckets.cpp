#include "server/platform/common/token_buckets.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace sb::services {

namespace {
/// Once there are this many buckets, full ones are deleted. A full bucket is equivalent to a
/// missing one.
constexpr qsizetype manyKeys = 10'000;
constexpr double secondsPerMinute = 60;

int secondsWorth(int perMinute)
{
    return std::max(1, static_cast<int>(perMinute / secondsPerMinute));
}

} // namespace

TokenBuckets::Taken TokenBuckets::take(const QString &key)
{
    const auto now = m_now();
    const std::lock_guard lock(m_mutex);
    if (m_buckets.size() >= std::max(manyKeys, 2 * m_notFull))
        forgetFull(now);
    Bucket &bucket = filled(key, now);
    const bool isAdmitted = bucket.tokens >= 1;
    if (isAdmitted) {
        bucket.tokens -= 1;
        bucket.unshared += 1;
    }
    Taken taken = stateOf(bucket);
    taken.isAdmitted = isAdmitted;
    if (bucket.unshared >= secondsWorth(m_perMinute))
        taken.toShare = std::exchange(bucket.unshared, 0);
    return taken;
}

TokenBuckets::Taken TokenBuckets::adopt(const QString &key, double used)
{
    const auto now = m_now();
    const std::lock_guard lock(m_mutex);
    Bucket &bucket = filled(key, now);
    bucket.tokens = m_perMinute - used - bucket.unshared;
    return stateOf(bucket);
}

/// Returns the bucket of the key, refilled up to now.
TokenBuckets::Bucket &TokenBuckets::filled(const QString &key, Clock::time_point now)
{
    auto bucket = m_buckets.find(key);
    if (bucket == m_buckets.end())
        bucket = m_buckets.insert(key, {.tokens = double(m_perMinute), .filledAt = now});
    const std::chrono::duration<double> passed = now - bucket->filledAt;
    bucket->tokens = std::min<double>(m_perMinute, bucket->tokens + passed.count() * m_perMinute /
                                                                        secondsPerMinute);
    bucket->filledAt = now;
    return *bucket;
}

TokenBuckets::Taken TokenBuckets::stateOf(const Bucket &bucket) const
{
    return {.isAdmitted = bucket.tokens >= 0,
            .remaining = std::max(0, static_cast<int>(bucket.tokens)),
            .secondsToNext = secondsToGain(1 - bucket.tokens),
            .secondsToFull = secondsToGain(m_perMinute - bucket.tokens)};
}

int TokenBuckets::secondsToGain(double tokens) const
{
    return tokens <= 0 ? 0 : static_cast<int>(std::ceil(tokens * secondsPerMinute / m_perMinute));
}

void TokenBuckets::forgetFull(Clock::time_point now)
{
    m_buckets.removeIf([&](const auto &entry) {
        const std::chrono::duration<double> passed = now - entry.value().filledAt;
        return entry.value().tokens + passed.count() * m_perMinute / secondsPerMinute >=
               m_perMinute;
    });
    m_notFull = m_buckets.size();
}

} // namespace sb::services
