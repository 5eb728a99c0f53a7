#include "shared/core/system.h"

#include <io.h>

#include <qt_windows.h>

namespace sb::core {

void forbidMemoryDumps()
{
    // This keeps Windows Error Reporting from being invoked.
    ::SetErrorMode(::GetErrorMode() | SEM_NOGPFAULTERRORBOX);
}

std::chrono::milliseconds timeSinceBoot()
{
    return std::chrono::milliseconds(::GetTickCount64());
}

bool syncToDisk(int descriptor)
{
    return ::_commit(descriptor) == 0;
}

std::size_t pageSize()
{
    SYSTEM_INFO system = {};
    ::GetSystemInfo(&system);
    return system.dwPageSize;
}

void *allocatePages(std::size_t size)
{
    return ::VirtualAlloc(nullptr, size, MEM_COMMIT | MEM_RESERVE, PAGE_READWRITE);
}

void freePages(void *pages) noexcept
{
    ::VirtualFree(pages, 0, MEM_RELEASE);
}

} // namespace sb::core
