// Measures CPU time, which other programs don't add to, so these tests can run in parallel.
#pragma once

#include <algorithm>
#include <ctime>
#include <limits>

#include <QString>

namespace sb::test {

inline qint64 threadNanoseconds()
{
    timespec time{};
    if (::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time) != 0)
        qFatal("cannot read the thread's CPU time");
    return time.tv_sec * qint64(1'000'000'000) + time.tv_nsec;
}

/// Returns how many times longer `work` takes on `text` than on plain letters of the same length.
template <typename Work> qint64 relativeCost(const QString &text, Work work)
{
    const auto fastestRun = [&](const QString &input) {
        qint64 fastest = std::numeric_limits<qint64>::max();
        for (int run = 0; run < 5; ++run) {
            const qint64 start = threadNanoseconds();
            (void)work(input);
            fastest = std::min(fastest, threadNanoseconds() - start);
        }
        return std::max(fastest, qint64(1));
    };
    return fastestRun(text) / fastestRun(QString(text.size(), u'a'));
}

} // namespace sb::test
