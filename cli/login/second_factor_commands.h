// Commands `sbctl second-factor …` and `sbctl user reset-second-factor`.
#pragma once

#include "cli/core/command_table.h"
#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

namespace sb::cli {

/// Prompts for an authenticator code or a recovery code. First prints any details about other codes
/// that the server included in `asked`. Fails in the same cases as promptSecret().
[[nodiscard]] core::Result<core::SecretBytes> promptCode(const QString &otherWay,
                                                         const core::Error &asked = {});

} // namespace sb::cli
