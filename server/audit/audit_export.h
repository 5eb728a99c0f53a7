// Exports the audit trail in pages, oldest first. Each matching row is returned exactly once, and
// only one page is in memory.
#pragma once

#include "server/audit/audit_stream_repository.h"
#include "server/identity/login/authentication.h"
#include "server/platform/memory/batch_size.h"

#include <memory>
#include <optional>
#include <vector>

namespace sb::services {

struct ExportRequest
{
    storage::AuditFilter filter = {};
    /// Starts after this row, or at the beginning when absent.
    std::optional<domain::EventPosition> after = {};
    /// Maximum number of rows.
    std::optional<qint64> limit = {};
};

class AuditExport
{
public:
    /// All references must outlive this object.
    AuditExport(const UnitOfWork &unitOfWork, const Authentication &authentication,
                domain::Caller reader, ExportRequest request)
        : m_unitOfWork(unitOfWork), m_authentication(authentication), m_reader(std::move(reader)),
          m_request(std::move(request)),
          m_position(m_request.after.value_or(domain::EventPosition{}))
    {}

    /// Returns an error if the export would miss rows. Call this before starting the response.
    /// Without `after`, it waits a few seconds for any rows that are held back by an open
    /// transaction.
    [[nodiscard]] core::Result<void> check() const;
    /// Returns the next rows. The result can be empty before the end, so call it until isOver().
    /// The first call fixes the end of the export: rows committed later are not included. Returns
    /// Unauthenticated or MissingPermission when the reader has lost access.
    [[nodiscard]] core::Result<std::vector<domain::ChangeEvent>> next();

    [[nodiscard]] bool isOver() const { return m_isOver; }

private:
    [[nodiscard]] std::vector<domain::ChangeEvent> list(storage::Transaction &tx);
    void measure(storage::Transaction &tx);

    static constexpr int rowsPerPage = 200;

    /// Progress in finding the positions of the requested time range.
    enum class Bounds { Unknown, Measuring, Known };

    const UnitOfWork &m_unitOfWork;
    const Authentication &m_authentication;
    domain::Caller m_reader;
    ExportRequest m_request;
    domain::EventPosition m_position;
    std::optional<domain::EventPosition> m_end;
    Bounds m_bounds = Bounds::Unknown;
    /// Range of the rows examined by measure() so far, and where to continue.
    std::optional<storage::TimeSlice> m_span;
    /// A pointer, so that the export can be moved.
    std::unique_ptr<memory::BatchSize> m_pageSize =
        std::make_unique<memory::BatchSize>(rowsPerPage);
    qint64 m_given = 0;
    bool m_isOver = false;
};

} // namespace sb::services
