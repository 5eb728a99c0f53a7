// The columns of the tables about stores and about one secret.
#pragma once

#include "console/tables/row_table_model.h"
#include "shared/api/secret_details.h"
#include "shared/api/store.h"

namespace sb::console {

[[nodiscard]] std::vector<Column<api::SecretHistoryEntry>> historyColumns();
[[nodiscard]] std::vector<Column<api::SecretKey>> secretKeyColumns();

} // namespace sb::console
