// `sbctl delete`, and the question before the approval of a delete.
#pragma once

#include "cli/core/command_table.h"
#include "shared/api/access_request.h"

namespace sb::cli {

[[nodiscard]] Option deleteOption();

/// Shows the delete. Ends the command unless the approver confirms it, at a terminal or with
/// deleteOption(). At a terminal, a colleague's comment always needs an answer.
void confirmDelete(const Invocation &given, const api::AccessRequest &request);

} // namespace sb::cli
