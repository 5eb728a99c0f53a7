// The pages of the two reports for auditors. They are tabs of Audit.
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
