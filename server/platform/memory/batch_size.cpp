#include "server/platform/memory/batch_size.h"

#include <utility>

namespace sb::memory {

namespace {

thread_local BatchLimit *currentBatch = nullptr;

} // namespace

BatchLimit::BatchLimit(int rows, qint64 bytes)
    : m_rows(rows), m_bytes(bytes), m_outer(std::exchange(currentBatch, this))
{}

BatchLimit::~BatchLimit()
{
    currentBatch = m_outer;
}

void BatchLimit::check(int rows, qint64 bytes)
{
    // A list reads one extra row to detect the next page. A query with even more rows reads
    // something else, so a smaller batch may not help.
    if (!currentBatch || rows > currentBatch->m_rows + 1)
        return;
    currentBatch->m_largestResult = std::max(currentBatch->m_largestResult, bytes);
    if (bytes > currentBatch->m_bytes && currentBatch->m_rows > minRows)
        throw Exceeded(rows);
}

} // namespace sb::memory
