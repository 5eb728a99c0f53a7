#include "shared/core/system.h"

#include <cerrno>
#include <ctime>
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

namespace sb::core {

/// The command of `sbctl run` inherits the limit, so the hard limit stays as it is.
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

/// fsync() leaves the data in the drive's cache, but is all that some file systems support.
bool syncToDisk(int descriptor)
{
    if (::fcntl(descriptor, F_FULLFSYNC) != -1)
        return true;
    return (errno == ENOTSUP || errno == ENOTTY || errno == EINVAL) && ::fsync(descriptor) == 0;
}

} // namespace sb::core
