// The columns of the page “By folder”.
#pragma once

#include "console/tables/table_model.h"
#include "shared/api/coverage.h"

#include <vector>

namespace sb::console {

/// `ruleOf` says what kind of rule a folder has.
[[nodiscard]] std::vector<Column<api::CoverageRow>>
coverageColumns(const std::function<QString(const api::CoverageRow &)> &ruleOf);

} // namespace sb::console
