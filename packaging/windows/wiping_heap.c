// Overwrites memory before it is freed, as shared/core/wiping_heap.cpp does on Linux. A program for
// Windows cannot replace a function in the DLLs that it loads. So toolchain.cmake links this file
// into the programs and into each DLL, and lets the linker send their calls here.

#include <malloc.h>
#include <string.h>

void __real_free(void *memory);

void __wrap_free(void *memory)
{
    if (memory)
        memset(memory, 0, _msize(memory));
    __real_free(memory);
}

// The C library's realloc may move a block and leave the old content in memory.
void *__wrap_realloc(void *memory, size_t size)
{
    if (!memory)
        return malloc(size);
    if (size == 0) {
        __wrap_free(memory);
        return NULL;
    }
    const size_t had = _msize(memory);
    // Reuses the block if the new size fits and wastes less than half of it.
    if (size <= had && size >= had / 2)
        return memory;
    void *made = malloc(size);
    if (!made)
        return NULL;
    memcpy(made, memory, size < had ? size : had);
    __wrap_free(memory);
    return made;
}

// operator delete and delete[], without and with a size. Their operator new calls malloc.
void __wrap__ZdlPv(void *memory) __attribute__((alias("__wrap_free")));
void __wrap__ZdaPv(void *memory) __attribute__((alias("__wrap_free")));
void __wrap__ZdlPvy(void *memory) __attribute__((alias("__wrap_free")));
void __wrap__ZdaPvy(void *memory) __attribute__((alias("__wrap_free")));
