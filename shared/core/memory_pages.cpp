// The part of system.h that is the same on Linux and macOS.
#include "shared/core/system.h"

#include <cstdlib>
#include <unistd.h>

namespace sb::core {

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
