// Overwrites memory before it is freed. A secret passes through buffers that the program cannot
// wipe: Qt reads it from a connection, decrypts it and converts it, and the console copies it to
// the clipboard. The two functions replace those of the C library for the whole process, including
// Qt. They cost a few percent of CPU time in the console's longest tables and no measurable time
// elsewhere.
//
// `malloc` and its relatives are not replaced. Memory comes from the C library or a preloaded
// allocator, and the next `free` in symbol order returns it there. Memory that a preloaded
// allocator frees in its own `delete` is not overwritten. The C library's debugging allocator
// (libc_malloc_debug) cannot be preloaded, because its `free` is hidden from the symbol lookup.

#include <atomic>
#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <dlfcn.h>
#include <malloc.h>

// Sanitizers replace these functions themselves.
#if defined(__GLIBC__) && !defined(__SANITIZE_ADDRESS__) && !defined(__SANITIZE_THREAD__)

namespace {

using Free = void (*)(void *);

/// Returns the next `free` in symbol order, or nullptr while we are looking it up. If the lookup
/// itself frees memory, that memory is leaked.
Free nextFree()
{
    static std::atomic<Free> next = nullptr;
    thread_local bool isLookingUp = false;
    Free found = next.load(std::memory_order_relaxed);
    if (found || isLookingUp)
        return found;
    isLookingUp = true;
    void *const symbol = ::dlsym(RTLD_NEXT, "free");
    isLookingUp = false;
    if (!symbol)
        std::abort();
    found = reinterpret_cast<Free>(symbol);
    next.store(found, std::memory_order_relaxed);
    return found;
}

} // namespace

extern "C" {

__attribute__((visibility("default"))) void free(void *memory) noexcept
{
    if (!memory)
        return;
    ::explicit_bzero(memory, ::malloc_usable_size(memory));
    if (const Free next = nextFree())
        next(memory);
}

// Replaced because the C library's realloc may move a block and leave the old content in memory.
__attribute__((visibility("default"))) void *realloc(void *memory, std::size_t size) noexcept
{
    if (!memory)
        return std::malloc(size);
    if (size == 0) {
        free(memory);
        return nullptr;
    }
    const std::size_t had = ::malloc_usable_size(memory);
    // Reuses the block if the new size fits and wastes less than half of it.
    if (size <= had && size >= had / 2)
        return memory;
    void *made = std::malloc(size);
    if (!made)
        return nullptr;
    std::memcpy(made, memory, size < had ? size : had);
    free(memory);
    return made;
}
}

#endif
