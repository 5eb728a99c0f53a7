// The confirmation before a delete is approved.
#pragma once

#include "cli/core/command_table.h"
#include "shared/api/access_request.h"

namespace sb::cli {

[[nodiscard]] Option deleteOption();

/// Shows the delete request, and ends the command unless the approver confirms it at a prompt or
/// with deleteOption(). At a terminal, a colleague's comment always triggers the prompt.
void confirmDelete(const Invocation &given, const api::AccessRequest &request);

} // namespace sb::cli
