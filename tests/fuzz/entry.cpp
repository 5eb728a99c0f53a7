// The function that libFuzzer calls. It also limits how much memory an input may allocate.
#include "tests/fuzz/fuzz.h"

#include <atomic>

namespace {

// The limit applies to the sum of all allocations, so it also catches repeated copying. The targets
// parse each input several times, which is why it's far above what a single parser needs.
constexpr std::size_t fixedAllowance = std::size_t{2} * 1024 * 1024;
constexpr std::size_t allowancePerByte = 1500;

std::atomic<std::size_t> allocatedBytes = 0;

std::size_t bytesAllocatedBy(const char *data, std::size_t size)
{
    allocatedBytes = 0;
    sb::fuzz::checkInput(QByteArray(data, static_cast<qsizetype>(size)));
    sb::fuzz::require(allocatedBytes >= size, "allocations are counted");
    return allocatedBytes;
}

} // namespace

/// ASan calls this for every allocation, including those in system libraries.
// NOLINTNEXTLINE(bugprone-reserved-identifier, readability-identifier-naming)
extern "C" void __sanitizer_malloc_hook(const volatile void *, std::size_t size)
{
    allocatedBytes += size;
}

extern "C" int LLVMFuzzerTestOneInput(const char *data, std::size_t size)
{
    const std::size_t limit = fixedAllowance + allowancePerByte * size;
    if (bytesAllocatedBy(data, size) <= limit)
        return 0;
    // The first run may have included one-time setup, such as loading a dictionary.
    if (const std::size_t bytes = bytesAllocatedBy(data, size); bytes > limit)
        qFatal("An input of %zu bytes allocated %zu bytes. The limit is %zu.", size, bytes, limit);
    return 0;
}
