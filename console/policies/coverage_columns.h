// The columns on the “By folder” page.
#pragma once

#include "console/tables/table_model.h"
#include "shared/api/coverage.h"

#include <vector>

namespace sb::console {

/// `ruleOf` returns the text that describes which kind of rule a folder has.
[[nodiscard]] std::vector<Column<api::CoverageRow>>
coverageColumns(const std::function<QString(const api::CoverageRow &)> &ruleOf);

} // namespace sb::console
