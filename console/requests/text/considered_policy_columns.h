// Policies that were checked for a request, and why each one did or did not match.
#pragma once

#include "console/tables/row_table_model.h"
#include "console/texts/scope_text.h"
#include "shared/api/explanation.h"

namespace sb::console {

template <> inline QString rowIdOf(const api::ConsideredPolicy &policy)
{
    return core::toText(policy.policyId);
}

/// Without `projectName`, projects are shown by id.
[[nodiscard]] std::vector<Column<api::ConsideredPolicy>>
consideredPolicyColumns(const NameOf &projectName = {});
} // namespace sb::console
