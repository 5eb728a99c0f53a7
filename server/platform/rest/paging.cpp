#include "server/platform/rest/paging.h"

#include "server/platform/memory/call_memory.h"
#include "shared/contract/pages.h"
#include "shared/contract/routes.h"

#include <algorithm>

#include <QUrl>

namespace sb::handlers {

using namespace Qt::StringLiterals;
using namespace contract;
using core::ErrorCode;
using core::failure;

namespace {

/// End of the year 9999, in microseconds since the epoch.
constexpr qint64 lastMicros = 253'402'300'799'999'999;

constexpr int ordinaryPage = 100;

core::Result<int> limitOf(const http::Request &request)
{
    const auto text = request.queryText(query_names::limit);
    if (!text)
        return ordinaryPage;
    bool isNumber = false;
    const int limit = text->toInt(&isNumber);
    if (!isNumber || limit < 1 || limit > maxPageSize)
        return failure(ErrorCode::InvalidQuery, u"must be a whole number from 1 to 1000"_s,
                       query_names::limit);
    return limit;
}

core::Failure foreignCursor()
{
    return failure(ErrorCode::InvalidQuery,
                   u"must come from the Link header of an earlier response"_s, query_names::cursor);
}

/// Adds the Link header for the next page. `cursor` contains only characters that need no escaping.
void addLink(http::Response &response, const http::Request &request, const QString &cursor)
{
    QByteArray link = "<" + request.path;
    char separator = '?';
    for (const auto &[name, value] : request.query) {
        // The next cursor replaces the current position.
        if (name == query_names::cursor || name == query_names::offset)
            continue;
        link += separator + QUrl::toPercentEncoding(name) + "=" + QUrl::toPercentEncoding(value);
        separator = '&';
    }
    link +=
        separator + query_names::cursor.toLatin1() + "=" + cursor.toLatin1() + ">; rel=\"next\"";
    response.headers.emplace_back("Link", link);
}

} // namespace

core::Result<domain::PageRequest> pageRequestOf(const http::Request &request)
{
    const auto limit = limitOf(request);
    if (!limit)
        return failure(limit);
    domain::PageRequest page{.limit = *limit};
    if (const auto cursor = request.queryText(query_names::cursor)) {
        page.after = domain::decodeCursor(*cursor);
        // Reject impossible times. No row is older than the epoch, and times near the qint64 limit
        // are outside PostgreSQL's range.
        if (!page.after || page.after->time.micros < 0 || page.after->time.micros > lastMicros)
            return foreignCursor();
    }
    return page;
}

core::Result<domain::KeyPageRequest> keyPageRequestOf(const http::Request &request,
                                                      const std::vector<domain::KeyKind> &kinds)
{
    const auto limit = limitOf(request);
    if (!limit)
        return failure(limit);
    domain::KeyPageRequest page{.limit = *limit};
    if (const auto cursor = request.queryText(query_names::cursor)) {
        page.after = domain::decodeSortKeys(*cursor, kinds);
        if (!page.after)
            return foreignCursor();
    }
    return page;
}

QString cursorText(const std::optional<domain::PageCursor> &next)
{
    return next ? domain::encodeCursor(*next) : QString();
}

QString cursorText(const std::optional<QStringList> &nextKeys)
{
    return nextKeys ? domain::encodeSortKeys(*nextKeys) : QString();
}

int PageWriter::countRowsThatFit(const Batch &batch) const
{
    // The first row needs no comma.
    qsizetype size = m_envelope.size() + m_rows.size() - (m_rows.isEmpty() ? 1 : 0);
    int count = 0;
    for (const QByteArray &row : batch.rows) {
        size += 1 + row.size();
        if (size > maxPageBytes)
            break;
        ++count;
    }
    return count;
}

bool PageWriter::add(Batch batch)
{
    if (m_envelope.isEmpty())
        m_envelope = std::move(batch.envelope);
    if (const int fitting = countRowsThatFit(batch); fitting < std::ssize(batch.rows)) {
        m_isFull = true;
        // A page always includes at least one row, however large, so that the caller can get past
        // it.
        const int minLimit = m_rows.isEmpty() ? 1 : 0;
        if (batch.limit > minLimit) {
            m_batchLimit = std::clamp(fitting, minLimit, batch.limit - 1);
            return false;
        }
    }
    for (const QByteArray &row : batch.rows)
        m_rows.append(m_rows.isEmpty() ? "" : ",").append(row);
    // A buffer that grows is briefly in memory twice.
    memory::CallMemory::require(2 * m_rows.size());
    m_nextCursor = batch.nextCursor;
    // A batch can have fewer rows than its limit, for example when a search has scanned many rows.
    // It still counts in full, which limits the work for one call.
    m_remainingLimit -= batch.limit;
    m_batchLimit = m_isFull || m_nextCursor.isEmpty() ? 0 : m_remainingLimit;
    return true;
}

http::Response PageWriter::take(const http::Request &request)
{
    const QByteArray opening = m_envelope.startsWith('[') ? "["_ba : R"("items":[)"_ba;
    const qsizetype rowsAt = m_envelope.indexOf(opening) + opening.size();
    m_rows.prepend(m_envelope.first(rowsAt)).append(m_envelope.sliced(rowsAt));
    // The budget counts a response by its size, so release the spare capacity.
    m_rows.squeeze();
    http::Response response = http::Response::json(std::move(m_rows));
    if (m_nextCursor.isEmpty())
        return response;
    addLink(response, request, m_nextCursor);
    if (m_isFull && m_remainingLimit > 0)
        response.headers.emplace_back(remainingLimitHeader, QByteArray::number(m_remainingLimit));
    return response;
}

} // namespace sb::handlers
