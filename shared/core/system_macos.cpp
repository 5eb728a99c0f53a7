#include "shared/core/system.h"

#include <cerrno>
#include <ctime>
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

namespace sb::core {

/// Lowers only the soft limit, because the command that `sbctl run` starts inherits our limits.
void forbidMemoryDumps()
{
    rlimit size = {};
    ::getrlimit(RLIMIT_CORE, &size);
    size.rlim_cur = 0;
    ::setrlimit(RLIMIT_CORE, &size);
}

/// On macOS, this clock keeps running during sleep.
std::chrono::milliseconds timeSinceBoot()
{
    return std::chrono::milliseconds(::clock_gettime_nsec_np(CLOCK_MONOTONIC) / 1'000'000);
}

/// Prefers F_FULLFSYNC, because fsync() leaves the data in the drive's cache. Some file systems
/// only support fsync(), though.
bool syncToDisk(int descriptor)
{
    if (::fcntl(descriptor, F_FULLFSYNC) != -1)
        return true;
    return (errno == ENOTSUP || errno == ENOTTY || errno == EINVAL) && ::fsync(descriptor) == 0;
}

} // namespace sb::core
