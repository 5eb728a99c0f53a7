// `sbctl audit mirror`: keeps a copy of the audit trail, and reports where the server's differs.
#pragma once

#include "cli/core/command_table.h"

namespace sb::cli {

[[nodiscard]] Command auditMirrorCommand();

} // namespace sb::cli
