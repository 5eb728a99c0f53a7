// Makes untrusted text safe for a terminal.
#pragma once

#include <QString>

namespace sb::cli {

/// Replaces control characters, escape sequences and bidirectional controls by text such as
/// `\\u001b`. Otherwise a requester could move the cursor, hide text or reverse it.
[[nodiscard]] QString terminalSafe(const QString &text);

} // namespace sb::cli
