// Counts the heap memory of the program that preloads it, for watchdog.py. Unlike the resident
// size, the count doesn't depend on what the allocator kept from earlier calls. It also works
// without root, although the server doesn't allow other processes to inspect it.

#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <fcntl.h>
#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

// The C library's own allocator.
void *libcMalloc(std::size_t size) noexcept __asm__("__libc_malloc");
void *libcCalloc(std::size_t count, std::size_t size) noexcept __asm__("__libc_calloc");
void *libcMemalign(std::size_t alignment, std::size_t size) noexcept __asm__("__libc_memalign");
void libcFree(void *memory) noexcept __asm__("__libc_free");

namespace {

/// The content of the file named by HEAP_METER_FILE, in bytes. The test resets `peak`.
struct Meter
{
    std::atomic<std::int64_t> used;
    std::atomic<std::int64_t> peak;
    /// The program is killed if it allocates more.
    std::atomic<std::int64_t> limit;
};

Meter *meter = nullptr;

__attribute__((constructor)) void openMeter()
{
    const char *path = std::getenv("HEAP_METER_FILE");
    const int file = path ? ::open(path, O_RDWR | O_CLOEXEC) : -1;
    void *mapped = ::mmap(nullptr, sizeof(Meter), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (mapped == MAP_FAILED)
        std::abort();
    ::close(file);
    meter = static_cast<Meter *>(mapped);
    meter->used = 0;
}

std::int64_t sizeOf(void *memory)
{
    return static_cast<std::int64_t>(::malloc_usable_size(memory));
}

void *counted(void *memory)
{
    if (!meter || !memory)
        return memory;
    const std::int64_t used = meter->used += sizeOf(memory);
    std::int64_t peak = meter->peak;
    while (used > peak && !meter->peak.compare_exchange_weak(peak, used)) {
    }
    if (used > meter->limit)
        ::kill(::getpid(), SIGKILL);
    return memory;
}

} // namespace

// `realloc` is missing because shared/core/wiping_heap.cpp implements it with `malloc` and `free`.
#pragma GCC visibility push(default)
extern "C" {

void *malloc(std::size_t size) noexcept
{
    return counted(libcMalloc(size));
}

void *calloc(std::size_t count, std::size_t size) noexcept
{
    return counted(libcCalloc(count, size));
}

void *aligned_alloc(std::size_t alignment, std::size_t size) noexcept
{
    return counted(libcMemalign(alignment, size));
}

int posix_memalign(void **memory, std::size_t alignment, std::size_t size) noexcept
{
    *memory = counted(libcMemalign(alignment, size));
    return *memory ? 0 : ENOMEM;
}

void free(void *memory) noexcept
{
    if (meter && memory)
        meter->used -= sizeOf(memory);
    libcFree(memory);
}
}
#pragma GCC visibility pop
