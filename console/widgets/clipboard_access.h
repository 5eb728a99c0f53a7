#pragma once

namespace sb::console {

/// False while the clipboard can't be read or cleared. On Windows, this happens while the session
/// is locked or another program has the clipboard open.
[[nodiscard]] bool isClipboardAccessible();

/// Returns false if the clipboard is not accessible.
[[nodiscard]] bool clearClipboard();

} // namespace sb::console
