// Commands `sbctl second-factor …` and `sbctl user reset-second-factor`.
#pragma once

#include "cli/core/command_table.h"
#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

namespace sb::cli {

/// Asks at the terminal for a code of the authenticator app or a recovery code. First prints what
/// the server told in `asked` about other codes. Returns the errors of promptSecret().
[[nodiscard]] core::Result<core::SecretBytes> promptCode(const QString &otherWay,
                                                         const core::Error &asked = {});

} // namespace sb::cli
