// Exports the reports for auditors, page by page. No page leaves the server without an audit event
// of its export.
#pragma once

#include "server/audit/report_repository.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

template <typename Row, typename Cursor> struct ReportPage
{
    api::Report<Row> report = {};
    /// Empty on the last page.
    std::optional<Cursor> next = {};
};

using AccessReportPage = ReportPage<api::AccessReportRow, QStringList>;
using RequestsReportPage = ReportPage<api::RequestReportRow, domain::PageCursor>;

class ReportExport
{
public:
    explicit ReportExport(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    [[nodiscard]] core::Result<AccessReportPage> access(const domain::CallContext &call,
                                                        const std::optional<QUuid> &projectId,
                                                        const domain::KeyPageRequest &page) const;
    [[nodiscard]] core::Result<RequestsReportPage> requests(const domain::CallContext &call,
                                                            const storage::ReportFilter &filter,
                                                            const domain::PageRequest &page) const;

private:
    [[nodiscard]] core::Result<void> audit(const domain::CallContext &call, const AuditEvent &event,
                                           bool isFirstPage) const;

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
