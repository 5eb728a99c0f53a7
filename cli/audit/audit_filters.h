// Filters of `sbctl audit` and `sbctl audit export`.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/named_objects.h"

namespace sb::cli {

[[nodiscard]] std::vector<Option> auditFilterOptions();

/// Returns the given filters as query parameters. Resolves names such as `user:ada@example.org`,
/// `agent:edge` or `project:shop` to IDs, and ends the command if a name is unknown.
[[nodiscard]] client::Query auditFiltersFrom(Session &session, const Invocation &given);

} // namespace sb::cli
