// Requests as a table: for exported files, and for the open requests of a secret.
#pragma once

#include "console/tables/table_model.h"
#include "console/texts/scope_text.h"
#include "shared/api/access_request.h"

namespace sb::console {

/// Without `projectName`, projects are shown by id.
[[nodiscard]] std::vector<Column<api::AccessRequest>>
requestColumns(const NameOf &projectName = {});

} // namespace sb::console
