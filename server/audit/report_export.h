// Exports the reports for auditors, page by page. A page is only returned once its export has been
// recorded in the audit trail.
#pragma once

#include "server/audit/known_value_repository.h"
#include "server/audit/report_repository.h"
#include "server/platform/transactions/unit_of_work.h"

#include <functional>

#include <QHash>
#include <QSet>

namespace sb::services {

template <typename Row, typename Cursor> struct ReportPage
{
    api::Report<Row> report = {};
    /// Empty on the last page.
    std::optional<Cursor> next = {};
};

using AccessReportPage = ReportPage<api::AccessReportRow, QStringList>;
using RequestsReportPage = ReportPage<api::RequestReportRow, domain::PageCursor>;

struct KnownValuesPage
{
    api::KnownValueReport report = {};
    /// The cursor of the last row: its secret's path and ID, its key and its user. Empty on the
    /// last page.
    std::optional<QStringList> next = {};
};

/// Returns the keys of each secret whose current values are shown as plain settings.
using FindShownKeys =
    std::function<QHash<QUuid, QStringList>(storage::Transaction &, const QSet<QUuid> &secretIds)>;

class ReportExport
{
public:
    ReportExport(const UnitOfWork &unitOfWork, domain::PasswordLogins passwordLogins,
                 FindShownKeys findShownKeys)
        : m_unitOfWork(unitOfWork), m_passwordLogins(std::move(passwordLogins)),
          m_findShownKeys(std::move(findShownKeys))
    {}

    [[nodiscard]] core::Result<AccessReportPage> access(const domain::CallContext &call,
                                                        const std::optional<QUuid> &projectId,
                                                        const domain::KeyPageRequest &page) const;
    /// Returns only the access report's warnings. There are no rows, so this isn't audited as an
    /// export.
    [[nodiscard]] api::Report<api::AccessReportRow> accessWarnings() const;
    [[nodiscard]] core::Result<RequestsReportPage> requests(const domain::CallContext &call,
                                                            const storage::ReportFilter &filter,
                                                            const domain::PageRequest &page) const;
    /// Returns NotFound if the filter names a user that does not exist.
    [[nodiscard]] core::Result<KnownValuesPage>
    knownValues(const domain::CallContext &call, const storage::ExposedUserFilter &filter,
                const domain::KeyPageRequest &page) const;

private:
    [[nodiscard]] core::Result<void> audit(const domain::CallContext &call, const AuditEvent &event,
                                           bool isNewExport) const;

    const UnitOfWork &m_unitOfWork;
    domain::PasswordLogins m_passwordLogins;
    FindShownKeys m_findShownKeys;
};

} // namespace sb::services
