// The two report pages for auditors, shown as tabs under Audit.
#pragma once

#include "console/pages/page.h"
#include "console/tables/table_model.h"
#include "shared/api/reports.h"

namespace sb::console {

[[nodiscard]] PageEntry accessReportPage();
[[nodiscard]] PageEntry requestReportPage();

[[nodiscard]] std::vector<Column<api::AccessReportRow>> accessReportColumns();
[[nodiscard]] std::vector<Column<api::RequestReportRow>> requestReportColumns();

} // namespace sb::console
