#include "shared/core/system.h"

#include <ctime>
#include <sys/prctl.h>
#include <unistd.h>

namespace sb::core {

void forbidMemoryDumps()
{
    ::prctl(PR_SET_DUMPABLE, 0);
}

std::chrono::milliseconds timeSinceBoot()
{
    timespec time = {};
    ::clock_gettime(CLOCK_BOOTTIME, &time);
    return std::chrono::seconds(time.tv_sec) +
           std::chrono::duration_cast<std::chrono::milliseconds>(
               std::chrono::nanoseconds(time.tv_nsec));
}

bool syncToDisk(int descriptor)
{
    return ::fsync(descriptor) == 0;
}

} // namespace sb::core
