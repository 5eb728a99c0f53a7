#include "shared/core/locked_pool.h"

#include "shared/core/system.h"

#include <array>
#include <bit>
#include <mutex>
#include <new>
#include <sodium.h>
#include <vector>

namespace sb::core {

namespace {

constexpr std::size_t smallestBlock = 32;
/// Blocks of 32, 64, … 4,096 bytes.
constexpr std::size_t blockSizes = 8;
constexpr std::size_t largestBlock = smallestBlock << (blockSizes - 1);

std::size_t roundedUp(std::size_t size, std::size_t unit)
{
    return (size + unit - 1) / unit * unit;
}

/// Allocates and locks whole pages. The system locks memory by page, so sharing a page with other
/// allocations would let unlocking one secret unlock its neighbors too.
unsigned char *lockedPages(std::size_t size)
{
    void *memory = allocatePages(size);
    if (!memory)
        throw std::bad_alloc();
    sodium_memzero(memory, size);
    // Ignore failures, because RLIMIT_MEMLOCK may be small, and risking a write to swap is better
    // than an outage.
    (void)sodium_mlock(memory, size);
    return static_cast<unsigned char *>(memory);
}

/// A free list for blocks of one size. It avoids the two system calls that locking a page for each
/// small secret would take.
class BlockList
{
public:
    unsigned char *take(std::size_t blockSize)
    {
        const std::lock_guard lock(m_mutex);
        if (m_free.empty()) {
            // Reserve room for all blocks, so that `give` never allocates.
            m_total += pageSize() / blockSize;
            m_free.reserve(m_total);
            // Grow by only one page, so that secrets of one size don't use up RLIMIT_MEMLOCK.
            unsigned char *page = lockedPages(pageSize());
            for (std::size_t at = 0; at < pageSize(); at += blockSize)
                m_free.push_back(page + at);
        }
        unsigned char *block = m_free.back();
        m_free.pop_back();
        return block;
    }

    void give(unsigned char *block) noexcept
    {
        const std::lock_guard lock(m_mutex);
        m_free.push_back(block);
    }

private:
    std::mutex m_mutex;
    std::vector<unsigned char *> m_free;
    std::size_t m_total = 0;
};

BlockList &blocksOf(std::size_t blockSize)
{
    // The lists are never destroyed, because a secret in a static object might still be freed
    // afterward.
    static auto *const lists = new std::array<BlockList, blockSizes>;
    return (*lists)[static_cast<std::size_t>(std::countr_zero(blockSize / smallestBlock))];
}

std::size_t blockSizeFor(std::size_t size)
{
    return std::bit_ceil(size < smallestBlock ? smallestBlock : size);
}

} // namespace

unsigned char *takeLocked(std::size_t size)
{
    if (size > largestBlock)
        return lockedPages(roundedUp(size, pageSize()));
    const std::size_t blockSize = blockSizeFor(size);
    return blocksOf(blockSize).take(blockSize);
}

void giveLocked(unsigned char *memory, std::size_t size) noexcept
{
    sodium_memzero(memory, size);
    if (size > largestBlock) {
        (void)sodium_munlock(memory, roundedUp(size, pageSize()));
        freePages(memory);
        return;
    }
    blocksOf(blockSizeFor(size)).give(memory);
}

} // namespace sb::core
