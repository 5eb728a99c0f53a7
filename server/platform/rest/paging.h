// Keyset pagination: `limit`, an opaque `cursor`, and a Link header for the next page.
#pragma once

#include "server/platform/common/key_page.h"
#include "server/platform/common/page.h"
#include "server/platform/http/refusal.h"
#include "server/platform/http/request.h"
#include "server/platform/http/response.h"
#include "server/platform/memory/batch_size.h"
#include "shared/api/object_json.h"
#include "shared/codec/json_writer.h"

#include <concepts>
#include <optional>
#include <utility>

namespace sb::handlers {

/// Largest value of `limit`.
inline constexpr int maxPageSize = 1000;

/// A page ends before it grows past this, unless it has only one row.
inline constexpr qsizetype maxPageBytes = 4 * memory::mebibyte;

/// Batch size for lists whose rows contain a request's secret keys and free text, which can take
/// 200 kB per row. It limits what PostgreSQL sends in vain when a batch turns out to be too large.
/// Each batch has its own transaction, so the list must be sorted by something that never changes.
inline constexpr int largeRowsPerBatch = 200;

/// Returns 400 invalid_query for a limit outside 1–1,000 or an invalid cursor.
[[nodiscard]] core::Result<domain::PageRequest> pageRequestOf(const http::Request &request);

/// Like pageRequestOf(), for a list that is sorted by keys of the given `kinds`.
[[nodiscard]] core::Result<domain::KeyPageRequest>
keyPageRequestOf(const http::Request &request, const std::vector<domain::KeyKind> &kinds);

/// Rows of a list whose response is an object, instead of just an array.
template <typename Row, typename Cursor> struct WrappedPage
{
    std::vector<Row> items = {};
    std::optional<Cursor> next = {};
    /// The response without its rows, as JSON that contains `"items":[]`.
    QByteArray envelope = {};
};

template <typename Row, typename Cursor>
WrappedPage(std::vector<Row>, std::optional<Cursor>, QByteArray) -> WrappedPage<Row, Cursor>;

/// Collects a page's rows, and ends the page early if the next row would make it too large.
class PageWriter
{
public:
    struct Batch
    {
        /// The limit that the batch was loaded with.
        int limit = 0;
        /// Each row as JSON.
        std::vector<QByteArray> rows = {};
        /// Empty at the end of the list.
        QString nextCursor = {};
        /// Only the first batch's envelope is used.
        QByteArray envelope = "[]";
    };

    explicit PageWriter(int limit) : m_remainingLimit(limit), m_batchLimit(limit) {}

    /// Returns the highest limit for the next batch, or 0 if the page is complete.
    [[nodiscard]] int batchLimit() const { return m_batchLimit; }

    /// Adds the batch to the page, or returns false if it doesn't fit. The caller must then reload
    /// it with the new batchLimit(), because only the query knows a row's cursor.
    bool add(Batch batch);
    /// Returns the page, with a `Link` to the next one.
    [[nodiscard]] http::Response take(const http::Request &request);

private:
    [[nodiscard]] int countRowsThatFit(const Batch &batch) const;

    int m_remainingLimit;
    int m_batchLimit;
    bool m_isFull = false;
    QByteArray m_envelope;
    /// Separated by commas.
    QByteArray m_rows;
    QString m_nextCursor;
};

[[nodiscard]] QString cursorText(const std::optional<domain::PageCursor> &next);
[[nodiscard]] QString cursorText(const std::optional<QStringList> &nextKeys);

template <typename T>
concept AnyPageRequest =
    std::same_as<T, domain::PageRequest> || std::same_as<T, domain::KeyPageRequest>;

/// Returns one page of a list. `list(wanted)` loads up to `batchSize` rows, and may be called
/// several times.
template <AnyPageRequest Wanted, typename List>
[[nodiscard]] http::Response respondWithPage(const http::Request &request, Wanted wanted,
                                             const List &list, int batchSize = maxPageSize)
{
    PageWriter page(wanted.limit);
    memory::BatchSize batches(batchSize);
    bool isFirstBatch = true;
    codec::JsonWriter json;
    while (page.batchLimit() > 0) {
        const auto found = batches.load(page.batchLimit(), [&](int limit) {
            wanted.limit = limit;
            wanted.isFirstBatch = std::exchange(isFirstBatch, false);
            return list(wanted);
        });
        PageWriter::Batch batch{.limit = wanted.limit, .nextCursor = cursorText(found.next)};
        if constexpr (requires { found.envelope; })
            batch.envelope = found.envelope;
        for (const auto &item : found.items) {
            api::writeObject(json, item);
            batch.rows.push_back(json.take());
        }
        if (page.add(std::move(batch)))
            wanted.after = found.next;
    }
    return page.take(request);
}

/// Overload for lists sorted by time.
template <typename List>
[[nodiscard]] http::Response respondWithPage(const http::Request &request, const List &list,
                                             int batchSize = maxPageSize)
{
    return respondWithPage(request, http::orRefuse(pageRequestOf(request)), list, batchSize);
}

} // namespace sb::handlers
