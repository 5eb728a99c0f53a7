// Loads a list in batches of a limited size in bytes, although SQL can only limit the number of
// rows.
#pragma once

#include "server/platform/memory/budget.h"

#include <algorithm>
#include <atomic>
#include <exception>
#include <limits>

namespace sb::memory {

/// Limits the results of the current thread's queries while one batch is loaded.
class BatchLimit
{
public:
    /// Thrown by the query. The code that set the limit must catch it.
    struct Exceeded : std::exception
    {
        explicit Exceeded(int rowsRead) : rows(rowsRead) {}

        /// The number of rows that the query had read, including the one that didn't fit.
        int rows;
    };

    static constexpr qint64 maxBytes = 2 * mebibyte;
    /// A batch with this many rows may have any size. Otherwise, a large query that doesn't depend
    /// on the batch would be repeated for every single row.
    static constexpr int minRows = 8;

    /// For a query whose number of rows isn't known in advance.
    static constexpr int anyRows = std::numeric_limits<int>::max() - 1;

    explicit BatchLimit(int rows, qint64 bytes = maxBytes);
    BatchLimit(const BatchLimit &) = delete;
    BatchLimit &operator=(const BatchLimit &) = delete;
    ~BatchLimit();

    /// Reports how much a query has read so far. Throws Exceeded. Does nothing outside a batch.
    static void check(int rows, qint64 bytes);

    [[nodiscard]] qint64 largestResult() const { return m_largestResult; }

private:
    int m_rows;
    qint64 m_bytes;
    qint64 m_largestResult = 0;
    BatchLimit *m_outer;
};

/// The number of rows to load at once, which adapts to their size. Thread-safe.
class BatchSize
{
public:
    explicit BatchSize(int maxRows) : m_maxRows(maxRows), m_rows(maxRows) {}

    /// Returns `loadRows(count)` for a count of at most `wanted`. If the rows are too large, one of
    /// its queries throws, and it's called again with a lower count.
    template <typename Load> auto load(int wanted, const Load &loadRows)
    {
        for (int rows = std::min<int>(wanted, m_rows);;) {
            try {
                const BatchLimit limit(rows);
                auto batch = loadRows(rows);
                if (limit.largestResult() < BatchLimit::maxBytes / 3)
                    m_rows = std::min(2 * m_rows, m_maxRows);
                return batch;
            } catch (const BatchLimit::Exceeded &exceeded) {
                m_rows = rows = std::max(exceeded.rows * 3 / 4, BatchLimit::minRows);
            }
        }
    }

private:
    const int m_maxRows;
    std::atomic<int> m_rows;
};

} // namespace sb::memory
