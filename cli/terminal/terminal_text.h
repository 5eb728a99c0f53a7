// Makes untrusted text safe for a terminal.
#pragma once

#include <QString>

namespace sb::cli {

/// Replaces control characters, escape sequences and bidirectional controls with text such as
/// `\\u001b`. Otherwise a requester could move the cursor, or hide or reverse text.
[[nodiscard]] QString terminalSafe(const QString &text);

} // namespace sb::cli
