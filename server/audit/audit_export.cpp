#include "server/audit/audit_export.h"

#include "server/platform/common/permission_rules.h"
#include "server/platform/database/migrator.h"
#include "shared/contract/routes.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <chrono>
#include <thread>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

/// Rows examined for one page. The limit keeps a filter with few matches from occupying a worker
/// for long.
constexpr int rowsPerScan = 5000;
/// Rows examined per step of measure(), which only reads their time and position.
constexpr int rowsPerSlice = 50'000;

/// Waits until the horizon has passed all matching rows that are already committed. We ignore rows
/// past the export's limit. We also ignore rows from later transactions, because a busy server
/// always has some beyond the horizon.
Result<void> awaitHeldRows(const UnitOfWork &unitOfWork, const ExportRequest &request)
{
    using Clock = std::chrono::steady_clock;
    const auto deadline = Clock::now() + std::chrono::seconds(3);
    std::optional<domain::EventPosition> end;
    const auto isHeldBack = [&](Transaction &tx) -> Result<bool> {
        if (!end)
            end = storage::audit_stream::afterCommitted(tx);
        const auto held = storage::audit_stream::firstHeldBack(tx, request.filter);
        if (!held || held->position >= *end)
            return false;
        return !request.limit ||
               !storage::audit_stream::hasVisibleMatches(tx, request.filter, *request.limit);
    };
    while (unitOfWork.read(isHeldBack).value()) {
        if (Clock::now() >= deadline)
            return failure(ErrorCode::Unavailable, u"Some events are being held back and would be "
                                                   u"missing from the export. Try again later. "_s +
                                                       storage::audit_stream::whyHeldBack);
        std::this_thread::sleep_for(std::chrono::milliseconds(100));
    }
    return {};
}

} // namespace

Result<void> AuditExport::check() const
{
    auto fits = m_unitOfWork.read([&](Transaction &tx) -> Result<void> {
        if (storage::isAuditTrailAheadOfCluster(tx))
            return failure(ErrorCode::Unavailable,
                           u"Cannot export because the database was moved and some events would be "
                           u"missing. An administrator must run “sb-server migrate”."_s);
        // A position with `seq` 0 falls between rows. An event stream starts at such a position,
        // for example.
        const bool isKnown = m_position.seq == 0
                                 ? m_position <= storage::audit_stream::horizon(tx)
                                 : storage::audit_stream::hasRowAt(tx, m_position) ||
                                       storage::audit_stream::hasGapAfter(
                                           tx, {.xid = m_position.xid, .seq = m_position.seq - 1});
        if (!isKnown)
            return failure(ErrorCode::InvalidQuery,
                           u"does not match any event in this database, which may have been "
                           u"restored or moved. Export again without a cursor"_s,
                           contract::query_names::cursor);
        return {};
    });
    // A client that passes a cursor will call again and get the held-back rows then, so we don't
    // wait for them.
    return !fits || m_request.after ? fits : awaitHeldRows(m_unitOfWork, m_request);
}

Result<std::vector<domain::ChangeEvent>> AuditExport::next()
{
    const auto reader = m_authentication.renewed(m_reader);
    if (!reader)
        return failure(reader);
    if (!reader->holdsGlobally(model::permissions::auditRead))
        return domain::lacksGlobally(model::permissions::auditRead);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<std::vector<domain::ChangeEvent>> {
        if (!m_end)
            m_end = storage::audit_stream::horizon(tx);
        if (m_bounds != Bounds::Measuring)
            return list(tx);
        measure(tx);
        return std::vector<domain::ChangeEvent>();
    });
}

std::vector<domain::ChangeEvent> AuditExport::list(Transaction &tx)
{
    const auto scanned = storage::audit_stream::scanAhead(tx, m_position, *m_end, rowsPerScan);
    if (!scanned) {
        m_isOver = true;
        return {};
    }
    const qint64 room = m_request.limit.value_or(m_given + rowsPerPage) - m_given;
    int limit = static_cast<int>(std::min<qint64>(room, rowsPerPage));
    auto events = m_pageSize->load(limit, [&](int rows) {
        limit = rows;
        return storage::audit_stream::listMatching(tx, m_request.filter, m_position, scanned->count,
                                                   limit);
    });
    m_given += std::ssize(events);
    m_position = std::ssize(events) < limit ? scanned->last : events.back().position;
    m_isOver = m_request.limit && m_given >= *m_request.limit;
    // A whole scan found no match, so the requested time range may be elsewhere in the trail.
    // Locate it before scanning further.
    const bool hasTime = m_request.filter.since || m_request.filter.until;
    if (events.empty() && hasTime && m_bounds == Bounds::Unknown)
        m_bounds = Bounds::Measuring;
    return events;
}

/// Finds the range of positions that covers the requested time range. The trail is read in position
/// order, but times have a separate index. The two orders can differ by up to the duration of a
/// transaction, so we examine every row in the time range. That is still cheaper than returning the
/// rows.
void AuditExport::measure(Transaction &tx)
{
    const auto from = m_span ? m_span->next : std::nullopt;
    const auto slice = storage::audit_stream::sliceOfTime(tx, m_request.filter, from, rowsPerSlice);
    if (slice && m_span)
        m_span = {.begin = std::min(m_span->begin, slice->begin),
                  .end = std::max(m_span->end, slice->end),
                  .next = slice->next};
    else if (slice)
        m_span = slice;
    if (slice && slice->next)
        return;
    m_bounds = Bounds::Known;
    m_isOver = !m_span;
    if (m_span) {
        m_position = std::max(m_position, m_span->begin);
        m_end = std::min(*m_end, m_span->end);
    }
}

} // namespace sb::services
