// Token buckets for rate limits, one per key. A bucket holds one minute's worth of calls and
// refills within a minute.
#pragma once

#include <chrono>
#include <functional>
#include <mutex>

#include <QHash>
#include <QString>

namespace sb::services {

class TokenBuckets
{
public:
    using Clock = std::chrono::steady_clock;

    /// `perMinute` must be at least 1. Tests can pass their own clock.
    explicit TokenBuckets(int perMinute, std::function<Clock::time_point()> now = Clock::now)
        : m_perMinute(perMinute), m_now(std::move(now))
    {}

    struct Taken
    {
        bool isAdmitted = false;
        /// Number of calls that are still allowed immediately.
        int remaining = 0;
        /// Seconds until the next call is allowed, or 0 when one is allowed now.
        int secondsToNext = 0;
        /// Seconds until the bucket is full again.
        int secondsToFull = 0;
        /// Number of calls to report to the shared counter. It stays 0 until the calls since the
        /// last report add up to one second's allowance.
        int toShare = 0;
    };

    /// Consumes one of the key's calls, if any are left. Thread-safe.
    [[nodiscard]] Taken take(const QString &key);
    /// Sets the number of calls that the key has used across all servers, which may exceed the
    /// limit. Local calls that haven't been reported yet are added to it. Thread-safe.
    [[nodiscard]] Taken adopt(const QString &key, double used);

    [[nodiscard]] int perMinute() const { return m_perMinute; }

private:
    struct Bucket
    {
        double tokens = 0;
        Clock::time_point filledAt = {};
        int unshared = 0;
    };

    Bucket &filled(const QString &key, Clock::time_point now);
    [[nodiscard]] Taken stateOf(const Bucket &bucket) const;
    void forgetFull(Clock::time_point now);
    [[nodiscard]] int secondsToGain(double tokens) const;

    int m_perMinute;
    std::function<Clock::time_point()> m_now;
    std::mutex m_mutex;
    QHash<QString, Bucket> m_buckets;
    /// Number of buckets left after the last cleanup. The next cleanup runs at twice this number,
    /// which keeps the average cost per call low.
    qsizetype m_notFull = 0;
};

} // namespace sb::services
