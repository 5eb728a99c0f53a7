// Resource usage of this process, read from Linux and /proc.
#pragma once

#include <cstdint>

namespace sb::metrics {

struct ProcessStats
{
    double cpuSeconds = 0;
    std::int64_t residentBytes = 0;
    std::int64_t virtualBytes = 0;
    std::int64_t threads = 0;
    std::int64_t openFiles = 0;
    std::int64_t maxOpenFiles = 0;
    /// Unix time.
    double startTime = 0;
};

[[nodiscard]] ProcessStats processStats();

} // namespace sb::metrics
