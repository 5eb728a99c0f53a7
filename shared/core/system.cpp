#include "shared/core/system.h"

#include <cstdlib>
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

/// Some ARM kernels have larger pages than 4,096 bytes.
std::size_t pageSize()
{
    static const auto size = static_cast<std::size_t>(::sysconf(_SC_PAGESIZE));
    return size;
}

void *allocatePages(std::size_t size)
{
    return std::aligned_alloc(pageSize(), size);
}

void freePages(void *pages) noexcept
{
    std::free(pages);
}

} // namespace sb::core
