// Filters of `sbctl audit` and `sbctl audit export`.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/named_objects.h"

namespace sb::cli {

[[nodiscard]] std::vector<Option> auditFilterOptions();

/// Returns the given filters as query parameters. Replaces names by ids: `user:ada@example.org`,
/// `agent:edge` or `project:shop`. Prints an error for an unknown name.
[[nodiscard]] client::Query auditFiltersFrom(Session &session, const Invocation &given);

} // namespace sb::cli
